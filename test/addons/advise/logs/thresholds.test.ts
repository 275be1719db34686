/** The deadband thresholds that `advise` tries for a log. `logOf` makes a log with one reading a minute and an alarm limit of 24. */
import { describe, expect, it } from "vitest";
import { gridPlacement } from "../../../../src/addons/advise/logs/deployment.ts";
import { safeThresholds, signalStats, tryThresholds } from "../../../../src/addons/advise/logs/thresholds.ts";
import { logOf } from "./fixtures.ts";

/** Readings of 20 with noise below 0.1; every fiftieth is an alarm. */
const quiet = Array.from({ length: 500 }, (_, i) => (i % 50 === 49 ? 25 : 20 + ((i * 7) % 10) / 100));

/** The allowed share of missed alarms. */
const MAY_MISS = 0.01;

function thresholds(values: readonly number[]) {
  const log = logOf(values);
  const signal = signalStats(log);
  return safeThresholds(tryThresholds(log, signal), signal, MAY_MISS);
}

describe("thresholds for a log", () => {
  it("range from the noise level to at most half the distance to the alarm limit", () => {
    const found = thresholds(quiet);
    // Thresholds of 2 and 5 would detect these alarms too, but few others.
    expect(found.map(({ delta }) => delta)).toEqual([0.05, 0.1, 0.2, 0.5, 1]);
    for (const { detected } of found) expect(detected).toEqual(Array(10).fill(true));
    const reports = found.map((one) => one.reports);
    expect(reports).toEqual(reports.toSorted((a, b) => b - a));
  });

  it("keep the same margin if the log has no alarm", () => {
    const calm = quiet.map((value) => Math.min(value, 20.1));
    expect(Math.max(...thresholds(calm).map(({ delta }) => delta))).toBeLessThanOrEqual(2);
  });

  it("keep a safety margin of one step if the limit lies within the noise", () => {
    const noisy = Array.from({ length: 500 }, (_, i) => 23.5 + ((i * 7) % 10) / 10);
    const log = logOf(noisy);
    const signal = signalStats(log);
    const all = tryThresholds(log, signal);
    const firstWithMiss = all.findIndex(({ detected }) => detected.includes(false));
    const coarsestWithoutMiss = all.slice(0, firstWithMiss).at(-1)!;
    const coarsestSafe = safeThresholds(all, signal, MAY_MISS).at(-1)!;
    expect(coarsestSafe.delta).toBeLessThan(coarsestWithoutMiss.delta);
  });

  it("start at the noise level despite floating-point rounding", () => {
    // The peaks differ, since a signal with few levels has no noise.
    const tenths = Array.from({ length: 500 }, (_, i) => (i % 50 === 49 ? 9.9 + i / 500 : (21 + ((i * 3) % 5)) / 10));
    const differences = tenths.slice(1).map((value, i) => Math.abs(value - tenths[i]!));
    expect(differences.some((one) => one > 0.2 && one < 0.2001)).toBe(true);
    expect(thresholds(tenths)[0]!.delta).toBe(0.2);
  });

  it("exist for a constant signal", () => {
    expect(thresholds([5, 5, 5, 5])).toHaveLength(1);
  });
});

it("spreads nodes over an area", () => {
  // The spacing is √(area in m² / node count).
  expect(gridPlacement([120, 80], 24)).toEqual({ kind: "grid", spacing: "20 m", columns: 6 });
  expect(gridPlacement([1000, 1], 10)).toEqual({ kind: "grid", spacing: "10 m", columns: 10 });
});
