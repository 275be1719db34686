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
const alarmsAt = (hours: readonly number[], lastsH = 1) =>
  hours.map((hour) => ({ series: 0, startUs: hour * HOUR_US, endUs: (hour + lastsH) * HOUR_US }));

describe("the hold-out split", () => {
  const everyFifthHour = Array.from({ length: 20 }, (_, i) => 2 + 5 * i);

  it("divides the log near its middle, outside any alarm", () => {
    expect(holdoutStartUs({ alarms: alarmsAt(everyFifthHour), durationUs: 100 * HOUR_US })).toBe(50 * HOUR_US);
    // With alarms of 4 h, hour 50 falls in the alarm from 47 to 51 h; the next one begins at 52 h.
    const over = holdoutStartUs({ alarms: alarmsAt(everyFifthHour, 4), durationUs: 100 * HOUR_US })!;
    expect(over).toBeGreaterThan(51 * HOUR_US);
    expect(over).toBeLessThan(52 * HOUR_US);
  });

  it("is absent with few alarms, or if all are in one half", () => {
    expect(holdoutStartUs({ alarms: alarmsAt([10, 80]), durationUs: 100 * HOUR_US })).toBeUndefined();
    expect(holdoutStartUs({ alarms: alarmsAt(everyFifthHour), durationUs: 400 * HOUR_US })).toBeUndefined();
  });
});

it("counts missed alarms in two-fold cross-validation", () => {
  // Every second alarm is a large step; the others are crossed gradually.
  const log = (before: number) =>
    logOf(
      Array.from({ length: 800 }, (_, i) => {
        if (i % 40 === 39) return i % 80 === 39 ? 24.05 : 60;
        return i % 80 === 38 ? before : 20 + (i % 3) / 100;
      }),
    );
  const lostIn = (readings: ReturnType<typeof logOf>) => {
    const signal = signalStats(readings);
    const trials = tryThresholds(readings, signal);
    const chosen = safeThresholds(trials, signal, 0.01).at(-1)!;
    return crossValidatedMisses(trials, signal, 0.01, chosen.delta);
  };
  // A threshold chosen on the ten large steps misses all ten steps from 23.9 to 24.05, but none from 20 to 24.05.
  expect(lostIn(log(23.9))).toBe(10);
  expect(lostIn(log(20))).toBe(0);
});
