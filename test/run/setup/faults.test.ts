import { describe, expect, it } from "vitest";
import { FrameTimes } from "../../support/frame-times.ts";
import { runText } from "../../support/scenarios.ts";

const US = 1e6;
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
function watched(faults: readonly object[], set: readonly string[] = []) {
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
  const { frames, result } = watched([
    { who: ["node-3"], at: "10 min", for: "5 min" },
    { who: ["node-5"], at: "20 min" },
    { who: ["node-5"], at: "25 min", for: "1 min" },
  ]);

  it.each(["mqtt", "coap", "deadband", "resonance"])("says nothing until it boots again: %s", (protocol) => {
    const { between } = frames[protocol]!;
    expect(between("node-3", 10 * 60 * US, 15 * 60 * US)).toBe(0);
    expect(between("node-3", 0, 10 * 60 * US)).toBeGreaterThan(0);
    expect(between("node-3", 15 * 60 * US, 30 * 60 * US)).toBeGreaterThan(0);
    expect(between("node-5", 20 * 60 * US, 30 * 60 * US)).toBe(0);
    expect(result.protocols[protocol]!.metrics.aliveS).toBeLessThan(8 * 30 * 60 - 14 * 60);
  });

  it("is told as data, and so is a fault that changes nothing", () => {
    expect(result.faults).toEqual([
      { kind: "down", who: ["node-3"], at: "10 min", for: "5 min", memory: "lost" },
      { kind: "down", who: ["node-5"], at: "20 min", memory: "lost" },
      { kind: "down", who: ["node-5"], at: "25 min", for: "1 min", memory: "lost" },
    ]);
  });
});

describe("faults by chance", () => {
  const byChance = [
    { pick: 2, every: "5 min", for: "30 s" },
    { who: "gateways", every: "10 min", for: "1 min" },
  ];
  const { result } = watched(byChance);
  const digestsOf = (one: typeof result) => Object.values(one.protocols).map(({ digest }) => digest);

  it("replay as they were drawn, and are others with another seed", () => {
    expect(result.faults!.length).toBeGreaterThan(3);
    const replayed = watched(result.faults!).result;
    expect(replayed.faults).toEqual(result.faults);
    expect(digestsOf(replayed)).toEqual(digestsOf(result));
    expect(watched(byChance, ["seed=b", MQTT_ALONE]).result.faults).not.toEqual(result.faults);
  });
});

it("asks when a fault happens, and warns of one that never does", () => {
  expect(() => watched([{ who: "all" }])).toThrow("neither `at` nor `every`");
  expect(() => watched([{ at: "1 min", every: "1 min" }])).toThrow("both `at` and `every`");
  expect(() => watched([{ who: ["node-33"], at: "1 min" }])).toThrow("node-33");
  expect(() => watched([{ who: "relais", at: "1 min" }])).toThrow(
    'faults.0.who: found no node "relais", expected all, relays, main-relay, leaves, gateways, or the name of a node: node-1 to node-8 or gateway',
  );
  expect(watched([{ at: "2 h" }], SHORT).result.warnings).toContainEqual(expect.stringMatching(/^faults\[0\] never /));
});

it("says where an entry does not do what it reads like", () => {
  const toldOf = (fault: object) =>
    watched([fault], SHORT)
      .result.warnings.filter((text) => /faults?\[| changed nothing/.test(text))
      .join("\n");
  expect(toldOf({ pick: 1, every: "900 d" })).toMatch(/^faults\[0\] affects no node with this seed/);
  expect(toldOf({ pick: 99, at: "1 min", for: "1 min" })).toBe(
    "faults[0] affects all 8 eligible nodes: `pick` asks for 99.",
  );
  expect(toldOf({ pick: 8, at: "1 min", for: "1 min" })).toBe("");
  expect(toldOf({ kind: "clock", at: "1 min" })).toBe(
    "faults[0] changes no clock: it has neither `ahead`, `behind` nor `drift`.",
  );
  expect(toldOf({ kind: "clock", at: "1 min", drift: "20 ppm" })).toBe("");
});

it("takes a node's bare name", () => {
  expect(watched([{ who: "node-3", at: "1 min" }], SHORT).result.faults).toEqual([
    { kind: "down", who: ["node-3"], at: "1 min", memory: "lost" },
  ]);
});

it("counts faults as felt that delay a boot or prolong an outage, and no others", () => {
  const idleOf = (faults: readonly object[]) =>
    watched(faults, [MQTT_ALONE]).result.warnings.filter(
      (text) => text.startsWith("mqtt:") && text.includes("changed nothing"),
    );
  const who = "node-3";
  expect(idleOf([{ who, at: "0 s", for: "5 min" }])).toEqual([]);
  expect(idleOf([{ who: "gateways", at: "0 s" }])).toEqual([]);
  expect(idleOf([5, 8].map((at) => ({ who, at: `${at} min`, for: "5 min" })))).toEqual([]);
  const within = [5, 2, 1].map((lasts, i) => ({ who, at: `${5 + i} min`, for: `${lasts} min` }));
  expect(idleOf(within).join()).toContain("2 of 3 faults changed nothing");
});
