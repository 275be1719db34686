/** Sensor models available to a scenario. To add one, write its file and list it here. */

import { defineModel, describe } from "../base/parameters.ts";
import { episodes } from "./episode-sensor.ts";
import { periodicTimes } from "./periodic-times.ts";
import { publishedVibration } from "./published-vibration.ts";
import type { Sensor, SensorContext } from "./sensor.ts";
import { bearing } from "./signal/bearing-sensor.ts";
import { vibration } from "./vibration.ts";

/** Arbitrary: the `none` sensor, for compute-only nodes, takes no samples. */
const PERIOD_US = 1e6;

export const none = defineModel({
  summary: "No sensor: nodes that only compute",
  source: "own definition",
  parameters: describe({}),
  build(_settings, _context: SensorContext): Sensor {
    return {
      periodUs: PERIOD_US,
      diagnostics: [],
      series: (_nodeName, _nodeIndex, _key, phaseUs, durationUs) => ({
        ...periodicTimes({ periodUs: PERIOD_US, phaseUs, durationUs, maxSamples: 0 }),
        read: () => {},
        windows: undefined,
      }),
    };
  },
});

export const sensors = {
  vibration,
  "published-vibration": publishedVibration,
  episodes,
  bearing,
  none,
} as const;
