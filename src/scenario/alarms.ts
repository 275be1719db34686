/** What an audience's settings say about alarms. */

import type { AlarmLimits, LevelLimits } from "../../models/base/limit-alarm.ts";
import type { AudienceSettings, Settings } from "./resolved.ts";
import { sectionOf } from "./shape.ts";

export type TestAlarmSettings = Exclude<AudienceSettings["testAlarms"], "off" | undefined>;

/** The settings of the test alarms; `undefined` if there are none. */
export function testAlarmsOf({ testAlarms }: AudienceSettings): TestAlarmSettings | undefined {
  return testAlarms === "off" ? undefined : testAlarms;
}

/** Whether a scenario, written out or decoded, names an alarm. */
export function namesAlarm({ audience, otherSensors }: { audience?: unknown; otherSensors?: unknown }): boolean {
  const owners = [audience, sectionOf(audience).perNode, otherSensors].flat();
  return owners.some((rules) => sectionOf(rules).alarm !== undefined);
}

/** Whether any node has an alarm on a level, and not only on a rate. */
export function hasLevelAlarm({ audience, otherSensors = [] }: Pick<Settings, "audience" | "otherSensors">): boolean {
  return [audience, ...(audience.perNode ?? []), ...otherSensors].some(({ alarm }) => levelLimitsOf(alarm));
}

/** The normal range of an alarm on a level; `undefined` for none, or one on a rate. */
export function levelLimitsOf(rule: AudienceSettings["alarm"]): LevelLimits | undefined {
  if (rule === undefined || rule.rate !== undefined) return undefined;
  const [low, high] = rule.outside ?? [rule.below ?? -Infinity, rule.above ?? Infinity];
  return { low, high };
}

/** A rule as the nodes are configured with it. */
export function toAlarmLimits(rule: AudienceSettings["alarm"]): AlarmLimits | undefined {
  if (rule === undefined) return undefined;
  const { rate, hysteresis } = rule;
  const limits = rate ? { change: rate.change, withinUs: rate.within } : levelLimitsOf(rule)!;
  return { ...limits, ...(hysteresis && { hysteresis }) };
}
