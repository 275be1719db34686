/** Derives how long a subscriber's estimate may lag before it counts as wrong. */

import { US_PER_S } from "../../../models/base/units.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import { valueAt } from "../../scenario/shape.ts";
import type { Site } from "../site.ts";

/** Logged messages and changes come in bursts, so the gaps between them are no deadline. Our choice. */
export const MESSAGE_GRACE_US = 60 * US_PER_S;

export function deriveGrace(site: Site): void {
  const path = ["audience", "grace"];
  const periodsUs = site.sensors
    .filter(({ facts }) => !facts?.holdsValues)
    .flatMap(({ facts, settings }) => [facts?.periodUs, settings.every ?? valueAt(settings, ["machine", "every"])])
    .filter((periodUs) => typeof periodUs === "number");
  if (periodsUs.length > 0)
    site.derive(path, printQuantity("time", Math.max(...periodsUs)), "a sample holds until the next one");
  else if (site.facts.some(({ holdsValues }) => holdsValues))
    site.derive(path, printQuantity("time", MESSAGE_GRACE_US), "a log of changes has no period");
  else if (site.sensors.some(({ settings: { kind, file } }) => (kind as string) === "text" && file !== undefined))
    site.derive(path, printQuantity("time", MESSAGE_GRACE_US), "a log's messages come in bursts");
}
