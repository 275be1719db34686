/** Chooses each contestant's best setting on tuning seeds that are separate from the evaluation seeds. */
import { isChoosing, partOfLast, worldsUntil } from "../experiment/statistics/choosing.ts";
import type { Arm } from "../experiment/sweep/study.ts";
import type { Contest } from "./contest.ts";
import { type Kind, needOf } from "./need.ts";
import { bestOf, deliveredShare, failingOf, type MayMiss, missedShare, type Service, Tally } from "./service.ts";

/** Each contestant's best arm, and the reference arms for the reliability target. */
export interface Choice {
  /** Per contestant, best first: its cheapest arm that meets the target, or else the one closest to it. */
  readonly chosen: ReadonlyMap<string, Arm>;
  readonly attentive: Arm;
  readonly reliable: Arm;
}

/** The tuning result for one factor combination. */
export interface Judged {
  readonly contest: Contest;
  /** The choice after each tuning seed; the last is current. Empty until a seed is complete. */
  readonly choices: readonly Choice[];
  /** Whether tuning is needed, so that seeds are split into tuning and evaluation. */
  readonly hasSettings: boolean;
  /** Indices of the evaluation seeds; all seeds without tuning. */
  readonly judging: readonly number[];
}

/** Sums over the tuning seeds. */
interface Record {
  readonly arm: Arm;
  readonly need: number;
  readonly service: Service;
}

export interface ChoiceRule {
  readonly kind: Kind;
  readonly mayMiss: MayMiss;
}

/** Up to this many contestants, or three sides, need no selection. */
const COMPARED = 2;

export function judgedOf(arms: readonly Arm[], contest: Contest, rule: ChoiceRule): Judged {
  const honest = arms.filter(({ readsTruth }) => !readsTruth);
  const run = honest.filter((arm) => isRunning(arm) && arm.worlds.some((world) => world !== undefined));
  const positions = [...Array(Math.max(0, ...run.map(({ worlds }) => worlds.length))).keys()];
  const isWhole = (position: number) => run.every(({ worlds }) => worlds[position] !== undefined);
  const { contestants, isOfSides } = contest;
  if (honest.length === contestants.length && (isOfSides || contestants.length <= COMPARED)) {
    const whole = positions.filter(isWhole);
    const choices = choicesOf(run, whole, { ...rule, contest }, whole.length - 1);
    return { contest, choices, hasSettings: false, judging: positions };
  }
  return {
    contest,
    choices: choicesOf(run, positions.filter(isChoosing).filter(isWhole), { ...rule, contest }),
    hasSettings: true,
    judging: positions.filter((position) => !isChoosing(position)),
  };
}

/**
 * Returns the share of the error probability allotted to the latest choice, among all choices made.
 * @param nameOf identifies the aspect of a choice that is tested
 */
export function partOf({ choices, hasSettings }: Judged, nameOf: (choice: Choice) => string): number {
  return hasSettings ? partOfLast(choices.map(nameOf)) : 1;
}

/** Returns how many seeds must run to gain `judging` more evaluation seeds. */
export function worldsFor(judging: number, { judging: positions, hasSettings }: Judged, arms: readonly Arm[]): number {
  if (!hasSettings) return judging;
  const last = positions.findLast((position) => arms.every(({ worlds }) => worlds[position] !== undefined));
  return worldsUntil(judging, (last ?? 0) + 1);
}

/** Whether an arm has not been eliminated. */
export function isRunning({ droppedAfter }: Arm): boolean {
  return droppedAfter === undefined;
}

interface ContestRule extends ChoiceRule {
  readonly contest: Contest;
}

/** @param from index of the first choice wanted */
function choicesOf(arms: readonly Arm[], positions: readonly number[], rule: ContestRule, from = 0): readonly Choice[] {
  const records = arms.map((arm) => ({ arm, need: 0, service: new Tally(arm) }));
  return positions.flatMap((position, i) => {
    for (const record of records) {
      const world = record.arm.worlds[position]!;
      record.need += needOf(world, rule.kind);
      record.service.add(world);
    }
    return i < from ? [] : choiceOf(records, rule);
  });
}

/** Settings within this factor of the cheapest are tied, and the one with the fewest misses wins. Our choice. */
export const AS_LITTLE = 1.02;

function choiceOf(records: readonly Record[], { contest, mayMiss }: ContestRule): Choice {
  const best = bestOf(records.map(({ service }) => service));
  const able = new Set(records.filter(({ service }) => failingOf(service, best, mayMiss) === undefined));
  const members = Map.groupBy(records, ({ arm }) => contest.of(arm));
  const chosen = [...members].map(([contestant, own]) => [contestant, standIn(own, able)] as const);
  const order = (a: Record, b: Record) => {
    if (able.has(a) !== able.has(b)) return able.has(a) ? -1 : 1;
    return able.has(a) ? a.need - b.need : shortfall(a.service) - shortfall(b.service);
  };
  return {
    chosen: new Map(chosen.toSorted(([, a], [, b]) => order(a, b)).map(([contestant, { arm }]) => [contestant, arm])),
    attentive: leastBy(records, ({ service }) => missedShare(service)).arm,
    reliable: leastBy(records, ({ service }) => -deliveredShare(service)).arm,
  };
}

function standIn(members: readonly Record[], able: ReadonlySet<Record>): Record {
  const own = members.filter((one) => able.has(one));
  if (own.length === 0) return leastBy(members, ({ service }) => shortfall(service));
  const { need } = leastBy(own, (one) => one.need);
  const least = own.filter((one) => one.need <= AS_LITTLE * need).toSorted((a, b) => a.need - b.need);
  return leastBy(least, ({ service }) => missedShare(service));
}

/** Distance from perfect delivery and detection. */
function shortfall(service: Service): number {
  return missedShare(service) + 1 - deliveredShare(service);
}

/** The first of equals wins. */
function leastBy(list: readonly Record[], value: (one: Record) => number): Record {
  return list.reduce((least, one) => (value(one) < value(least) ? one : least));
}
