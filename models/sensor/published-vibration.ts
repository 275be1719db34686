/** The exact data of the published benchmark. */

import { defineModel, integer, quantity } from "../base/parameters.ts";
import { SettingError } from "../base/setting-error.ts";
import { labelledSeries } from "./alarm-windows.ts";
import { Mt19937 } from "./mt19937.ts";
import { periodicTimes, seriesSpan } from "./periodic-times.ts";
import { summariseRecordings } from "./reading-summary.ts";
import type { Sensor, SensorContext } from "./sensor.ts";
import { PUBLISHED_PROCESS } from "./vibration.ts";

const PUBLISHED_SEED = 42;
/** Source of the default sampling interval. */
const PUBLISHED_HOUR =
  "12,000 samples in 60 minutes: nick-yudin/resonance-protocol, reference_impl/python/benchmarks/results/comparison.json";
const BASELINE_HZ = 50;
const NOISE_HZ = 2;
const PROBABILITY = 0.05;
const SPIKE_LOW_HZ = 15;
const SPIKE_SPREAD_HZ = 15;

/**
 * Generates the first `count` samples. If u < 0.05, the sample is an anomaly of 50 + spike, with spike = 15 + 15·u, negated if the next u
 * exceeds 0.5; otherwise it is 50 + (−2 + 4·u). The order of operations matches the benchmark's to the last bit.
 */
export function publishedSamples(count: number): { readonly values: Float64Array; readonly labels: Uint8Array } {
  const generator = new Mt19937(PUBLISHED_SEED);
  const values = new Float64Array(count);
  const labels = new Uint8Array(count);
  for (let k = 0; k < count; k++) {
    if (generator.double53() < PROBABILITY) {
      const spike = SPIKE_LOW_HZ + SPIKE_SPREAD_HZ * generator.double53();
      values[k] = BASELINE_HZ + (generator.double53() > 0.5 ? -spike : spike);
      labels[k] = 1;
    } else values[k] = BASELINE_HZ + (-NOISE_HZ + 2 * NOISE_HZ * generator.double53());
  }
  return { values, labels };
}

/** The published vibration series of one node, independent of the scenario's seed. */
export const publishedVibration = defineModel({
  summary: "The published benchmark's 12,000 vibration samples, exactly, for one node",
  source: `${PUBLISHED_PROCESS}, drawn from MT19937 seeded with 42`,
  parameters: {
    every: quantity("time", {
      isTimeScale: true,
      minimum: 1,
      default: "300 ms",
      doc: "Interval between samples.",
      source: PUBLISHED_HOUR,
    }),
    samples: integer({
      minimum: 1, // 9 bytes a sample are held in memory.
      maximum: 10_000_000,
      default: 12_000,
      doc: "Length of the series; it ends there even if the run goes on.",
      source: PUBLISHED_PROCESS,
    }),
  },
  build({ every, samples }, _context: SensorContext): Sensor {
    const published = publishedSamples(samples);
    const early = published.values.subarray(0, Math.max(1, Math.floor(samples / 10)));
    return {
      durationUs: samples * every,
      periodUs: every,
      diagnostics: [],
      summarise: () => summariseRecordings([published.values]),
      earlyRange: [early.reduce((a, b) => Math.min(a, b)), early.reduce((a, b) => Math.max(a, b))],
      series(nodeName, nodeIndex, _key, phaseUs, durationUs, site) {
        if (nodeIndex > 0) throw secondNodeError(nodeName);
        const times = periodicTimes({ periodUs: every, ...seriesSpan(phaseUs, durationUs, site), maxSamples: samples });
        return labelledSeries(times, durationUs, read);
      },
    };

    function read(from: number, to: number, values: Float64Array, labels: Uint8Array): void {
      values.set(published.values.subarray(from, to));
      labels.set(published.labels.subarray(from, to));
    }
  },
});

function secondNodeError(nodeName: string): SettingError {
  return new SettingError({
    path: "kind",
    found: `a second sensing node, ${nodeName}`,
    expected: "one sensing node, since the published data cover only one",
    hint: "Use one node, or kind: vibration, which gives every node its own series of the same process.",
  });
}
