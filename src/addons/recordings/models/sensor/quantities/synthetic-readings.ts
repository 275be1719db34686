/** Synthetic machines with several measured quantities: Gaussian noise, plus anomalies that shift one quantity or all of them. */

import { PackedQuantities } from "../../../../../../models/base/packed-quantities.ts";
import { describe, real, type Values } from "../../../../../../models/base/parameters.ts";
import { deriveKey, normal, type RngKey, uniform, uniformBelow } from "../../../../../../models/base/random.ts";
import { clipWindows } from "../../../../../../models/sensor/alarm-windows.ts";
import { arrivalParameters, arrivalTimes } from "../../../../../../models/sensor/arrival-times.ts";
import {
  DIRECTION_SETTING,
  drawEpisodes,
  episodeAt,
  episodeTimingSettings,
  missedEpisodeWarnings,
  signOfShift,
} from "../../../../../../models/sensor/episode-process.ts";
import { type SeriesSpan, seriesSpan } from "../../../../../../models/sensor/periodic-times.ts";
import type { Sensor, SensorSeries, Subjects } from "../../../../../../models/sensor/sensor.ts";
import { finestSteps } from "./quantisation-steps.ts";

export const syntheticReadingParameters = describe({
  every: { type: "quantity", dimension: "time", isTimeScale: true, minimum: 1, doc: "Interval between samples." },
  noise: real({
    minimum: 0,
    maximum: 1,
    default: 0.02,
    doc: "Standard deviation of the Gaussian noise of each quantity, as a share of its range; healthy readings are centred in the range.",
    source: "own choice: 2 % of the range",
  }),
  fault: {
    type: "group",
    doc: "When faults begin, how long they last, and what they shift.",
    members: {
      ...episodeTimingSettings,
      shift: {
        type: "interval",
        of: { type: "number", minimum: 0, doc: "A share of the range." },
        default: [0.06, 0.12],
        doc: "How far a fault shifts a quantity, as a share of its range: one uniform draw for each fault.",
        source: "own choice: 3 to 6 times the noise",
      },
      direction: DIRECTION_SETTING,
      together: real({
        minimum: 0,
        maximum: 1,
        default: 0.5,
        doc: "Share of the faults that shift all quantities together; the others shift a single one.",
        source: "own choice: half, which favours neither vectors nor deadbands",
      }),
    },
  },
  ...arrivalParameters,
});

type MachineSettings = Values<typeof syntheticReadingParameters>;

/** A quantity as declared in the scenario. */
export interface QuantitySpec {
  readonly name: string;
  readonly unit: string | undefined;
  readonly range: readonly [number, number];
}

/** Readings are resolved up to this fraction of the range beyond either end. */
const RANGE_MARGIN = 0.25;

export function createSyntheticReadingSensor(specs: readonly QuantitySpec[], settings: MachineSettings): Sensor {
  const quantities = new PackedQuantities(
    specs.map(({ name, unit = "", range }) => {
      const margin = RANGE_MARGIN * (range[1] - range[0]);
      return { name, unit, range, ...finestSteps(range[0] - margin, range[1] + margin, specs.length) };
    }),
  );
  return {
    periodUs: settings.every,
    quantities,
    diagnostics: missedEpisodeWarnings(settings.every, settings.fault.lasts, "faults"),
    series: (_nodeName, _nodeIndex, key, phaseUs, durationUs, site) =>
      createSeries(settings, quantities, key, seriesSpan(phaseUs, durationUs, site)),
  };
}

function createSeries(
  settings: MachineSettings,
  quantities: PackedQuantities,
  key: RngKey,
  span: SeriesSpan,
): SensorSeries {
  const { fault } = settings;
  const { durationUs } = span;
  const times = arrivalTimes(settings, key, span);
  const episodeProcess = { gapUs: fault.every, lastsUs: fault.lasts, magnitude: fault.shift };
  const episodes = drawEpisodes(deriveKey(key, "faults"), episodeProcess, durationUs);
  const keysOf = (purpose: string) => quantities.all.map(({ name }) => deriveKey(deriveKey(key, purpose), name));
  const noiseKeys = keysOf("noise");
  const signKeys = keysOf("sign");
  const togetherKey = deriveKey(key, "together");
  const whichKey = deriveKey(key, "which");
  const readings = new Float64Array(quantities.all.length);
  const subjects: Subjects = {
    at: (ordinal) => subjectOf(episodeAt(episodes, times.timeUs(ordinal))),
    nameOf: (subject) => (subject === 1 ? "all together" : (quantities.all[subject - 2]?.name ?? "")),
    isAbout: () => true,
  };
  return {
    ...times,
    quantities,
    subjects,
    windows: clipWindows(episodes.windows, durationUs),
    read(from, to, values, labels) {
      for (let k = from; k < to; k++) {
        const episode = episodeAt(episodes, times.timeUs(k));
        labels[k - from] = episode < 0 ? 0 : 1;
        values[k - from] = sample(k, episode);
      }
    },
  };

  /** 0: no anomaly; 1: all quantities shift; 2 + i: quantity i shifts. */
  function subjectOf(episode: number): number {
    if (episode < 0) return 0;
    if (uniform(togetherKey, episode) < settings.fault.together) return 1;
    return 2 + uniformBelow(whichKey, episode, quantities.all.length);
  }

  function sample(ordinal: number, episode: number): number {
    const subject = subjectOf(episode);
    const shift = episode < 0 ? 0 : Math.abs(episodes.offsets[episode]);
    quantities.all.forEach(({ range: [low, high] }, i) => {
      const noise = settings.noise * normal(noiseKeys[i], ordinal);
      const isShifted = subject === 1 || subject === i + 2;
      const offset = isShifted ? shift * signOfShift(1 - uniform(signKeys[i], episode), fault.direction) : 0;
      readings[i] = low + (high - low) * (0.5 + noise + offset);
    });
    return quantities.numberOf(readings);
  }
}
