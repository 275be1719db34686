/** Finds the cheapest contestant that meets the reliability target, each at its best setting, for one factor combination. */
import {
  type Comparison,
  type ComparisonRule,
  compare,
  logRatios,
  worldsMissing,
} from "../experiment/statistics/comparison.ts";
import type { Arm, Measures, Parameters } from "../experiment/sweep/study.ts";
import { type Choice, type ChoiceRule, type Judged, judgedOf, partOf, worldsFor } from "./choice.ts";
import { type Contest, contestOf, type Side, sideOf } from "./contest.ts";
import { type Kind, MARGIN, needOf, quietNeedOf } from "./need.ts";
import { type Standing, standingOf } from "./standing.ts";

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
  readonly kind: Kind;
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

export interface FindingRule extends ChoiceRule {
  /** Error probability for each of two questions: which is cheaper, and which fails the target. */
  readonly alpha: number;
  /** No more seeds will follow. */
  readonly isSpent: boolean;
}

/**
 * Computes the finding. If times to first node death are equal, median battery life decides.
 * @param contest default: from {@link defineContest}
 */
export function findingOf(arms: readonly Arm[], rule: FindingRule, contest: Contest = contestOf(arms)): Finding {
  const judged = judgedOf(arms, contest, rule);
  if (rule.kind !== "firstBattery") return comparedBy(rule.kind, { arms, judged, rule, share: 1 });
  const asked = { arms, judged, rule, share: 1 / 2 };
  const first = comparedBy("firstBattery", asked);
  return first.outcome === "equal" ? comparedBy("batteries", asked) : first;
}

interface Asked {
  readonly arms: readonly Arm[];
  readonly judged: Judged;
  readonly rule: FindingRule;
  /** This comparison's share of the error probability. */
  readonly share: number;
}

function comparedBy(kind: Kind, { arms, judged, rule, share }: Asked): Finding {
  const { circumstances } = arms[0]!;
  const { judging } = judged;
  const nothing = {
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
  if (judged.contest.contestants.length < 2) return { ...nothing, outcome: "none" };
  const choice = judged.choices.at(-1);
  const unsettled = rule.isSpent ? "undecided" : "open";
  const [a, b] = pairOf(choice, judged.contest);
  if (a === undefined || b === undefined) return { ...nothing, outcome: unsettled };

  const partOfPair = partOf(judged, (one) =>
    pairOf(one, judged.contest)
      .map((arm) => arm?.id)
      .join(" "),
  );
  const pairRule: ComparisonRule = { alpha: rule.alpha * share * partOfPair, margin: MARGIN };
  const forward = ratiosOf(a, b, judging, kind);
  const isFirstLess = compare(forward, pairRule).mean <= 0;
  const [less, more] = isFirstLess ? [a, b] : [b, a];
  const ratios = isFirstLess ? forward : ratiosOf(b, a, judging, kind);
  const comparison = compare(ratios, pairRule);
  // Split alpha, since either rival may be wrongly excluded.
  const half = { ...rule, alpha: rule.alpha / 2 };
  const rivals = [less, more].map((arm) => ({ side: sideOf(arm), arm, ...standingOf(arm, judged, half) }));
  const outcome = outcomeOf(rivals, comparison) ?? unsettled;
  const missing = outcome === unsettled ? worldsMissing(ratios, pairRule) : undefined;
  const finding: Finding = {
    circumstances,
    kind,
    outcome,
    rivals,
    comparison,
    ratios,
    quietRatios: ratiosOf(less, more, judging, kind, quietNeedOf),
    judging,
    choosingWorlds: judged.hasSettings ? judged.choices.length : 0,
    // With 0 missing, only the reliability target is open, which cannot be forecast.
    moreWorlds: missing ? worldsFor(missing, judged, [a, b]) : undefined,
    third: thirdOf(choice!, rivals, judged, { ...rule, kind }),
  };
  return outcome === unsettled ? finding : (againstThird(finding, judged, { ...half, kind }) ?? finding);
}

/** If a third arm may beat both, recommend neither and make it the open question. */
function againstThird(finding: Finding, judged: Judged, rule: FindingRule): Finding | undefined {
  const { third, rivals, judging, kind } = finding;
  if (third?.comparison.outcome !== "open" || !(third.comparison.mean < -MARGIN)) return undefined;
  const { arm, comparison } = third;
  const best = rivals.find(({ state }) => state === "counts")!;
  return {
    ...finding,
    outcome: rule.isSpent ? "undecided" : "open",
    rivals: [{ side: "other", arm, ...standingOf(arm, judged, rule) }, best],
    comparison,
    ratios: ratiosOf(arm, best.arm, judging, kind),
    quietRatios: ratiosOf(arm, best.arm, judging, kind, quietNeedOf),
    third: undefined,
  };
}

/** Returns MQTT and Resonance, with `other` replacing an absent side; without sides, the two best. */
export function pairOf(choice: Choice | undefined, { isOfSides }: Contest): readonly (Arm | undefined)[] {
  if (choice === undefined) return [];
  const { chosen } = choice;
  if (!isOfSides) return [...chosen.values()].slice(0, 2);
  return (["MQTT", "Resonance"] as const).map((side) => chosen.get(side) ?? chosen.get("other"));
}

/** `undefined` while open. */
function outcomeOf([less, more]: readonly Rival[], { outcome }: Comparison): Outcome | undefined {
  if (less!.state === "out" && more!.state === "out") return "none";
  if (less!.state === "out") return more!.state === "counts" ? "alone" : undefined;
  if (more!.state === "out") return less!.state === "counts" ? "alone" : undefined;
  if (outcome === "open" || less!.state === "doubt") return undefined;
  if (outcome === "equal") return more!.state === "doubt" ? undefined : "equal";
  return less!.side;
}

/** Returns ln(cost of a / cost of b) for each seed that both have. */
export function ratiosOf(
  a: Arm,
  b: Arm,
  positions: readonly number[],
  kind: Kind,
  need: (world: Measures, kind: Kind) => number | undefined = needOf,
): readonly number[] {
  const needs = ({ worlds }: Arm) =>
    positions.map((position) => {
      const world = worlds[position];
      return world === undefined ? undefined : need(world, kind);
    });
  return logRatios(needs(a), needs(b));
}

function thirdOf({ chosen }: Choice, rivals: readonly Rival[], judged: Judged, rule: FindingRule) {
  const { kind, alpha } = rule;
  const arm = judged.contest.isOfSides ? chosen.get("other") : undefined;
  const best = rivals.find(({ state }) => state === "counts")?.arm;
  if (arm === undefined || best === undefined || rivals.some((rival) => rival.arm === arm)) return undefined;
  if (standingOf(arm, judged, rule).state !== "counts") return undefined;
  const part = partOf(judged, (one) => `${one.chosen.get("other")?.id} ${one.chosen.get(sideOf(best))?.id}`);
  // Alpha is halved, since it may be compared with either rival.
  return {
    arm,
    comparison: compare(ratiosOf(arm, best, judged.judging, kind), { alpha: (alpha * part) / 2, margin: MARGIN }),
  };
}
