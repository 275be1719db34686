/** Tie-breaking between equally good protocols. */

import { recommendedArms } from "../../study/conclusion/claims.ts";
import { isSettled } from "../../study/conclusion/conclusion.ts";
import { sideOf } from "../../study/conclusion/contestants.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";
import { countMissed } from "../../views/protocols/metric-text.ts";
import { isEquivalent, type PrimaryMetric } from "../../views/protocols/primary-metric.ts";
import type { FactorGroup } from "../../views/study/factor-groups.ts";

/** The ranked protocols of a study, and what they are compared by. */
export interface Ranking extends Pick<FactorGroup, "finding" | "best" | "unable" | "arms"> {
  readonly gauge: PrimaryMetric;
}

/** The recommended protocols, the best first. */
export function recommendedSummaries({ finding, best }: Ranking): readonly ArmSummary[] {
  const recommended = recommendedArms(finding).map(({ id }) => id);
  return best.filter(({ arm }) => recommended.includes(arm.id));
}

/** Ties go to the most widely used protocol. */
const FAMILIARITY_ORDER = ["MQTT", "Resonance", "other"];

function hasEqualMisses({ missed: a }: ArmSummary, { missed: b }: ArmSummary): boolean {
  if (a === undefined || b === undefined) return a === b;
  return a.missed === 0 || b.missed === 0 ? a.missed === b.missed : countMissed(a).gone === countMissed(b).gone;
}

/**
 * The recommended protocols, and others that meet the reliability target, last as long as the best and miss as many alarms. The
 * one to take is first: the longest worst-case lifetime, then the best known.
 */
export function tiedProtocols(ranking: Ranking): readonly ArmSummary[] {
  const { best, unable, gauge } = ranking;
  const [first] = best;
  const chosen = recommendedSummaries(ranking);
  const isAsGood = (one: ArmSummary) =>
    !unable.has(one) && isEquivalent(one.cost!.median, first.cost!.median, gauge) && hasEqualMisses(one, first);
  const equals = best.filter((one) => one === first || chosen.includes(one) || isAsGood(one));
  const longestLived = bestInWorstCase(equals, gauge);
  return equals.toSorted(
    (a, b) =>
      Number(longestLived.has(b)) - Number(longestLived.has(a)) ||
      FAMILIARITY_ORDER.indexOf(sideOf(a.arm)) - FAMILIARITY_ORDER.indexOf(sideOf(b.arm)),
  );
}

/** Those with the longest worst-case lifetime; all of them where lifetimes are not compared. */
export function bestInWorstCase(equals: readonly ArmSummary[], gauge: PrimaryMetric): ReadonlySet<ArmSummary> {
  if (gauge.kind !== "life") return new Set(equals);
  const worstCaseYears = ({ worstYears, cost }: ArmSummary) => worstYears ?? cost!.median;
  const longest = Math.max(...equals.map(worstCaseYears));
  return new Set(equals.filter((one) => isEquivalent(worstCaseYears(one), longest, gauge)));
}

/** Whether the advice chooses among equals: several are recommended, or the ranking is open. */
export function isTie(ranking: Ranking): boolean {
  return !isSettled(ranking.finding) || recommendedSummaries(ranking).length > 1;
}

/** The protocol to take; `undefined` where nothing has a result. */
export function pickProtocol(ranking: Ranking): ArmSummary | undefined {
  return isTie(ranking) ? tiedProtocols(ranking)[0] : (recommendedSummaries(ranking)[0] ?? ranking.best[0]);
}
