/**
 * Low-power listening (LPL): ageing of learnt phases, channel checks, strobe length and strobe termination.
 * A strobe repeats a frame until its receiver wakes: by default 2,144 µs per copy, one every 2,544 µs.
 * The log's "copies" entry ends a strobe, and its `other` is the number of copies less one.
 * The harness takes SNRs in dB and MAC modes. `sendAt(µs, from, to, bytes, token)` broadcasts if `to` is −1 or omitted.
 */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { ListenTimeAccount } from "../../../../sim/radio/ieee802154/listen-time-account.ts";
import { COPY_GAP_US } from "../../../../sim/radio/ieee802154/lpl-timing.ts";
import type { ListeningPolicy } from "../../../../sim/radio/ieee802154/wake-schedule.ts";
import { ALWAYS_ON, Harness, SILENT } from "./harness.ts";

const INTERVAL_US = 125_000;
const LPL = {
  kind: "lpl",
  intervalUs: INTERVAL_US,
  guardUs: 1000,
  phase: "independent",
  spreadUs: 0,
  clockTolerancePpm: 20,
} as const;
const LOCKED: ListeningPolicy = {
  kind: "lpl",
  intervalUs: INTERVAL_US,
  guardUs: 1000,
  phase: "locked",
  spreadUs: 500,
  clockTolerancePpm: 20,
};
const loud = (): number => 20;

describe("a learnt wake phase", () => {
  /** Mean number of copies, over seeds, of a unicast sent `pauseUs` after the previous one. */
  const meanCopies = (pauseUs: number, policy: ListeningPolicy = LPL): number => {
    let copies = 0;
    for (let run = 0; run < 30; run++) {
      const harness = new Harness(loud, [policy, policy], { seed: `age-${run}` });
      harness.sendAt(0, 0, 1);
      harness.sendAt(1_000_000 + pauseUs + 7919 * run, 0, 1);
      harness.run(3_000_000 + pauseUs);
      expect(harness.count("ended", "acknowledged")).toBe(2);
      copies += harness.of("copies", 0)[1].other + 1;
    }
    return copies / 30;
  };

  test("ages: strobes grow with the time since the last ACK, up to their length for an unknown phase", () => {
    // Twice 20 ppm: 2.4 ms after a minute, 24 ms after ten, and after 26 the uncertainty spans the 125 ms interval.
    const costs = [1, 60, 300, 600, 1200].map((seconds) => meanCopies(seconds * 1e6));
    for (let i = 1; i < costs.length; i++) expect(costs[i]).toBeGreaterThan(costs[i - 1]);
    // The 24 ms after 600 s, in copies.
    expect(costs[3] - costs[0]).toBeCloseTo((2 * 20 * 600) / 2544, -1);
    const saturated = meanCopies(3600e6);
    expect(saturated).toBe(meanCopies(7200e6));
    expect((saturated * 2544) / INTERVAL_US).toBeGreaterThan(0.35);
    expect((saturated * 2544) / INTERVAL_US).toBeLessThan(0.65);
  });

  test("does not age with perfect clocks or locked phases", () => {
    const perfect = { ...LPL, clockTolerancePpm: 0 };
    expect(meanCopies(3600e6, perfect)).toBeLessThan(meanCopies(60e6) + 1);
    expect(meanCopies(3600e6, perfect)).toBeLessThanOrEqual(4);
    expect(meanCopies(3600e6, LOCKED)).toBeLessThanOrEqual(5);
  });
});

describe("a channel check", () => {
  test("detects only signals above the CCA threshold", () => {
    // 6 dB above noise are plenty for an error-free frame, once the receiver is awake.
    const faint = (): number => 6;
    const deaf = new Harness(faint, [LPL, LPL]);
    deaf.sendAt(0, 0, 1);
    deaf.sendAt(2_000_000, 0, -1);
    deaf.run(4_000_000);
    expect(deaf.of("delivered")).toEqual([]);
    expect(deaf.spentUs(1, "listen")).toBe(0);
    const keen = new Harness(faint, [LPL, LPL], { ccaAboveNoiseDb: 5.4 });
    keen.sendAt(0, 0, 1);
    keen.run(4_000_000);
    expect(keen.of("delivered")).toHaveLength(1);
  });
});

describe("the length of a broadcast strobe", () => {
  test("depends only on the wake intervals of the sender's neighbours", () => {
    const quick: ListeningPolicy = { ...LPL, intervalUs: 20_000 };
    // 0 reaches only 1, which is always on; 2 reaches only 3, which wakes every 20 ms; 4 (125 ms) is isolated.
    const pairs = (from: number, to: number): number => (from < 4 && to === (from ^ 1) ? 20 : SILENT);
    const harness = new Harness(pairs, [LPL, ALWAYS_ON, LPL, quick, LPL]);
    harness.sendAt(0, 0, -1);
    harness.sendAt(0, 2, -1);
    harness.run(1_000_000);
    expect(harness.of("copies", 0)).toEqual([]);
    // One interval of node 3, and 2,488 µs for two channel checks.
    expect(harness.of("copies", 2)[0].other + 1).toBe(Math.ceil((20_000 + 2488 + COPY_GAP_US) / 2544));
    expect(harness.of("delivered")).toHaveLength(2);
  });
});

describe("a lost broadcast copy", () => {
  test("is recovered from a later copy of a strobe, but not if the frame is sent only once", () => {
    // Node 1 loses about half the copies to noise; the broadcast is strobed only if node 2 uses LPL.
    const faint = (_from: number, to: number): number => (to === 1 ? -0.9 : 20);
    const deliveredWith = (third: ListeningPolicy): number => {
      const harness = new Harness(faint, [ALWAYS_ON, ALWAYS_ON, third]);
      for (let i = 0; i < 40; i++) harness.sendAt(i * 500_000, 0, -1);
      harness.run(21_000_000);
      return harness.of("delivered", 1).length;
    };
    expect(deliveredWith(LPL)).toBe(40);
    expect(deliveredWith(ALWAYS_ON)).toBeLessThan(35);
    expect(deliveredWith(ALWAYS_ON)).toBeGreaterThan(0);
  });
});

describe("a unicast strobe", () => {
  // The copies of a full strobe, which lasts one interval and 2,488 µs for two channel checks.
  const WHOLE = Math.ceil((INTERVAL_US + 2488 + COPY_GAP_US) / 2544);

  test("ends with the ACK, one turnaround and 352 µs after the received copy", () => {
    const harness = new Harness(loud, [LPL, LPL]);
    harness.sendAt(0, 0, 1);
    harness.run(1_000_000);
    const [delivered] = harness.of("delivered");
    expect(harness.of("ended")[0].atUs).toBe(delivered.atUs + 192 + 352);
    expect(harness.of("copies")[0].atUs).toBe(delivered.atUs + 192 + 352);
    const copies = harness.of("copies")[0].other + 1;
    expect(harness.spentUs(0, "transmit")).toBe(copies * 2144);
    expect(harness.of("air", 0)[0].atUs + copies * 2544 - COPY_GAP_US).toBe(delivered.atUs);
  });

  test("runs to its full length four times if ACKs are lost, and is delivered once", () => {
    const oneWay = (from: number): number => (from === 0 ? 20 : SILENT);
    const harness = new Harness(oneWay, [LPL, LPL]);
    harness.sendAt(0, 0, 1);
    harness.run(5_000_000);
    expect(harness.of("copies", 0).map(({ other }) => other + 1)).toEqual([WHOLE, WHOLE, WHOLE, WHOLE]);
    expect(harness.spentUs(0, "transmit")).toBe(4 * WHOLE * 2144);
    expect(harness.of("delivered")).toHaveLength(1);
    expect(harness.of("ended")).toMatchObject([{ node: 0, detail: "lost" }]);
    expect(harness.count("outcome", "no-acknowledgement")).toBe(1);
  });

  test("pauses for an ACK that is detected but cannot be decoded, then continues", () => {
    // The sender locks on to the ACK, but nearly always loses it to noise.
    const nearlyOneWay = (from: number): number => (from === 0 ? 20 : -4.5);
    const harness = new Harness(nearlyOneWay, [LPL, LPL]);
    harness.sendAt(0, 0, 1);
    harness.run(5_000_000);
    const copies = harness.of("copies", 0).map(({ other }) => other + 1);
    expect(copies).toHaveLength(4);
    for (const sent of copies) {
      expect(sent).toBeLessThan(WHOLE);
      expect(sent).toBeGreaterThanOrEqual(WHOLE - 2);
    }
    expect(harness.spentUs(0, "transmit")).toBe(copies.reduce((sum, sent) => sum + sent, 0) * 2144);
    expect(harness.of("delivered")).toHaveLength(1);
  });
});

describe("radio-on time", () => {
  const RUN_US = 3_000_000;
  const call = fc.record({ at: fc.nat(2_500_000), node: fc.nat(4), to: fc.integer({ min: -1, max: 4 }) });

  test("never exceeds a node's uptime, whatever the node overhears", () => {
    fc.assert(
      fc.property(
        fc.array(call, { maxLength: 60 }),
        fc.constantFrom(10_000, 11_000, 125_000),
        fc.nat(2_000_000),
        fc.string({ maxLength: 3 }),
        (calls, intervalUs, bootUs, seed) => {
          const policy: ListeningPolicy = { ...LPL, intervalUs };
          const harness = new Harness(loud, [policy, policy, policy, policy, ALWAYS_ON], { seed });
          harness.at(0, () => harness.medium.powerDown(3));
          harness.at(bootUs, () => harness.medium.powerUp(3));
          for (const { at, node, to } of calls)
            if (to !== node) harness.sendAt(node === 3 ? bootUs + at : at, node, to);
          harness.run(RUN_US);
          for (let node = 0; node < 5; node++) {
            const awakeUs = harness.spentUs(node, "listen") + harness.spentUs(node, "transmit");
            expect(harness.spentUs(node, "listen")).toBeGreaterThanOrEqual(0);
            expect(harness.spentUs(node, "transmit")).toBeGreaterThanOrEqual(0);
            expect(awakeUs).toBeLessThanOrEqual(node === 3 ? RUN_US - bootUs : RUN_US);
          }
        },
      ),
      { numRuns: 60 },
    );
  });

  test("is not counted twice for overlapping bookings", () => {
    const booked: number[] = [];
    const clock = { nowUs: 100 };
    const account = new ListenTimeAccount(1, clock, { book: (_node, _state, durationUs) => booked.push(durationUs) });
    account.recordSleep(0);
    clock.nowUs = 150;
    account.book(0, 100);
    account.book(0, 20, 10);
    clock.nowUs = 300;
    account.book(0, 70, 100);
    account.book(0, 100, 0, 40);
    // book(node, length, µs since its end, cap) charges 100–150 µs, nothing, 150–200 µs, and 200–300 µs capped at 40.
    expect(booked).toEqual([50, 50, 40]);
  });
});
