/** What would settle an undecided outcome or a borderline limit. */

import { DOWNTIME } from "../../run/metrics/registry.ts";
import { variedPaths } from "../../scenario/sweep/axis.ts";
import { TUNE_COUNTS } from "../../scenario/sweep/describe-sweep.ts";
import { completedRuns, hasFind, type Study } from "../study.ts";
import type { Decision, GroupDecision } from "./conclusion.ts";
import { type DecisionEntry, findUnsettled, needsLongerRuns, writtenLimits } from "./decision.ts";
import { findNeededMultiple } from "./losses.ts";
import { checkLimit } from "./question.ts";
import { findSamplingMultiple } from "./single-seeds.ts";
import { sortByLimits } from "./standing.ts";

/** Seeds and times are the new totals. A longer run has a `multiple` if that is known, and a `durationS` if all runs share one. */
export type Remedy =
  | { readonly kind: "moreSeeds" | "moreSearchSeeds"; readonly seeds: number }
  | { readonly kind: "largerBudget"; readonly runs: number }
  | { readonly kind: "longerWarmUp"; readonly warmupS: number; readonly durationS: number }
  | { readonly kind: "longerRun"; readonly multiple?: number; readonly durationS?: number }
  | { readonly kind: "smallerBattery"; readonly capacityC?: number }
  | { readonly kind: "severalSeeds" | "batteryOutlasts" | "shorterRun" };

/** The remedy for the undecided ones of some groups; `undefined` if none needs one, or none is known. */
export function findRemedy(groups: readonly GroupDecision[], { study, rule }: Decision): Remedy | undefined {
  const open = groups.filter(({ contender }) => contender !== undefined);
  if (open.length === 0) return undefined;
  if (open.some(({ isByBudget }) => isByBudget))
    return (
      study.search && { kind: "largerBudget", runs: Math.max(2 * study.search.budget, TUNE_COUNTS.budget.default) }
    );
  if (study.search && open.every(({ isByDoubt, contender }) => isByDoubt && !contender!.isLaterQualityUnknown))
    return { kind: "moreSearchSeeds", seeds: 2 * study.search.choosingSeeds };
  const late = open.flatMap(({ entries }) => entries.flatMap((entry) => findUnsettled(entry, rule) ?? []));
  // A warm-up that hides a fault or a loss would decide another question, and no number of seeds ends the warning.
  if (late.some(({ values }) => values.hides !== undefined)) return undefined;
  if (late.length > 0) {
    const [warmupS, durationS] = ["suggestedWarmupS", "suggestedDurationS"].map((key) =>
      Math.max(...late.map(({ values }) => Number(values[key] ?? 0))),
    );
    const measuredS = study.durationS - (study.warmupS ?? 0);
    return { kind: "longerWarmUp", warmupS, durationS: durationS || warmupS + measuredS };
  }
  const tooShort = open.flatMap(({ contender }) => {
    const { doubtful } = contender!;
    if (needsLongerRuns(contender!)) return contender!;
    const limits = doubtful ? rule.question.limits.map((limit) => checkLimit(doubtful, limit, "none")) : [];
    return limits.some(({ lackingMultiple }) => lackingMultiple) ? { ...contender!, limits } : [];
  });
  if (tooShort.length > 0) return findLongerRun(tooShort, study);
  // A sequential test adds its own seeds, and warns when they run out.
  if (rule.method !== "student") return rule.isSequential ? undefined : { kind: "severalSeeds" };
  const tests = open.map(({ leads, contender }) => leads.get(contender!)!);
  if (tests.every(({ losses }) => losses === "unknown")) return { kind: "longerRun" };
  // A forecast from few seeds is itself uncertain, so the advice at least doubles them.
  const further = Math.max(study.seeds.length, ...tests.map((test) => test.forecastSeeds() ?? 0));
  return { kind: "moreSeeds", seeds: study.seeds.length + further };
}

/** The remedy for the entries whose limits are not certain; `undefined` if none needs one. */
export function findLimitsRemedy(groups: readonly GroupDecision[], { study, rule }: Decision): Remedy | undefined {
  const open = groups
    .filter(({ outcome, isPending }) => outcome !== "none" && !isPending)
    .map(sortByLimits)
    .flatMap(({ onAverage = [], inDoubt = [] }) => [...onAverage, ...inDoubt]);
  if (open.length === 0) return undefined;
  const remedy = findBorderlineRemedy(open, study);
  if (remedy.kind !== "moreSeeds" || rule.method === "student") return remedy;
  return rule.isSequential ? undefined : { kind: "severalSeeds" };
}

/** The remedy for the borderline values along a number. */
export function findBorderlineRemedy(entries: readonly DecisionEntry[], study: Study): Remedy {
  // The heading counts the fresh seeds too, so a lower number would read as no change.
  const seeds = study.seeds.length + (hasFind(study) ? (study.added?.seeds.length ?? 0) : 0);
  return findLongerRun(entries, study) ?? { kind: "moreSeeds", seeds: 2 * seeds };
}

/** The duration or the battery that borderline entries need; `undefined` if the length of their runs is not the cause. */
function findLongerRun(entries: readonly DecisionEntry[], study: Study): Remedy | undefined {
  const { durationS, warmupS = 0, search, axes } = study;
  const isFixed = search === undefined && !variedPaths(axes).includes("duration");
  const undrained = entries.filter((entry) => entry.isLaterQualityUnknown);
  if (undrained.length > 0) {
    // Every seed must drain it. Dead nodes miss their limits, so entries with other currents cannot share a capacity.
    const currentsA = completedRuns(undrained[0].quoted).map((run) =>
      run.solarLoadCycles ? 0 : (run.meanCurrentA ?? 0),
    );
    const capacityC = durationS * Math.min(...currentsA);
    return { kind: "smallerBattery", ...(isFixed && undrained.length === 1 && capacityC > 0 && { capacityC }) };
  }
  const multiples = entries.flatMap(({ limits, quoted }) =>
    limits.flatMap((limit) => findNeededMultiple(quoted, limit) ?? []),
  );
  const lacking = entries.flatMap(({ limits }) => limits.filter(({ lackingMultiple }) => lackingMultiple));
  if (lacking.some(({ lackingMultiple }) => lackingMultiple! < 1)) return { kind: "shorterRun" };
  // A weak panel only delays the first outage, so no duration can be promised to show it.
  if (lacking.some(({ limit }) => limit.metric === DOWNTIME)) return { kind: "batteryOutlasts" };
  const bySampling = entries.flatMap((entry) =>
    hasFind(study) ? writtenLimits(entry).flatMap((limit) => findSamplingMultiple(entry.quoted, limit) ?? []) : [],
  );
  bySampling.push(...lacking.map(({ lackingMultiple }) => lackingMultiple!));
  // Nearer to the limit, ever longer runs are needed, so the advice is for the value that needs least.
  if (bySampling.length > 0) multiples.push(Math.min(...bySampling));
  if (multiples.length === 0) return undefined;
  const multiple = Math.max(...multiples);
  const neededS = Math.ceil(warmupS + multiple * (durationS - warmupS));
  return { kind: "longerRun", multiple, ...(isFixed && { durationS: neededS }) };
}
