/** Vibration with independent single-sample anomalies: the published benchmark's process with any seed. */

import { defineModel, describe, quantity } from "../base/parameters.ts";
import { deriveKey, uniform } from "../base/random.ts";
import { labelledSeries } from "./alarm-windows.ts";
import { arrivalParameters, arrivalTimes } from "./arrival-times.ts";
import { seriesSpan } from "./periodic-times.ts";
import { summariseSignal } from "./reading-summary.ts";
import type { Sensor, SensorContext } from "./sensor.ts";

/** Source of the process and its defaults. The defaults have no unit and take the scenario's sensor unit. */
export const PUBLISHED_PROCESS =
  "the published Resonance benchmark's synthetic vibration (baseline 50 Hz ± 2 Hz, 5 % anomalies of ± 15 to 30 Hz)";

export const vibrationParameters = describe({
  every: quantity("time", {
    isTimeScale: true,
    minimum: 1,
    default: "1 s",
    doc: "Interval between samples.",
    source: "own choice",
  }),
  baseline: quantity("sensor", { default: "50", doc: "Value of the healthy machine.", source: PUBLISHED_PROCESS }),
  noise: quantity("sensor", {
    minimum: 0,
    default: "2",
    doc: "Healthy samples are uniform within ± this around the baseline.",
    source: PUBLISHED_PROCESS,
  }),
  probability: quantity("fraction", {
    setsEventRate: true,
    minimum: 0,
    maximum: 1,
    default: "5 %",
    doc: "Probability that a sample is anomalous, independently of others.",
    source: PUBLISHED_PROCESS,
  }),
  spike: {
    type: "interval",
    of: quantity("sensor", { minimum: 0, doc: "Distance from the baseline." }),
    default: ["15", "30"],
    doc: "An anomalous sample is off the baseline by a uniform draw from this interval, with random sign.",
    source: PUBLISHED_PROCESS,
  },
});

/**
 * Sample k of a node is baseline + U(−noise, noise), or with the given probability baseline ± U(spike).
 * Each draw is keyed by (node, sample number).
 */
export const vibration = defineModel({
  summary: "Vibration with independent single-sample anomalies",
  source: PUBLISHED_PROCESS,
  parameters: describe({ ...vibrationParameters, ...arrivalParameters }),
  build(settings, _context: SensorContext): Sensor {
    const {
      every,
      baseline,
      noise,
      probability,
      spike: [low, high],
    } = settings;
    return {
      periodUs: every,
      diagnostics: [],
      summarise: () =>
        summariseSignal(
          baseline,
          [
            [-high, -low],
            [low, high],
          ],
          2 * noise,
        ),
      series(_nodeName, _nodeIndex, key, phaseUs, durationUs, site) {
        const anomalyKey = deriveKey(key, "anomaly");
        const noiseKey = deriveKey(key, "noise");
        const spikeKey = deriveKey(key, "spike");
        const signKey = deriveKey(key, "sign");
        const times = arrivalTimes(settings, key, seriesSpan(phaseUs, durationUs, site));
        return labelledSeries(times, durationUs, read);

        function read(from: number, to: number, values: Float64Array, labels: Uint8Array): void {
          for (let k = from; k < to; k++) {
            const anomalous = uniform(anomalyKey, k) < probability;
            labels[k - from] = anomalous ? 1 : 0;
            if (anomalous) {
              const size = low + (high - low) * uniform(spikeKey, k);
              values[k - from] = uniform(signKey, k) < 0.5 ? baseline + size : baseline - size;
            } else values[k - from] = baseline + noise * (2 * uniform(noiseKey, k) - 1);
          }
        }
      },
    };
  },
});
