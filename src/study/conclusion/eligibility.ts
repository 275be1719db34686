/** Tests whether a chosen arm meets the default reliability target. */

import { metricValue } from "../../run/metrics/metric-value.ts";
import { summarizeSample } from "../../run/statistics/confidence-sequence.ts";
import { isExcessive } from "../../run/statistics/excess-test.ts";
import { studentInterval } from "../../run/statistics/paired-comparison.ts";
import type { Arm, Measures } from "../study.ts";
import { checkTarget } from "./question.ts";
import {
  absoluteMissLimit,
  bestReliability,
  countSettledMisses,
  isQuietRun,
  isSilentRun,
  MAX_EXTRA_MISS_RATE,
  MIN_COMMAND_PDR,
  MIN_RELATIVE_PDR,
  pooledCommandPdr,
  pooledMissRate,
  pooledPdr,
  sumReliability,
  type TargetFailure,
} from "./reliability-target.ts";
import { alphaShare, candidateOf, type TuningChoice, type TuningResult, type TuningRule } from "./tuning.ts";

/** Why an arm fails the target. */
export interface TargetShortfall {
  readonly failing: TargetFailure;
  /** Its PDR or miss rate. */
  readonly share: number;
  /** The best arm's value; `undefined` if the fixed limit `allowed` applies. */
  readonly best: number | undefined;
  readonly allowed: number | undefined;
  /** Present if it fails by its PDR, and would otherwise fail by its misses. */
  readonly alsoMisses?: true;
}

/** `counts`: meets the target on pooled totals; `out`: fails it significantly; `doubt`: fails it, but not significantly. */
export interface Eligibility {
  readonly state: "counts" | "doubt" | "out";
  /** `undefined` if it meets the target. */
  readonly failure: TargetShortfall | undefined;
}

/**
 * Tests whether a chosen arm meets the reliability target on the evaluation seeds.
 * @param alpha probability of ever wrongly excluding it
 */
export function testEligibility(arm: Arm, tuning: TuningResult, rule: TuningRule, alpha: number): Eligibility {
  const { chosen, fewestMisses, bestDelivery } = tuning.choices.at(-1)!;
  const totals = [arm, fewestMisses, bestDelivery].map((arm) => sumReliability(arm, tuning.judging));
  const own = totals[0];
  const best = bestReliability(totals);
  const hasEvaluationRuns = tuning.judging.some((position) => arm.worlds[position] !== undefined);
  const failing = hasEvaluationRuns ? checkTarget(own, best, rule.question) : undefined;
  if (failing === undefined) return { state: "counts", failure: undefined };
  const missLimit = failing === "missed" ? absoluteMissLimit(own, best, rule.question.mayMiss) : undefined;
  const allowed = failing === "commands" ? MIN_COMMAND_PDR : missLimit;
  const isAbsolute = failing === "silent" || allowed !== undefined;
  const reference = (choice: TuningChoice) => (failing === "missed" ? choice.fewestMisses : choice.bestDelivery);
  // Earlier choices for this candidate were tested too, so share alpha among them.
  const share =
    tuning.choosingSeeds > 0 || isAbsolute
      ? alphaShare(tuning, (choice) => [
          choice.chosen.get(candidateOf(arm, rule))?.arm,
          isAbsolute ? undefined : reference(choice),
        ])
      : 1 / Math.max(1, chosen.size - 1);
  const { excesses, limit } = excessPerRun(arm, tuning, failing, allowed);
  const isOut = rule.isSequential
    ? isExcessive(excesses, limit, alpha * share)
    : arm.worlds.length === 1 || studentInterval(summarizeSample(excesses), alpha).low > limit;
  const alsoMisses =
    failing === "undelivered" && checkTarget(own, best, { ...rule.question, checksPdr: false }) === "missed";
  return {
    state: isOut ? "out" : "doubt",
    failure: {
      failing,
      share: (failing === "undelivered" ? pooledPdr : failing === "commands" ? pooledCommandPdr : pooledMissRate)(own),
      best: failing === "undelivered" ? best.pdr : allowed === undefined ? best.missed : undefined,
      allowed,
      ...(alsoMisses && { alsoMisses }),
    },
  };
}

/** An arm's shortfall in each run, and the limit to test it against. */
function excessPerRun(arm: Arm, { choices, judging }: TuningResult, failing: TargetFailure, allowed?: number) {
  const { fewestMisses, bestDelivery } = choices.at(-1)!;
  const perRun = (other: Arm, getExcess: (own: Measures, best: Measures) => number | null) =>
    judging.flatMap((position) => {
      const own = arm.worlds[position];
      const best = other.worlds[position];
      return own === undefined || best === undefined ? [] : (getExcess(own, best) ?? []);
    });
  if (failing === "silent") return { excesses: perRun(arm, (own) => (isSilentRun(arm, own) ? 1 : 0)), limit: 0.5 };
  if (failing === "commands") {
    const shortfall = ({ commandDeliveryRatio: pdr }: Measures) => (typeof pdr === "number" ? allowed! - pdr : null);
    return { excesses: perRun(arm, shortfall), limit: 0 };
  }
  if (failing === "undelivered") {
    const shortfall = (own: Measures, best: Measures) =>
      isQuietRun(own)
        ? null
        : MIN_RELATIVE_PDR * (metricValue(best, "deliveryRatio") ?? 0) - (metricValue(own, "deliveryRatio") ?? 0);
    return { excesses: perRun(bestDelivery, shortfall), limit: 0 };
  }
  const excesses = perRun(fewestMisses, (own, best) => {
    const armMisses = countSettledMisses(own);
    const bestMisses = countSettledMisses(best);
    if (armMisses === null) return null;
    if (allowed !== undefined) return armMisses.missed / armMisses.total;
    return bestMisses === null ? null : armMisses.missed / armMisses.total - bestMisses.missed / bestMisses.total;
  });
  return { excesses, limit: allowed ?? MAX_EXTRA_MISS_RATE };
}
