/** Derives the test alarms of a scenario. They are a setting, so that a stored run repeats them. */

import { US_PER_S } from "../../../models/base/units.ts";
import { namesAlarm } from "../../scenario/alarms.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { parseQuantity, printQuantity } from "../../scenario/quantity.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { sectionOf, valueAt } from "../../scenario/shape.ts";
import type { Site } from "./site.ts";

/** Every name of the alarm delay and of the largest detection delay, in lower case and without punctuation, before an upper limit. */
const LIMITED_DELAY = /(alarm(delay|latency)s?|maxdetectiondelay|detectiondelays?max)[<≤]/u;

/** A protocol may lose an alarm that ends during a failover, so the test takes a short one: a tenth of the episodes are shorter. Our choice. */
const SHORT_SHARE = 0.1;

/** A test without a written time comes this long after the warm-up, so that even a search's short runs have it. Our choice. */
const TEST_AFTER_US = 10 * 60 * US_PER_S;

const PATH = ["audience", "testAlarms"];

export function limitsAlarmDelay({ verdict, expect = [] }: Pick<Settings, "verdict" | "expect">): boolean {
  const texts = [...(verdict?.require ?? []), ...expect];
  return texts.some((text) => LIMITED_DELAY.test(text.toLowerCase().replaceAll(/[^a-z<≤]/gu, "")));
}

/** Whether a fault, written or decoded, meets test alarms. One from the start causes no failover. */
export function isTestedFault({ at, recovery }: FreeSettings): boolean {
  return recovery !== "ignored" && Number.parseFloat(`${at}`) !== 0;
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

/** Whether a site has test alarms, once they are derived. */
export function hasTestAlarms({ root }: Site): boolean {
  return (valueAt(root, PATH) ?? "off") !== "off";
}

export function deriveTestAlarms(site: Site): void {
  const isWanted = limitsAlarmDelay(site.settings) || (namesAlarm(site.audience) && hasTestedFault(site));
  if (site.audience.testAlarms === "off" || !(isWanted || hasTestAlarms(site))) return;
  site.fill([...PATH, "run"], "separate", "test alarms are no part of the site's traffic");
  if (!isWanted) return;
  site.fill([...PATH, "who"], "all", "a rare alarm would meet no fault by itself");
  const meansUs = site.sensors.map(({ sensor }) => valueAt(sensor, ["episode", "lasts"])).filter(Number.isFinite);
  if (meansUs.length === 0) return;
  const lasts = printQuantity("time", Math.ceil(SHORT_SHARE * Math.min(...(meansUs as number[]))));
  site.fill([...PATH, "lasts"], lasts, "one of the shortest tenth of the episodes");
}

/** A limit is tested without a fault too. The conditions inherit that test, so it cannot set them apart from the written site. */
export function deriveTestTime(site: Site): void {
  if (!limitsAlarmDelay(site.settings) || !hasTestAlarms(site)) return;
  const warmup = parseQuantity("time", `${site.root.warmup}`);
  const recordedUs = site.facts?.flatMap(({ durationUs }) => durationUs ?? []) ?? [];
  const durationUs = site.settings.duration ?? (recordedUs.length === 0 ? Infinity : Math.max(...recordedUs));
  const warmupUs = warmup.ok ? warmup.value : 0;
  // A run that ends within its warm-up is refused for that.
  if (warmupUs >= durationUs) return;
  site.fill([...PATH, "at"], testTime({ warmupUs, durationUs }), "a limit on the alarm delay must not hold by luck");
}
