/** The values that a site's nodes will sample, as far as checks and protocols need them before a run. */

import { roundForText } from "../../../models/base/reading-precision.ts";
import { sumBy } from "../../../models/base/sums.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";

/** A run's sample values: all, or an evenly spaced subset. */
export interface SampledValues {
  readonly values: Float64Array;
  readonly isComplete: boolean;
}

/** Sample budget: estimates a 1 % share to 0.07 percentage points (one standard deviation). */
const SAMPLES_MAX = 20_000;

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

const TYPICAL_VALUE_SAMPLES = 100;

/** A typical reading: the sample of median printed length, or `undefined` if there is none. */
export function typicalValue(nodes: readonly NodeSpec[]): number | undefined {
  const values = [...sampledValues(nodes, TYPICAL_VALUE_SAMPLES).values].filter(Number.isFinite);
  const printed = values.map((value) => ({ value, length: String(roundForText(value)).length }));
  return printed.sort((a, b) => a.length - b.length)[values.length >>> 1]?.value;
}
