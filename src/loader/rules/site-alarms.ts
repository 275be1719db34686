/** Lists a site's alarms, each with the readings that it watches. */

import type { AlarmLimits } from "../../../models/base/limit-alarm.ts";
import type { ReadingSummary } from "../../../models/sensor/reading-summary.ts";
import { toAlarmLimits } from "../../scenario/alarms.ts";
import type { SettingPath } from "../../scenario/value-error.ts";
import type { Site } from "../site.ts";

export interface SiteAlarm {
  readonly path: SettingPath;
  readonly limits: AlarmLimits;
  readonly summaries: readonly ReadingSummary[];
  readonly unit: string | undefined;
}

export function siteAlarms(site: Site): SiteAlarm[] {
  const { audience } = site.settings;
  const ofFirst = { unit: site.unit, sensors: site.facts };
  const owners = [
    { ...ofFirst, path: ["audience"], alarm: audience.alarm, node: undefined },
    ...(audience.perNode ?? []).map(({ alarm, node }, i) => ({
      ...ofFirst,
      path: ["audience", "perNode", i],
      alarm,
      node,
    })),
    ...site.otherSensors.map(({ path, settings: { alarm, unit }, facts }) => ({
      unit,
      sensors: [facts],
      path,
      alarm,
      node: undefined,
    })),
  ];
  return owners.flatMap(({ path, alarm, node, sensors, unit }) => {
    const limits = toAlarmLimits(alarm);
    if (limits === undefined) return [];
    return {
      path: [...path, "alarm"],
      limits,
      summaries: sensors.flatMap((sensor) => sensor.summarise?.(node) ?? []),
      unit,
    };
  });
}
