/** The released `verdict`: a decision narrowed to the best of MQTT against the best of Resonance, or else to its first two entries. */

import type { StatedObjective } from "../../../run/expect/parse-verdict.ts";
import { UNBOUNDED } from "../../../run/statistics/confidence-sequence.ts";
import type { Comparison } from "../../../run/statistics/paired-comparison.ts";
import { type ProtocolFamily, protocolFamily, type Side, sideOf } from "../../candidates.ts";
import { compare, POLICIES } from "../../comparison-policies.ts";
import type { Arm, Parameters } from "../../study.ts";
import { isSettled, lacksRival } from "../certainty.ts";
import type { Decision, GroupDecision } from "../conclusion.ts";
import { logCostRatios, offPeakCost } from "../cost-metric.ts";
import { type DecisionEntry, decide, isEligible, type PairTest, type Ruling, testPair } from "../decision.ts";
import type { Eligibility } from "../eligibility.ts";
import type { MatchTarget } from "../matching.ts";
import type { StudyObjective } from "../question.ts";

/**
 * A side that is cheaper (`other` is neither MQTT nor Resonance), or: `equal` within the margin; `alone`, only one meets the target;
 * `open`, not yet certain; `undecided`, still uncertain after all seeds; `none`, nothing to compare.
 */
export type VerdictOutcome = Side | "equal" | "alone" | "open" | "undecided" | "none";

/** One of the two compared arms. */
export interface Rival extends Eligibility {
  readonly side: Side;
  readonly arm: Arm;
  /** The texts of the limits that it misses. */
  readonly missedLimits: readonly string[];
}

/** The conclusion for one factor combination. */
export interface GroupFinding {
  readonly circumstances: Parameters;
  /** The cost metric, and the objective that it stands for. */
  readonly kind: StudyObjective["kind"];
  readonly objective: StatedObjective;
  /** The value at which the rivals' curves are compared, if they are. */
  readonly at?: MatchTarget;
  readonly outcome: VerdictOutcome;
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
  /** Number of tuning seeds; 0 if none is held out from the evaluation. */
  readonly choosingWorlds: number;
  /** Estimated further seeds to settle it; `undefined` if settled or unpredictable. */
  readonly moreWorlds: number | undefined;
  /** The best arm that is neither MQTT nor Resonance, against the first rival that meets the target. */
  readonly third: { readonly arm: Arm; readonly comparison: Comparison } | undefined;
}

export interface StudyVerdict {
  /** The cost metric. */
  readonly kind: StudyObjective["kind"];
  /** One per factor combination, in the order of the arms. */
  readonly circumstances: readonly GroupFinding[];
  /** Whether all findings are settled. */
  readonly isSettled: boolean;
  /** Describes results that are still missing and may change the answer. */
  readonly missing?: string;
}

/** Derives the verdict of a decision. */
export function toVerdict({ study: { missing, added }, rule, groups }: Decision): StudyVerdict {
  const circumstances = groups.map((group) => ({
    ...toFinding(group),
    ...(added && { choosingWorlds: added.choosingSeeds }),
  }));
  const isFinal = missing === undefined && circumstances.every(isFindingSettled);
  return {
    kind: rule.question.objective.kind,
    circumstances,
    ...(missing !== undefined && { missing }),
    isSettled: isFinal,
  };
}

/** Whether more seeds are unlikely to change a finding. */
export function isFindingSettled({ outcome }: GroupFinding): boolean {
  return outcome !== "open" && outcome !== "undecided";
}

/** Derives the finding of one factor combination. */
export function toFinding(group: GroupDecision): GroupFinding {
  const { objective, hasObjective, limits } = group.rule.question;
  const { kind, metric, isMoreBetter } = objective;
  const { judging, choosingSeeds } = group.tuning;
  const at = limits.find(({ isMatched }) => isMatched);
  const unsettled = group.isSpent ? "undecided" : "open";
  const common = {
    circumstances: group.factors,
    kind,
    objective: { metric, isMoreBetter },
    ...(at && { at: { metric: at.metric, value: at.value } }),
    judging,
    choosingWorlds: choosingSeeds,
  };
  const { pair, ruling, third } = narrowToPair(group);
  if (pair.length < 2 || !hasObjective) {
    const empty = {
      rivals: [],
      comparison: undefined,
      ratios: [],
      quietRatios: [],
      moreWorlds: undefined,
      third: undefined,
    };
    return { ...common, ...empty, outcome: hasObjective && lacksRival(group) ? unsettled : "none" };
  }
  const [a, b] = testPair(pair[0], pair[1], group).mean > 0 ? pair.toReversed() : pair;
  const test = testPair(a, b, group);
  const winner = pair[1].state === "out" ? "alone" : sideOf(pair[0].arm);
  return {
    ...common,
    outcome: ({ winner, tie: "equal", none: "none", undecided: unsettled } as const)[ruling.outcome],
    rivals: [a, b].map(toRival),
    comparison: toCostComparison(test),
    ratios: test.ratio ? test.gaps : [],
    quietRatios: kind === "other" ? [] : logCostRatios(a.arm, b.arm, judging, kind, offPeakCost),
    moreWorlds: isSettled(ruling) ? undefined : test.forecastSeeds(),
    third: third && { arm: toRival(third).arm, comparison: toCostComparison(testPair(third, pair[0], group)) },
  };
}

/** The released outcome of a single run: the family of the better of its best eligible MQTT and Resonance protocols. */
export function betterFamily(group: GroupDecision): ProtocolFamily | "close" | "none" {
  const rivals = group.entries.filter((entry) => isEligible(entry) && protocolFamily(entry.arm.kind));
  const [first, second] = Map.groupBy(rivals, ({ arm }) => sideOf(arm)).values();
  if (second === undefined || !group.rule.question.hasObjective) return "none";
  const isClose = compare(Math.exp(testPair(first[0], second[0], group).mean), 1, POLICIES.conclusion) === 0;
  return isClose ? "close" : protocolFamily(first[0].arm.kind)!;
}

/** The two entries that a finding compares, in the order of the decision, and the ruling between their sides. */
function narrowToPair(group: GroupDecision): { pair: readonly DecisionEntry[]; ruling: Ruling; third?: DecisionEntry } {
  const entries = group.entries.filter(({ arm }) => !arm.readsTruth);
  const sides = Map.groupBy(entries, ({ arm }) => sideOf(arm));
  const third = sides.size === 3 ? sides.get("other")![0] : undefined;
  const [own, other] = [...sides.values()].filter(([best]) => best !== third);
  // While a third protocol may win, or if only such a one is eligible, MQTT against Resonance is not the question.
  const isAboutThird =
    third !== undefined &&
    third === entries[0] &&
    isEligible(third) &&
    (!isEligible(own[0]) || (!isSettled(group) && testPair(third, own[0], group).outcome === "open"));
  if (other === undefined || isAboutThird) {
    const second = group.contender === entries[0] ? undefined : group.contender;
    return { pair: second ? [entries[0], second] : entries.slice(0, 2), ruling: group };
  }
  const ruling = decide(group, [own[0], ...other]);
  return { pair: [own[0], other[0]], ruling, ...(third && isEligible(third) && { third }) };
}

function toRival({ arm, target, state, limits }: DecisionEntry): Rival {
  const missedLimits = limits.flatMap(({ limit, status, condition }) =>
    status === "missed" && condition === undefined ? limit.text : [],
  );
  return { side: sideOf(arm), arm: arm.match?.simulated ?? arm, ...target, state, missedLimits };
}

/** The released fields hold logarithms of ratios, so a test of differences gives only its outcome. */
function toCostComparison({ outcome, interval, mean, worlds, ratio }: PairTest): Comparison {
  return ratio ? { outcome, interval, mean, worlds } : { outcome, interval: UNBOUNDED, mean: Number.NaN, worlds };
}
