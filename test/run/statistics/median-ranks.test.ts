// The confidence sequence for a median is valid however often it is evaluated. Its bounds are order statistics, widened to a
// t-interval where that is wider. These tests check the ranks of the bounds against exact binomial probabilities.
import { describe, expect, it } from "vitest";
import {
  anytimeValidInterval,
  signTestWealth,
  summarizeSample,
} from "../../../src/run/statistics/confidence-sequence.ts";

const MAX_SEEDS = 120;

/**
 * How many of `seeds` values lie below and above the interval; −1 if it is unbounded. Zero deviation switches the t-interval off.
 * @param forecastFor asks for the interval that this larger number of seeds would give
 */
function excludedOf({ seeds, alpha, forecastFor = seeds }) {
  const sorted = Array.from({ length: seeds }, (_, i) => i);
  const { low, high } = anytimeValidInterval({ sorted, mean: (seeds - 1) / 2, deviation: 0 }, alpha, forecastFor);
  return { below: Math.max(-1, low), above: Math.max(-1, seeds - 1 - high) };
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
    ["lower", "below"],
    ["upper", "above"],
  ])("the %s bound ever misses with probability at most α/2, but not if it were one rank tighter", (_, side) => {
    const excluded = (seeds: number) => excludedOf({ seeds, alpha })[side];
    expect(everMisses(excluded)).toBeLessThanOrEqual(alpha / 2);
    expect(everMisses((count) => excluded(count) + Number(excluded(count) >= 0))).toBeGreaterThan(alpha / 2);
  });

  it("both bounds exclude as many values as the sequential sign test allows", () => {
    for (let count = 1; count <= MAX_SEEDS; count++) {
      let allowed = -1;
      // The test rejects when its martingale ("wealth") reaches 2 / α.
      while (signTestWealth(count - allowed - 1, allowed + 1) >= 2 / alpha) allowed++;
      expect(excludedOf({ seeds: count, alpha }), `${count} seeds`).toEqual({ below: allowed, above: allowed });
    }
  });
});

it("five seeds bound nothing at 95 %, since they agree once in 16; six give their range, which misses once in 32", () => {
  expect(excludedOf({ seeds: 5, alpha: 0.05 })).toEqual({ below: -1, above: -1 });
  expect(excludedOf({ seeds: 6, alpha: 0.05 })).toEqual({ below: 0, above: 0 });
});

it("a forecast excludes the same share of values as the larger sample would", () => {
  // 32 of 100.
  expect(excludedOf({ seeds: 25, alpha: 0.05, forecastFor: 100 })).toEqual({ below: 8, above: 8 });
  // 3.2 of 10 are rounded down, which widens the interval.
  expect(excludedOf({ seeds: 10, alpha: 0.05, forecastFor: 100 })).toEqual({ below: 3, above: 3 });
});

it("the ranks decide where the t-interval is narrower", () => {
  // Two modes of 100 seeds. Rank 33 is the last of the lower mode, and the t-interval around the mean of 0.67 excludes it.
  const values = Array.from({ length: 100 }, (_, i) => (i < 33 ? 0 : 1));
  expect(anytimeValidInterval(summarizeSample(values), 0.05)).toEqual({ low: 0, high: 1 });
  expect(anytimeValidInterval(summarizeSample(values.map((value) => 1 - value)), 0.05)).toEqual({ low: 0, high: 1 });
});
