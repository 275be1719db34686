/** Asks whether the values of a log without a period hold between its rows. */

import { BETWEEN_ROWS_ANSWERS } from "../../../models/sensor/between-rows.ts";
import { answer, type Site } from "../site.ts";

export function askBetweenRows(site: Site): void {
  for (const sensor of site.sensors) {
    const text = sensor.facts?.betweenRowsQuestion;
    const path = [...sensor.path, "betweenRows"];
    if (text === undefined || !site.isOpen(path)) continue;
    const answers = Object.entries(BETWEEN_ROWS_ANSWERS).map(([value, comment]) => answer(path, value, comment));
    site.ask({ path, text, answers });
  }
}
