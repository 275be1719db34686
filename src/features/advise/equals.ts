/** Which protocol to take where several are equally good. */

import { recommendedArms } from "../../study/conclusion/claims.ts";
import { isSettled } from "../../study/conclusion/conclusion.ts";
import { sideOf } from "../../study/conclusion/contestants.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";
import { countMissed } from "../../views/protocols/metric-text.ts";
import { isAlike, type PrimaryMetric } from "../../views/protocols/primary-metric.ts";
import type { FactorGroup } from "../../views/study/factor-groups.ts";

/** The ranked protocols of a study, and what they are compared by. */
export interface Ranking extends Pick<FactorGroup, "finding" | "best" | "unable" | "arms"> {
  readonly gauge: PrimaryMetric;
}

/** The recommended protocols, the best first. */
export function chosenIn({ finding, best }: Ranking): readonly ArmSummary[] {
  const recommended = recommendedArms(finding).map(({ id }) => id);
  return best.filter(({ arm }) => recommended.includes(arm.id));
}

/** Among equals the best known comes first. */
const KNOWN = ["MQTT", "Resonance", "other"];

function missesAlike({ missed: a }: ArmSummary, { missed: b }: ArmSummary): boolean {
  if (a === undefined || b === undefined) return a === b;
  return a.missed === 0 || b.missed === 0 ? a.missed === b.missed : countMissed(a).gone === countMissed(b).gone;
}

/**
 * The recommended protocols, and others that meet the reliability target, last as long as the best and miss as many alarms. The
 * one to take is first: the longest worst-case lifetime, then the best known.
 */
export function equalsIn(ranking: Ranking): readonly ArmSummary[] {
  const { best, unable, gauge } = ranking;
  const [first] = best;
  const chosen = chosenIn(ranking);
  const isAsGood = (one: ArmSummary) =>
    !unable.has(one) && isAlike(one.cost!.median, first.cost!.median, gauge) && missesAlike(one, first);
  const equals = best.filter((one) => one === first || chosen.includes(one) || isAsGood(one));
  const lasting = longestAtWorst(equals, gauge);
  return equals.toSorted(
    (a, b) =>
      Number(lasting.has(b)) - Number(lasting.has(a)) || KNOWN.indexOf(sideOf(a.arm)) - KNOWN.indexOf(sideOf(b.arm)),
  );
}

/** Those with the longest worst-case lifetime; all of them where lifetimes are not compared. */
export function longestAtWorst(equals: readonly ArmSummary[], gauge: PrimaryMetric): ReadonlySet<ArmSummary> {
  if (gauge.kind !== "life") return new Set(equals);
  const atWorst = ({ worstYears, cost }: ArmSummary) => worstYears ?? cost!.median;
  const longest = Math.max(...equals.map(atWorst));
  return new Set(equals.filter((one) => isAlike(atWorst(one), longest, gauge)));
}

/** Whether the advice chooses among equals: several are recommended, or the ranking is open. */
export function isAmongEquals(ranking: Ranking): boolean {
  return !isSettled(ranking.finding) || chosenIn(ranking).length > 1;
}

/** The protocol to take; `undefined` where nothing has a result. */
export function toTake(ranking: Ranking): ArmSummary | undefined {
  return isAmongEquals(ranking) ? equalsIn(ranking)[0] : (chosenIn(ranking)[0] ?? ranking.best[0]);
}
