/**
 * Chooses each candidate's best setting. A sequential test chooses on seeds that it does not evaluate, so that more settings bring no
 * selection bias. That split depends only on a seed's position, so seeds can be added at any time.
 */

import { compare, POLICIES } from "../comparison-policies.ts";
import { type Arm, completedRuns } from "../study.ts";
import type { StudyQuestion } from "./question.ts";
import { doubtfulSettings, qualifyingSettings, type RankedArm, rankArms } from "./ranking.ts";
import { pooledMissRate, pooledPdr } from "./reliability-target.ts";

/** A setting on the seeds that chose it. */
export interface ChosenArm extends RankedArm {
  /** A clearly better setting of its protocol, which those seeds neither prove nor rule out. */
  readonly doubtful: Arm | undefined;
}

/** Completes the choice among a protocol's settings. */
export function withDoubt(own: readonly RankedArm[], chosen: RankedArm): ChosenArm {
  return { ...chosen, doubtful: doubtfulSettings(own, chosen).at(0)?.arm };
}

/** Each candidate's best arm, and the reference arms for the reliability target. */
export interface TuningChoice {
  /** By candidate: its best arm that qualifies, or else the one that comes nearest. */
  readonly chosen: ReadonlyMap<string, ChosenArm>;
  readonly fewestMisses: Arm;
  readonly bestDelivery: Arm;
}

/** The tuning result for one factor combination. */
export interface TuningResult {
  /** The choices as seeds were added; the last is current. Empty until a seed is complete. */
  readonly choices: readonly TuningChoice[];
  /** The number of seeds that only choose. */
  readonly choosingSeeds: number;
  /** Positions of the evaluation seeds. */
  readonly judging: readonly number[];
}

export interface TuningRule {
  readonly question: StudyQuestion;
  /** Whether the result must hold however often it is looked at. */
  readonly isSequential: boolean;
  /** Whether the candidates are the settings of one protocol, instead of protocols. */
  readonly comparesSettings?: boolean;
}

/** Every nth seed, starting with the first, is used for tuning. */
const TUNING_EVERY = 4;
/** Beyond this many tuning seeds, the choice is revised only when their number has doubled, which bounds the work. Our choice. */
const SEEDS_ALWAYS_REVISED = 8;

const isTuningSeed = (position: number): boolean => position % TUNING_EVERY === 0;

/** The name under which an arm competes. */
export function candidateOf({ id, protocol }: Arm, { comparesSettings }: TuningRule): string {
  return comparesSettings ? id : protocol;
}

/** Chooses among arms with the same factors. */
export function tuneCandidates(all: readonly Arm[], rule: TuningRule): TuningResult {
  const arms = all.filter((arm) => completedRuns(arm).length > 0);
  if (arms.length === 0) return { choices: [], choosingSeeds: 0, judging: [] };
  const positions = [...arms[0].worlds.keys()];
  const realisable = all.filter(({ readsTruth }) => !readsTruth);
  const hasChoice = new Set(realisable.map((arm) => candidateOf(arm, rule))).size < realisable.length;
  if (!rule.isSequential || !hasChoice)
    return { choices: [chooseArms(arms, rule)], choosingSeeds: 0, judging: positions };
  const isComplete = (position: number) => arms.every((arm) => !isRunning(arm) || arm.worlds[position] !== undefined);
  const seeds = positions.filter((position) => isTuningSeed(position) && isComplete(position));
  const choices: TuningChoice[] = [];
  for (let count = 1; count <= seeds.length; count = count < SEEDS_ALWAYS_REVISED ? count + 1 : 2 * count)
    choices.push(chooseArms(arms, rule, seeds.slice(0, count)));
  return { choices, choosingSeeds: seeds.length, judging: positions.filter((position) => !isTuningSeed(position)) };
}

function chooseArms(arms: readonly Arm[], rule: TuningRule, seeds?: readonly number[]): TuningChoice {
  const ranked = rankArms(arms, rule.question, seeds);
  const byCandidate = Map.groupBy(ranked, ({ arm }) => candidateOf(arm, rule));
  const references = preferring(ranked, ({ arm }) => isRunning(arm) && !arm.readsTruth);
  const withEvents = preferring(references, ({ reliability }) => reliability.events > 0);
  return {
    chosen: new Map(Array.from(byCandidate, ([name, own]) => [name, withDoubt(own, chooseSetting(own, rule))])),
    fewestMisses: minBy(withEvents, ({ reliability }) => pooledMissRate(reliability)).arm,
    bestDelivery: minBy(references, ({ reliability }) => -pooledPdr(reliability)).arm,
  };
}

function chooseSetting(own: readonly RankedArm[], { isSequential }: TuningRule): RankedArm {
  const running = preferring(own, ({ arm }) => isRunning(arm));
  const qualifying = qualifyingSettings(running);
  if (qualifying.length === 0 || !isSequential) return qualifying[0] ?? running[0];
  // A few seeds cannot tell such settings apart, so take the safest.
  const tied = qualifying.filter(
    ({ cost }) => compare(Math.abs(cost), Math.abs(qualifying[0].cost), POLICIES.tuning) === 0,
  );
  return minBy(tied, ({ reliability }) => pooledMissRate(reliability));
}

/** Share of α spent on the first choice; six agreeing seeds then suffice. */
const FIRST_ALPHA_SHARE = 0.85;

/**
 * Returns the share of the error probability that the latest choice gets. The choice may change as seeds are added; each new one gets a
 * geometrically smaller share.
 * @param armsOf the arms of a choice that are tested
 */
export function alphaShare(
  { choices, choosingSeeds }: TuningResult,
  armsOf: (choice: TuningChoice) => readonly (Arm | undefined)[],
): number {
  if (choosingSeeds === 0) return 1;
  const names = choices.map((choice) => Array.from(armsOf(choice), (arm) => arm?.id).join(" "));
  let share = FIRST_ALPHA_SHARE;
  for (let before = [...new Set(names)].indexOf(names.at(-1)!); before > 0; before--) share *= 1 - FIRST_ALPHA_SHARE;
  return share;
}

/** Returns how many seeds must run to gain `judging` more evaluation seeds. */
export function seedsNeededFor(judging: number, tuning: TuningResult, arms: readonly Arm[]): number {
  if (tuning.choosingSeeds === 0) return judging;
  const last = tuning.judging.findLast((seedIndex) => arms.every(({ worlds }) => worlds[seedIndex] !== undefined));
  let needed = 0;
  for (let left = judging; left > 0; needed++) if (!isTuningSeed((last ?? 0) + 1 + needed)) left--;
  return needed;
}

/** Whether an arm has not been eliminated. */
export function isRunning({ droppedAfter }: Arm): boolean {
  return droppedAfter === undefined;
}

/** The preferred ones if there are any, otherwise all. */
function preferring(list: readonly RankedArm[], isPreferred: (arm: RankedArm) => boolean): readonly RankedArm[] {
  return list.some(isPreferred) ? list.filter(isPreferred) : list;
}

/** The first of equals wins. */
function minBy(list: readonly RankedArm[], value: (arm: RankedArm) => number): RankedArm {
  return list.reduce((least, arm) => (value(arm) < value(least) ? arm : least));
}
