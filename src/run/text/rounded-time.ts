/** Rounds the times that warnings quote and suggest. */

import { US_PER_S } from "../../../models/base/units.ts";
import { quantityText } from "../../scenario/quantity.ts";

/** Rounds up to whole seconds, minutes or hours: the largest of which there are five. */
export function roundUpTime(timeUs: number): number {
  const unitUs = US_PER_S * ([3600, 60].find((unitS) => timeUs >= 5 * unitS * US_PER_S) ?? 1);
  return Math.ceil(timeUs / unitUs) * unitUs;
}

/** A time that is rounded up, as a scenario writes it. */
export function roundedTimeText(timeUs: number): string {
  return quantityText("time", roundUpTime(timeUs));
}
