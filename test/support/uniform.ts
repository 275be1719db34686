/** Checks of random delays against the uniform distribution. */
import { expect } from "vitest";

/** Probability that one check rejects a correct sample. Samples are seeded, so this matters only when the draws change. */
const ALPHA = 1e-5;

/**
 * Asserts that a sample is uniform on the integers from `low` to `high`, both included: it reaches both ends, and its distribution function
 * stays within the Dvoretzky–Kiefer–Wolfowitz band.
 */
export function expectUniform(sample: readonly number[], low: number, high: number): void {
  const sorted = sample.toSorted((a, b) => a - b);
  const [count, width] = [sorted.length, high - low + 1];
  expect(count, "sample size").toBeGreaterThanOrEqual(200);
  expect(sorted.filter((value) => !Number.isInteger(value) || value < low || value > high)).toEqual([]);
  // No value falls into a share s of the range with probability (1 − s)^count < e^(−s · count).
  const slack = Math.floor((width * -Math.log(ALPHA)) / count);
  expect(sorted[0], "least value").toBeLessThanOrEqual(low + slack);
  expect(sorted[count - 1], "greatest value").toBeGreaterThanOrEqual(high - slack);
  const distances = sorted.map((value, i) =>
    Math.max((i + 1) / count - (value - low + 1) / width, (value - low) / width - i / count),
  );
  expect(Math.max(...distances), "Kolmogorov distance").toBeLessThan(Math.sqrt(Math.log(2 / ALPHA) / (2 * count)));
}

/** Evenly spaced draws in [0, 1), for a host that is given its random numbers. */
export function evenDraws(count: number): number[] {
  return Array.from({ length: count }, (_, i) => (i + 0.5) / count);
}
