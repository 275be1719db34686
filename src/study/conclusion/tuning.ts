/** Chooses each contestant's best setting on tuning seeds that are separate from the evaluation seeds. */
import { alphaShareOfLastChoice, isTuningSeed, seedsNeededForEvaluation } from "../../run/statistics/tuning-split.ts";
import { compare, POLICIES } from "../comparison-policies.ts";
import type { Arm } from "../study.ts";
import type { Contest } from "./contestants.ts";
import { type CostMetric, runCost } from "./cost-metric.ts";
import {
  bestReliability,
  checkReliabilityTarget,
  type MayMiss,
  pooledMissRate,
  pooledPdr,
  ReliabilityAccumulator,
  type ReliabilityTotals,
} from "./reliability-target.ts";

/** Each contestant's best arm, and the reference arms for the reliability target. */
export interface TuningChoice {
  /** Per contestant, best first: its cheapest arm that meets the target, or else the one closest to it. */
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
  readonly hasSettings: boolean;
  /** Indices of the evaluation seeds; all seeds without tuning. */
  readonly judging: readonly number[];
}

/** Sums over the tuning seeds. */
interface ArmTotals {
  readonly arm: Arm;
  readonly need: number;
  readonly service: ReliabilityTotals;
}

export interface TuningRule {
  readonly kind: CostMetric;
  readonly mayMiss: MayMiss;
}

/** Up to this many contestants, or three sides, need no selection. */
const CONTESTANTS_COMPARED = 2;

export function tuneContestants(arms: readonly Arm[], contest: Contest, rule: TuningRule): TuningResult {
  const realisable = arms.filter(({ readsTruth }) => !readsTruth);
  const run = realisable.filter((arm) => isRunning(arm) && arm.worlds.some((world) => world !== undefined));
  const seedIndices = [...Array(Math.max(0, ...run.map(({ worlds }) => worlds.length))).keys()];
  const isComplete = (seedIndex: number) => run.every(({ worlds }) => worlds[seedIndex] !== undefined);
  const { contestants, isOfSides } = contest;
  if (realisable.length === contestants.length && (isOfSides || contestants.length <= CONTESTANTS_COMPARED)) {
    const complete = seedIndices.filter(isComplete);
    const choices = choicesAfterEachSeed(run, complete, { ...rule, contest }, complete.length - 1);
    return { contest, choices, hasSettings: false, judging: seedIndices };
  }
  return {
    contest,
    choices: choicesAfterEachSeed(run, seedIndices.filter(isTuningSeed).filter(isComplete), { ...rule, contest }),
    hasSettings: true,
    judging: seedIndices.filter((seedIndex) => !isTuningSeed(seedIndex)),
  };
}

/**
 * Returns the share of the error probability allotted to the latest choice, among all choices made.
 * @param nameOf identifies the aspect of a choice that is tested
 */
export function alphaShare({ choices, hasSettings }: TuningResult, nameOf: (choice: TuningChoice) => string): number {
  return hasSettings ? alphaShareOfLastChoice(choices.map(nameOf)) : 1;
}

/** Returns how many seeds must run to gain `judging` more evaluation seeds. */
export function seedsNeededFor(
  judging: number,
  { judging: seedIndices, hasSettings }: TuningResult,
  arms: readonly Arm[],
): number {
  if (!hasSettings) return judging;
  const last = seedIndices.findLast((seedIndex) => arms.every(({ worlds }) => worlds[seedIndex] !== undefined));
  return seedsNeededForEvaluation(judging, (last ?? 0) + 1);
}

/** Whether an arm has not been eliminated. */
export function isRunning({ droppedAfter }: Arm): boolean {
  return droppedAfter === undefined;
}

interface ContestRule extends TuningRule {
  readonly contest: Contest;
}

/** @param from index of the first choice wanted */
function choicesAfterEachSeed(
  arms: readonly Arm[],
  seedIndices: readonly number[],
  rule: ContestRule,
  from = 0,
): readonly TuningChoice[] {
  const records = arms.map((arm) => ({ arm, need: 0, service: new ReliabilityAccumulator(arm) }));
  return seedIndices.flatMap((seedIndex, i) => {
    for (const record of records) {
      const world = record.arm.worlds[seedIndex]!;
      record.need += runCost(world, rule.kind);
      record.service.add(world);
    }
    return i < from ? [] : chooseArms(records, rule);
  });
}

function chooseArms(records: readonly ArmTotals[], { contest, mayMiss }: ContestRule): TuningChoice {
  const best = bestReliability(records.map(({ service }) => service));
  const eligible = new Set(
    records.filter(({ service }) => checkReliabilityTarget(service, best, mayMiss) === undefined),
  );
  const members = Map.groupBy(records, ({ arm }) => contest.of(arm));
  const chosen = [...members].map(([contestant, own]) => [contestant, representative(own, eligible)] as const);
  const order = (a: ArmTotals, b: ArmTotals) => {
    if (eligible.has(a) !== eligible.has(b)) return eligible.has(a) ? -1 : 1;
    return eligible.has(a) ? a.need - b.need : shortfall(a.service) - shortfall(b.service);
  };
  return {
    chosen: new Map(chosen.toSorted(([, a], [, b]) => order(a, b)).map(([contestant, { arm }]) => [contestant, arm])),
    fewestMisses: minBy(records, ({ service }) => pooledMissRate(service)).arm,
    bestDelivery: minBy(records, ({ service }) => -pooledPdr(service)).arm,
  };
}

function representative(members: readonly ArmTotals[], eligible: ReadonlySet<ArmTotals>): ArmTotals {
  const own = members.filter((one) => eligible.has(one));
  if (own.length === 0) return minBy(members, ({ service }) => shortfall(service));
  const { need } = minBy(own, (one) => one.need);
  const least = own.filter((one) => compare(one.need, need, POLICIES.tuning) === 0).toSorted((a, b) => a.need - b.need);
  return minBy(least, ({ service }) => pooledMissRate(service));
}

/** Distance from perfect delivery and detection. */
function shortfall(service: ReliabilityTotals): number {
  return pooledMissRate(service) + 1 - pooledPdr(service);
}

/** The first of equals wins. */
function minBy(list: readonly ArmTotals[], value: (one: ArmTotals) => number): ArmTotals {
  return list.reduce((least, one) => (value(one) < value(least) ? one : least));
}
