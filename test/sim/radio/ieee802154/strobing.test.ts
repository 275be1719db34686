/**
 * Low-power listening (LPL): ageing of learnt phases, channel checks, strobe length and strobe termination.
 * A strobe repeats a frame until its receiver wakes; the log's "copies" entry marks its end.
 * `Harness` runs the MAC, given the SNR of each link in dB and the MAC mode of each node; `of(kind, node)` queries its event log.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { ListenTimeAccount } from "../../../../sim/radio/ieee802154/listen-time-account.ts";
import { COPY_GAP_US } from "../../../../sim/radio/ieee802154/lpl-timing.ts";
import type { ListeningPolicy } from "../../../../sim/radio/ieee802154/wake-schedule.ts";
import { ALWAYS_ON, copiesOf, Harness, SILENT, send } from "./harness.ts";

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
/** Airtime of one copy of the default frame, and the time from one copy to the next. */
const COPY_US = 2144;
const COPY_PERIOD_US = 2544;
const strongSnrDb = (): number => 20;

describe("a learnt wake phase", () => {
  /** Mean number of copies, over seeds, of a unicast sent `pauseUs` after the previous one. */
  const meanCopies = (pauseUs: number, policy: ListeningPolicy = LPL): number => {
    let copies = 0;
    for (let run = 0; run < 30; run++) {
      const harness = new Harness(strongSnrDb, [policy, policy], { seed: `age-${run}` });
      send(harness, { atUs: 0, from: 0, to: 1 });
      // The prime offset moves the send to another point of the wake interval in each run.
      send(harness, { atUs: 1_000_000 + pauseUs + 7919 * run, from: 0, to: 1 });
      harness.run(3_000_000 + pauseUs);
      expect(harness.count("ended", "acknowledged")).toBe(2);
      copies += copiesOf(harness, 0)[1];
    }
    return copies / 30;
  };

  test("ages: strobes grow with the time since the last ACK, up to their length for an unknown phase", () => {
    // Twice 20 ppm: 2.4 ms after a minute, 24 ms after ten, and after 26 the uncertainty spans the 125 ms interval.
    const copiesByAge = [1, 60, 300, 600, 1200].map((seconds) => meanCopies(seconds * 1e6));
    for (let i = 1; i < copiesByAge.length; i++) expect(copiesByAge[i]).toBeGreaterThan(copiesByAge[i - 1]);
    // The 24 ms after 600 s, in copies.
    expect(copiesByAge[3] - copiesByAge[0]).toBeCloseTo((2 * 20 * 600) / COPY_PERIOD_US, -1);
    const saturated = meanCopies(3600e6);
    expect(saturated).toBe(meanCopies(7200e6));
    expect((saturated * COPY_PERIOD_US) / INTERVAL_US).toBeGreaterThan(0.35);
    expect((saturated * COPY_PERIOD_US) / INTERVAL_US).toBeLessThan(0.65);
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
    // The default threshold is 10.4 dB above noise.
    const highThreshold = new Harness(faint, [LPL, LPL]);
    send(highThreshold, { atUs: 0, from: 0, to: 1 });
    send(highThreshold, { atUs: 2_000_000, from: 0 });
    highThreshold.run(4_000_000);
    expect(highThreshold.of("delivered")).toEqual([]);
    expect(highThreshold.spentUs(1, "listen")).toBe(0);
    const lowThreshold = new Harness(faint, [LPL, LPL], { ccaAboveNoiseDb: 5.4 });
    send(lowThreshold, { atUs: 0, from: 0, to: 1 });
    lowThreshold.run(4_000_000);
    expect(lowThreshold.of("delivered")).toHaveLength(1);
  });
});

describe("the length of a broadcast strobe", () => {
  test("is the longest wake interval of the sender and its neighbours", () => {
    const quick: ListeningPolicy = { ...LPL, intervalUs: 20_000 };
    // 0 (125 ms) reaches only 1, which is always on; 2 is always on, and reaches only 3, which wakes every 20 ms; 4 is isolated.
    const pairs = (from: number, to: number): number => (from < 4 && to === (from ^ 1) ? 20 : SILENT);
    const harness = new Harness(pairs, [LPL, ALWAYS_ON, ALWAYS_ON, quick, { ...LPL, intervalUs: 500_000 }]);
    send(harness, { atUs: 0, from: 0 });
    send(harness, { atUs: 0, from: 2 });
    harness.run(1_000_000);
    // A strobe lasts for one interval, and 2,488 µs for two channel checks.
    const copiesIn = (intervalUs: number) => Math.ceil((intervalUs + 2488 + COPY_GAP_US) / COPY_PERIOD_US);
    expect([copiesOf(harness, 0)[0], copiesOf(harness, 2)[0]]).toEqual([copiesIn(125_000), copiesIn(20_000)]);
    expect(harness.of("delivered")).toHaveLength(2);
  });
});

describe("a lost broadcast copy", () => {
  test("is recovered from a later copy of a strobe, but not if the frame is sent only once", () => {
    // Node 1 loses about half the copies to noise; the broadcast is strobed only if node 2 uses LPL.
    const faint = (_from: number, to: number): number => (to === 1 ? -0.9 : 20);
    const deliveredWith = (third: ListeningPolicy): number => {
      const harness = new Harness(faint, [ALWAYS_ON, ALWAYS_ON, third]);
      for (let i = 0; i < 40; i++) send(harness, { atUs: i * 500_000, from: 0 });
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
  const FULL_STROBE = Math.ceil((INTERVAL_US + 2488 + COPY_GAP_US) / COPY_PERIOD_US);

  test("ends with the ACK, one turnaround and 352 µs after the received copy", () => {
    const harness = new Harness(strongSnrDb, [LPL, LPL]);
    send(harness, { atUs: 0, from: 0, to: 1 });
    harness.run(1_000_000);
    const [delivered] = harness.of("delivered");
    expect(harness.of("ended")[0].atUs).toBe(delivered.atUs + 192 + 352);
    expect(harness.of("copies")[0].atUs).toBe(delivered.atUs + 192 + 352);
    const copies = copiesOf(harness)[0];
    expect(harness.spentUs(0, "transmit")).toBe(copies * COPY_US);
    expect(harness.of("air", 0)[0].atUs + copies * COPY_PERIOD_US - COPY_GAP_US).toBe(delivered.atUs);
  });

  test("runs to its full length four times if ACKs are lost, and is delivered once", () => {
    const oneWay = (from: number): number => (from === 0 ? 20 : SILENT);
    const harness = new Harness(oneWay, [LPL, LPL]);
    send(harness, { atUs: 0, from: 0, to: 1 });
    harness.run(5_000_000);
    expect(copiesOf(harness, 0)).toEqual([FULL_STROBE, FULL_STROBE, FULL_STROBE, FULL_STROBE]);
    expect(harness.spentUs(0, "transmit")).toBe(4 * FULL_STROBE * COPY_US);
    expect(harness.of("delivered")).toHaveLength(1);
    expect(harness.of("ended")).toMatchObject([{ node: 0, detail: "lost" }]);
    expect(harness.count("outcome", "no-acknowledgement")).toBe(1);
  });

  test("pauses for an ACK that is detected but cannot be decoded, then continues", () => {
    // The sender locks on to the ACK, but nearly always loses it to noise.
    const nearlyOneWay = (from: number): number => (from === 0 ? 20 : -4.5);
    const harness = new Harness(nearlyOneWay, [LPL, LPL]);
    send(harness, { atUs: 0, from: 0, to: 1 });
    harness.run(5_000_000);
    const copies = copiesOf(harness, 0);
    expect(copies).toHaveLength(4);
    for (const sent of copies) {
      expect(sent).toBeLessThan(FULL_STROBE);
      expect(sent).toBeGreaterThanOrEqual(FULL_STROBE - 2);
    }
    expect(harness.spentUs(0, "transmit")).toBe(copies.reduce((sum, sent) => sum + sent, 0) * COPY_US);
    expect(harness.of("delivered")).toHaveLength(1);
  });
});

describe("radio-on time", () => {
  const RUN_US = 3_000_000;
  const call = fc.record({ at: fc.nat(2_500_000), node: fc.nat(4), to: fc.integer({ min: -1, max: 4 }) });

  test("never exceeds a node's uptime, whatever the node overhears", async () => {
    await fc.assert(
      fc.property(
        fc.array(call, { maxLength: 60 }),
        fc.constantFrom(10_000, 11_000, 125_000),
        fc.nat(2_000_000),
        fc.string({ maxLength: 3 }),
        (calls, intervalUs, bootUs, seed) => {
          const policy: ListeningPolicy = { ...LPL, intervalUs };
          const harness = new Harness(strongSnrDb, [policy, policy, policy, policy, ALWAYS_ON], { seed });
          harness.at(0, () => harness.medium.powerDown(3));
          harness.at(bootUs, () => harness.medium.powerUp(3));
          for (const { at, node, to } of calls)
            if (to !== node) send(harness, { atUs: node === 3 ? bootUs + at : at, from: node, to });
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
    const listen = ({ durationUs, endedAgoUs = 0, capUs = undefined }) =>
      account.book(0, durationUs, endedAgoUs, capUs);
    account.recordSleep(0);
    clock.nowUs = 150;
    listen({ durationUs: 100 }); // Charges 100 to 150 µs, the time since the radio went to sleep.
    listen({ durationUs: 20, endedAgoUs: 10 }); // Already charged.
    clock.nowUs = 300;
    listen({ durationUs: 70, endedAgoUs: 100 }); // Charges 150 to 200 µs.
    listen({ durationUs: 100, capUs: 40 }); // Charges 40 µs of 200 to 300 µs.
    expect(booked).toEqual([50, 50, 40]);
  });
});
