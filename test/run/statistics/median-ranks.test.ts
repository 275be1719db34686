/** The order statistics that bound the median, against exact binomial probabilities. */
import { describe, expect, it } from "vitest";
import {
  anytimeValidInterval,
  signTestWealth,
  summarizeSample,
} from "../../../src/run/statistics/confidence-sequence.ts";

const MAX_SEEDS = 120;

/** How many values lie below and above the interval; −1 if it is unbounded. Zero deviation switches the t-interval off. */
function excludedOf(observed: number, alpha: number, count = observed): [below: number, above: number] {
  const sorted = Array.from({ length: observed }, (_, i) => i);
  const { low, high } = anytimeValidInterval({ sorted, mean: (observed - 1) / 2, deviation: 0 }, alpha, count);
  return [Math.max(-1, low), Math.max(-1, observed - 1 - high)];
}

/**
 * Exact probability that a bound ever passes the median: that for some n, at most `excluded(n)` of n values lie on that side of it. This is
 * Pascal's triangle for a fair coin, without the paths that have already missed.
 */
function everMisses(excluded: (count: number) => number): number {
  let paths = [1];
  for (let count = 1; count <= MAX_SEEDS; count++) {
    const [before, bound] = [paths, excluded(count)];
    paths = [...before, 0].map((same, k) => (k <= bound ? 0 : (same + (before[k - 1] ?? 0)) / 2));
  }
  return 1 - paths.reduce((sum, probability) => sum + probability);
}

describe.each([0.01, 0.05, 0.1])("at α = %d", (alpha) => {
  it.each([
    ["lower", 0],
    ["upper", 1],
  ])("the %s bound ever misses with probability at most α/2, but not if it were one rank tighter", (_, side) => {
    const excluded = (count: number) => excludedOf(count, alpha)[side];
    expect(everMisses(excluded)).toBeLessThanOrEqual(alpha / 2);
    expect(everMisses((count) => excluded(count) + Number(excluded(count) >= 0))).toBeGreaterThan(alpha / 2);
  });

  it("both bounds exclude as many values as the sequential sign test allows", () => {
    for (let count = 1; count <= MAX_SEEDS; count++) {
      let allowed = -1;
      while (signTestWealth(count - allowed - 1, allowed + 1) >= 2 / alpha) allowed++;
      expect([count, ...excludedOf(count, alpha)]).toEqual([count, allowed, allowed]);
    }
  });
});

it("five seeds bound nothing at 95 %, since they agree once in 16; six give their range, which misses once in 32", () => {
  expect([excludedOf(5, 0.05), excludedOf(6, 0.05)]).toEqual([
    [-1, -1],
    [0, 0],
  ]);
});

it("a forecast excludes the same share of values as the larger sample would", () => {
  // 32 of 100.
  expect(excludedOf(25, 0.05, 100)).toEqual([8, 8]);
});

it("the ranks decide where the t-interval is narrower", () => {
  // Two modes of 100 seeds. Rank 33 is the last of the lower mode, and the t-interval around the mean of 0.67 excludes it.
  const values = Array.from({ length: 100 }, (_, i) => (i < 33 ? 0 : 1));
  expect(anytimeValidInterval(summarizeSample(values), 0.05)).toEqual({ low: 0, high: 1 });
  expect(anytimeValidInterval(summarizeSample(values.map((value) => 1 - value)), 0.05)).toEqual({ low: 0, high: 1 });
});
