/** Checks that an encoder's range covers the sensor readings; samples beyond either end all encode alike. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { SetupError } from "../base/setup-error.ts";
import type { SampledValues } from "../site/sampled-values.ts";

/** Our choice. */
const OUTSIDE_SHARE_LIMIT = 0.01;

/** An encoder's range and its setting. */
export interface RangeSetting {
  readonly range: readonly [number, number];
  /** From the scenario root. */
  readonly path: readonly string[];
  /** The sensor's unit, if known. */
  readonly unit: string | undefined;
}

/**
 * Warns if over 1 % of the samples lie outside the range, or any by more than its width.
 * @throws SetupError if all do
 */
export function rangeWarnings(
  { values, isComplete }: SampledValues,
  { range, path, unit }: RangeSetting,
): Diagnostic[] {
  const [low, high] = range;
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  let outside = 0;
  let squaredExcess = 0;
  for (const value of values) {
    min = Math.min(min, value);
    max = Math.max(max, value);
    const excess = Math.max(low - value, value - high);
    if (excess > 0) {
      outside++;
      squaredExcess += excess * excess;
    }
  }
  const share = values.length === 0 ? 0 : outside / values.length;
  if (share <= OUTSIDE_SHARE_LIMIT && Math.max(low - min, max - high) <= high - low) return [];
  const suffix = unit === undefined ? "" : ` ${unit}`;
  const span = (from: number, to: number) => `${formatNumber(from)} … ${formatNumber(to)}${suffix}`;
  if (share === 1) {
    throw new SetupError(
      path,
      `the range ${span(low, high)}, which contains none of the samples (${span(min, max)})`,
      "a range that covers the samples",
      "give the sensor's operating range",
    );
  }
  const setting = (path[0] === "protocols" ? path.with(1, "*") : path).join(".");
  const percent = `${formatShare(share)} of the samples`;
  const text = `${isComplete ? "" : "about "}${percent} (${span(min, max)}) lie outside the encoder's range ${span(low, high)} and are indistinguishable.`;
  // This is the error of a subscriber that receives every reading, clipped to the range.
  const nrmse = Math.sqrt(squaredExcess / values.length) / (max - min);
  return [diagnose("outside-encoder-range", text, { path: setting, values: { share, min, max, isComplete, nrmse } })];
}

function formatNumber(value: number): string {
  return String(Number(value.toPrecision(6)));
}
