/** Derives the hysteresis of each alarm on a level from the noise of the readings. */

import { hysteresisFor } from "../../../models/sensor/reading-summary.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { Site } from "../site.ts";
import { levelAlarms } from "./level-alarms.ts";

export function deriveHystereses(site: Site): void {
  for (const { path, limits, summaries, unit } of levelAlarms(site)) {
    const hysteresis = Math.min(...summaries.map((summary) => hysteresisFor(summary, limits)));
    if (summaries.length > 0 && hysteresis > 0)
      site.derive(
        [...path, "hysteresis"],
        printQuantity("sensor", hysteresis, unit),
        "noise at the limit must not split an alarm",
      );
  }
}
