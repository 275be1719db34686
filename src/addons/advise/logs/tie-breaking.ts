/** Tie-breaking between equally good protocols. */

import { sideOf } from "../../../study/candidates.ts";
import { halfLifeYears, isSettled, LIFE_HORIZON_YEARS } from "../../../study/conclusion/index.ts";
import type { ArmSummary } from "../../../views/protocols/arm-summary.ts";
import { countMissed } from "../../../views/protocols/metric-text.ts";
import { isEquivalent, type PrimaryMetric } from "../../../views/protocols/primary-metric.ts";
import type { FactorGroup } from "../../../views/study/factor-groups.ts";

/** The ranked protocols of a study, and what they are compared by. */
export interface Ranking extends Pick<FactorGroup, "decision" | "best" | "unable"> {
  readonly metric: PrimaryMetric;
}

/** The recommended protocols, the best first. */
export function recommendedSummaries({ decision, best }: Ranking): readonly ArmSummary[] {
  const recommended = decision.leaders.map(({ arm }) => arm.id);
  return best.filter(({ arm }) => recommended.includes(arm.id));
}

/** Ties go to the most widely used protocol. */
const FAMILIARITY_ORDER = ["MQTT", "Resonance", "other"];

function hasEqualMisses({ missed: a }: ArmSummary, { missed: b }: ArmSummary): boolean {
  if (a === undefined || b === undefined) return a === b;
  return a.missed === 0 || b.missed === 0 ? a.missed === b.missed : countMissed(a).gone === countMissed(b).gone;
}

/**
 * The recommended protocols, and others that meet the reliability target, last as long as the best and miss as many alarms. They
 * are ordered by median node lifetime, then by worst-case lifetime, then by how widely they are used.
 */
export function tiedProtocols(ranking: Ranking): readonly ArmSummary[] {
  const { best, unable, metric } = ranking;
  const [first] = best;
  const chosen = recommendedSummaries(ranking);
  const isAsGood = (summary: ArmSummary) =>
    !unable.has(summary) &&
    isEquivalent(summary.cost!.mean, first.cost!.mean, metric) &&
    hasEqualMisses(summary, first);
  const tied = best.filter((summary) => summary === first || chosen.includes(summary) || isAsGood(summary));
  const byMedian = bestByMedianNode(tied, metric);
  const longestLived = bestInWorstCase([...byMedian], metric);
  return tied.toSorted(
    (a, b) =>
      Number(byMedian.has(b)) - Number(byMedian.has(a)) ||
      Number(longestLived.has(b)) - Number(longestLived.has(a)) ||
      FAMILIARITY_ORDER.indexOf(sideOf(a.arm)) - FAMILIARITY_ORDER.indexOf(sideOf(b.arm)),
  );
}

/** Those with the longest worst-case lifetime; all of them where lifetimes are not compared. */
export function bestInWorstCase(tied: readonly ArmSummary[], metric: PrimaryMetric): ReadonlySet<ArmSummary> {
  return longestBy(tied, metric, ({ worstYears, cost }) => worstYears ?? cost!.mean);
}

/** Likewise by the time until half the batteries are empty. */
export function bestByMedianNode(tied: readonly ArmSummary[], metric: PrimaryMetric): ReadonlySet<ArmSummary> {
  return longestBy(tied, metric, ({ estimate }) => Math.min(estimate(halfLifeYears)!.mean, LIFE_HORIZON_YEARS));
}

function longestBy(tied: readonly ArmSummary[], metric: PrimaryMetric, getYears: (summary: ArmSummary) => number) {
  if (metric.kind !== "life") return new Set(tied);
  const longest = Math.max(...tied.map(getYears));
  return new Set(tied.filter((summary) => isEquivalent(getYears(summary), longest, metric)));
}

/** Whether a tie must be broken: several protocols are recommended, or the ranking is not yet significant. */
export function isTie(ranking: Ranking): boolean {
  return !isSettled(ranking.decision) || recommendedSummaries(ranking).length > 1;
}

/** Selects the protocol to recommend; `undefined` if there are no results. */
export function pickProtocol(ranking: Ranking): ArmSummary | undefined {
  return isTie(ranking) ? tiedProtocols(ranking)[0] : (recommendedSummaries(ranking)[0] ?? ranking.best[0]);
}
