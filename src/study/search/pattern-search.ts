/**
 * A pattern search on ladders, with common random numbers and racing over seeds. It draws no random numbers, and each step follows from
 * complete earlier results, so a repeated search takes the same steps.
 *
 * On half of the seeds, it first settles the dials, which buy the objective with a limit, and then steps every setting. A step that frees or
 * uses some of a limit is tried again with that limit's dial adjusted. On all seeds, it then moves the dials until the limits hold by a margin.
 */

import { ln, log10 } from "../../../models/base/maths.ts";
import type { Knob } from "../../run/setup/search-space.ts";
import { sumOf } from "../../run/statistics/averages.ts";
import { type Parameters, parametersKey } from "../study.ts";
import type { Score, Spent } from "./score.ts";
import type { SearchStep } from "./summary.ts";

// All constants are our choice. `npm run bench -- tuning` measures their effect.

/** A step must gain this share of the objective. */
const GAIN_MIN = 0.01;
/** Exceeding a limit by 10 % weighs as much as losing a third of the objective. */
const PENALTY = 4;
/** On all seeds, any excess costs this much more. */
const INFEASIBLE = 0.3;
/** A candidate is dropped if it trails by this much ÷ the number of its seeds. */
const TRAIL = 0.1;
/** A step that loses more than this is not worth adjusting dials for. */
const LOSS_MAX = 0.3;
/** A repair that loses more than this makes the search look for the step that broke the limit. */
const REPAIR_LOSS_MAX = 0.1;
/** The rungs of a dial in a decade. */
const RUNGS_PER_DECADE = 20;
/** How far one adjustment may turn a dial down and up, in rungs. */
const [TURN_DOWN_MAX, TURN_UP_MAX] = [8, 4];
/** How many rungs without any effect a dial crosses. */
const PLATEAU_MAX = 8;
const PASSES_MAX = 4;
/** The share of the budget after which the search goes on to all seeds. */
const SCREENING_SHARE = 0.7;

/** The rung of each knob. */
type Point = readonly number[];

interface Candidate extends Score {
  readonly point: Point;
  readonly seeds: number;
}

export interface SearchProblem {
  readonly knobs: readonly Knob[];
  /** For each load of a score, the dial that spends it. */
  readonly spent: readonly (Spent | undefined)[];
  /** The number of choosing seeds. */
  readonly seeds: number;
  /** The most runs. */
  readonly budget: number;
  /** Scores settings on the first seeds; `undefined` if they are invalid. */
  measure(settings: Parameters, seeds: number): Promise<Score | undefined>;
  /** The number of distinct runs that have been measured. */
  runsSpent(): number;
  onLeader?(step: SearchStep): void;
}

export interface SearchResult {
  readonly settings: Parameters;
  readonly steps: readonly SearchStep[];
  /** Whether the budget cut the search short. */
  readonly isBudgetSpent: boolean;
}

/** The number of seeds on which settings are screened. */
export function screeningSeeds(choosingSeeds: number): number {
  return Math.ceil(choosingSeeds / 2);
}

/** The settings at a point, or at the start. */
export function settingsAt(knobs: readonly Knob[], point: Point = knobs.map(({ start }) => start)): Parameters {
  let settings: Parameters = {};
  for (const [knob, { rungs, when }] of knobs.entries())
    if (when?.(settings) !== false) settings = { ...settings, ...rungs[point[knob]] };
  return settings;
}

/** Searches from each knob's start, which must be valid. */
export function searchSettings(problem: SearchProblem): Promise<SearchResult> {
  return new PatternSearch(problem).run();
}

function excessOf({ loads, margins }: Score): number {
  return sumOf(loads.map((load, bound) => ln(Math.max(1, load + margins[bound]))));
}

/** Equal gains alone are not enough: lifetimes are equal wherever the shelf life caps them. */
function isSameResult(one: Score | undefined, other: Score): boolean {
  return one?.gain === other.gain && one.loads.every((load, bound) => load === other.loads[bound]);
}

class PatternSearch {
  readonly #problem: SearchProblem;
  readonly #steps: SearchStep[] = [];
  #leader!: Candidate;
  /** Of each step. */
  readonly #points: Point[] = [];
  /** The points that have been tried against a leader on its number of seeds. */
  #tried = new Set<string>();
  /** The points that have run on all of a leader's seeds. */
  readonly #raced = new Map<string, Score | undefined>();
  #isChoosing = false;
  #isBudgetSpent = false;

  constructor(problem: SearchProblem) {
    this.#problem = problem;
  }

  async run(): Promise<SearchResult> {
    const { knobs, seeds } = this.#problem;
    const all = [...knobs.keys()];
    const dials = all.filter((knob) => knobs[knob].dial !== undefined);
    await this.#restart([knobs.map(({ start }) => start)], screeningSeeds(seeds));
    // The dials come first, or other knobs would use up a limit's slack for smaller gains.
    await this.#climb(dials, 4);
    await this.#climb(dials, 2);
    // A mode that breaks a limit gets its own settings stepped first. Once another mode has replaced it, they are out of reach.
    const ordered = all.filter((knob) => !knobs[knob].isUnordered);
    if (excessOf(this.#leader) > 0) await this.#climb(ordered, 2);
    await this.#climb(all, 2);
    this.#isChoosing = true;
    // A setting that fails on a later seed yields to the leaders before it.
    if (await this.#restart(this.#points.toReversed(), seeds)) await this.#choose(all, dials);
    return { settings: settingsAt(knobs, this.#leader.point), steps: this.#steps, isBudgetSpent: this.#isBudgetSpent };
  }

  /** The steps on all seeds. */
  async #choose(all: readonly number[], dials: readonly number[]): Promise<void> {
    const screened = this.#leader;
    await this.#repair(dials);
    await this.#stepBack(screened);
    await this.#climb(dials, 2);
    await this.#climb(dials, 1);
    if (excessOf(this.#leader) > 0) await this.#climb(all, 2);
  }

  #merit(score: Score): number {
    const excess = excessOf(score);
    return score.gain - PENALTY * excess - (excess > 0 && this.#isChoosing ? INFEASIBLE : 0);
  }

  #keyOf(point: Point): string {
    return parametersKey(settingsAt(this.#problem.knobs, point));
  }

  #moved(point: Point, knob: number, by: number): Point {
    return point.with(knob, Math.max(0, Math.min(this.#problem.knobs[knob].rungs.length - 1, point[knob] + by)));
  }

  async #measure(point: Point, seeds: number): Promise<Candidate | undefined> {
    const score = await this.#problem.measure(settingsAt(this.#problem.knobs, point), seeds);
    return score && { ...score, point, seeds };
  }

  /** Whether another candidate could get all its seeds, and the leader the choosing ones. */
  #canAfford(): boolean {
    const { budget, seeds } = this.#problem;
    const limit = this.#isChoosing ? budget : Math.min(SCREENING_SHARE * budget, budget - seeds);
    const canAfford = this.#problem.runsSpent() + this.#leader.seeds <= limit;
    this.#isBudgetSpent ||= !canAfford;
    return canAfford;
  }

  #lead(candidate: Candidate): void {
    this.#leader = candidate;
    this.#points.push(candidate.point);
    const { objective } = candidate;
    const step = { runs: this.#problem.runsSpent(), objective, hasMargin: excessOf(candidate) === 0 };
    this.#steps.push(step);
    this.#problem.onLeader?.(step);
  }

  /** Gives the lead to the first of some points that is valid on these seeds. Returns whether there is one. */
  async #restart(points: readonly Point[], seeds: number): Promise<boolean> {
    this.#tried = new Set();
    for (const point of points) {
      this.#tried.add(this.#keyOf(point));
      const candidate = await this.#measure(point, seeds);
      if (candidate === undefined) continue;
      this.#lead(candidate);
      return true;
    }
    return false;
  }

  /** Steps each of some knobs while that gains. @param dialStride the rungs of one step of a dial */
  async #climb(active: readonly number[], dialStride: number): Promise<void> {
    const { knobs } = this.#problem;
    for (let [pass, before] = [0, -1]; pass < PASSES_MAX && before < this.#steps.length; pass++) {
      before = this.#steps.length;
      for (const knob of active) {
        const { rungs, isUnordered, dial } = knobs[knob];
        if (isUnordered)
          for (const rung of rungs.keys()) await this.#attempt(this.#leader.point.with(knob, rung), knob);
        else if (dial) for (const by of [dialStride, -dialStride]) while (await this.#turn(knob, by));
        else for (const by of [1, -1]) while (await this.#attempt(this.#moved(this.#leader.point, knob, by), knob));
      }
    }
  }

  /** Tries a step of a dial, and longer ones while it changes nothing: a quantised vector makes neighbouring thresholds equal. */
  async #turn(knob: number, stride: number): Promise<boolean> {
    for (let by = stride; Math.abs(by) <= PLATEAU_MAX; by += stride) {
      const point = this.#moved(this.#leader.point, knob, by);
      if (await this.#attempt(point, knob)) return true;
      if (!isSameResult(this.#raced.get(this.#keyOf(point)), this.#leader)) break;
    }
    return false;
  }

  /** Tries a step of one knob, if need be with the dials adjusted to it. Returns whether it took the lead. */
  async #attempt(point: Point, knob: number): Promise<boolean> {
    const wins = (rival: Candidate | undefined): rival is Candidate =>
      rival?.seeds === this.#leader.seeds && this.#merit(rival) > this.#merit(this.#leader) + GAIN_MIN;
    const plain = await this.#race(point);
    const isPromising = plain !== undefined && plain.gain > this.#leader.gain - LOSS_MAX;
    const rival = isPromising && !wins(plain) ? await this.#race(this.#fitDials(plain, knob)) : plain;
    if (!wins(rival)) return false;
    this.#lead(rival);
    return true;
  }

  /**
   * Adds seeds while a candidate keeps up. Until it has all, it is estimated as the leader plus their paired difference.
   * @returns `undefined` for a point that is not new, not valid, or beyond the budget
   */
  async #race(point: Point): Promise<Candidate | undefined> {
    const leader = this.#leader;
    const key = this.#keyOf(point);
    if (this.#tried.has(key) || !this.#canAfford()) return undefined;
    this.#tried.add(key);
    for (let seeds = Math.ceil(leader.seeds / 4); seeds < leader.seeds; seeds *= 2) {
      const [own, other] = [await this.#measure(point, seeds), (await this.#measure(leader.point, seeds))!];
      if (own === undefined) return undefined;
      const loads = leader.loads.map((load, bound) => Math.max(0, load + own.loads[bound] - other.loads[bound]));
      const estimate = { ...leader, point, seeds, loads, gain: leader.gain + own.gain - other.gain };
      if (this.#merit(estimate) < this.#merit(leader) - TRAIL / seeds) return estimate;
    }
    const complete = await this.#measure(point, leader.seeds);
    this.#raced.set(key, complete);
    return complete;
  }

  /** The largest load, with its margin, of the limits that a dial spends. */
  #dialLoad({ loads, margins }: Score, knob: number): number {
    const { knobs, spent } = this.#problem;
    return Math.max(
      0,
      ...loads.map((load, bound) => (spent[bound] === knobs[knob].dial!.spends ? load + margins[bound] : 0)),
    );
  }

  /** Turns the first dial of each limit to where that is predicted to bind. A step that only saves latency pays off in this way. */
  #fitDials(candidate: Candidate, stepped: number): Point {
    const { knobs } = this.#problem;
    const settings = settingsAt(knobs, candidate.point);
    const dials = [...knobs.keys()].filter((knob) => knobs[knob].dial && knobs[knob].when?.(settings) !== false);
    let { point } = candidate;
    for (const sharing of Map.groupBy(dials, (knob) => knobs[knob].dial!.spends).values()) {
      const knob = sharing.find((one) => one !== stepped);
      if (knob === undefined) continue;
      const [load, leaderLoad] = [candidate, this.#leader].map((one) => this.#dialLoad(one, knob));
      // Slack is worth using only if the leader lacks it.
      if (load <= 1 && (leaderLoad <= 0.8 || load >= 0.9 * leaderLoad)) continue;
      const rungs = Math.floor((-RUNGS_PER_DECADE * log10(Math.max(0.01, load))) / knobs[knob].dial!.elasticity);
      point = this.#moved(point, knob, Math.max(-TURN_DOWN_MAX, Math.min(TURN_UP_MAX, rungs)));
    }
    return point;
  }

  /**
   * Takes back each knob's last step while the repair costs much: the step that broke a limit may have gained less. There is no race,
   * since the first seeds did not show the fault.
   */
  async #stepBack({ point, gain, seeds }: Candidate): Promise<void> {
    for (const [knob, { start, isUnordered, dial }] of this.#problem.knobs.entries()) {
      if (dial !== undefined || point[knob] === start) continue;
      if (this.#leader.gain > gain - REPAIR_LOSS_MAX || !this.#canAfford()) return;
      const back = isUnordered ? point.with(knob, start) : this.#moved(point, knob, Math.sign(start - point[knob]));
      const rival = await this.#measure(back, seeds);
      if (rival && this.#merit(rival) > this.#merit(this.#leader) + GAIN_MIN) this.#lead(rival);
    }
  }

  /** Turns down each dial whose limits fail, in doubling steps, since a filter's error has plateaus that a single step cannot cross. */
  async #repair(dials: readonly number[]): Promise<void> {
    for (const knob of dials.toReversed()) {
      let trial: Candidate | undefined = this.#leader;
      for (let by = 1; trial && by <= TURN_DOWN_MAX && trial.point[knob] > 0; by *= 2) {
        if (this.#dialLoad(trial, knob) <= 1 || !this.#canAfford()) break;
        trial = await this.#measure(this.#moved(trial.point, knob, -by), trial.seeds);
      }
      if (trial && this.#merit(trial) > this.#merit(this.#leader)) this.#lead(trial);
    }
  }
}
