/**
 * The conclusion of a study: for each factor combination, the cheapest contestant at its best setting, with confidence bounds. It remains
 * valid when evaluated after every seed.
 */
import type { Arm, Study } from "../experiment/sweep/study.ts";
import { comparable } from "./comparable.ts";
import { type Finding, findingOf } from "./finding.ts";
import { groupsOf } from "./groups.ts";
import { type Kind, kindOf } from "./need.ts";

/** Anytime-valid error probability per question, over all factor combinations. */
export const ERROR_MAX = 0.05;

export interface Verdict {
  /** The cost metric. */
  readonly kind: Kind;
  /** One per factor combination, in the order of the arms. */
  readonly circumstances: readonly Finding[];
  /** Whether all findings are settled. */
  readonly isSettled: boolean;
  /** Describes results that are still missing and may change the answer. */
  readonly missing?: string;
}

export interface VerdictOptions {
  /** No more seeds will follow, so open findings become undecided. Default: once the last seed has a result. */
  readonly isSpent?: boolean;
}

/** Computes the conclusion from the results so far. */
export function verdictOfStudy(study: Study, { isSpent }: VerdictOptions = {}): Verdict {
  const { arms, seeds, missing, verdict } = comparable(study);
  const kind = kindOf(study);
  const groups = groupsOf(arms);
  const rule = { kind, mayMiss: verdict?.mayMiss, alpha: ERROR_MAX / groups.length };
  const circumstances = groups.map((own) =>
    findingOf(own, { ...rule, isSpent: missing === undefined && (isSpent ?? hasLast(own, seeds.length)) }),
  );
  return {
    kind,
    circumstances,
    ...(missing !== undefined && { missing }),
    isSettled: missing === undefined && circumstances.every(isSettled),
  };
}

/** Whether more seeds are unlikely to change a finding. */
export function isSettled({ outcome }: Finding): boolean {
  return outcome !== "open" && outcome !== "undecided";
}

function hasLast(arms: readonly Arm[], seeds: number): boolean {
  return arms.some(({ worlds }) => seeds > 0 && worlds[seeds - 1] !== undefined);
}
