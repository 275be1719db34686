/** Asks whether the far readings of a scenario's logs are faults or events. */

import { FAR_READING_ANSWERS } from "../../../models/sensor/far-readings.ts";
import { answer, type Site } from "../site.ts";

export function askFarReadings(site: Site): void {
  for (const sensor of [...site.sensors, ...site.otherSensors]) {
    const text = sensor.facts?.farReadingsQuestion;
    const path = [...sensor.path, "farReadings"];
    if (text === undefined || !site.isOpen(path)) continue;
    const answers = Object.entries(FAR_READING_ANSWERS).map(([value, comment]) => answer(path, value, comment));
    site.ask({ path, text, answers });
  }
}
