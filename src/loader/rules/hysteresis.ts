/** Derives the hysteresis of each alarm on a level from the noise of the readings. */

import { hysteresisFor } from "../../../models/sensor/reading-summary.ts";
import { levelLimitsOf } from "../../scenario/alarms.ts";
import type { AudienceSettings } from "../../scenario/resolved.ts";
import type { SettingPath } from "../../scenario/value-error.ts";
import type { Site } from "../site.ts";

export function deriveHystereses(site: Site): void {
  const { alarm, perNode = [] } = site.settings.audience;
  const derive = (rule: AudienceSettings["alarm"], path: SettingPath, node?: string): void => {
    const limits = levelLimitsOf(rule);
    if (limits === undefined) return;
    const summaries = site.facts.flatMap((sensor) => sensor.summarise?.(node) ?? []);
    if (summaries.length === 0) return;
    const hysteresis = Math.min(...summaries.map((summary) => hysteresisFor(summary, limits)));
    if (hysteresis > 0)
      site.derive([...path, "hysteresis"], site.reading(hysteresis), "noise at the limit must not split an alarm");
  };
  derive(alarm, ["audience", "alarm"]);
  for (const [i, own] of perNode.entries()) derive(own.alarm, ["audience", "perNode", i, "alarm"], own.node);
}
