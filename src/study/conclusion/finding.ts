/** Finds the cheapest candidate that meets the reliability target, each at its best setting, for one factor combination. */

import { summarizeSample } from "../../run/statistics/confidence-sequence.ts";
import { isExcessive } from "../../run/statistics/excess-test.ts";
import type { Comparison } from "../../run/statistics/paired-comparison.ts";
import { comparePaired, forecastExtraSeeds, logRatios } from "../../run/statistics/paired-comparison.ts";
import { POLICIES } from "../comparison-policies.ts";
import type { Arm, Measures, Parameters } from "../study.ts";
import { type Contest, defineContest, type Side, sideOf } from "./candidates.ts";
import { type CostMetric, EQUIVALENCE_MARGIN, offPeakCost, runCost } from "./cost-metric.ts";
import type { MayMiss, TargetFailure } from "./reliability-target.ts";
import {
  absoluteMissLimit,
  bestReliability,
  checkReliabilityTarget,
  countSettledMisses,
  isQuietRun,
  isSilentRun,
  MAX_EXTRA_MISS_RATE,
  MIN_RELATIVE_PDR,
  pooledMissRate,
  pooledPdr,
  settledPdr,
  sumReliability,
} from "./reliability-target.ts";
import type { TuningChoice, TuningResult, TuningRule } from "./tuning.ts";
import { alphaShare, seedsNeededFor, tuneCandidates } from "./tuning.ts";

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
interface Eligibility {
  readonly state: "counts" | "doubt" | "out";
  readonly missedShare: number;
  /** `undefined` if it meets the target. */
  readonly failure: Failure | undefined;
}

/**
 * Tests whether a chosen arm meets the reliability target on the evaluation seeds.
 * @param alpha probability of ever wrongly excluding it
 */
function testEligibility(arm: Arm, tuning: TuningResult, mayMiss: MayMiss, alpha: number): Eligibility {
  const { fewestMisses, bestDelivery } = tuning.choices.at(-1)!;
  const totals = [arm, fewestMisses, bestDelivery].map((one) => sumReliability(one, tuning.judging));
  const [own, best] = [totals[0], bestReliability(totals)];
  const hasEvaluationRuns = tuning.judging.some((position) => arm.worlds[position] !== undefined);
  const failing = hasEvaluationRuns ? checkReliabilityTarget(own, best, mayMiss) : undefined;
  const missed = pooledMissRate(own);
  if (failing === undefined) return { state: "counts", missedShare: missed, failure: undefined };
  const allowed = failing === "missed" ? absoluteMissLimit(own, best, mayMiss) : undefined;
  const isAbsolute = failing === "silent" || allowed !== undefined;
  const referenceArm = (choice: TuningChoice) => {
    if (isAbsolute) return "";
    return (failing === "missed" ? choice.fewestMisses : choice.bestDelivery).id;
  };
  // Earlier choices for this candidate were tested too, so share alpha among them.
  const candidate = tuning.contest.candidateOf(arm);
  const untunedShare = isAbsolute ? 1 : 1 / Math.max(1, tuning.contest.candidates.length - 1);
  const alphaFraction = tuning.needsTuning
    ? alphaShare(tuning, (choice) => `${choice.chosen.get(candidate)?.id} ${referenceArm(choice)}`)
    : untunedShare;
  const { excesses, limit } = excessPerRun(arm, tuning, failing, allowed);
  return {
    state: isExcessive(excesses, limit, alpha * alphaFraction) ? "out" : "doubt",
    missedShare: missed,
    failure: {
      failing,
      share: failing === "undelivered" ? pooledPdr(own) : missed,
      best: failing === "undelivered" ? best.pdr : allowed === undefined ? best.missed : undefined,
      allowed,
    },
  };
}

/** An arm's shortfall in each run, and the limit to test it against. */
function excessPerRun(arm: Arm, { choices, judging }: TuningResult, failing: TargetFailure, allowed?: number) {
  const { fewestMisses, bestDelivery } = choices.at(-1)!;
  const perRun = (other: Arm, getExcess: (own: Measures, best: Measures) => number | null) =>
    judging.flatMap((position) => {
      const [own, best] = [arm.worlds[position], other.worlds[position]];
      return own === undefined || best === undefined ? [] : (getExcess(own, best) ?? []);
    });
  if (failing === "silent") return { excesses: perRun(arm, (own) => (isSilentRun(arm, own) ? 1 : 0)), limit: 0.5 };
  if (failing === "undelivered") {
    const shortfall = (own: Measures, best: Measures) =>
      isQuietRun(own) ? null : MIN_RELATIVE_PDR * (settledPdr(best) ?? 0) - (settledPdr(own) ?? 0);
    return { excesses: perRun(bestDelivery, shortfall), limit: 0 };
  }
  const excesses = perRun(fewestMisses, (own, best) => {
    const [armMisses, bestMisses] = [countSettledMisses(own), countSettledMisses(best)];
    if (armMisses === null) return null;
    if (allowed !== undefined) return armMisses.missed / armMisses.total;
    return bestMisses === null ? null : armMisses.missed / armMisses.total - bestMisses.missed / bestMisses.total;
  });
  return { excesses, limit: allowed ?? MAX_EXTRA_MISS_RATE };
}

/**
 * A side that is cheaper (`other` is neither MQTT nor Resonance), or: `equal` within the margin; `alone`, only one meets the target;
 * `open`, not yet certain; `undecided`, still uncertain after all seeds; `none`, nothing to compare.
 */
export type Outcome = Side | "equal" | "alone" | "open" | "undecided" | "none";

/** One of the two compared arms. */
export interface Rival extends Eligibility {
  readonly side: Side;
  readonly arm: Arm;
}

/** The conclusion for one factor combination. */
export interface Finding {
  readonly circumstances: Parameters;
  /** The cost metric. */
  readonly kind: CostMetric;
  readonly outcome: Outcome;
  /** The two compared arms, the cheaper so far first. */
  readonly rivals: readonly Rival[];
  /** The first against the second. */
  readonly comparison: Comparison | undefined;
  /** ln(first / second) for each evaluation seed. */
  readonly ratios: readonly number[];
  /** The same without each run's busiest tenth; empty if unknown. */
  readonly quietRatios: readonly number[];
  /** Indices of the evaluation seeds. */
  readonly judging: readonly number[];
  /** Number of tuning seeds; 0 without tuning. */
  readonly choosingWorlds: number;
  /** Estimated further seeds to settle it; `undefined` if settled or unpredictable. */
  readonly moreWorlds: number | undefined;
  /** The best arm that is neither MQTT nor Resonance, against the first rival that meets the target. */
  readonly third: { readonly arm: Arm; readonly comparison: Comparison } | undefined;
}

export interface FindingRule extends TuningRule {
  /** Error probability for each of two questions: which is cheaper, and which fails the target. */
  readonly alpha: number;
  /** No more seeds will follow. */
  readonly isSpent: boolean;
}

/** Computes the finding. If times to first node death are equal, median battery life decides. */
export function computeFinding(arms: readonly Arm[], rule: FindingRule): Finding {
  const tuning = tuneCandidates(arms, defineContest(arms), rule);
  const { circumstances } = arms[0]!;
  if (rule.kind !== "firstBattery") return { circumstances, ...compareChosen(tuning, rule, 1) };
  const first = { circumstances, ...compareChosen(tuning, rule, 1 / 2) };
  if (first.outcome !== "equal") return first;
  return { circumstances, ...compareChosen(tuning, { ...rule, kind: "batteries" }, 1 / 2) };
}

/** @param share the cost comparison's share of the error probability */
function compareChosen(tuning: TuningResult, rule: FindingRule, share: number): Omit<Finding, "circumstances"> {
  const { kind, mayMiss, alpha } = rule;
  const { judging, contest, choices } = tuning;
  const unsettled = rule.isSpent ? "undecided" : "open";
  const [a, b] = comparedPair(choices.at(-1), contest);
  if (contest.candidates.length < 2 || a === undefined || b === undefined) {
    const emptyFields = { rivals: [], comparison: undefined, ratios: [], quietRatios: [], judging, choosingWorlds: 0 };
    const outcome = contest.candidates.length < 2 ? "none" : unsettled;
    return { kind, ...emptyFields, moreWorlds: undefined, third: undefined, outcome };
  }
  // Alpha is split, since either rival may be wrongly excluded.
  const toRival = (arm: Arm): Rival => ({
    side: sideOf(arm),
    arm,
    ...testEligibility(arm, tuning, mayMiss, alpha / 2),
  });
  const ratiosOf = ([first, second]: readonly Rival[]) => ({
    ratios: logCostRatios(first.arm, second.arm, judging, kind),
    quietRatios: logCostRatios(first.arm, second.arm, judging, kind, offPeakCost),
  });
  const pairName = (choice: TuningChoice) => Array.from(comparedPair(choice, contest), (arm) => arm?.id).join(" ");
  const pairRule = { ...POLICIES.conclusion, alpha: alpha * share * alphaShare(tuning, pairName) };
  const rivals = (summarizeSample(logCostRatios(a, b, judging, kind)).mean <= 0 ? [a, b] : [b, a]).map(toRival);
  const { ratios, quietRatios } = ratiosOf(rivals);
  const comparison = comparePaired(ratios, pairRule);
  const outcome = decideOutcome(rivals, comparison) ?? unsettled;
  const extraSeeds = outcome === unsettled ? forecastExtraSeeds(ratios, pairRule) : undefined;
  const best = rivals.find(({ state }) => state === "counts");
  const third = best && compareThird(best.arm, [a, b], tuning, rule);
  const choosingWorlds = tuning.needsTuning ? choices.length : 0;
  // With 0 missing, only the reliability target is open, which cannot be forecast.
  const moreWorlds = extraSeeds ? seedsNeededFor(extraSeeds, tuning, [a, b]) : undefined;
  const finding = {
    kind,
    outcome,
    rivals,
    comparison,
    ratios,
    quietRatios,
    judging,
    choosingWorlds,
    moreWorlds,
    third,
  };
  const mayThirdWin = third?.comparison.outcome === "open" && third.comparison.mean < -EQUIVALENCE_MARGIN;
  if (outcome === unsettled || !mayThirdWin) return finding;
  // Recommend neither rival, and make the third arm the open question.
  const open = [toRival(third.arm), best!];
  const reopened = { rivals: open, comparison: third.comparison, ...ratiosOf(open) };
  return { ...finding, ...reopened, outcome: unsettled, third: undefined };
}

/** Compares the best arm that is neither MQTT nor Resonance with the best rival, if it meets the target and is no rival itself. */
function compareThird(best: Arm, rivals: readonly Arm[], tuning: TuningResult, { kind, mayMiss, alpha }: FindingRule) {
  const arm = tuning.contest.isByFamily ? tuning.choices.at(-1)!.chosen.get("other") : undefined;
  if (arm === undefined || rivals.includes(arm)) return undefined;
  if (testEligibility(arm, tuning, mayMiss, alpha).state !== "counts") return undefined;
  const share = alphaShare(tuning, ({ chosen }) => `${chosen.get("other")?.id} ${chosen.get(sideOf(best))?.id}`);
  // Alpha is halved, since it may be compared with either rival.
  const rule = { ...POLICIES.conclusion, alpha: (alpha * share) / 2 };
  return { arm, comparison: comparePaired(logCostRatios(arm, best, tuning.judging, kind), rule) };
}

/** Returns MQTT and Resonance, with `other` replacing an absent side; without sides, the two best. */
export function comparedPair(choice: TuningChoice | undefined, { isByFamily }: Contest): readonly (Arm | undefined)[] {
  if (choice === undefined) return [];
  const { chosen } = choice;
  if (!isByFamily) return [...chosen.values()].slice(0, 2);
  return (["MQTT", "Resonance"] as const).map((side) => chosen.get(side) ?? chosen.get("other"));
}

/** `undefined` while open. */
function decideOutcome([cheaper, costlier]: readonly Rival[], { outcome }: Comparison): Outcome | undefined {
  if (cheaper!.state === "out" && costlier!.state === "out") return "none";
  if (cheaper!.state === "out") return costlier!.state === "counts" ? "alone" : undefined;
  if (costlier!.state === "out") return cheaper!.state === "counts" ? "alone" : undefined;
  if (outcome === "open" || cheaper!.state === "doubt") return undefined;
  if (outcome === "equal") return costlier!.state === "doubt" ? undefined : "equal";
  return cheaper!.side;
}

/** Returns ln(cost of a / cost of b) for each seed that both have. */
export function logCostRatios(
  a: Arm,
  b: Arm,
  seedIndices: readonly number[],
  kind: CostMetric,
  cost: (run: Measures, kind: CostMetric) => number | undefined = runCost,
): readonly number[] {
  const costs = ({ worlds }: Arm) => seedIndices.map((seed) => worlds[seed] && cost(worlds[seed], kind));
  return logRatios(costs(a), costs(b));
}
