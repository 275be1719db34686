/** A node's work, deliveries and lifetime must not depend on the size of the network, at equal density and nodes per gateway. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { runProtocol } from "../../src/run/phases/protocol-run.ts";
import { build } from "../../src/run/setup/build.ts";
import { builtInCatalogues } from "../../src/scenario/built-in-catalogues.ts";
import { bearings, scenarioOf } from "../support/scenarios.ts";

const TEXT = `
title: Two sizes
seed: sizes
duration: 15 min
warmup: 5 min
outOfRange: simulate
nodes: { placement: { kind: grid, spacing: 50 m } }
radio: { kind: ieee802154, listening: { kind: lpl, phase: steered } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, episode: { every: 30 min, lasts: 2 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: sink
protocols: { p: send-all }
`;
const NODES_PER_GATEWAY = 16;
/** Square grids of gateways. Nearly a third of the smaller network is at its border, where nodes have fewer neighbours. */
const SIZES = [9 * NODES_PER_GATEWAY, 36 * NODES_PER_GATEWAY];
/** The larger network against the smaller: ratios of events per node and of the median lifetime, and the difference in PDR. */
const BOUNDS = { events: 0.25, lifetime: 0.1, pdr: 0.05 };

/** Both networks must be much wider than a radio's range. */
const LORA = [
  "channel.pathLoss.exponent=6",
  "nodes.placement.spacing=30 m",
  "nodes.board=rak4631",
  "battery={ kind: linear, capacity: 100 mAh }",
  "sensor.every=5 min",
  "duration=40 min",
];
const MESH = [...LORA, "radio={ kind: lora, preset: ShortFast }"];
const ALIGNMENT = "alignment: { anchors: 16, encoders: 3 }";
const CASES = [
  ...["mqtt", "mqtt-sn", "coap", "send-all", "por", "resonance", "resonance-por"].map((kind) => [kind, ""]),
  ...["mqtt-deadband", "deadband", "prediction"].map((kind) => [kind, "delta: 6"]),
  ["resonance", `route: flood, ttl: 2, framing: v-frame, phase: {}, ${ALIGNMENT}`],
  ["resonance-aligned", ALIGNMENT],
  ["resonance-full", `ttl: 2, ${ALIGNMENT}`],
  ["label-on-change", "", ...bearings("60 s")],
  ["latent-stream", "dimensions: 16", "duration=8 min"],
  ["lorawan", "", ...LORA, "radio={ kind: lora, preset: DR5 }"],
  ["meshtastic", "hopLimit: 2, publicChannel: false", ...MESH],
  ["meshcore", "floodMax: 1, advert: off", ...MESH, "nodes.placement.spacing=40 m"],
  ["bluetooth-mesh", "ttl: 3", "radio={ kind: ble, scan: mesh }", "duration=7 min", "nodes.placement.spacing=30 m"],
];

function measure(nodes, [kind, settings, ...set]) {
  const size = [`nodes.count=${nodes}`, `nodes.gateways=${nodes / NODES_PER_GATEWAY}`];
  const scenario = scenarioOf(TEXT, [...size, `protocols.p={ kind: ${kind}, ${settings} }`, ...set]);
  const built = build(scenario, (path) => readFileSync(path, "utf8"));
  let events = 0;
  const sliceEnds = (world) => {
    events = world.kernel.fired;
  };
  const steps = runProtocol(built, built.protocols[0], { sliceEnds });
  for (;;) {
    const step = steps.next();
    if (!step.done) continue;
    const { deliveryRatio, lifeDays } = step.value.result.metrics;
    return { events: events / nodes, pdr: deliveryRatio ?? 1, lifetime: lifeDays.median };
  }
}

/** The quantities that differ by more than their bounds. */
function excesses(small, large) {
  const changes = {
    events: large.events / small.events - 1,
    lifetime: large.lifetime / small.lifetime - 1,
    pdr: large.pdr - small.pdr,
  };
  return Object.entries(changes).filter(([name, change]) => !(Math.abs(change) <= BOUNDS[name]));
}

describe("four times as many nodes and gateways", () => {
  it("are tried with every protocol but those that need all nodes for one model, or a single gateway", () => {
    expect(new Set([...CASES.map(([kind]) => kind), "inference", "asking"])).toEqual(
      new Set(Object.keys(builtInCatalogues.protocols)),
    );
  });

  it.each(CASES.map((one) => [one[0], one[1], one]))("change little for each node with %s { %s }", (_, __, one) => {
    expect(excesses(...SIZES.map((nodes) => measure(nodes, one)))).toEqual([]);
  });

  it("multiply the events per node if a flood has no bound", () => {
    const flood = ["deadband", "delta: 6, route: flood, ttl: 64", "duration=6 min"];
    expect(excesses(...[16, 64].map((nodes) => measure(nodes, flood))).map(([name]) => name)).toContain("events");
  });
});
