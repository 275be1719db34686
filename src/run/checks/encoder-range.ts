/** Checks that an encoder's range covers the sensor readings; samples beyond either end all encode alike. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { roundForText } from "../../../models/base/reading-precision.ts";
import { sumBy } from "../../../models/base/sums.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { SetupError } from "../base/setup-error.ts";

/** Sample budget: estimates a 1 % share to 0.07 percentage points (one standard deviation). */
const SAMPLES_MAX = 20_000;
/** Our choice. */
const OUTSIDE_SHARE_LIMIT = 0.01;

/** A run's sample values: all, or an evenly spaced subset. */
export interface SampledValues {
  readonly values: Float64Array;
  readonly isComplete: boolean;
}

/** Up to `maxSamples` of the values sampled between boot and the end of the run, by node and in order. */
export function sampledValues(all: readonly NodeSpec[], maxSamples = SAMPLES_MAX): SampledValues {
  // The samples of a node with destinations are sizes, and no readings.
  const nodes = all.filter(({ destinations }) => destinations === undefined);
  const total = sumBy(nodes, ({ sensor, bootUs }) => (sensor ? sensor.count - sensor.countBefore(bootUs) : 0));
  const step = Math.max(1, Math.ceil(total / maxSamples));
  const values = new Float64Array(Math.ceil(total / step));
  const value = new Float64Array(1);
  const label = new Uint8Array(1);
  let filled = 0;
  let before = 0;
  for (const { sensor, bootUs } of nodes) {
    if (sensor === undefined) continue;
    const first = sensor.countBefore(bootUs);
    const sampleCount = sensor.count - first;
    if (step === 1) {
      sensor.read(first, sensor.count, values.subarray(filled, filled + sampleCount), new Uint8Array(sampleCount));
      filled += sampleCount;
      continue;
    }
    for (let ordinal = filled * step - before; ordinal < sampleCount; ordinal += step) {
      sensor.read(first + ordinal, first + ordinal + 1, value, label);
      values[filled++] = value[0];
    }
    before += sampleCount;
  }
  return { values, isComplete: step === 1 };
}

/** An encoder's range and its setting. */
export interface RangeSetting {
  readonly range: readonly [number, number];
  /** From the scenario root. */
  readonly path: readonly string[];
  /** The sensor's unit, if known. */
  readonly unit: string | undefined;
}

/**
 * Warns if over 1 % of the samples lie outside the range.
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
  if (share <= OUTSIDE_SHARE_LIMIT) return [];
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

const TYPICAL_VALUE_SAMPLES = 100;

/** A typical reading: the sample of median printed length, or `undefined` if there is none. */
export function typicalValue(nodes: readonly NodeSpec[]): number | undefined {
  const values = [...sampledValues(nodes, TYPICAL_VALUE_SAMPLES).values].filter(Number.isFinite);
  const printed = values.map((value) => ({ value, length: String(roundForText(value)).length }));
  return printed.sort((a, b) => a.length - b.length)[values.length >>> 1]?.value;
}
