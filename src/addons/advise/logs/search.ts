/**
 * Coarse-to-fine search with a few seeds: first duty cycling, then every protocol with all its settings, then the contenders in finer
 * steps.
 */

import {
  EQUIVALENCE_MARGIN,
  findIneligibleArms,
  LIFE_HORIZON_YEARS,
  lifeYears,
} from "../../../study/conclusion/index.ts";
import type { Arm, Measures, Study } from "../../../study/study.ts";
import { bestPerProtocol, rankProtocols } from "./best-settings.ts";
import { type LogParts, selectParts } from "./log-parts.ts";
import { minKeepAliveUs, SEARCH_SEEDS } from "./power-plan.ts";
import { type AdviceQuestion, SEARCH_SEED } from "./question.ts";
import { renderScenario } from "./scenario.ts";
import { appliesTo, type TunedParameter } from "./search-space.ts";
import type { StageRunner } from "./stages.ts";

/** Sample budget of a round: about 5 s on a typical machine. */
const SAMPLES = 200_000;
/**
 * Sample budget (all nodes) of the run that checks whether batteries reach their shelf life; beyond that, only alarm detection matters. Our
 * choice.
 */
export const SAMPLES_UNBEATABLE = 10_000;
/** Radios with more values are searched in two steps: every other value, then the neighbours of the best. */
const MAX_DUTY_CYCLES = 3;
/** The protocols that users decide between. */
const MAIN_PROTOCOLS = ["mqtt", "resonance"];
/** Resonance is never tried without the first of these deadbands that the radio has, since it could otherwise win by default. */
const DEADBAND_RIVALS = ["mqtt-sn", "mqtt-deadband"];
/** Never eliminated: users ask about them, and they show what suppression saves. */
const ALWAYS_KEPT = [...MAIN_PROTOCOLS, "mqtt-deadband"];
/** Number of other protocols kept. Our choice. */
const MAX_OTHERS = 2;

export interface SearchResult {
  /** The arms of the last round, each with all its tunable settings. */
  readonly arms: readonly Arm[];
  readonly study: Study;
  /** Log parts of that round; `undefined` for the whole log. */
  readonly parts: LogParts | undefined;
  /** Whether all rounds are complete. */
  readonly isWhole: boolean;
  /** Distinct arms tried in all rounds. */
  readonly armCount: number;
  /** Set if unfiltered MQTT already reaches the batteries' shelf life, which ends the search. */
  readonly unbeatable?: Arm;
}

export interface SearchOptions {
  /** Continue even if one seed shows MQTT to be unbeatable. */
  readonly isThorough?: boolean;
  /** Called with the result so far after each round. */
  readonly onRound?: ((soFar: SearchResult) => void) | undefined;
  /** Sample budget of a round (all nodes, settings and seeds); default: about 5 s of work. */
  readonly samples?: number;
  /** Seeds per setting, at most 4; default: as many as multi-hop networks need. */
  readonly seedCount?: number;
}

/** Searches for the best settings of each protocol. */
export async function searchSettings(
  question: AdviceQuestion,
  runner: StageRunner,
  { isThorough = false, onRound, samples = SAMPLES, seedCount = SEARCH_SEEDS.length }: SearchOptions = {},
): Promise<SearchResult> {
  const { choices, power } = question;
  const all = Object.keys(question.protocols);
  const rival = DEADBAND_RIVALS.find((name) => all.includes(name));
  const few = all.filter((name) => MAIN_PROTOCOLS.includes(name) || name === rival);
  const rounds: SearchResult[] = [];
  const searchRound = async (round: Round): Promise<SearchResult> => {
    // Any answer needs the first round.
    const result = await runRound(question, round, samples, runner, rounds.length === 0);
    rounds.push(result);
    const armCount = new Set(rounds.flatMap(({ arms }) => arms.map(keyOf))).size;
    // A round includes the previous round's best, unless it was stopped before reaching them.
    const coversAll = round.protocols.every((name) => result.arms.some(({ protocol }) => protocol === name));
    const completed =
      coversAll || rounds.length === 1 ? { ...result, armCount } : { ...rounds.at(-2)!, armCount, isWhole: false };
    onRound?.(completed);
    return completed;
  };
  const coarsest = choices.map((choice) =>
    choice === power.radio || choice.deltas === undefined ? choice : { ...choice, values: choice.values.slice(-1) },
  );
  // Rarely polling radios reach the shelf life most easily; low-power listening never does.
  if (!isThorough && power.kind !== "batteries" && MAIN_PROTOCOLS.every((name) => all.includes(name))) {
    const plain = await searchRound({
      protocols: few,
      choices: choices.map((choice) => ({ ...choice, values: choice.values.slice(0, 1) })),
      seedCount: 1,
      samples: SAMPLES_UNBEATABLE,
    });
    const unbeatable = findUnbeatable(plain.arms, question);
    if (unbeatable !== undefined) return { ...plain, unbeatable };
    if (!plain.isWhole) return plain;
  }
  let dutyCycles = power.radio.values;
  if (dutyCycles.length > 1) {
    // The best duty cycle hardly depends on the protocol, so these few suffice.
    const radios = await searchRound({
      protocols: few,
      choices: coarsest.map((choice) => ({
        ...choice,
        values: choice === power.radio ? everyOther(choice.values) : choice.values.slice(0, 1),
      })),
      seedCount: power.kind === "batteries" ? seedCount : 1,
    });
    if (!radios.isWhole) return radios;
    dutyCycles = bestValues(power.radio, bestPerProtocol(radios.arms, question));
  }
  const coarse = await searchRound({
    protocols: all,
    choices: coarsest.map((choice) => (choice === power.radio ? { ...choice, values: dutyCycles } : choice)),
    seedCount,
  });
  if (!coarse.isWhole) return coarse;
  const best = pickContenders(coarse.arms, question);
  const refined = choices.map((choice): TunedParameter => {
    if (choice === power.radio) return withNeighbours(choice, best);
    return { ...choice, values: choice.deltas === undefined ? bestValues(choice, best) : endsAndMiddle(choice.values) };
  });
  return await searchRound({ protocols: best.map(({ protocol }) => protocol), choices: refined, seedCount });
}

/** Returns unfiltered MQTT if it meets the reliability target and reaches the lifetime cap in every run. */
export function findUnbeatable(arms: readonly Arm[], question: AdviceQuestion): Arm | undefined {
  const mqtt = bestPerProtocol(arms, question).find(({ protocol }) => protocol === "mqtt");
  if (mqtt === undefined || findIneligibleArms(arms, question.mayMiss).has(mqtt)) return undefined;
  const isAtCap = (run: Measures | undefined) =>
    run === undefined || (lifeYears(run) ?? 0) >= (1 - EQUIVALENCE_MARGIN) * LIFE_HORIZON_YEARS;
  return mqtt.worlds.every(isAtCap) ? mqtt : undefined;
}

/** The best arm of each protocol that advances, in the question's order. */
export function pickContenders(arms: readonly Arm[], question: AdviceQuestion): readonly Arm[] {
  const others = rankProtocols(arms, question).filter(({ protocol }) => !ALWAYS_KEPT.includes(protocol));
  const survivors = new Set([...ALWAYS_KEPT, ...others.slice(0, MAX_OTHERS).map(({ protocol }) => protocol)]);
  return bestPerProtocol(arms, question).filter(({ protocol }) => survivors.has(protocol));
}

interface Round {
  readonly protocols: readonly string[];
  readonly choices: readonly TunedParameter[];
  readonly seedCount: number;
  /** Sample budget of one run; default: its share of the round's. */
  readonly samples?: number;
}

async function runRound(
  question: AdviceQuestion,
  { protocols, choices, seedCount, ...round }: Round,
  samples: number,
  runner: StageRunner,
  isNeeded: boolean,
): Promise<SearchResult> {
  const applicable = choices.filter(({ path }) => protocols.some((name) => appliesTo(path, name)));
  const fixed = Object.fromEntries(
    applicable.flatMap(({ path, values }) => (values.length === 1 ? [[path, values[0]!]] : [])),
  );
  const { holdoutFromUs, nodes, readings, power } = question;
  const parts = selectParts(readings, {
    samples: round.samples ?? samples / seedCount / countArms(applicable, protocols),
    nodes,
    within: holdoutFromUs === undefined ? undefined : [0, holdoutFromUs],
    keepAliveUs: minKeepAliveUs(power, applicable.find(({ path }) => path === power.radio.path)!.values),
  });
  const seeds = SEARCH_SEEDS.slice(0, seedCount);
  const scenario = renderScenario(question, { protocols, fixed, varied: applicable, parts, seed: SEARCH_SEED, seeds });
  const { study, isWhole } = await runner.run("look", scenario, { isNeeded });
  const completed = study.arms
    .filter(({ worlds }) => worlds.some((run) => run !== undefined))
    .map((arm) => {
      const own = Object.entries(fixed).filter(([path]) => appliesTo(path, arm.protocol));
      return { ...arm, choices: { ...Object.fromEntries(own), ...arm.choices } };
    });
  return { study, arms: completed, parts, isWhole, armCount: completed.length };
}

function keyOf({ protocol, choices }: Arm): string {
  return JSON.stringify([protocol, ...Object.entries(choices).toSorted(([a], [b]) => (a < b ? -1 : 1))]);
}

function everyOther<T>(values: readonly T[]): readonly T[] {
  return values.length > MAX_DUTY_CYCLES ? values.filter((_, index) => index % 2 === 0) : values;
}

function endsAndMiddle<T>(values: readonly T[]): readonly T[] {
  const indices = [0, Math.round((values.length - 1) / 2), values.length - 1];
  return [...new Set(indices)].map((index) => values[index]!);
}

function bestValues({ path, values }: TunedParameter, best: readonly Arm[]): TunedParameter["values"] {
  return values.filter((value) => best.some(({ choices }) => choices[path] === value));
}

/** The best arms' values, plus their neighbours if values were skipped before. */
function withNeighbours(choice: TunedParameter, best: readonly Arm[]): TunedParameter {
  const { values } = choice;
  const chosen = bestValues(choice, best);
  if (values.length <= MAX_DUTY_CYCLES) return { ...choice, values: chosen };
  const indices = chosen.map((value) => values.indexOf(value));
  return { ...choice, values: values.filter((_, index) => indices.some((tried) => Math.abs(tried - index) <= 1)) };
}

/** Sums, over protocols, the combinations of protocol-specific and common settings. */
function countArms(varied: readonly TunedParameter[], protocols: readonly string[]): number {
  return protocols.reduce((sum, name) => {
    const applicable = varied.filter(({ path }) => appliesTo(path, name));
    return sum + applicable.reduce((product, { values }) => product * values.length, 1);
  }, 0);
}
