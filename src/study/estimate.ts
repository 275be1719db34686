/** Estimates of metrics and their ratios over seeds, with 95 % intervals. The seed is the unit of replication. */
import tQuantile from "@stdlib/stats-base-dists-t-quantile";
import { exp } from "../../sim/base/maths.ts";
import { logRatios } from "../experiment/statistics/comparison.ts";
import { type Interval, anytimeValidInterval, summarizeSample } from "../experiment/statistics/interval.ts";
import type { Study } from "../experiment/sweep/study.ts";

const ALPHA = 0.05;

/**
 * `student`: for a number of seeds that was fixed beforehand. `anytime-valid`: where the results decided when to stop.
 * `none`: for one seed.
 */
export type IntervalMethod = "none" | "student" | "anytime-valid";

export interface Estimate {
  readonly mean: number;
  /** Left out where the seeds are too few, or a value is infinite. */
  readonly interval?: Interval;
  /** Seeds that have a value. */
  readonly n: number;
}

/** The method that holds for a study. Older folders record their stopping rule only by the protocols that it eliminated. */
export function intervalMethod({ seeds, arms, isUntilCertain }: Study): IntervalMethod {
  if (seeds.length < 2) return "none";
  return isUntilCertain === true || arms.some(({ droppedAfter }) => droppedAfter !== undefined)
    ? "anytime-valid"
    : "student";
}

/** The mean of per-seed values; `undefined` if there are none. */
export function meanEstimate(bySeed: readonly (number | undefined)[], method: IntervalMethod): Estimate | undefined {
  const sample = summarizeSample(bySeed.filter((value) => value !== undefined));
  const { mean, deviation } = sample;
  const n = sample.sorted.length;
  if (n === 0 || Number.isNaN(mean)) return undefined;
  if (n < 2 || method === "none" || !Number.isFinite(mean)) return { mean, n };
  // `deviation` uses the divisor n, so the standard error is deviation / √(n − 1).
  const radius = (tQuantile(1 - ALPHA / 2, n - 1) * deviation) / Math.sqrt(n - 1);
  const interval = method === "student" ? { low: mean - radius, high: mean + radius } : anytimeValidInterval(sample, ALPHA);
  return Number.isFinite(interval.high) ? { mean, interval, n } : { mean, n };
}

/**
 * The geometric mean of the ratios seed by seed, with the interval of their logarithms. Pairing removes what the two share:
 * samples, positions and losses. `undefined` where no seed has both, or a ratio is zero or infinite.
 */
export function ratioEstimate(
  numerators: readonly (number | undefined)[],
  denominators: readonly (number | undefined)[],
  method: IntervalMethod,
): Estimate | undefined {
  const logs = meanEstimate(logRatios(numerators, denominators), method);
  if (logs === undefined || !Number.isFinite(logs.mean)) return undefined;
  const { mean, interval, n } = logs;
  return { mean: exp(mean), ...(interval && { interval: { low: exp(interval.low), high: exp(interval.high) } }), n };
}
