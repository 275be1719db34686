/**
 * Chooses each candidate's best setting on tuning seeds that are separate from the evaluation seeds, so that protocols with more settings
 * gain no selection bias. The split depends only on a seed's position, so seeds can be added at any time.
 */
import { compare, POLICIES } from "../comparison-policies.ts";
import type { Arm } from "../study.ts";
import type { Contest } from "./candidates.ts";
import { type CostMetric, runCost } from "./cost-metric.ts";
import {
  bestReliability,
  checkReliabilityTarget,
  type MayMiss,
  pooledMissRate,
  pooledPdr,
  ReliabilityTotals,
} from "./reliability-target.ts";

/** Each candidate's best arm, and the reference arms for the reliability target. */
export interface TuningChoice {
  /** Per candidate, best first: its cheapest arm that meets the target, or else the one closest to it. */
  readonly chosen: ReadonlyMap<string, Arm>;
  readonly fewestMisses: Arm;
  readonly bestDelivery: Arm;
}

/** The tuning result for one factor combination. */
export interface TuningResult {
  readonly contest: Contest;
  /** The choice after each tuning seed; the last is current. Empty until a seed is complete. */
  readonly choices: readonly TuningChoice[];
  /** Whether tuning is needed, so that seeds are split into tuning and evaluation. */
  readonly needsTuning: boolean;
  /** Indices of the evaluation seeds; all seeds without tuning. */
  readonly judging: readonly number[];
}

/** Sums over the tuning seeds. */
interface ArmTotals {
  readonly arm: Arm;
  readonly cost: number;
  readonly reliability: ReliabilityTotals;
}

export interface TuningRule {
  readonly kind: CostMetric;
  readonly mayMiss: MayMiss;
}

/** Every nth seed, starting with the first, is used for tuning. */
const TUNING_EVERY = 4;

/** Whether the seed at this position is used for tuning, if there is anything to tune. */
export function isTuningSeed(position: number): boolean {
  return position % TUNING_EVERY === 0;
}

/** Up to this many candidates, or three sides, need no selection. */
const CANDIDATES_COMPARED = 2;

export function tuneCandidates(arms: readonly Arm[], contest: Contest, rule: TuningRule): TuningResult {
  const realisable = arms.filter(({ readsTruth }) => !readsTruth);
  const activeArms = realisable.filter((arm) => isRunning(arm) && arm.worlds.some((run) => run !== undefined));
  const seedIndices = [...Array(Math.max(0, ...activeArms.map(({ worlds }) => worlds.length))).keys()];
  const isComplete = (seedIndex: number) => activeArms.every(({ worlds }) => worlds[seedIndex] !== undefined);
  const { isByFamily } = contest;
  const needsTuning =
    realisable.length !== contest.candidates.length || (!isByFamily && contest.candidates.length > CANDIDATES_COMPARED);
  const tuningSeeds = seedIndices.filter((index) => (!needsTuning || isTuningSeed(index)) && isComplete(index));
  const judging = seedIndices.filter((index) => !(needsTuning && isTuningSeed(index)));
  const totals = activeArms.map((arm) => ({ arm, cost: 0, reliability: new ReliabilityTotals(arm) }));
  const choices = tuningSeeds.flatMap((seedIndex) => {
    for (const total of totals) {
      const run = total.arm.worlds[seedIndex]!;
      total.cost += runCost(run, rule.kind);
      total.reliability.add(run);
    }
    // Without tuning, only the latest choice matters.
    return needsTuning || seedIndex === tuningSeeds.at(-1) ? chooseArms(totals, contest, rule.mayMiss) : [];
  });
  return { contest, choices, needsTuning, judging };
}

/** Share of α spent on the first choice; six agreeing seeds then suffice. */
const FIRST_ALPHA_SHARE = 0.85;

/**
 * Returns the share of α spent on the latest choice. The choice may change as seeds are added; each new one gets a geometrically smaller
 * share.
 * @param choices names of the choices, in chronological order
 */
export function alphaShareOfLastChoice(choices: readonly string[]): number {
  const distinct = [...new Set(choices)];
  if (distinct.length === 0) return 1;
  let share = FIRST_ALPHA_SHARE;
  for (let before = distinct.indexOf(choices.at(-1)!); before > 0; before--) share *= 1 - FIRST_ALPHA_SHARE;
  return share;
}

/**
 * Returns the share of the error probability allotted to the latest choice, among all choices made.
 * @param nameOf identifies the aspect of a choice that is tested
 */
export function alphaShare({ choices, needsTuning }: TuningResult, nameOf: (choice: TuningChoice) => string): number {
  return needsTuning ? alphaShareOfLastChoice(choices.map(nameOf)) : 1;
}

/** Returns how many seeds must run to gain `judging` more evaluation seeds. */
export function seedsNeededFor(judging: number, tuning: TuningResult, arms: readonly Arm[]): number {
  const { judging: seedIndices, needsTuning } = tuning;
  if (!needsTuning) return judging;
  const last = seedIndices.findLast((seedIndex) => arms.every(({ worlds }) => worlds[seedIndex] !== undefined));
  let needed = 0;
  for (let left = judging; left > 0; needed++) if (!isTuningSeed((last ?? 0) + 1 + needed)) left--;
  return needed;
}

/** Whether an arm has not been eliminated. */
export function isRunning({ droppedAfter }: Arm): boolean {
  return droppedAfter === undefined;
}

function chooseArms(records: readonly ArmTotals[], contest: Contest, mayMiss: MayMiss): TuningChoice {
  const best = bestReliability(records.map(({ reliability }) => reliability));
  const eligible = new Set(
    records.filter(({ reliability }) => checkReliabilityTarget(reliability, best, mayMiss) === undefined),
  );
  const members = Map.groupBy(records, ({ arm }) => contest.candidateOf(arm));
  const chosen = [...members].map(([candidate, own]) => [candidate, representative(own, eligible)] as const);
  const order = (a: ArmTotals, b: ArmTotals) => {
    if (eligible.has(a) !== eligible.has(b)) return eligible.has(a) ? -1 : 1;
    return eligible.has(a) ? a.cost - b.cost : shortfall(a.reliability) - shortfall(b.reliability);
  };
  return {
    chosen: new Map(chosen.toSorted(([, a], [, b]) => order(a, b)).map(([candidate, { arm }]) => [candidate, arm])),
    fewestMisses: minBy(records, ({ reliability }) => pooledMissRate(reliability)).arm,
    bestDelivery: minBy(records, ({ reliability }) => -pooledPdr(reliability)).arm,
  };
}

function representative(members: readonly ArmTotals[], eligible: ReadonlySet<ArmTotals>): ArmTotals {
  const candidates = members.filter((one) => eligible.has(one));
  if (candidates.length === 0) return minBy(members, ({ reliability }) => shortfall(reliability));
  const { cost } = minBy(candidates, (one) => one.cost);
  const cheapest = candidates
    .filter((one) => compare(one.cost, cost, POLICIES.tuning) === 0)
    .toSorted((a, b) => a.cost - b.cost);
  return minBy(cheapest, ({ reliability }) => pooledMissRate(reliability));
}

/** Distance from perfect delivery and detection. */
function shortfall(reliability: ReliabilityTotals): number {
  return pooledMissRate(reliability) + 1 - pooledPdr(reliability);
}

/** The first of equals wins. */
function minBy(list: readonly ArmTotals[], value: (one: ArmTotals) => number): ArmTotals {
  return list.reduce((least, one) => (value(one) < value(least) ? one : least));
}
