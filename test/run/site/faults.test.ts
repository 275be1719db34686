// Injected outages on a grid of eight sensors. A fault's default kind is `down`; `at` gives its start, `every` a random recurrence,
// `for` its duration, and `pick` a number of random nodes. A digest is a hash of all events of one protocol's run.
import { describe, expect, it } from "vitest";
import { textsOf } from "../../support/diagnostics.ts";
import { FrameTimes } from "../../support/frame-times.ts";
import { runText } from "../../support/scenarios.ts";

const MINUTE_US = 60e6;
const MQTT_ALONE = "protocols={ mqtt: }";
/** Enough for faults that begin after a minute and last for one. */
const SHORT = ["duration=3 min"];

const scenario = (faults: readonly object[]) => `
title: Faults
duration: 30 min
nodes: { count: 8, gateways: 1, placement: { kind: grid, spacing: 30 m, columns: 4 } }
radio: { kind: ieee802154 }
sensor: { kind: vibration, every: 30 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { mqtt: , coap: { delta: 1 Hz }, deadband: { delta: 0 Hz }, resonance: { threshold: 0.01, route: tree } }
faults: ${JSON.stringify(faults)}`;

/** Frames of each protocol, and the result. */
function simulate(faults: readonly object[], set: readonly string[] = []) {
  const frames: { [protocol: string]: FrameTimes } = {};
  const result = runText(scenario(faults), set, {
    observers: (protocol, { world }) => {
      const times = new FrameTimes(world.nodes.map(({ name }) => name));
      frames[protocol] = times;
      return [times];
    },
  });
  return { frames, result };
}

describe("a node that is down", () => {
  const { frames, result } = simulate([
    { who: ["node-3"], at: "10 min", for: "5 min" },
    { who: ["node-5"], at: "20 min" },
    { who: ["node-5"], at: "25 min", for: "1 min" },
  ]);

  it.each(["mqtt", "coap", "deadband", "resonance"])("sends nothing until it boots again: %s", (protocol) => {
    const framesSent = (node: string, { fromMin, untilMin }) =>
      frames[protocol]!.between(node, fromMin * MINUTE_US, untilMin * MINUTE_US);
    expect(framesSent("node-3", { fromMin: 10, untilMin: 15 })).toBe(0);
    expect(framesSent("node-3", { fromMin: 0, untilMin: 10 })).toBeGreaterThan(0);
    expect(framesSent("node-3", { fromMin: 15, untilMin: 30 })).toBeGreaterThan(0);
    expect(framesSent("node-5", { fromMin: 20, untilMin: 30 })).toBe(0);
    // Eight nodes for 30 min, less outages of 5 and 10 min, with 1 min of margin.
    expect(result.protocols[protocol]!.metrics.aliveS).toBeLessThan(8 * 30 * 60 - 14 * 60);
  });

  it("is listed in the result's faults, as is a fault without effect", () => {
    expect(result.faults).toEqual([
      { kind: "down", who: ["node-3"], at: "10 min", for: "5 min", memory: "lost" },
      { kind: "down", who: ["node-5"], at: "20 min", memory: "lost" },
      { kind: "down", who: ["node-5"], at: "25 min", for: "1 min", memory: "lost" },
    ]);
  });
});

describe("random faults", () => {
  const randomFaults = [
    { pick: 2, every: "5 min", for: "30 s" },
    { who: "gateways", every: "10 min", for: "1 min" },
  ];
  const { result } = simulate(randomFaults);
  const digestsOf = (one: typeof result) => Object.values(one.protocols).map(({ digest }) => digest);

  it("replay identically from the result's fault list, and differ with another seed", () => {
    expect(result.faults!.length).toBeGreaterThan(3);
    const replayed = simulate(result.faults!).result;
    expect(replayed.faults).toEqual(result.faults);
    expect(digestsOf(replayed)).toEqual(digestsOf(result));
    expect(simulate(randomFaults, ["seed=b", MQTT_ALONE]).result.faults).not.toEqual(result.faults);
  });
});

it("rejects a fault without a unique time or with an unknown node, and warns of one that never happens", () => {
  expect(() => simulate([{ who: "all" }])).toThrow("neither `at` nor `every`");
  expect(() => simulate([{ at: "1 min", every: "1 min" }])).toThrow("both `at` and `every`");
  expect(() => simulate([{ who: ["node-33"], at: "1 min" }])).toThrow("node-33");
  expect(() => simulate([{ who: "relais", at: "1 min" }])).toThrow(
    /^faults\.0\.who: .*"relais".*all, relays, main-relay, leaves, gateways.*node-1 to node-8 or gateway/,
  );
  expect(textsOf(simulate([{ at: "2 h" }], SHORT).result)).toContainEqual(expect.stringMatching(/^faults\[0\] never /));
});

it("warns about a fault entry that has less effect than it suggests", () => {
  const warningsFor = (fault: object) =>
    simulate([fault], SHORT).result.diagnostics.filter(({ path }) => path?.startsWith("faults."));
  expect(warningsFor({ pick: 1, every: "900 d" })).toMatchObject([{ code: "fault-not-drawn", path: "faults.0" }]);
  expect(warningsFor({ pick: 99, at: "1 min", for: "1 min" })).toMatchObject([
    { code: "fault-picks-all", values: { candidates: 8 } },
  ]);
  expect(warningsFor({ pick: 8, at: "1 min", for: "1 min" })).toEqual([]);
  expect(warningsFor({ kind: "clock", at: "1 min" })).toMatchObject([{ code: "fault-without-change" }]);
  expect(warningsFor({ kind: "clock", at: "1 min", drift: "20 ppm" })).toEqual([]);
});

it("accepts a single node name instead of a list", () => {
  expect(simulate([{ who: "node-3", at: "1 min" }], SHORT).result.faults).toEqual([
    { kind: "down", who: ["node-3"], at: "1 min", memory: "lost" },
  ]);
});

it("counts a fault as effective if it delays a boot or prolongs an outage, but not within another outage", () => {
  const ineffectiveWarnings = (faults: readonly object[]) =>
    simulate(faults, [MQTT_ALONE]).result.diagnostics.filter(({ code }) => code === "ineffective-faults");
  const who = "node-3";
  expect(ineffectiveWarnings([{ who, at: "0 s", for: "5 min" }])).toEqual([]);
  expect(ineffectiveWarnings([{ who: "gateways", at: "0 s" }])).toEqual([]);
  expect(ineffectiveWarnings([5, 8].map((at) => ({ who, at: `${at} min`, for: "5 min" })))).toEqual([]);
  const within = [
    { who, at: "5 min", for: "5 min" },
    { who, at: "6 min", for: "2 min" },
    { who, at: "7 min", for: "1 min" },
  ];
  expect(ineffectiveWarnings(within)).toMatchObject([{ protocol: "mqtt", values: { count: 2, total: 3 } }]);
});
