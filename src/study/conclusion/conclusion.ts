/**
 * The conclusion of a study: for each factor combination, the cheapest candidate at its best setting, with confidence bounds. It remains
 * valid when evaluated after every seed.
 */
import type { Study } from "../study.ts";
import { type CostMetric, chooseCostMetric } from "./cost-metric.ts";
import { groupByFactors, toComparableStudy } from "./factor-groups.ts";
import { computeFinding, type Finding } from "./finding.ts";

/** Anytime-valid error probability per question, over all factor combinations. */
export const STUDY_ALPHA = 0.05;

export interface Verdict {
  /** The cost metric. */
  readonly kind: CostMetric;
  /** One per factor combination, in the order of the arms. */
  readonly circumstances: readonly Finding[];
  /** Whether all findings are settled. */
  readonly isSettled: boolean;
  /** Describes results that are still missing and may change the answer. */
  readonly missing?: string;
}

export interface ConclusionOptions {
  /** No more seeds will follow, so open findings become undecided. Default: once the last seed has a result. */
  readonly isSpent?: boolean;
}

/** Computes the conclusion from the results so far. */
export function concludeStudy(study: Study, { isSpent }: ConclusionOptions = {}): Verdict {
  const { arms, seeds, missing, verdict } = toComparableStudy(study);
  const kind = chooseCostMetric(study);
  const groups = groupByFactors(arms);
  const rule = { kind, mayMiss: verdict?.mayMiss, alpha: STUDY_ALPHA / groups.length };
  const circumstances = groups.map((group) => {
    const hasLastSeed = group.some(({ worlds }) => worlds[seeds.length - 1] !== undefined);
    return computeFinding(group, { ...rule, isSpent: missing === undefined && (isSpent ?? hasLastSeed) });
  });
  const isFinal = missing === undefined && circumstances.every(isSettled);
  return { kind, circumstances, ...(missing !== undefined && { missing }), isSettled: isFinal };
}

/** Whether more seeds are unlikely to change a finding. */
export function isSettled({ outcome }: Finding): boolean {
  return outcome !== "open" && outcome !== "undecided";
}
