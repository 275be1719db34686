/** Derives the hysteresis of each alarm from the noise of the readings. */

import { hysteresisFor } from "../../../models/sensor/reading-summary.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { Site } from "../site.ts";
import { siteAlarms } from "./site-alarms.ts";

export function deriveHystereses(site: Site): void {
  for (const { path, limits, summaries, unit } of siteAlarms(site)) {
    const hysteresis = Math.min(...summaries.map((summary) => hysteresisFor(summary, limits)));
    if (summaries.length > 0 && hysteresis > 0)
      site.derive(
        [...path, "hysteresis"],
        printQuantity("sensor", hysteresis, unit),
        "noise at the limit must not split an alarm",
      );
  }
}
