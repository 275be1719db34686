/**
 * Anytime-valid confidence intervals over seeds.
 * The t-sequence covers the mean of normal differences, but errs far too often on bimodal data, where the first few seeds may agree by
 * chance (`npm run bench -- errors`). No distribution-free interval exists for the mean (R. Bahadur, L. Savage, Annals of Mathematical
 * Statistics 1956), but the sign sequence gives one for the median. An interval here is the hull of both.
 */
import { pow } from "../../../models/base/maths.ts";
import { sumBy, sumOf } from "../../../models/base/sums.ts";
import { bisectFirst } from "./bisect.ts";
import { tFactor } from "./t-sequence.ts";

// Sign sequence: a distribution-free confidence sequence for the median (a sequential sign test).
// At most half of the values lie above the median. A bet on "above" multiplies the wealth by 2p on a hit and by 2 (1 − p) on a miss, with
// no expected gain, so the wealth ever reaches 1/α with probability at most α (J. Ville, 1939). Likewise for "below".

/**
 * Mixture over p. Most weight is on p = 1, so that six agreeing seeds suffice at 5 %; five agree by chance once in 16. The rest detects
 * smaller majorities.
 */
const BETS: readonly (readonly [p: number, share: number])[] = [
  [1, 0.72],
  [0.9, 0.14],
  [0.7, 0.08],
  [0.57, 0.06],
];

/** Wealth after these hits and misses, starting from 1. */
export function signTestWealth(hits: number, misses: number): number {
  return sumBy(BETS, ([p, share]) => share * pow(2 * p, hits) * pow(2 * (1 - p), misses));
}

/** By α and sample size: the search costs more than the rest of a comparison. */
const majorityCache = new Map<number, number[]>();

/**
 * Returns how many values must lie on one side of a number to reject it as the median; above `count` if none suffice.
 * @param alpha two-sided probability of ever excluding the median
 */
export function requiredMajority(count: number, alpha: number): number {
  const byCount = majorityCache.get(alpha) ?? [];
  majorityCache.set(alpha, byCount);
  byCount[count] ??= bisectFirst(
    Math.floor(count / 2),
    count + 1,
    (hits) => signTestWealth(hits, count - hits) >= 2 / alpha,
  );
  return byCount[count];
}

export interface Interval {
  readonly low: number;
  readonly high: number;
}

export const UNBOUNDED: Interval = { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY };

/** One value per seed, with summary statistics. */
export interface Sample {
  /** Ascending. */
  readonly sorted: readonly number[];
  readonly mean: number;
  /** Population standard deviation (divisor n); not finite if a value is not. */
  readonly deviation: number;
}

export function summarizeSample(values: readonly number[]): Sample {
  const sorted = values.toSorted((a, b) => a - b);
  // Sum in sorted order, so that the result is independent of arrival order.
  const mean = sumOf(sorted) / sorted.length;
  const deviation = Math.sqrt(sumBy(sorted, (value) => (value - mean) * (value - mean)) / sorted.length);
  // Equal values have zero deviation, despite rounding in the mean.
  return sorted[0] === sorted.at(-1)
    ? { sorted, mean: sorted[0] ?? Number.NaN, deviation: 0 }
    : { sorted, mean, deviation };
}

/**
 * Returns an interval that covers the median, and the mean if the values are about normal.
 * @param alpha probability that any interval of the sequence misses
 * @param count sample size; a larger one forecasts the interval for more seeds like these
 */
export function anytimeValidInterval(sample: Sample, alpha: number, count: number = sample.sorted.length): Interval {
  const observed = sample.sorted.length;
  const majority = requiredMajority(count, alpha);
  const factor = tFactor(count, alpha);
  if (observed === 0 || majority > count || !Number.isFinite(factor) || !Number.isFinite(sample.deviation))
    return UNBOUNDED;
  const radius = factor * sample.deviation;
  const rank = Math.floor(((count - majority) * observed) / count);
  return {
    low: Math.min(sample.mean - radius, sample.sorted[rank]),
    high: Math.max(sample.mean + radius, sample.sorted[observed - 1 - rank]),
  };
}
