import tQuantile from "@stdlib/stats-base-dists-t-quantile";
import { describe, expect, it } from "vitest";
import { studentQuantile } from "../../../src/run/statistics/student-quantile.ts";

const DEGREES = [...Array.from({ length: 200 }, (_, i) => i + 1), 1.5, 2.37, 63.9, 1e3, 12_345.6, 1e5];

describe("Student's quantile", () => {
  it.each([
    [0.6, 1e-12],
    [0.95, 1e-12],
    [0.975, 1e-12],
    [0.995, 1e-12],
    [0.9999, 1e-10],
    [1 - 1e-7, 1e-7],
  ])("at %d equals an independent implementation's within %d", (probability, tolerance) => {
    for (const degrees of DEGREES) {
      const ratio = studentQuantile(probability, degrees) / tQuantile(probability, degrees);
      expect(Math.abs(ratio - 1), `${degrees} degrees`).toBeLessThan(tolerance);
    }
  });

  it("has the closed forms of one and two degrees of freedom, and the normal limit", () => {
    expect(studentQuantile(0.975, 1)).toBeCloseTo(Math.tan(Math.PI * 0.475), 11);
    expect(studentQuantile(0.975, 2)).toBeCloseTo(0.95 / Math.sqrt(2 * 0.975 * 0.025), 12);
    expect(studentQuantile(0.975, 1e12)).toBeCloseTo(1.959963984540054, 10);
  });

  it("is 0 at the median, and unbounded at certainty", () => {
    expect([studentQuantile(0.5, 7), studentQuantile(1, 7)]).toEqual([0, Number.POSITIVE_INFINITY]);
  });
});
