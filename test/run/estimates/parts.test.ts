import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { AlarmIntervals } from "../../../src/run/estimates/alarm-intervals.ts";
import { TimeDistribution } from "../../../src/run/estimates/estimate-error.ts";
import { EstimateRecord } from "../../../src/run/estimates/estimate-record.ts";
import { selectSubscribers } from "../../../src/run/estimates/evaluated-subscribers.ts";

describe("EstimateRecord", () => {
  // A slot is one evaluated subscriber: node a has none, both gateways share slot 0, and b has slot 1.
  const all = { slotOf: Int32Array.of(-1, 0, 0, 1), slots: 2, members: 2 };

  it("treats the gateways of one sink as one subscriber, and keeps only newer updates", () => {
    const record = new EstimateRecord(["a", "gateway-1", "gateway-2", "b"], all);
    // published(node, sample index, timestamp, sampling time); delivered(receiver, origin, timestamp, value, hops, arrival time).
    record.published(0, 0, 1000, 5);
    record.published(0, 1, 1001, 15);
    record.delivered(1, "a", 1000, 1, 1, 10);
    record.delivered(2, "a", 1000, 1, 1, 11);
    record.delivered(2, "a", 1001, 2, 1, 20);
    record.delivered(1, "a", 1000, 1, 1, 30);
    record.delivered(3, "a", 1001, 2, 1, 25);
    // Ignored: a receiver that is not a subscriber, a node's own message, and a message that was never published.
    record.delivered(0, "b", 1, 1, 1, 40);
    record.delivered(3, "b", 1, 1, 1, 40);
    record.delivered(1, "a", 7777, 1, 1, 40);
    const updatesOf = (slot: number, node: number) => {
      const updates = record.updates(slot, node);
      return Array.from({ length: updates.length }, (_, i) => [updates.atUs(i), updates.takenUs(i), updates.value(i)]);
    };
    expect(updatesOf(0, 0)).toEqual([
      [10, 5, 1],
      [20, 15, 2],
    ]);
    expect(updatesOf(1, 0)).toEqual([[25, 15, 2]]);
    expect(updatesOf(0, 3)).toEqual([]);
    // Updates recorded after a query are included too.
    record.published(0, 2, 1002, 50);
    record.delivered(1, "a", 1002, 3, 1, 60);
    expect(updatesOf(0, 0).length).toBe(3);
  });
});

describe("the evaluated subscribers", () => {
  const nodes = Array.from({ length: 40 }, (_, i) => ({ name: `node-${i}`, samples: 9 }));
  const everyone = Int32Array.from(nodes.keys());
  const namesOf = (order: readonly { readonly name: string }[], slotOf: Int32Array) =>
    order.filter((_, i) => slotOf[i] >= 0).map(({ name }) => name);

  it("are all subscribers, or as many as the budget allows, and at least one", () => {
    // "s" is the seed. A subscriber costs 40 nodes × (9 samples + 1) = 400 comparisons, so a budget of 4400 allows 11.
    expect(selectSubscribers(everyone, nodes, "s")).toMatchObject({ slots: 40, members: 40 });
    expect(selectSubscribers(everyone, nodes, "s", 4400)).toMatchObject({ slots: 11, members: 40 });
    expect(selectSubscribers(everyone, nodes, "s", 1)).toMatchObject({ slots: 1, members: 40 });
    expect(
      selectSubscribers(
        everyone.map(() => -1),
        nodes,
        "s",
      ),
    ).toMatchObject({ slots: 0, members: 0 });
  });

  it("are selected by seed and name, independently of the order of nodes", () => {
    const chosen = namesOf(nodes, selectSubscribers(everyone, nodes, "s", 4000).slotOf);
    const reversed = [...nodes].reverse();
    const again = namesOf(reversed, selectSubscribers(everyone, reversed, "s", 4000).slotOf);
    expect([...again].sort()).toEqual([...chosen].sort());
    expect(namesOf(nodes, selectSubscribers(everyone, nodes, "t", 4000).slotOf)).not.toEqual(chosen);
  });
});

describe("a time-weighted distribution", () => {
  // A ramp is [initial value, length]: a value that grows with time, as an age does.
  const ramps = fc.array(fc.tuple(fc.nat(30), fc.nat(30)), { maxLength: 12 });
  const PARTS = 100;

  it("matches a finely sampled approximation", () => {
    fc.assert(
      fc.property(ramps, fc.nat(40), (pieces, zero) => {
        const exact = new TimeDistribution();
        const many: number[] = Array.from({ length: zero * PARTS }, () => 0);
        exact.addZero(zero);
        for (const [low, length] of pieces) {
          exact.addRamp(low, low + length);
          for (let i = 0; i < length * PARTS; i++) many.push(low + (i + 0.5) / PARTS);
        }
        const found = exact.quantiles(1);
        if (many.length === 0) {
          expect(found).toBeNull();
          return;
        }
        many.sort((a, b) => a - b);
        expect(found!.mean).toBeCloseTo(many.reduce((sum, one) => sum + one, 0) / many.length, 6);
        expect(found!.max).toBe(Math.max(0, ...pieces.filter(([, length]) => length > 0).map(([a, b]) => a + b)));
        // If no mass lies between two values, either is a valid quantile.
        const about = (rank: number) => many[Math.max(0, Math.min(many.length - 1, rank))];
        for (const [name, share] of [
          ["p50", 0.5],
          ["p90", 0.9],
          ["p99", 0.99],
        ] as const) {
          expect(found![name]).toBeGreaterThanOrEqual(about(Math.floor(share * many.length) - 1) - 2 / PARTS);
          expect(found![name]).toBeLessThanOrEqual(about(Math.ceil(share * many.length)) + 2 / PARTS);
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
      const runs = new AlarmIntervals({ rate: { change, within } } as never);
      for (const [t, value] of signal.entries()) runs.step(t, value);
      runs.end(signal.length);
      const alarmed = signal.map((value, t) =>
        signal.slice(Math.max(0, t - within), t).some((before) => Math.abs(before - value) >= change),
      );
      const starts = [...alarmed.keys()].filter((t) => alarmed[t] && !(alarmed[t - 1] ?? false));
      expect(starts.length).toBeGreaterThan(1);
      expect([...runs.startUs.values()]).toEqual(starts);
    }
  });
});
