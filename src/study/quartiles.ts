/** Median and quartiles of a metric over runs. */
import { type Arm, completedRuns, type Measures } from "./study.ts";

export interface Spread {
  readonly median: number;
  /** The lower and upper quartile. */
  readonly low: number;
  readonly high: number;
}

/** Returns the median and quartiles; `undefined` for no values. Infinite values count as the largest. */
export function quartiles(values: readonly number[]): Spread | undefined {
  if (values.length === 0) return undefined;
  const sorted = [...values].sort((a, b) => (a === b ? 0 : a - b));
  return { median: quantile(sorted, 0.5), low: quantile(sorted, 0.25), high: quantile(sorted, 0.75) };
}

/** Linear interpolation: R-7 of Hyndman and Fan, "Sample Quantiles in Statistical Packages" (1996). */
function quantile(sorted: readonly number[], share: number): number {
  const at = share * (sorted.length - 1);
  const below = sorted[Math.floor(at)];
  const above = sorted[Math.ceil(at)];
  return below === above ? below : below + (above - below) * (at - Math.floor(at));
}

/** Returns a metric's median over the runs that have it, if any. */
export function medianOverRuns(arm: Pick<Arm, "worlds">, getValue: (run: Measures) => number | null | undefined) {
  return quartiles(completedRuns(arm).flatMap((run) => getValue(run) ?? []))?.median;
}
