/** What an audience's settings say about alarms. */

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
