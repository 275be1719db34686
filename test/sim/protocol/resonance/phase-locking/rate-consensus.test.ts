// Consensus on the clock rate between phase-locked neighbours. A node's `rate` is the relative correction of its own clock.
// `updateRate` takes that rate, the node's table of earlier clock readings (`pairs`), a new reading [neighbour, its clock, own clock],
// the neighbour's rate, and the shortest interval over which to compare clocks.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeBeacon, encodeBeacon } from "../../../../../sim/protocol/resonance/phase-locking/beacon.ts";
import { returnPace, updateRate } from "../../../../../sim/protocol/resonance/phase-locking/rate-consensus.ts";
import { textsOf } from "../../../../support/diagnostics.ts";
import { assertProperty, checkProperty, reach } from "../../../../support/properties.ts";
import { runText } from "../../../../support/scenarios.ts";

const EPOCH_US = 1.7e15;
const drifts = fc.array(fc.integer({ min: -100, max: 100 }), { minLength: 2, maxLength: 8 });

/** Nodes in a line send a beacon every `stepUs`, in the order of `senders`. Returns the range of corrected rates after each, ppm. */
function rateRanges(driftsPpm, senders, update = updateRate, stepUs = 10e6) {
  const nodes = driftsPpm.map((ppm) => ({ speed: 1 + ppm / 1e6, rate: 0, pairs: [] }));
  return senders.map((number, step) => {
    const from = number % nodes.length;
    const clockUs = ({ speed }) => EPOCH_US + Math.round(speed * stepUs * step);
    const sent = { us: clockUs(nodes[from]), rate: nodes[from].rate };
    const { clock } = decodeBeacon(encodeBeacon({ cycles: 0, wantsReply: false, ordinal: 0, clock: sent }, 1), 1);
    for (const node of [nodes[from - 1], nodes[from + 1]].filter(Boolean))
      node.rate = update(node.rate, node.pairs, [from, clock.us, clockUs(node)], clock.rate, 1e6);
    const rates = nodes.map(({ speed, rate }) => 1e6 * (speed * (1 - rate) - 1));
    return [Math.min(...rates), Math.max(...rates)];
  });
}

const staysInRange = (update) =>
  fc.property(drifts, fc.array(fc.nat(), { minLength: 50, maxLength: 600 }), (ppm, senders) => {
    const [slowest, fastest] = [Math.min(...ppm), Math.max(...ppm)];
    const ranges = rateRanges(ppm, senders, update);
    reach("a rate is corrected by over 50 ppm", ranges.at(-1)[0] > slowest + 50);
    return ranges.every(([low, high]) => low > slowest - 1 && high < fastest + 1);
  });

/** Crystals that differ by little matter too: 0.6 ppm use up a guard of 2 ms within an hour. */
const closeDrifts = drifts.map((ppm) => ppm.map((one) => one / 100));

const agrees = (update) =>
  fc.property(fc.oneof(drifts, closeDrifts), (ppm) => {
    // The fastest rate needs a round per hop, and the pull of the slower nodes on it then has to fade.
    const senders = Array.from({ length: 2 * ppm.length ** 2 }, (_, i) => i);
    const [low, high] = rateRanges(ppm, senders, update, 300e6).at(-1);
    const spreadPpm = Math.max(...ppm) - Math.min(...ppm);
    reach("over three crystals differ by 2 ppm at most", ppm.length > 3 && spreadPpm <= 2);
    reach("over three crystals differ by more than 50 ppm", ppm.length > 3 && spreadPpm > 50);
    return high - low <= 0.02 * (ppm.length - 1);
  });

describe("clock rates", () => {
  it("stay within those of the crystals, in any order of beacons", async () => {
    await assertProperty(["a rate is corrected by over 50 ppm"], staysInRange(updateRate));
  });

  it("leave that range if the update gain is too high", async () => {
    const overreact = (rate, ...rest) => rate + 2.4 * (updateRate(rate, ...rest) - rate);
    expect((await checkProperty(staysInRange(overreact))).failed).toBe(true);
  });

  it("agree within 0.02 ppm per hop after two rounds of rare beacons per node", async () => {
    await assertProperty(
      ["over three crystals differ by 2 ppm at most", "over three crystals differ by more than 50 ppm"],
      agrees(updateRate),
    );
  });

  it("do not agree by then if small differences are averaged", async () => {
    const average = (rate, ...rest) => {
      const step = updateRate(rate, ...rest) - rate;
      return rate + (Math.abs(step) < 2e-6 ? step / 2 : step);
    };
    expect((await checkProperty(agrees(average))).failed).toBe(true);
  });

  it("are not ratcheted up by the rounding of frequent beacons", () => {
    const senders = Array.from({ length: 2000 }, (_, i) => i);
    const [, high] = rateRanges([3.37, -11.71, 7.13], senders, updateRate, 0.7e6).at(-1);
    expect(high).toBeLessThan(7.131);
  });

  it.each([0, 2 ** 32 - 5e6])("follow a faster neighbour whose 32-bit clock starts at %i µs", (startUs) => {
    const pairs = [];
    updateRate(0, pairs, [1, startUs, 0], 0, 1e6);
    // It gains 500 µs in 10 s, which is 50 ppm. Of those, 0.305 ppm may be errors of measurement.
    const laterUs = (startUs + 10e6 + 500) % 2 ** 32;
    expect(updateRate(0, pairs, [1, laterUs, 10e6], 0, 1e6)).toBeCloseTo(-49.695e-6, 9);
  });

  it("ignore a replayed beacon, and remember a bounded number of neighbours", () => {
    const pairs = [];
    // The same [neighbour, its clock, own clock] reading arrives again 10 s later by the own clock.
    const rates = [0, 10e6].map((atUs) => updateRate(0, pairs, [1, 5, atUs], 0, 1e6));
    for (let neighbour = 0; neighbour < 100; neighbour++) updateRate(0, pairs, [neighbour, 0, 20e6], 0, 1e6);
    expect(rates).toEqual([0, 0]);
    // The table holds 32 neighbours, with 4 numbers each.
    expect(pairs).toHaveLength(32 * 4);
  });
});

describe("the common rate of crystals that follow a daily temperature cycle", () => {
  const [NODES, DAY_US, BEACON_US, GUARD_US] = [6, 86_400e6, 900e6, 2000];
  /** A watch crystal loses 0.034 ppm/K² away from 25 °C. Each node sees 12 ±6 °C, up to 6 h after the first. */
  const speedOf = (node, atUs) => {
    const celsius = 12 + 6 * Math.sin(2 * Math.PI * (atUs / DAY_US + node / NODES / 4));
    return 1 + (8 * node - 20) * 1e-6 - 0.034e-6 * (celsius - 25) ** 2;
  };

  /** Nodes in a line send a beacon each in turn for two years. Returns the largest correction, ppm. */
  function largestCorrectionPpm(pace) {
    const nodes = Array.from({ length: NODES }, () => ({ clockUs: 0, rate: 0, pairs: [] }));
    const stepUs = BEACON_US / NODES;
    let largest = 0;
    for (let step = 0; step * stepUs < 730 * DAY_US; step++) {
      for (const [at, node] of nodes.entries()) {
        node.clockUs += stepUs * speedOf(at, step * stepUs);
        node.rate += pace(node.rate, GUARD_US, BEACON_US) * stepUs;
        largest = Math.max(largest, -node.rate);
      }
      const from = step % NODES;
      const { clockUs, rate } = nodes[from];
      for (const node of [nodes[from - 1], nodes[from + 1]].filter(Boolean))
        node.rate = updateRate(node.rate, node.pairs, [from, clockUs % 2 ** 32, node.clockUs], rate, 1e6);
    }
    return largest * 1e6;
  }

  it("stays near the crystals' own for two years", () => {
    expect(largestCorrectionPpm(returnPace)).toBeLessThan(160);
  });

  it("reaches the limit if no node gives the excess back", () => {
    expect(largestCorrectionPpm(() => 0)).toBeCloseTo(1600);
  });
});

it("a flood keeps its lock and its lifetime after twenty passing clock faults", () => {
  const text = `
title: A clock that runs fast for half of each hour
duration: 30 h
warmup: 24 h
nodes: { count: 4, placement: { kind: line, spacing: 20 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms, phase: steered } }
sensor: { kind: vibration, every: 30 min }
audience: all
protocols: { send-all: { route: flood, phase: { search: 30 s, guard: 2 ms, beacon: 15 min } } }
`;
  const faults = Array.from(
    { length: 20 },
    (_, hour) => `{ kind: clock, who: node-3, at: ${hour + 1} h, for: 30 min, drift: 100 ppm, recovery: ignored }`,
  );
  const [sound, struck] = [[], faults].map((list) => runText(text, [`faults=[${list}]`]).protocols["send-all"].metrics);
  expect(struck.facts["out-of-step"]).toBeUndefined();
  expect(struck.lifeDays.firstDead / sound.lifeDays.firstDead).toBeGreaterThan(0.97);
});

describe("the share of nodes within the guard time", () => {
  const TEXT = `
title: Poor clocks
duration: 1 h
warmup: 5 min
nodes: { count: 4, placement: { kind: line, spacing: 47 m, gateway: end } }
radio: { kind: ieee802154, listening: { kind: lpl, phase: steered } }
sensor: vibration
protocols: { por: {} }
`;
  const runWithDriftPpm = (ppm, ...set) => runText(TEXT, [`nodes.clockDrift=${ppm} ppm`, ...set]);

  it("is 1 at 100 ppm, with one warning about the setting", () => {
    const [usual, poor] = [runWithDriftPpm(20), runWithDriftPpm(100)];
    expect([usual, poor].map(({ protocols }) => protocols.por.metrics.withinGuardShare)).toEqual([1, 1]);
    expect(textsOf(poor).length - textsOf(usual).length).toBe(1);
  });

  it.each([
    [100, "{ kind: clock, who: [node-2], drift: 200 ppm, at: 10 min, for: 10 min }"],
    [20, "{ kind: delayed, at: 10 min, for: 10 min }"],
    [450, ""],
  ])("is 1 with crystals of %i ppm after the fault %s", (ppm, fault) => {
    expect(runWithDriftPpm(ppm, `faults=[${fault}]`, "warmup=40 min").protocols.por.metrics.withinGuardShare).toBe(1);
  });

  it("reveals a loss of lock that the nodes do not detect", () => {
    const fault = "faults=[{ kind: clock, who: [node-2], drift: 100 ppm, at: 57 min }]";
    const { protocols } = runWithDriftPpm(20, fault, "protocols.por.beacon=1 h", "warmup=58 min");
    // `lockedShare` is each node's own criterion; `withinGuardShare` compares their true phases.
    const { lockedShare, withinGuardShare } = protocols.por.metrics;
    expect(lockedShare).toBe(1);
    expect(withinGuardShare).toBeLessThan(0.8);
  });
});
