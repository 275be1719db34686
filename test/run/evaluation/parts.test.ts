// Building blocks of the comparison between subscribers' estimates and the sensors' true readings. Times are in µs.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { TimeDistribution } from "../../../src/run/evaluation/estimate-error.ts";
import { EstimateRecord } from "../../../src/run/recorders/estimate-record.ts";
import { AlarmIntervals } from "../../../src/run/truth/alarm-intervals.ts";
import { selectSubscribers } from "../../../src/run/truth/evaluated-subscribers.ts";

describe("EstimateRecord", () => {
  // A slot is one evaluated subscriber: node a has none, both gateways share one, and b has its own.
  const [A, GATEWAY_1, GATEWAY_2, B] = [0, 1, 2, 3];
  const [SINK_SLOT, B_SLOT] = [0, 1];
  const subscribers = { slotOf: Int32Array.of(-1, SINK_SLOT, SINK_SLOT, B_SLOT), slots: 2, members: 2 };

  it("treats the gateways of one sink as one subscriber, and keeps only newer updates", () => {
    const record = new EstimateRecord(["a", "gateway-1", "gateway-2", "b"], subscribers);
    const publish = ({ ordinal, timestamp, takenUs }) => record.published(A, ordinal, timestamp, takenUs);
    const deliver = ({ timestamp, value }, { from = "a", to, atUs, hops = 1 }) =>
      record.delivered(to, from, timestamp, value, hops, atUs);
    const updatesOf = (slot: number, origin: number) => {
      const updates = record.updates(slot, origin);
      return Array.from({ length: updates.length }, (_, i) => ({
        atUs: updates.atUs(i),
        takenUs: updates.takenUs(i),
        value: updates.value(i),
      }));
    };
    const first = { ordinal: 0, timestamp: 1000, takenUs: 5, value: 1 };
    const second = { ordinal: 1, timestamp: 1001, takenUs: 15, value: 2 };
    const third = { ordinal: 2, timestamp: 1002, takenUs: 50, value: 3 };

    publish(first);
    publish(second);
    deliver(first, { to: GATEWAY_1, atUs: 10 });
    deliver(first, { to: GATEWAY_2, atUs: 11 });
    deliver(second, { to: GATEWAY_2, atUs: 20 });
    deliver(first, { to: GATEWAY_1, atUs: 30 });
    deliver(second, { to: B, atUs: 25 });
    // Ignored: a receiver that is not a subscriber, a node's own message, and a message that was never published.
    deliver({ timestamp: 1, value: 1 }, { from: "b", to: A, atUs: 40 });
    deliver({ timestamp: 1, value: 1 }, { from: "b", to: B, atUs: 40 });
    deliver({ timestamp: 7777, value: 1 }, { to: GATEWAY_1, atUs: 40 });
    expect(updatesOf(SINK_SLOT, A)).toEqual([
      { atUs: 10, takenUs: 5, value: 1 },
      { atUs: 20, takenUs: 15, value: 2 },
    ]);
    expect(updatesOf(B_SLOT, A)).toEqual([{ atUs: 25, takenUs: 15, value: 2 }]);
    expect(updatesOf(SINK_SLOT, B)).toEqual([]);
    // Updates recorded after a query are included too.
    publish(third);
    deliver(third, { to: GATEWAY_1, atUs: 60 });
    expect(updatesOf(SINK_SLOT, A)).toHaveLength(3);
  });
});

describe("the evaluated subscribers", () => {
  const nodes = Array.from({ length: 40 }, (_, i) => ({ name: `node-${i}`, samples: 9 }));
  const everyone = Int32Array.from(nodes.keys());
  const select = ({
    subscribers = everyone,
    order = nodes,
    seed = "s",
    budget = undefined as number | undefined,
  } = {}) => selectSubscribers(subscribers, order, seed, budget);

  it("are all subscribers, or as many as the budget allows, and at least one", () => {
    // `slots` of the `members` subscribers are evaluated. Each costs 40 nodes × (9 samples + 1) = 400 comparisons.
    expect(select()).toMatchObject({ slots: 40, members: 40 });
    expect(select({ budget: 11 * 400 })).toMatchObject({ slots: 11, members: 40 });
    expect(select({ budget: 1 })).toMatchObject({ slots: 1, members: 40 });
    expect(select({ subscribers: everyone.map(() => -1) })).toMatchObject({ slots: 0, members: 0 });
  });

  it("are selected by seed and name, independently of the order of nodes", () => {
    const selectedNames = ({ order = nodes, seed = "s" } = {}) => {
      const { slotOf } = select({ order, seed, budget: 10 * 400 });
      return order
        .filter((_, i) => slotOf[i] >= 0)
        .map(({ name }) => name)
        .sort();
    };
    expect(selectedNames({ order: nodes.toReversed() })).toEqual(selectedNames());
    expect(selectedNames({ seed: "t" })).not.toEqual(selectedNames());
  });
});

describe("a time-weighted distribution", () => {
  // A ramp is [initial value, length]: a value that grows with time, as an age does.
  const ramps = fc.array(fc.tuple(fc.nat(30), fc.nat(30)), { maxLength: 12 });
  const STEPS_PER_US = 100;

  it("matches a finely sampled approximation", async () => {
    await fc.assert(
      fc.property(ramps, fc.nat(40), (pieces, timeAtZero) => {
        const exact = new TimeDistribution();
        const sampled: number[] = Array.from({ length: timeAtZero * STEPS_PER_US }, () => 0);
        exact.addZero(timeAtZero);
        for (const [low, length] of pieces) {
          exact.addRamp(low, low + length);
          for (let i = 0; i < length * STEPS_PER_US; i++) sampled.push(low + (i + 0.5) / STEPS_PER_US);
        }
        const found = exact.quantiles(1);
        if (sampled.length === 0) {
          expect(found).toBeNull();
          return;
        }
        sampled.sort((a, b) => a - b);
        expect(found!.mean).toBeCloseTo(sampled.reduce((sum, one) => sum + one, 0) / sampled.length, 6);
        expect(found!.max).toBe(Math.max(0, ...pieces.filter(([, length]) => length > 0).map(([a, b]) => a + b)));
        // If no mass lies between two values, either is a valid quantile.
        const sampleAtRank = (rank: number) => sampled[Math.max(0, Math.min(sampled.length - 1, rank))];
        for (const [name, share] of [
          ["p50", 0.5],
          ["p90", 0.9],
          ["p99", 0.99],
        ] as const) {
          expect(found![name]).toBeGreaterThanOrEqual(
            sampleAtRank(Math.floor(share * sampled.length) - 1) - 2 / STEPS_PER_US,
          );
          expect(found![name]).toBeLessThanOrEqual(sampleAtRank(Math.ceil(share * sampled.length)) + 2 / STEPS_PER_US);
        }
      }),
      { numRuns: 40 },
    );
  });
});

describe("a rate-of-change alarm", () => {
  const signal = Array.from({ length: 3000 }, (_, t) => Math.round(40 * Math.sin(t / 300) + 8 * Math.sin(t * t)));

  it("matches a brute-force look-back on a long signal", () => {
    for (const [change, within] of [
      [19, 40],
      [15, 3],
      [46, 250],
    ] as const) {
      const intervals = new AlarmIntervals({ rate: { change, within } } as never);
      for (const [t, value] of signal.entries()) intervals.step(t, value);
      intervals.end(signal.length);
      const alarmed = signal.map((value, t) =>
        signal.slice(Math.max(0, t - within), t).some((before) => Math.abs(before - value) >= change),
      );
      const starts = [...alarmed.keys()].filter((t) => alarmed[t] && !(alarmed[t - 1] ?? false));
      expect(starts.length).toBeGreaterThan(1);
      expect([...intervals.startUs.values()]).toEqual(starts);
    }
  });

  const intervalsOf = (rule, rows) => {
    const intervals = new AlarmIntervals(rule);
    for (const [t, value] of rows) intervals.step(t, value);
    intervals.end(signal.length);
    return [[...intervals.startUs.values()], [...intervals.endUs.values()]];
  };

  it("lasts until the change is the hysteresis below its limit, with or without rows that repeat a value", () => {
    const held = signal.map((_, t) => signal[t - (t % 7)]);
    const rate = { change: 19, within: 40 };
    const edges = [[], []];
    let isOn = false;
    for (const [t, value] of held.entries()) {
      const limit = isOn ? 14 : 19;
      const isAlarm = held.slice(Math.max(0, t - 40), t).some((before) => Math.abs(before - value) >= limit);
      if (isAlarm !== isOn) edges[isAlarm ? 0 : 1].push(t);
      isOn = isAlarm;
    }
    if (isOn) edges[1].push(held.length);
    const changes = [...held.entries()].filter(([t, value]) => value !== held[t - 1]);
    expect(intervalsOf({ rate, hysteresis: 5 }, held.entries())).toEqual(edges);
    expect(intervalsOf({ rate, hysteresis: 5 }, changes)).toEqual(edges);
    expect(intervalsOf({ rate }, changes)[0].length).toBeGreaterThan(edges[0].length);
  });

  it("counts a change of exactly its limit", () => {
    expect(intervalsOf({ rate: { change: 0.3, within: 5 } }, [20.1, 20.4].entries())).toEqual([[1], [6]]);
  });
});
