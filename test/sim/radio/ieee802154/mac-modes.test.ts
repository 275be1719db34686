/** A MAC mode with its own link layer needs only its descriptor and an entry in the catalogue. */
import { afterAll, beforeAll, expect, it } from "vitest";
import { integer } from "../../../../models/base/parameters.ts";
import { RadioLinkLayer } from "../../../../sim/radio/ieee802154/link-layer.ts";
import { macModes } from "../../../../sim/radio/ieee802154/modes/catalogue.ts";
import { defineMacMode } from "../../../../sim/radio/ieee802154/modes/mac-mode.ts";
import { RadioError } from "../../../../sim/radio/radio-site.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { setupErrorOf } from "../../../run/setup-errors.ts";
import { runText, scenarioOf } from "../../../support/scenarios.ts";

const ASSUMPTION = "Each frame is sent several times.";

/** The built-in MAC, but every broadcast is repeated. */
const repeating = defineMacMode({
  summary: "broadcasts are repeated",
  parameters: { copies: integer({ doc: "copies of a broadcast", default: 2, minimum: 1, source: "own choice" }) },
  plan: ({ copies }) => ({ kind: "repeating", copies }),
  isAlwaysOn: true,
  assumptions: () => [ASSUMPTION],
  inactiveSettings: () => [[true, ["maxBackoffs"], "it is fixed"]],
  checkProtocol({ streamPort }) {
    if (streamPort !== undefined) throw new RadioError(["listening"], "repeating", "a mode that carries TCP");
  },
  mac: {
    access: "repetition",
    payloadBytes: 116,
    linkLayer(network, field, parts) {
      const listening = network.listening.map(() => ({ kind: "always-on" }) as const);
      const layer = new RadioLinkLayer({ ...network, listening }, field, parts);
      const broadcast = layer.broadcast.bind(layer);
      layer.broadcast = (node, frame, ...rest) => {
        for (let copy = 0; copy < network.listening[node].copies; copy++) broadcast(node, frame.slice(), ...rest);
      };
      return layer;
    },
  },
});

beforeAll(() => void Object.assign(macModes, { repeating }));
afterAll(() => void Reflect.deleteProperty(macModes, "repeating"));

const SCENARIO = `
title: A new mode
duration: 2 min
nodes: { count: 2, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, listening: repeating }
channel: { environment: open-field }
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols: { p: { kind: send-all, route: flood } }
`;
const built = (...set: string[]) => build(scenarioOf(SCENARIO, set), () => "");

it("runs a scenario on the mode's link layer, with its settings and assumptions", () => {
  const [once, thrice] = [1, 3].map((copies) =>
    runText(SCENARIO, [`radio.listening={ kind: repeating, copies: ${copies} }`], { isChecked: true }),
  );
  expect(once.protocols.p.metrics.airtimeS).toBeGreaterThan(0);
  expect(thrice.protocols.p.metrics.airtimeS / once.protocols.p.metrics.airtimeS).toBeCloseTo(3, 0);
  expect(thrice.assumptions).toContain(ASSUMPTION);
});

it("gives the mode to gateways and mains-powered nodes too", () => {
  expect(built("nodes.mains=[node-1]").world.medium).toMatchObject({
    listening: new Array(3).fill({ kind: "repeating", copies: 2 }),
  });
});

it("applies the mode's rules for settings and protocols", () => {
  expect(built("radio.maxBackoffs=2").diagnostics.length).toBe(built().diagnostics.length + 1);
  expect(setupErrorOf(() => built("protocols={ p: { kind: mqtt } }")).path).toEqual(["radio", "listening"]);
  expect(setupErrorOf(() => built("radio.leaves=csl")).path).toEqual(["radio", "leaves"]);
});
