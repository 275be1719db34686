/** Detects outlier seeds, which may dominate a total, and bounds the frequency of unobserved ones. */
import { pow } from "../../../models/base/maths.ts";
import { medianOf } from "../../../models/base/median.ts";

/** Modified z-score from which a value is an outlier (B. Iglewicz, D. Hoaglin, "How to Detect and Handle Outliers", 1993). */
const OUTLIER_Z_SCORE = 3.5;
/** Median absolute deviation of the standard normal distribution. */
const NORMAL_MAD = 0.6745;
/** Smaller samples have no outliers. */
export const OUTLIER_MIN_SEEDS = 5;

/**
 * Separates outliers from ordinary values. If they exceed a quarter of the sample, they are a second mode and none is returned.
 * @param minDistance values closer to the median are ordinary, whatever their z-score
 */
export function splitOutliers(
  values: readonly number[],
  minDistance = 0,
): Record<"ordinary" | "outliers", readonly number[]> {
  const all = { ordinary: values, outliers: [] };
  if (values.length < OUTLIER_MIN_SEEDS) return all;
  const centre = medianOf(values);
  const spread = medianOf(values.map((value) => Math.abs(value - centre)));
  const isFar = (value: number) =>
    Math.abs(value - centre) > Math.max(minDistance, (OUTLIER_Z_SCORE * spread) / NORMAL_MAD);
  const outliers = values.filter(isFar);
  return outliers.length * 4 > values.length ? all : { ordinary: values.filter((value) => !isFar(value)), outliers };
}

/**
 * Returns the frequency below which an event may plausibly be absent from all observed seeds.
 * @param alpha probability of missing an event of exactly that frequency
 */
export function unseenShare(seedCount: number, alpha: number): number {
  return 1 - pow(alpha, 1 / seedCount);
}
