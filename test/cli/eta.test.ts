// Runs are synthetic: each step advances the progress by an equal fraction, and the clock starts at 1000 ms.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { EtaEstimator } from "../../src/cli/progress.ts";

/** A phase of a run: its number of steps and the duration of each. */
interface Phase {
  readonly steps: number;
  readonly stepMs: number;
}

/** The estimated and the true remaining time after each step of a run. */
function estimateSteps(
  phases: readonly Phase[],
  leftMs: (estimator: EtaEstimator, nowMs: number, done: number) => number | undefined,
) {
  const steps = phases.flatMap(({ steps, stepMs }) => Array.from({ length: steps }, () => stepMs));
  const wholeMs = steps.reduce((sum, one) => sum + one, 0);
  const estimator = new EtaEstimator(1000);
  let nowMs = 1000;
  return steps.map((stepMs, i) => {
    nowMs += stepMs;
    const done = (i + 1) / steps.length;
    estimator.note(nowMs, done);
    return { passedMs: nowMs - 1000, leftMs: leftMs(estimator, nowMs - 1000, done), trueMs: wholeMs - (nowMs - 1000) };
  });
}
const estimated = (phases: readonly Phase[]) => estimateSteps(phases, (estimator) => estimator.leftMs);

/** The step duration of a slow run. */
const stepMs = fc.integer({ min: 20, max: 5000 });

describe("the estimate of the remaining time", () => {
  it("is exact at a constant rate, and appears once the rate is established", async () => {
    await fc.assert(
      fc.property(stepMs, (stepMs) => {
        for (const { passedMs, leftMs, trueMs } of estimated([{ steps: 200, stepMs }])) {
          if (leftMs !== undefined) expect(Math.abs(leftMs - trueMs)).toBeLessThan(1);
          // There is no estimate in the first 3 s, nor while more than 10 times the work of the last half of the elapsed time is left.
          // After 34 steps, 166 are left and the last half covers 17.
          if (passedMs >= 3000 && passedMs >= 34 * stepMs) expect(leftMs).toBeDefined();
          if (passedMs < 3000) expect(leftMs).toBeUndefined();
        }
      }),
    );
  });

  it("is at most 25 % too long after a slow start, unlike an estimate from the overall mean rate", async () => {
    const slow = fc.record({
      steps: fc.integer({ min: 1, max: 3 }),
      stepMs: fc.integer({ min: 10_000, max: 100_000 }),
    });
    await fc.assert(
      fc.property(slow, fc.integer({ min: 20, max: 200 }), (beginning, stepMs) => {
        const phases = [beginning, { steps: 1000, stepMs }];
        const wrong = estimated(phases).filter(({ leftMs, trueMs }) => leftMs !== undefined && leftMs > 1.25 * trueMs);
        expect(wrong).toEqual([]);
        // The overall mean rate overestimates by more than a factor of two.
        const byOverallMean = estimateSteps(phases, (_, passedMs, done) => (passedMs / done) * (1 - done));
        expect(byOverallMean.some(({ leftMs, trueMs }) => leftMs! > 2 * trueMs)).toBe(true);
      }),
    );
  });

  it("is withheld while the rate changes, and returns once it is steady", () => {
    const hasEstimate = estimated([
      { steps: 100, stepMs: 100 },
      { steps: 100, stepMs: 1000 },
    ]).map(({ leftMs }) => leftMs !== undefined);
    // The index is the step; the rate drops at step 100.
    expect(hasEstimate[90]).toBe(true);
    expect(hasEstimate.slice(100, 120)).toContain(false);
    expect(hasEstimate[180]).toBe(true);
  });

  it("does not extrapolate a slow, steady start-up phase to the whole run", () => {
    // One minute for the first 3 % of the run, and two minutes for the rest.
    const run = [
      { steps: 18, stepMs: 3400 },
      { steps: 582, stepMs: 200 },
    ];
    const estimates = estimated(run).filter(({ leftMs }) => leftMs !== undefined);
    expect(estimates.length).toBeGreaterThan(0);
    expect(estimates.filter(({ leftMs, trueMs }) => leftMs! > 1.25 * trueMs)).toEqual([]);
    const unbounded = estimateSteps(run, (_, passedMs, done) => (passedMs / done) * (1 - done));
    // After the 18 slow steps, the overall mean rate predicts 582 × 3.4 s = 33 min.
    expect(unbounded[17].leftMs).toBeGreaterThan(30 * 60_000);
  });

  it("is withheld if there is no progress", () => {
    const estimator = new EtaEstimator(0);
    for (let nowMs = 1000; nowMs <= 60_000; nowMs += 1000) estimator.note(nowMs, 0.25);
    expect(estimator.leftMs).toBeUndefined();
  });
});
