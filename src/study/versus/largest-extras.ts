/** Chooses the parts of a difference that a sentence names. */

import { sumOf } from "../../../models/base/sums.ts";

/** The largest parts are listed until they cover this share of the excess. Our choice. */
const COVERED_SHARE = 0.75;

/** The parts that make up most of all positive differences, the largest first. */
export function findLargestExtras<Part>(parts: readonly Part[], extraOf: (part: Part) => number): readonly Part[] {
  const extras = parts.filter((part) => extraOf(part) > 0).sort((a, b) => extraOf(b) - extraOf(a));
  const amounts = extras.map(extraOf);
  return extras.filter((_, i) => sumOf(amounts.slice(0, i)) < COVERED_SHARE * sumOf(amounts));
}
