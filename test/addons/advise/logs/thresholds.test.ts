/** The deadband thresholds that `advise` tries for a log. The alarm limit is 24, and 0.01 is the allowed share of missed alarms. */
import { describe, expect, it } from "vitest";
import { gridPlacement } from "../../../../src/addons/advise/logs/deployment.ts";
import { safeThresholds, signalStats, tryThresholds } from "../../../../src/addons/advise/logs/thresholds.ts";
import { logOf } from "./fixtures.ts";

/** Readings of 20 with noise below 0.1; every fiftieth is an alarm. */
const quiet = Array.from({ length: 500 }, (_, i) => (i % 50 === 49 ? 25 : 20 + ((i * 7) % 10) / 100));

function thresholds(values: readonly number[], mayMiss: number) {
  const log = logOf(values);
  const signal = signalStats(log);
  return safeThresholds(tryThresholds(log, signal), signal, mayMiss);
}

describe("thresholds for a log", () => {
  it("range from the noise level to at most half the distance to the alarm limit", () => {
    const found = thresholds(quiet, 0.01);
    // Thresholds of 2 and 5 would detect these alarms too, but few others.
    expect(found.map(({ delta }) => delta)).toEqual([0.05, 0.1, 0.2, 0.5, 1]);
    for (const { detected } of found) expect(detected).toEqual(Array(10).fill(true));
    const reports = found.map((one) => one.reports);
    expect(reports).toEqual(reports.toSorted((a, b) => b - a));
  });

  it("keep the same margin if the log has no alarm", () => {
    const calm = quiet.map((value) => Math.min(value, 20.1));
    expect(Math.max(...thresholds(calm, 0.01).map(({ delta }) => delta))).toBeLessThanOrEqual(2);
  });

  it("keep a safety margin of one step if the limit lies within the noise", () => {
    const noisy = Array.from({ length: 500 }, (_, i) => 23.5 + ((i * 7) % 10) / 10);
    const log = logOf(noisy);
    const signal = signalStats(log);
    const all = tryThresholds(log, signal);
    const able = all.slice(
      0,
      all.findIndex(({ detected }) => detected.includes(false)),
    );
    expect(safeThresholds(all, signal, 0.01).at(-1)!.delta).toBeLessThan(able.at(-1)!.delta);
  });

  it("start at the noise level despite floating-point rounding", () => {
    const tenths = Array.from({ length: 500 }, (_, i) => (i % 50 === 49 ? 9.9 : (21 + ((i * 3) % 5)) / 10));
    const differences = tenths.slice(1).map((value, i) => Math.abs(value - tenths[i]!));
    expect(differences.some((one) => one > 0.2 && one < 0.2001)).toBe(true);
    expect(thresholds(tenths, 0.01)[0]!.delta).toBe(0.2);
  });

  it("exist for a constant signal", () => {
    expect(thresholds([5, 5, 5, 5], 0.01)).toHaveLength(1);
  });
});

it("spreads nodes over an area", () => {
  // The spacing is √(area in m² / node count).
  expect(gridPlacement([120, 80], 24)).toEqual({ kind: "grid", spacing: "20 m", columns: 6 });
  expect(gridPlacement([1000, 1], 10)).toEqual({ kind: "grid", spacing: "10 m", columns: 10 });
});
