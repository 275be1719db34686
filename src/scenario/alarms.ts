/** What an audience's settings say about alarms. */

import type { LevelLimits } from "../../models/base/limit-alarm.ts";
import type { FreeSettings } from "./description.ts";
import type { AudienceSettings } from "./resolved.ts";
import { sectionOf } from "./shape.ts";

export type TestAlarmSettings = Exclude<AudienceSettings["testAlarms"], "off" | undefined>;

/** The settings of the test alarms; `undefined` if there are none. */
export function testAlarmsOf({ testAlarms }: AudienceSettings): TestAlarmSettings | undefined {
  return testAlarms === "off" ? undefined : testAlarms;
}

/** Whether an audience, written out or decoded, names an alarm. */
export function namesAlarm(audience: FreeSettings): boolean {
  return [audience, audience.perNode].flat().some((rules) => sectionOf(rules).alarm !== undefined);
}

/** The normal range of an alarm on a level; `undefined` for none, or one on a rate. */
export function levelLimitsOf(rule: AudienceSettings["alarm"]): LevelLimits | undefined {
  if (rule === undefined || rule.rate !== undefined) return undefined;
  const [low, high] = rule.outside ?? [rule.below ?? -Infinity, rule.above ?? Infinity];
  return { low, high };
}
