/** The question whether the far readings of a scenario's logs are faults or events. */

import { FAR_READING_ANSWERS } from "../../../models/sensor/far-readings.ts";
import type { Site } from "./site.ts";

export function askFarReadings({ sensors, facts = [] }: Site) {
  // The facts are those of the sensors, in their order.
  return sensors.flatMap(({ path: sensorPath, sensor }, at) => {
    const text = facts[at]?.farReadingsQuestion;
    if (text === undefined || sensor.farReadings !== undefined) return [];
    const path = [...sensorPath, "farReadings"];
    const answers = Object.entries(FAR_READING_ANSWERS).map(([value, comment]) => ({
      values: [[path, value] as const],
      comment,
    }));
    return { path, text, answers };
  });
}
