/** Derives the test alarms of a scenario that limits the alarm delay. They are a setting, so that a stored run repeats them. */

import { printQuantity } from "../quantity.ts";
import { valueAt } from "../shape.ts";
import type { Site } from "./site.ts";

/** Every name of the alarm delay and of the largest detection delay, in lower case and without punctuation, before an upper limit. */
const LIMITED_DELAY = /(alarm(delay|latency)s?|maxdetectiondelay|detectiondelays?max)[<≤]/u;

/** A protocol may lose an alarm that ends during a failover, so the test takes a short one: a tenth of the episodes are shorter. Our choice. */
const SHORT_SHARE = 0.1;

export function deriveTestAlarms(site: Site): void {
  const { verdict, expect = [] } = site.settings;
  const texts = [...(verdict?.require ?? []), ...expect].map((text) => text.toLowerCase().replaceAll(/[^a-z<≤]/gu, ""));
  if (!texts.some((text) => LIMITED_DELAY.test(text))) return;
  site.fill(
    ["audience", "testAlarms", "who"],
    "all",
    "the alarm delay has a limit, so each fault is tested with alarms",
  );
  const meansUs = site.sensors.map(({ sensor }) => valueAt(sensor, ["episode", "lasts"])).filter(Number.isFinite);
  if (meansUs.length === 0) return;
  const lasts = printQuantity("time", Math.ceil(SHORT_SHARE * Math.min(...(meansUs as number[]))));
  site.fill(["audience", "testAlarms", "lasts"], lasts, "one of the shortest tenth of the episodes");
}
