/** Derives the test alarms of a scenario. They are a setting, so that a stored run repeats them. */

import { US_PER_S } from "../../../models/base/units.ts";
import { limitsAlarmDelay } from "../../run/expect/goals.ts";
import { namesAlarm, testAlarmsOf } from "../../scenario/alarms.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { parseQuantity, printQuantity } from "../../scenario/quantity.ts";
import { sectionOf, valueAt } from "../../scenario/shape.ts";
import type { Site } from "../site.ts";

/** A protocol may lose an alarm that ends during a failover, so the test takes a short one: a tenth of the episodes are shorter. Our choice. */
const SHORT_SHARE = 0.1;

/** A test without a written time comes this long after the warm-up, so that even a search's short runs have it. Our choice. */
const TEST_AFTER_US = 10 * 60 * US_PER_S;

const PATH = ["audience", "testAlarms"];

/** Whether a fault, written or decoded, meets test alarms. One from the start causes no failover. */
export function isTestedFault({ at, recovery }: FreeSettings): boolean {
  const time = typeof at === "string" ? parseQuantity("time", at) : undefined;
  return recovery !== "ignored" && (time?.ok ? time.value : at) !== 0;
}

/** The time of a test that no written fault sets. */
export function testTime({ warmupUs = 0, durationUs }: { warmupUs?: number | undefined; durationUs: number }): string {
  return `${printQuantity("time", warmupUs + Math.min(TEST_AFTER_US, Math.floor((durationUs - warmupUs) / 4)))}`;
}

/** Whether the site or a required condition has a fault that tests alarms. */
function hasTestedFault({ settings: { faults = [], verdict } }: Site): boolean {
  const ofConditions = Object.values(sectionOf(verdict?.also)).flatMap((changes) => sectionOf(changes).faults ?? []);
  return verdict?.also === "usual" || [...faults, ...ofConditions].map(sectionOf).some(isTestedFault);
}

export function deriveTestAlarms(site: Site): void {
  const { audience } = site.settings;
  const isWanted = limitsAlarmDelay(site.goals) || (namesAlarm(site.settings) && hasTestedFault(site));
  if (audience.testAlarms === "off" || (!isWanted && audience.testAlarms === undefined)) return;
  site.derive([...PATH, "run"], "separate", "test alarms are no part of the site's traffic");
  if (!isWanted) return;
  site.derive([...PATH, "who"], "all", "a rare alarm would meet no fault by itself");
  const others = site.otherSensors.filter(({ settings }) => settings.alarm !== undefined);
  const alarmed = [...(others.length === 0 || namesAlarm({ audience }) ? site.sensors : []), ...others];
  const meansUs = alarmed.map(({ settings }) => valueAt(settings, ["episode", "lasts"])).filter(Number.isFinite);
  if (meansUs.length === 0) return;
  const lasts = printQuantity("time", Math.ceil(SHORT_SHARE * Math.min(...(meansUs as number[]))));
  site.derive([...PATH, "lasts"], lasts, "one of the shortest tenth of the episodes");
}

/** A limit is tested without a fault too. The conditions inherit that test, so it cannot set them apart from the written site. */
export function deriveTestTime(site: Site): void {
  const { audience, warmup: warmupUs = 0 } = site.settings;
  if (!limitsAlarmDelay(site.goals) || testAlarmsOf(audience) === undefined) return;
  const { durationUs = Infinity } = site;
  // A run that ends within its warm-up is refused for that.
  if (warmupUs >= durationUs) return;
  site.derive([...PATH, "at"], testTime({ warmupUs, durationUs }), "a limit on the alarm delay must not hold by luck");
}
