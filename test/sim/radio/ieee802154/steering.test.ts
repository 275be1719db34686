/**
 * Steered LPL: channel checks that follow the node's drifting clock and a phase set by the protocol.
 * A sender repeats its frame (a strobe) only for a guard time around the expected check, or for a whole interval without a guard time.
 * `Harness` runs the MAC with node 0 as the sender. It logs each strobe as "copies", with the number of copies less one as `other`.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type ListeningPolicy, WakeSchedule } from "../../../../sim/radio/ieee802154/wake-schedule.ts";
import { ALWAYS_ON, Harness } from "./harness.ts";
import { radioKeys } from "./ns3-grid.ts";

const INTERVAL_US = 125_000;
const STEERED: ListeningPolicy = {
  kind: "lpl",
  intervalUs: INTERVAL_US,
  guardUs: 1000,
  phase: "steered",
  spreadUs: 0,
  clockTolerancePpm: 20,
};
const strongSnrDb = (): number => 20;

/** Lets a node check the channel at `checkAtUs` and once per interval from then on. */
function setPhase(harness: Harness, node: number, { checkAtUs, guardUs }): void {
  const { listening } = harness.medium;
  listening.keepRhythm(node, checkAtUs, listening.simulatedUs(node, INTERVAL_US), guardUs, harness.kernel.nowUs);
}

/** The wake schedule of a steered node 0. Its `keepRhythm(node, time of a check, period, guard time, now)` sets the phase. */
const scheduleWithDrift = (driftPpm: number): WakeSchedule =>
  new WakeSchedule([STEERED, ALWAYS_ON], radioKeys("steered", 2).listeningPhase, () => driftPpm);

describe("steered channel checks", () => {
  test("are one period apart, at whole microseconds, and all queries agree", async () => {
    await fc.assert(
      fc.property(
        fc.double({ min: -500, max: 500, noNaN: true }),
        fc.double({ min: 0, max: 1e9, noNaN: true }),
        fc.integer({ min: 0, max: 1e10 }),
        (driftPpm, checkAtUs, nowUs) => {
          const listening = scheduleWithDrift(driftPpm);
          const interval = INTERVAL_US / (1 + driftPpm / 1e6);
          listening.keepRhythm(0, checkAtUs, interval, undefined, 0);
          const next = listening.nextWakeUs(0, nowUs);
          const cycles = (next - checkAtUs) / interval;
          expect(Number.isInteger(next) && next >= nowUs).toBe(true);
          // Rounded up to a whole µs, plus the floating-point error of 10⁵ cycles.
          expect((cycles - Math.floor(cycles + 1e-4)) * interval).toBeLessThan(1.1);
          expect(next - nowUs).toBeLessThan(interval + 2);
          expect(listening.sinceWakeUs(0, next)).toBe(0);
          expect(listening.nextCheckUs(0, nowUs)).toBe(next);
        },
      ),
    );
  });

  test("shift with clock drift, and lose their guard time, once the rhythm is dropped", () => {
    const drifting = scheduleWithDrift(100);
    const exact = scheduleWithDrift(0);
    for (const one of [drifting, exact]) one.keepRhythm(0, 0, INTERVAL_US, 5000, 0);
    expect(drifting.nextWakeUs(0, 3600e6)).toBe(exact.nextWakeUs(0, 3600e6));
    drifting.dropRhythm(0, 0);
    expect([drifting, exact].map((one) => one.declaredGuardUs(0))).toEqual([undefined, 5000]);
    // 100 ppm of an hour are 360 ms, which is not a multiple of the interval.
    const apart = exact.nextWakeUs(0, 3600e6) - drifting.nextWakeUs(0, 3600e6);
    expect(apart % INTERVAL_US).not.toBe(0);
  });

  test("must have the same interval throughout a network", () => {
    const other: ListeningPolicy = { ...STEERED, intervalUs: 250_000 };
    expect(() => new WakeSchedule([STEERED, other], radioKeys("steered", 2).listeningPhase)).toThrow(RangeError);
  });
});

interface BroadcastOptions {
  /** Each receiver's phase offset from the sender. */
  offsetsUs: readonly number[];
  /** The phase error that the sender allows for. */
  guardUs?: number;
  /** The sender's clock drift; the receivers drift the opposite way. */
  driftPpm?: number;
  sender?: ListeningPolicy;
}

/** Node 0 broadcasts 30 s after all phases were set. Returns the receivers, the misses and the number of copies. */
function broadcast({ offsetsUs, guardUs, driftPpm = 0, sender = STEERED }: BroadcastOptions) {
  const drift = (node: number) => (node === 0 ? driftPpm : -driftPpm);
  const harness = new Harness(strongSnrDb, [sender, ...offsetsUs.map(() => STEERED)], { clockDriftPpm: drift });
  for (const [node, offsetUs] of [0, ...offsetsUs].entries())
    setPhase(harness, node, { checkAtUs: 1_000_000 + offsetUs, guardUs });
  harness.sendAt(30_000_123, 0);
  harness.run(31_000_000);
  return {
    receivers: harness.of("delivered").map(({ node }) => node),
    missed: harness.of("outcome").filter(({ detail }) => detail === "not-listening").length,
    copies: harness.of("copies", 0)[0].other + 1,
  };
}

describe("a broadcast with a guard time", () => {
  const NEAR = [-2900, -1000, 0, 1000, 2900];

  test("reaches all receivers within the guard time, with under a fifth of the copies", () => {
    const short = broadcast({ offsetsUs: NEAR, guardUs: 3000 });
    const whole = broadcast({ offsetsUs: NEAR });
    expect([...short.receivers].sort()).toEqual([1, 2, 3, 4, 5]);
    expect([...whole.receivers].sort()).toEqual([1, 2, 3, 4, 5]);
    expect(short.copies).toBeLessThan(whole.copies / 5);
  });

  test("misses receivers far outside the guard time, which a full-interval strobe reaches", () => {
    const far = [0, 40_000, 60_000];
    expect(broadcast({ offsetsUs: far, guardUs: 3000 }).receivers).toEqual([1]);
    expect(broadcast({ offsetsUs: far, guardUs: 3000 }).missed).toBe(2);
    expect([...broadcast({ offsetsUs: far }).receivers].sort()).toEqual([1, 2, 3]);
    expect([...broadcast({ offsetsUs: far, guardUs: 62_000 }).receivers].sort()).toEqual([1, 2, 3]);
  });

  test("is lost once clocks have drifted apart by more than the guard time", () => {
    // Half a minute at 2 × 20 ppm is 1.2 ms; at 2 × 400 ppm it is 24 ms.
    expect(broadcast({ offsetsUs: [0], guardUs: 3000, driftPpm: 20 }).receivers).toEqual([1]);
    expect(broadcast({ offsetsUs: [0], guardUs: 3000, driftPpm: 400 })).toMatchObject({ receivers: [], missed: 1 });
    expect(broadcast({ offsetsUs: [0], guardUs: 30_000, driftPpm: 400 }).receivers).toEqual([1]);
  });

  test("is also timed to the neighbours' checks if an always-on gateway sends it", () => {
    const fromGateway = broadcast({ offsetsUs: NEAR, guardUs: 3000, sender: ALWAYS_ON });
    expect(fromGateway.receivers).toHaveLength(5);
    expect(fromGateway.copies).toBeLessThan(broadcast({ offsetsUs: NEAR }).copies / 5);
  });

  test("lasts a full interval if the guard time exceeds half of it, or a neighbour is not steered", () => {
    const whole = broadcast({ offsetsUs: [0] }).copies;
    expect(broadcast({ offsetsUs: [0], guardUs: INTERVAL_US / 2 + 1 }).copies).toBe(whole);
    const independent: ListeningPolicy = { ...STEERED, phase: "independent" } as ListeningPolicy;
    const harness = new Harness(strongSnrDb, [STEERED, STEERED, independent]);
    for (const node of [0, 1]) setPhase(harness, node, { checkAtUs: 1_000_000, guardUs: 3000 });
    harness.sendAt(30_000_123, 0);
    harness.run(31_000_000);
    expect(harness.of("delivered")).toHaveLength(2);
    expect(harness.of("copies", 0)[0].other + 1).toBe(whole);
  });
});

describe("a unicast with a guard time", () => {
  const unicast = ({ offsetUs }: { offsetUs: number }) => {
    const harness = new Harness(strongSnrDb, [STEERED, STEERED]);
    setPhase(harness, 0, { checkAtUs: 1_000_000, guardUs: 3000 });
    setPhase(harness, 1, { checkAtUs: 1_000_000 + offsetUs, guardUs: 3000 });
    harness.sendAt(30_000_123, 0, 1);
    harness.sendAt(40_000_123, 0, 1);
    harness.run(50_000_000);
    return {
      acknowledged: harness.count("ended", "acknowledged"),
      copies: harness.of("copies", 0).map(({ other }) => other + 1),
    };
  };

  test("needs few copies if the receiver is within the guard time", () => {
    const { acknowledged, copies } = unicast({ offsetUs: 2000 });
    expect(acknowledged).toBe(2);
    for (const count of copies) expect(count).toBeLessThan(8);
  });

  test("otherwise falls back to a full-interval strobe after the first failure, and is delivered", () => {
    const { acknowledged, copies } = unicast({ offsetUs: 60_000 });
    expect(acknowledged).toBe(2);
    expect(copies.length).toBeGreaterThan(2);
    expect(Math.max(...copies)).toBeGreaterThan(10);
  });
});
