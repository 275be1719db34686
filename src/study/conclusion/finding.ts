/** Finds the cheapest contestant that meets the reliability target, each at its best setting, for one factor combination. */

import { isExcessive } from "../../run/statistics/excess-test.ts";
import type { Comparison, ComparisonRule } from "../../run/statistics/paired-comparison.ts";
import { comparePaired, forecastExtraSeeds, logRatios } from "../../run/statistics/paired-comparison.ts";
import { POLICIES } from "../comparison-policies.ts";
import type { Arm, Measures, Parameters } from "../study.ts";
import type { Contest, Side } from "./contestants.ts";
import { defineContest, sideOf } from "./contestants.ts";
import type { CostMetric } from "./cost-metric.ts";
import { EQUIVALENCE_MARGIN, offPeakCost, runCost } from "./cost-metric.ts";
import { countRunMisses } from "./miss-count.ts";
import type { MayMiss, TargetFailure } from "./reliability-target.ts";
import {
  absoluteMissLimit,
  bestReliability,
  checkReliabilityTarget,
  isSilentRun,
  MAX_EXTRA_MISS_RATE,
  MIN_RELATIVE_PDR,
  pooledMissRate,
  pooledPdr,
  sumReliability,
} from "./reliability-target.ts";
import type { TuningChoice, TuningResult, TuningRule } from "./tuning.ts";
import { alphaShare, seedsNeededFor, tuneContestants } from "./tuning.ts";

// Tests whether a chosen arm meets the reliability target on the evaluation seeds.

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
interface Standing {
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

function testEligibility(arm: Arm, tuning: TuningResult, { alpha, mayMiss }: EligibilityRule): Standing {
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
function excessPerRun(
  arm: Arm,
  { choices, judging }: TuningResult,
  failing: TargetFailure,
  allowed: number | undefined,
) {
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
        excesses: each(
          reliable,
          (own, best) => MIN_RELATIVE_PDR * (best.deliveryRatio ?? 0) - (own.deliveryRatio ?? 0),
        ),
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

/**
 * A side that is cheaper (`other` is neither MQTT nor Resonance), or: `equal` within the margin; `alone`, only one meets the target;
 * `open`, not yet certain; `undecided`, still uncertain after all seeds; `none`, nothing to compare.
 */
export type Outcome = Side | "equal" | "alone" | "open" | "undecided" | "none";

/** One of the two compared arms. */
export interface Rival extends Standing {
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

/**
 * Computes the finding. If times to first node death are equal, median battery life decides.
 * @param contest default: from {@link defineContest}
 */
export function computeFinding(
  arms: readonly Arm[],
  rule: FindingRule,
  contest: Contest = defineContest(arms),
): Finding {
  const judged = tuneContestants(arms, contest, rule);
  if (rule.kind !== "firstBattery") return compareByMetric(rule.kind, { arms, judged, rule, share: 1 });
  const input = { arms, judged, rule, share: 1 / 2 };
  const first = compareByMetric("firstBattery", input);
  return first.outcome === "equal" ? compareByMetric("batteries", input) : first;
}

interface ComparisonInput {
  readonly arms: readonly Arm[];
  readonly judged: TuningResult;
  readonly rule: FindingRule;
  /** This comparison's share of the error probability. */
  readonly share: number;
}

function compareByMetric(kind: CostMetric, { arms, judged, rule, share }: ComparisonInput): Finding {
  const { circumstances } = arms[0]!;
  const { judging } = judged;
  const empty = {
    circumstances,
    kind,
    rivals: [],
    comparison: undefined,
    ratios: [],
    quietRatios: [],
    judging,
    choosingWorlds: 0,
    moreWorlds: undefined,
    third: undefined,
  };
  if (judged.contest.contestants.length < 2) return { ...empty, outcome: "none" };
  const choice = judged.choices.at(-1);
  const unsettled = rule.isSpent ? "undecided" : "open";
  const [a, b] = comparedPair(choice, judged.contest);
  if (a === undefined || b === undefined) return { ...empty, outcome: unsettled };

  const pairAlphaShare = alphaShare(judged, (one) =>
    comparedPair(one, judged.contest)
      .map((arm) => arm?.id)
      .join(" "),
  );
  const pairRule: ComparisonRule = { ...POLICIES.conclusion, alpha: rule.alpha * share * pairAlphaShare };
  const forward = logCostRatios(a, b, judging, kind);
  const isFirstLess = comparePaired(forward, pairRule).mean <= 0;
  const [less, more] = isFirstLess ? [a, b] : [b, a];
  const ratios = isFirstLess ? forward : logCostRatios(b, a, judging, kind);
  const comparison = comparePaired(ratios, pairRule);
  // Split alpha, since either rival may be wrongly excluded.
  const half = { ...rule, alpha: rule.alpha / 2 };
  const rivals = [less, more].map((arm) => ({ side: sideOf(arm), arm, ...testEligibility(arm, judged, half) }));
  const outcome = decideOutcome(rivals, comparison) ?? unsettled;
  const missing = outcome === unsettled ? forecastExtraSeeds(ratios, pairRule) : undefined;
  const finding: Finding = {
    circumstances,
    kind,
    outcome,
    rivals,
    comparison,
    ratios,
    quietRatios: logCostRatios(less, more, judging, kind, offPeakCost),
    judging,
    choosingWorlds: judged.hasSettings ? judged.choices.length : 0,
    // With 0 missing, only the reliability target is open, which cannot be forecast.
    moreWorlds: missing ? seedsNeededFor(missing, judged, [a, b]) : undefined,
    third: compareThird(choice!, rivals, judged, { ...rule, kind }),
  };
  return outcome === unsettled ? finding : (reopenForThird(finding, judged, { ...half, kind }) ?? finding);
}

/** If a third arm may beat both, recommend neither and make it the open question. */
function reopenForThird(finding: Finding, judged: TuningResult, rule: FindingRule): Finding | undefined {
  const { third, rivals, judging, kind } = finding;
  if (third?.comparison.outcome !== "open" || !(third.comparison.mean < -EQUIVALENCE_MARGIN)) return undefined;
  const { arm, comparison } = third;
  const best = rivals.find(({ state }) => state === "counts")!;
  return {
    ...finding,
    outcome: rule.isSpent ? "undecided" : "open",
    rivals: [{ side: "other", arm, ...testEligibility(arm, judged, rule) }, best],
    comparison,
    ratios: logCostRatios(arm, best.arm, judging, kind),
    quietRatios: logCostRatios(arm, best.arm, judging, kind, offPeakCost),
    third: undefined,
  };
}

/** Returns MQTT and Resonance, with `other` replacing an absent side; without sides, the two best. */
export function comparedPair(choice: TuningChoice | undefined, { isOfSides }: Contest): readonly (Arm | undefined)[] {
  if (choice === undefined) return [];
  const { chosen } = choice;
  if (!isOfSides) return [...chosen.values()].slice(0, 2);
  return (["MQTT", "Resonance"] as const).map((side) => chosen.get(side) ?? chosen.get("other"));
}

/** `undefined` while open. */
function decideOutcome([less, more]: readonly Rival[], { outcome }: Comparison): Outcome | undefined {
  if (less!.state === "out" && more!.state === "out") return "none";
  if (less!.state === "out") return more!.state === "counts" ? "alone" : undefined;
  if (more!.state === "out") return less!.state === "counts" ? "alone" : undefined;
  if (outcome === "open" || less!.state === "doubt") return undefined;
  if (outcome === "equal") return more!.state === "doubt" ? undefined : "equal";
  return less!.side;
}

/** Returns ln(cost of a / cost of b) for each seed that both have. */
export function logCostRatios(
  a: Arm,
  b: Arm,
  seedIndices: readonly number[],
  kind: CostMetric,
  need: (world: Measures, kind: CostMetric) => number | undefined = runCost,
): readonly number[] {
  const needs = ({ worlds }: Arm) =>
    seedIndices.map((seedIndex) => {
      const world = worlds[seedIndex];
      return world === undefined ? undefined : need(world, kind);
    });
  return logRatios(needs(a), needs(b));
}

function compareThird({ chosen }: TuningChoice, rivals: readonly Rival[], judged: TuningResult, rule: FindingRule) {
  const { kind, alpha } = rule;
  const arm = judged.contest.isOfSides ? chosen.get("other") : undefined;
  const best = rivals.find(({ state }) => state === "counts")?.arm;
  if (arm === undefined || best === undefined || rivals.some((rival) => rival.arm === arm)) return undefined;
  if (testEligibility(arm, judged, rule).state !== "counts") return undefined;
  const part = alphaShare(judged, (one) => `${one.chosen.get("other")?.id} ${one.chosen.get(sideOf(best))?.id}`);
  // Alpha is halved, since it may be compared with either rival.
  return {
    arm,
    comparison: comparePaired(logCostRatios(arm, best, judged.judging, kind), {
      ...POLICIES.conclusion,
      alpha: (alpha * part) / 2,
    }),
  };
}
