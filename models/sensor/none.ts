/** No sensor: nodes that only compute, as machines that run a language model. */
import { defineModel, describe } from "../../sim/base/parameters.ts";
import { periodicTimes } from "./periodic-times.ts";
import type { Sensor, SensorContext } from "./sensor.ts";

/** Arbitrary: the `none` sensor, for compute-only nodes, takes no samples. */
const PERIOD_US = 1e6;

export const none = defineModel({
  summary: "No sensor: nodes that only compute",
  source: "own definition",
  parameters: describe({}),
  build(_settings, _context: SensorContext): Sensor {
    return {
      periodUs: PERIOD_US,
      warnings: [],
      series: (_nodeName, _nodeIndex, _key, phaseUs, durationUs) => ({
        ...periodicTimes({ periodUs: PERIOD_US, phaseUs, durationUs, mostSamples: 0 }),
        read: () => {},
        windows: undefined,
      }),
    };
  },
});
