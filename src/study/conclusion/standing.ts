/** What an answer states about a decision: the kind of each outcome, why it is undecided, and the entries that it concerns. */

import { isNeverProjected } from "../../run/metrics/metric-columns.ts";
import { isUnreached } from "../estimate.ts";
import type { Decision, GroupDecision } from "./conclusion.ts";
import {
  type ConclusionOutcome,
  type DecisionEntry,
  type DecisionRule,
  findUnsettled,
  isEligible,
  marginOf,
  statusOf,
} from "./decision.ts";
import { isLongestLife, lacksAlarms } from "./question.ts";

/** Why a study ranks nothing. */
type Obstacle = "noResults" | "noObjective" | "notObserved" | "notMeasured" | "alarmsUntested";

/** Returns `undefined` if there is something to rank. */
export function findObstacle({ groups, rule: { question, asksOnlyLimits } }: Decision): Obstacle | undefined {
  const entries = groups.flatMap((group) => group.entries);
  if (entries.length === 0) return "noResults";
  if (entries.every(({ limits }) => limits.some(lacksAlarms))) return "alarmsUntested";
  if (asksOnlyLimits) return undefined;
  if (!question.hasObjective) return "noObjective";
  if (entries.some(({ value }) => value !== undefined)) return undefined;
  return isNeverProjected(question.objective.metric) ? "notObserved" : "notMeasured";
}

type Unranked = "noneReaches" | "noLifetime" | "noRival" | "fails" | "none" | "limits";
type Decided = "wins" | "winsAlone" | "reachesAlone" | "tie" | "chosen" | "single";
export type Gap = "tooClose" | "scattered" | "pending";
type Undecided = "unsettled" | "laterUnknown" | "inDoubt" | "betterInDoubt" | "cutShort" | "oneSeed" | Gap;

/** The outcome of one combination of factors in detail. */
export interface Standing {
  readonly kind: Unranked | Decided | Undecided;
  /** The entries that it concerns, best first: a leader and its rival, all unbeaten ones, or the one in doubt. */
  readonly subjects: readonly DecisionEntry[];
}

/** @param group one that has entries */
export function findStanding(group: GroupDecision): Standing {
  const { outcome, leaders, entries, arms, rule } = group;
  if (entries.some(({ value }) => isUnreached(value)) && entries.every(({ value }) => !Number.isFinite(value?.mean)))
    return { kind: "noneReaches", subjects: entries };
  if (isLongestLife(rule.question.objective) && entries.every(({ value }) => value?.mean === 0))
    return { kind: "noLifetime", subjects: entries };
  if (outcome === "none") return { kind: arms.length === 1 ? "fails" : "none", subjects: [entries[0]] };
  // A single protocol's answer quotes the objective where that is limited.
  if (rule.asksOnlyLimits && !group.isPending && (arms.length > 1 || !isObjectiveAsked(rule)))
    return { kind: "limits", subjects: entries };
  if (outcome === "tie") return { kind: "tie", subjects: leaders };
  return outcome === "winner" ? classifyWinner(group) : classifyUndecided(group);
}

/** Whether the question ranks by its objective, or limits it. */
export function isObjectiveAsked({ question, asksOnlyLimits }: DecisionRule): boolean {
  const { hasObjective, objective, limits } = question;
  return hasObjective && (!asksOnlyLimits || limits.some(({ metric }) => metric === objective.metric));
}

/** Sorts a group's entries by how they stand to the limits. */
export function sortByLimits({
  entries,
}: GroupDecision): Partial<Record<"met" | "onAverage" | "inDoubt" | "missed", DecisionEntry[]>> {
  return Object.groupBy(entries, (entry) => {
    if (isEligible(entry)) return statusOf(entry) === "met" ? "met" : "onAverage";
    return entry.state === "doubt" ? "inDoubt" : "missed";
  });
}

function classifyWinner({ entries: [first, ...others], arms }: GroupDecision): Standing {
  const second = others.find(isEligible) ?? others.find((entry) => entry.isLaterQualityUnknown);
  if (second !== undefined) return { kind: "wins", subjects: [first, second] };
  const subjects = [first];
  if (others.length > 0)
    return { kind: others.every(({ value }) => isUnreached(value)) ? "reachesAlone" : "winsAlone", subjects };
  if (arms.some(({ protocol }) => protocol !== first.arm.protocol)) return { kind: "noRival", subjects };
  return { kind: arms.length > 1 ? "chosen" : "single", subjects };
}

function classifyUndecided(group: GroupDecision): Standing {
  const { entries, contender, leads, rule, isPending, isByDoubt, isByBudget } = group;
  const [first, ...others] = entries;
  if (contender === undefined || isPending) return { kind: "pending", subjects: entries };
  if (isByBudget) return { kind: "cutShort", subjects: [first, contender] };
  if (findUnsettled(contender, rule)) return { kind: "unsettled", subjects: [contender] };
  if (contender.isLaterQualityUnknown) return { kind: "laterUnknown", subjects: [contender] };
  const isBehind = (entry: DecisionEntry): boolean => !isEligible(entry) || leads.get(entry)!.outcome === "first";
  if (isByDoubt && isEligible(first) && others.every(isBehind))
    return { kind: "betterInDoubt", subjects: [first, contender] };
  if (!isEligible(contender)) return { kind: "inDoubt", subjects: [contender] };
  if (rule.method === "none") return { kind: "oneSeed", subjects: [first, contender] };
  const unbeaten = entries.filter((entry) => entry === contender || !isBehind(entry));
  return { kind: classifyGap(unbeaten, rule), subjects: unbeaten };
}

/** Why some entries have no order: their means lie within the margin of a tie, their seeds vary too much, or they lack settled intervals. */
export function classifyGap(entries: readonly DecisionEntry[], rule: DecisionRule): Gap {
  const means = entries.map(({ value }) => value?.mean ?? Number.NaN);
  const allowed = marginOf(entries, rule) * Math.min(...means.map(Math.abs));
  if (Math.max(...means) <= Math.min(...means) + allowed) return "tooClose";
  return entries.every((entry) => entry.value?.interval && !findUnsettled(entry, rule)) ? "scattered" : "pending";
}

/** In how many combinations a single candidate meets its limits; or else, for each, the entry or outcome that it counts for. */
type Tally =
  | { readonly kind: "holdsIn"; readonly held: number }
  | { readonly kind: "winners" | "leaders"; readonly results: readonly (DecisionEntry | ConclusionOutcome)[] };

/** Sums up many combinations. One seed proves no winner, so its leaders count instead. */
export function tallyOutcomes(groups: readonly GroupDecision[], { rule }: Decision): Tally {
  if (groups.every(({ entries }) => entries.length === 1 && !entries[0].isLaterQualityUnknown))
    return { kind: "holdsIn", held: groups.filter(({ entries }) => statusOf(entries[0]) === "met").length };
  const isOneSeed = rule.method === "none";
  const results = groups.map(({ outcome, entries, contender }) =>
    outcome === "winner" || (isOneSeed && outcome === "undecided" && !contender?.isLaterQualityUnknown)
      ? entries[0]
      : outcome,
  );
  return { kind: isOneSeed ? "leaders" : "winners", results };
}
