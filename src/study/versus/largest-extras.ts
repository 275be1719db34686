/** Chooses the parts of a difference that a sentence names. */

import { sumOf } from "../../../models/base/sums.ts";

/** The largest parts, until they cover a share of all positive differences. */
export function findLargestExtras<Part>(
  parts: readonly Part[],
  extraOf: (part: Part) => number,
  coveredShare: number,
): readonly Part[] {
  const extras = parts.filter((part) => extraOf(part) > 0).sort((a, b) => extraOf(b) - extraOf(a));
  const amounts = extras.map(extraOf);
  return extras.filter((_, i) => sumOf(amounts.slice(0, i)) < coveredShare * sumOf(amounts));
}
