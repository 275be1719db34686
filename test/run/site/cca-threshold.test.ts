import { globSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { run } from "../../../src/run/run.ts";
import { searchSpace } from "../../../src/study/search/space/search-space.ts";
import { read, root } from "../../../src/tools/project.ts";
import { codesOf } from "../../support/diagnostics.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

/** Neighbours arrive at −91 dBm over 50 m, at −93.4 dBm over 60 m, and at −98 dBm over 86 m. */
const line = (spacingM: number) => `
title: A line of low-power listeners
duration: 10 min
warmup: 1 min
nodes: { count: 3, placement: { kind: line, spacing: ${spacingM} m, gateway: end } }
radio: { kind: ieee802154, listening: lpl }
channel: { pathLoss: { kind: log-distance, exponent: 3 } }
sensor: { kind: vibration, every: 1 min }
audience: sink
protocols: { udp: { kind: send-all, route: tree } }
`;

function outcome(spacingM: number, ...set: string[]) {
  const { diagnostics, protocols } = runText(line(spacingM), set);
  const own = diagnostics.filter(({ code }) => code === "cca-below-board");
  return { codes: codesOf(own), warning: own[0], pdr: protocols.udp.metrics.deliveryRatio };
}

describe("the CCA threshold", () => {
  it("can call for relays that the MAC modes rule out", () => {
    const set = ["nodes.mains=relays", "radio.ccaThreshold=8 dB"];
    expect(() => outcome(30, ...set)).toThrow(expect.objectContaining({ path: ["radio", "listening"] }));
  });

  it("lets a signal above −92 dBm wake an nRF52840", () => {
    expect(outcome(50)).toMatchObject({ codes: [], pdr: 1 });
  });

  it("lets a link that a file gives as lossless wake it too", () => {
    const scenario = scenarioOf(line(1), ["nodes=", "channel=", "topology={ kind: file, path: links.txt }"]);
    const { protocols } = run(scenario, () => "gateway a 0 %\na b 0 %\n").result;
    expect(protocols.udp.metrics.deliveryRatio).toBe(1);
  });

  it("has each board's own default in a mixed network", () => {
    const boards = ["nodes.board=telosb", "nodes.groups=[{ who: [node-3], board: nrf52840 }]"];
    expect(outcome(42, ...boards)).toMatchObject({ codes: [], pdr: 1 });
  });

  it("may be written below the board's lowest, with a warning", () => {
    const warning = { code: "cca-below-board", values: { thresholdDb: 0, lowestDb: 8 } };
    expect(outcome(86, "radio.ccaThreshold=0 dB")).toMatchObject({ warning, pdr: 1 });
    const moving = "nodes.mobility={ kind: gauss-markov, speed: 1 m/s }";
    expect(outcome(20, "radio.ccaThreshold=0 dB", "routing=rpl", moving)).toMatchObject({ warning });
  });

  it.each(["nodes.board=telosb", "radio.sensitivity=-92 dBm", "radio.listening=tsch"])(
    "gets no such warning at 0 dB with %s",
    (set) => expect(outcome(20, "radio.ccaThreshold=0 dB", set).codes).toEqual([]),
  );

  it.each([
    ["nrf52840", ["8 dB", "10 dB"]],
    ["telosb", ["0 dB", "5 dB", "10 dB"]],
  ])("has a ladder that starts at the lowest of the board %s", (board, values) => {
    const scenario = scenarioOf(line(20), [`nodes.board=${board}`]);
    const { parameters } = searchSpace(scenario, () => "", "udp", { latencyLimitUs: undefined, narrowed: {} });
    const { patches, start } = parameters.find(({ name }) => name === "radio.ccaThreshold")!;
    expect([patches.flatMap(Object.values), start]).toEqual([values, 0]);
  });

  it("is below 8 dB in no shipped scenario or guide", () => {
    const files = globSync(["{scenarios,src/tools/hunt}/**/*.yaml", "docs/guides/*.md", "docs/tutorial.md"], {
      cwd: root,
    });
    expect(files.filter((path) => /ccaThreshold: (\[[^\]]*)?\b[0-7] dB\b/.test(read(path)))).toEqual([]);
  });
});

describe("a site whose signals are below the CCA threshold", () => {
  it.each([
    [[], /out of reach/],
    // The first leaf polls the gateway, which needs no wake-up.
    [["radio.leaves=sleepy-leaf"], /no parent in range/],
  ])("is refused, unless a lower threshold is written: %j", (set, refusal) => {
    expect(() => outcome(60, ...set, "outOfRange=refuse")).toThrow(refusal);
    expect(outcome(60, ...set, "radio.ccaThreshold=5 dB")).toMatchObject({ codes: ["cca-below-board"], pdr: 1 });
  });

  it("is simulated if only leaves with CSL use the longer links", () => {
    expect(outcome(20, "radio.leaves=csl")).toMatchObject({ codes: [], pdr: 1 });
  });

  it.each([
    ["lpl", true],
    ["always-on", false],
    ["tsch", false],
  ])("has that threshold in its refusal only if the mode wakes on it: %s", (mode, isNamed) => {
    const refusal = () => outcome(500, `radio.listening=${mode}`, "outOfRange=refuse");
    expect(refusal).toThrow(/out of reach/);
    expect(refusal).toThrow(isNamed ? /CCA threshold/ : /^(?!.*CCA threshold)/s);
  });
});
