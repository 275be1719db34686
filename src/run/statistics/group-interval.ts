/** Confidence interval for an accuracy, with groups (people, machines, days) as the independent units. */
import { sumOf } from "../../../models/base/sums.ts";
import type { Interval } from "./confidence-sequence.ts";
import { type HitCount, wilsonInterval } from "./wilson-interval.ts";

/**
 * Returns a 95 % interval for the pooled share over all groups like these; `undefined` without cases. A model can fail on a whole group,
 * so each limit allows for unseen groups at 0 % or 100 %, however well the seen ones agree. The unit of the cases does not matter.
 */
export function groupInterval(groups: readonly HitCount[]): Interval | undefined {
  const scored = groups.filter(({ of }) => of > 0);
  if (scored.length === 0) return undefined;
  return { low: lowerLimit(scored), high: 1 - lowerLimit(scored.map(({ hits, of }) => ({ hits: of - hits, of }))) };
}

/**
 * Our derivation. Mixing the shares x with zeros until their mean is µ gives the variance µ (c − µ), where c = E[x²] / E[x]. That is the
 * variance of trials which score c or nothing, so the score interval is Wilson's, scaled by c.
 */
function lowerLimit(groups: readonly HitCount[]): number {
  const allHits = sumOf(groups.map(({ hits }) => hits));
  if (allHits === 0) return 0;
  const cases = sumOf(groups.map(({ of }) => of));
  const scale = sumOf(groups.map(({ hits, of }) => hits * (hits / of))) / allHits;
  // Groups of unequal size count as fewer.
  const trials = (cases * cases) / sumOf(groups.map(({ of }) => of * of));
  return scale * wilsonInterval([{ hits: Math.min(1, allHits / cases / scale) * trials, of: trials }])!.low;
}
