/** Paired comparison of two protocols' costs, by log ratios over the same seeds. */
import { exp, ln } from "../../../sim/base/maths.ts";
import { firstWhere } from "./bisect.ts";
import { type Interval, intervalOf, sampleOf } from "./interval.ts";
import { majorityOf } from "./sign-sequence.ts";

/** `equal` within the margin, `first` or `second` costs less, or `open` (undecided). */
export type Outcome = "equal" | "first" | "second" | "open";

export interface Comparison {
  readonly outcome: Outcome;
  /** Confidence interval of ln(first / second); infinite with too few seeds. */
  readonly interval: Interval;
  /** Mean log ratio; NaN without data. */
  readonly mean: number;
  /** Number of seeds for which both have a value. */
  readonly worlds: number;
}

export interface ComparisonRule {
  /** Anytime-valid probability of a wrong outcome. */
  readonly alpha: number;
  /** Equivalence margin, as a share of the larger value. */
  readonly margin: number;
}

/** Forecasts beyond this many seeds are meaningless. */
const FORESEEN_MAX = 10_000;
/** Minimum sample size for a meaningful standard deviation. */
const FORECAST_MIN = 3;

/** Returns ln(first / second) for each seed where both are defined. Two zeros count as equal. */
export function logRatios(
  first: readonly (number | undefined)[],
  second: readonly (number | undefined)[],
): readonly number[] {
  return first.flatMap((a, i) => {
    const b = second[i];
    if (a === undefined || b === undefined) return [];
    const ratio = a === b ? 0 : ln(a / b);
    return Number.isNaN(ratio) ? [] : [ratio];
  });
}

/** Converts an interval of log ratios to ratios. */
export function quotientsOf({ low, high }: Interval): Interval {
  return { low: exp(low), high: exp(high) };
}

/** Compares two protocols by their {@link logRatios}; valid under repeated testing. */
export function compare(ratios: readonly number[], { alpha, margin }: ComparisonRule): Comparison {
  const sample = sampleOf(ratios);
  const interval = intervalOf(sample, alpha);
  return {
    outcome: outcomeOf(interval, sample.mean, limitOf(margin)),
    interval,
    mean: sample.mean,
    worlds: ratios.length,
  };
}

/** Log ratios within ± this limit count as equal. */
function limitOf(margin: number): number {
  return -ln(1 - margin);
}

/** A winner needs an interval that excludes 0 and a mean beyond the margin. */
function outcomeOf({ low, high }: Interval, mean: number, limit: number): Outcome {
  if (low >= -limit && high <= limit) return "equal";
  if (high < 0 && mean < -limit) return "first";
  return low > 0 && mean > limit ? "second" : "open";
}

/** Seeds needed to decide a comparison if all agree. */
function fewestWorlds(alpha: number): number {
  let count = FORECAST_MIN;
  while (majorityOf(count, alpha) > count) count++;
  return count;
}

/**
 * Estimates the extra seeds needed to decide a comparison, if they resemble those seen: 0 if decided, `undefined` if unpredictable. With
 * very few seeds it is a lower bound.
 */
export function worldsMissing(ratios: readonly number[], { alpha, margin }: ComparisonRule): number | undefined {
  const sample = sampleOf(ratios);
  const seen = ratios.length;
  const limit = limitOf(margin);
  const isOpen = (count: number) => outcomeOf(intervalOf(sample, alpha, count), sample.mean, limit) === "open";
  if (seen > 0 && !Number.isFinite(sample.deviation)) return undefined;
  if (seen < FORECAST_MIN) return fewestWorlds(alpha) - seen;
  if (!isOpen(seen)) return 0;
  let [few, enough] = [seen, 2 * seen];
  while (isOpen(enough)) {
    if (enough > FORESEEN_MAX) return undefined;
    [few, enough] = [enough, 2 * enough];
  }
  return firstWhere(few, enough, (count) => !isOpen(count)) - seen;
}
