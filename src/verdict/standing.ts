/** Tests whether a chosen arm meets the reliability target on the evaluation seeds. */
import { isExcessive } from "../experiment/statistics/excess.ts";
import type { Arm, Measures } from "../experiment/sweep/study.ts";
import { type TuningChoice, type TuningResult, alphaShare } from "./choice.ts";
import { countRunMisses } from "./misses.ts";
import {
  bestReliability,
  MIN_RELATIVE_PDR,
  pooledPdr,
  type TargetFailure,
  checkReliabilityTarget,
  isSilentRun,
  type MayMiss,
  MAX_EXTRA_MISS_RATE,
  pooledMissRate,
  absoluteMissLimit,
  sumReliability,
} from "./service.ts";

/** Why an arm fails the target. */
export interface Failure {
  readonly failing: TargetFailure;
  /** Its PDR or miss rate. */
  readonly share: number;
  /** The best arm's value; `undefined` if the fixed miss limit `allowed` applies. */
  readonly best: number | undefined;
  readonly allowed: number | undefined;
}

/** `counts`: meets the target on pooled totals; `out`: fails it significantly; `doubt`: fails it, but not significantly. */
export interface Standing {
  readonly state: "counts" | "doubt" | "out";
  readonly missedShare: number;
  /** `undefined` if it meets the target. */
  readonly failure: Failure | undefined;
}

export interface EligibilityRule {
  /** Probability of ever wrongly excluding a contestant's chosen arm. */
  readonly alpha: number;
  readonly mayMiss: MayMiss;
}

export function testEligibility(arm: Arm, tuning: TuningResult, { alpha, mayMiss }: EligibilityRule): Standing {
  const { fewestMisses: attentive, bestDelivery: reliable } = tuning.choices.at(-1)!;
  const [service, ...others] = [arm, attentive, reliable].map((one) => sumReliability(one, tuning.judging));
  const best = bestReliability([service!, ...others]);
  const hasEvaluationRuns = tuning.judging.some((position) => arm.worlds[position] !== undefined);
  const failing = hasEvaluationRuns ? checkReliabilityTarget(service!, best, mayMiss) : undefined;
  const missed = pooledMissRate(service!);
  if (failing === undefined) return { state: "counts", missedShare: missed, failure: undefined };
  const allowed = failing === "missed" ? absoluteMissLimit(service!, best, mayMiss) : undefined;
  const isAbsolute = failing === "silent" || allowed !== undefined;
  const referenceArm = (choice: TuningChoice) => {
    if (isAbsolute) return "";
    return (failing === "missed" ? choice.fewestMisses : choice.bestDelivery).id;
  };
  // Earlier choices for this contestant were tested too, so share alpha among them.
  const contestant = tuning.contest.of(arm);
  const partOfMeasure = isAbsolute ? 1 : 1 / Math.max(1, tuning.contest.contestants.length - 1);
  const part = tuning.hasSettings
    ? alphaShare(tuning, (choice) => `${choice.chosen.get(contestant)?.id} ${referenceArm(choice)}`)
    : partOfMeasure;
  const { excesses, limit } = excessPerRun(arm, tuning, failing, allowed);
  return {
    state: isExcessive(excesses, limit, alpha * part) ? "out" : "doubt",
    missedShare: missed,
    failure: {
      failing,
      share: failing === "undelivered" ? pooledPdr(service!) : missed,
      best: failing === "undelivered" ? best.delivered : allowed === undefined ? best.missed : undefined,
      allowed,
    },
  };
}

/** An arm's shortfall in each run, and the limit to test it against. */
function excessPerRun(arm: Arm, { choices, judging }: TuningResult, failing: TargetFailure, allowed: number | undefined) {
  const { fewestMisses: attentive, bestDelivery: reliable } = choices.at(-1)!;
  const each = (other: Arm, of: (own: Measures, best: Measures) => number | null) =>
    judging.flatMap((position) => {
      const [own, best] = [arm.worlds[position], other.worlds[position]];
      return own === undefined || best === undefined ? [] : (of(own, best) ?? []);
    });
  switch (failing) {
    case "silent":
      return { excesses: each(arm, (own) => (isSilentRun(arm, own) ? 1 : 0)), limit: 0.5 };
    case "undelivered":
      return {
        excesses: each(reliable, (own, best) => MIN_RELATIVE_PDR * (best.deliveryRatio ?? 0) - (own.deliveryRatio ?? 0)),
        limit: 0,
      };
    case "missed":
      return {
        excesses: each(attentive, (own, best) => {
          const [here, there] = [countRunMisses(own), countRunMisses(best)];
          if (here === null) return null;
          if (allowed !== undefined) return here.missed / here.of;
          return there === null ? null : here.missed / here.of - there.missed / there.of;
        }),
        limit: allowed ?? MAX_EXTRA_MISS_RATE,
      };
  }
}
