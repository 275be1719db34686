/**
 * The impact of an injected fault. `worlds` holds the metrics by seed, `fates` the alarm outcomes (a null delay is a miss), and
 * `strikes` the number of injections in a run. `energyS` is the energy cost of one injection, in seconds of normal operation.
 */
import { describe, expect, it } from "vitest";
import { measureFaultImpact } from "../../../src/features/variations/impact.ts";

const DAY_S = 86_400;
const outcome = (node, startMs, delayS) => ({ node, source: "", startMs, lastsS: 60, delayS, staleS: null });
const run = (energyJ, more = {}) => ({ energyJ, events: 3, missedEvents: 0, ...more });

/** Two seeds: the second uses ten times as much energy, and misses one alarm even without a fault. */
const BASELINE = {
  worlds: [run(10), run(100, { missedEvents: 1 })],
  fates: [
    [outcome("node-1", 0, 1), outcome("node-2", 0, 2), outcome("node-1", 500, 1)],
    [outcome("node-1", 0, 1), outcome("node-2", 0, null), outcome("node-1", 500, 4)],
  ],
};
const FAULTED = {
  worlds: [
    run(11, { missedEvents: 1, recoveryS: 30, unheardAfterFaults: 0 }),
    run(110, { missedEvents: 1, recoveryS: 90, unheardAfterFaults: 0 }),
  ],
  fates: [
    [outcome("node-1", 0, null), outcome("node-2", 0, 3), outcome("node-1", 500, 1)],
    [outcome("node-1", 0, 1), outcome("node-2", 0, null), outcome("node-1", 500, 300)],
  ],
};
const OPTIONS = { strikes: 2, durationS: DAY_S };

describe("the impact of a fault", () => {
  it("is the difference between runs with and without it, paired by seed", () => {
    const impact = measureFaultImpact(FAULTED, BASELINE, OPTIONS);
    // Missed: the first alarm of the first seed. Late: 300 s, slower than any alarm without the fault. 90 s is the worst recovery.
    expect(impact).toMatchObject({ strikes: 4, missed: 1, late: 1, heardAgainS: 90, unheard: 0 });
    // 10 % more energy for two fault injections in a day.
    expect(impact.energyS).toBeCloseTo(0.05 * DAY_S);
  });

  it("would differ if runs were not paired by seed", () => {
    const mixed = { worlds: BASELINE.worlds.toReversed(), fates: BASELINE.fates.toReversed() };
    expect(measureFaultImpact(FAULTED, mixed, OPTIONS).missed).not.toBe(1);
  });

  it("is zero without a fault, and undefined if no seed has both runs", () => {
    expect(measureFaultImpact(BASELINE, BASELINE, OPTIONS)).toMatchObject({
      missed: 0,
      late: 0,
      energyS: 0,
      heardAgainS: undefined,
    });
    expect(
      measureFaultImpact({ worlds: [undefined, FAULTED.worlds[1]] }, { worlds: [BASELINE.worlds[0]] }, OPTIONS),
    ).toBeUndefined();
  });

  it("uses the miss counts if there are no per-alarm outcomes, and leaves the late count undefined", () => {
    expect(measureFaultImpact({ worlds: FAULTED.worlds }, { worlds: BASELINE.worlds }, OPTIONS)).toMatchObject({
      missed: 1,
    });
    expect(measureFaultImpact({ worlds: FAULTED.worlds }, { worlds: BASELINE.worlds }, OPTIONS).late).toBeUndefined();
    const silent = { worlds: [{ energyJ: 1, events: null, missedEvents: null }] };
    expect(measureFaultImpact(silent, silent, OPTIONS).missed).toBeUndefined();
  });
});
