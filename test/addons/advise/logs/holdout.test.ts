/** A deadband threshold is checked on alarms that it was not chosen on. `logOf` makes a log with one reading a minute and a limit of 24. */
import { describe, expect, it } from "vitest";
import {
  crossValidatedMisses,
  holdoutStartUs,
  safeThresholds,
  signalStats,
  tryThresholds,
} from "../../../../src/addons/advise/logs/thresholds.ts";
import { logOf } from "./fixtures.ts";

const HOUR_US = 3600e6;
const alarmsAt = (hours: readonly number[], { lastsH = 1 } = {}) =>
  hours.map((hour) => ({ series: 0, startUs: hour * HOUR_US, endUs: (hour + lastsH) * HOUR_US }));

describe("the hold-out split", () => {
  const everyFifthHour = Array.from({ length: 20 }, (_, i) => 2 + 5 * i);

  it("divides the log near its middle, outside any alarm", () => {
    expect(holdoutStartUs({ alarms: alarmsAt(everyFifthHour), durationUs: 100 * HOUR_US })).toBe(50 * HOUR_US);
    // With alarms of 4 h, hour 50 falls in the alarm from 47 to 51 h; the next one begins at 52 h.
    const splitUs = holdoutStartUs({ alarms: alarmsAt(everyFifthHour, { lastsH: 4 }), durationUs: 100 * HOUR_US })!;
    expect(splitUs).toBeGreaterThan(51 * HOUR_US);
    expect(splitUs).toBeLessThan(52 * HOUR_US);
  });

  it("is absent with few alarms, or if all are in one half", () => {
    expect(holdoutStartUs({ alarms: alarmsAt([10, 80]), durationUs: 100 * HOUR_US })).toBeUndefined();
    expect(holdoutStartUs({ alarms: alarmsAt(everyFifthHour), durationUs: 400 * HOUR_US })).toBeUndefined();
  });
});

it("counts missed alarms in two-fold cross-validation", () => {
  const mayMiss = 0.01;
  /** 800 readings near 20, with 20 alarms. They alternate between a step from `before` to 24.05, and a large step to 60. */
  const logWithStepsFrom = (before: number) =>
    logOf(
      Array.from({ length: 800 }, (_, i) => {
        if (i % 80 === 38) return before;
        if (i % 80 === 39) return 24.05;
        if (i % 80 === 79) return 60;
        return 20 + (i % 3) / 100;
      }),
    );
  const missedIn = (log: ReturnType<typeof logOf>) => {
    const signal = signalStats(log);
    const trials = tryThresholds(log, signal);
    const coarsest = safeThresholds(trials, signal, mayMiss).at(-1)!;
    return crossValidatedMisses(trials, signal, mayMiss, coarsest.delta);
  };
  // A threshold chosen on the ten large steps misses all ten steps from 23.9 to 24.05, but none from 20 to 24.05.
  expect(missedIn(logWithStepsFrom(23.9))).toBe(10);
  expect(missedIn(logWithStepsFrom(20))).toBe(0);
});
