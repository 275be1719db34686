/** Answers one question within the time limit: searches many settings, then confirms the best on fresh seeds until certain. */
import type { Arm, Study } from "../../experiment/sweep/study.ts";
import { verdictOfStudy } from "../../verdict/verdict.ts";
import { sweepCommand } from "../sweep/header.ts";
import { thresholdOf } from "./choice.ts";
import { type LogParts, partsFor } from "./parts.ts";
import { signOf } from "./plant.ts";
import type { Question } from "./question.ts";
import { doneIn, type Recommendation, recommendationIn } from "./recommendation.ts";
import type { Rounds } from "./rounds.ts";
import { type Part, scenarioOf } from "./scenario.ts";
import { SAMPLES_UNBEATABLE, type Searched, search } from "./search.ts";
import { bestOfEach } from "./settings.ts";

/** A recommendation and the evidence for it. */
export interface Judged extends Recommendation {
  readonly question: Question;
  /** Simulated parts of the log; `undefined` for all of it. */
  readonly parts: LogParts | undefined;
  /** Search result only, not yet confirmed on other seeds. */
  readonly isFirstLook?: true;
  /** Describes what was skipped for lack of time; `undefined` if the answer is final. */
  readonly missing: string | undefined;
  /** Number of arms tried. */
  readonly tried: number;
  /** Duration of each search run. */
  readonly triedForS: number;
  /** The plan of the confirmation stage. */
  readonly part: Part;
}

/** Time ran out before there was any result. */
export class NothingKnownError extends Error {
  override readonly name = "NothingKnownError";
}

/**
 * Sample budget of a confirmation run: two weeks of twelve sensors at five-minute intervals. Ten runs take under a minute on a typical
 * machine. Our choice.
 */
const SAMPLES = 50_000;
/** Seeds needed for a clear answer: three to select and seven to confirm. */
export const CLEAR_AFTER = 10;
/** After this many seeds, an open result is declared undecided. Our choice. */
const WORLDS_MAX = 24;

/** Callbacks for interim results. */
export interface Hearers<Known = Judged> {
  /** Called with the search result, before confirmation. */
  readonly onFirst?: ((first: Known) => void) | undefined;
  /** Called with each interim answer. If omitted, none is computed. */
  readonly onSoFar?: ((soFar: Known) => void) | undefined;
}

/**
 * Runs the search and the confirmation for a question.
 * @throws {ScenarioError | SweepStoreError | NothingKnownError}
 */
export async function judged(question: Question, runs: Rounds, hearers: Hearers = {}): Promise<Judged> {
  const { onSoFar } = hearers;
  const tell = (looked: Searched): void => {
    const first = firstLook(looked, question, runs);
    if (first !== undefined) onSoFar?.({ ...first, missing: NOT_ALL });
  };
  const look = (isThorough: boolean) =>
    search(question, (text, isNeeded) => runs.run("look", text, { isNeeded }), {
      isThorough,
      ...(onSoFar && { onRound: tell }),
    });
  const looked = await look(false);
  const found = await judgedAfter(looked, { question, runs, hearers });
  const { unbeatable } = looked;
  const isConfirmed = found.best.some(
    ({ arm }) => arm.protocol === unbeatable?.protocol && found.answer.recommended.includes(arm.id),
  );
  if (unbeatable === undefined || found.missing !== undefined || isConfirmed) return found;
  return await judgedAfter(await look(true), { question, runs, hearers });
}

interface Asked {
  readonly question: Question;
  readonly runs: Rounds;
  readonly hearers: Hearers;
}

const NOT_ALL = "not all settings were tried";

/** The recommendation from the search alone; `undefined` if it has no result. */
function firstLook(looked: Searched, question: Question, runs: Rounds): Judged | undefined {
  const { unbeatable, study, tried, parts } = looked;
  const chosen = bestOfEach(looked.arms, question);
  if (chosen.length === 0) return undefined;
  // The scenario that judges continues where the first look ended.
  const first = recommendationIn(
    { ...study, command: sweepCommand(runs.fileOf("judge")), arms: chosen },
    { question, fixed: {}, isSpent: false },
  );
  const part =
    unbeatable === undefined
      ? partToJudge(question, chosen)
      : partToJudge(question, beside(unbeatable, question), SAMPLES_UNBEATABLE);
  const triedForS = study.durationS;
  return { ...first, question, part, tried, triedForS, parts, isFirstLook: true, missing: "this is a first look" };
}

/** Confirms the search's choice on other seeds. */
async function judgedAfter(looked: Searched, { question, runs, hearers }: Asked): Promise<Judged> {
  const first = firstLook(looked, question, runs);
  if (first === undefined) {
    const [failure = "It was ended before anything was simulated."] = looked.study.failures;
    throw new NothingKnownError(failure);
  }
  const { part, tried, triedForS } = first;
  if (!looked.isWhole) {
    runs.write("judge", scenarioOf(question, { ...part, worlds: CLEAR_AFTER })); // For manual follow-up.
    return { ...first, missing: NOT_ALL };
  }
  hearers.onFirst?.(first);
  const judgedIn = (study: Study, isSpent: boolean, missing: string | undefined): Judged => {
    const last = recommendationIn(study, { question, fixed: part.fixed, isSpent });
    return { ...last, question, part, tried, triedForS, parts: part.parts, missing };
  };
  const ran = await runs.run("judge", scenarioOf(question, part), {
    seeds: WORLDS_MAX,
    isEnough: (study) => {
      const { isSettled } = verdictOfStudy(study, { isSpent: false });
      if (!isSettled) hearers.onSoFar?.(judgedIn(study, false, doneWords(study.seeds.length, CLEAR_AFTER)));
      return isSettled;
    },
  });
  const worlds = ran.isWhole ? ran.study.seeds.length : Math.max(CLEAR_AFTER, begunIn(ran.study));
  const { study } = await runs.run("judge", scenarioOf(question, { ...part, worlds }));
  const done = doneIn(study);
  const missing = ran.isWhole ? undefined : doneWords(done, worlds);
  if (missing !== undefined && done === 0) return { ...first, missing };
  return judgedIn(study, ran.isWhole, missing);
}

function doneWords(done: number, worlds: number): string {
  return `${done} of at least ${Math.max(done, worlds)} seeds are done`;
}

type Chosen = Pick<Arm, "protocol" | "choices">;

/** Pairs the unbeatable arm with Resonance at its finest threshold: two fixed arms need the fewest seeds. */
function beside(unbeatable: Arm, question: Question): readonly Chosen[] {
  const { path } = question.plant.radio;
  const threshold = thresholdOf(question, "resonance");
  const choices = {
    [path]: unbeatable.choices[path]!,
    ...(threshold !== undefined && { [threshold.path]: threshold.values[0]! }),
  };
  return [unbeatable, { protocol: "resonance", choices }];
}

/**
 * Plans the confirmation: each protocol with its chosen threshold and the next finer one (in case other seeds miss too many alarms), under
 * every chosen duty cycle.
 */
export function partToJudge(question: Question, chosen: readonly Chosen[], samples = SAMPLES): Part {
  const { plant, readings, judgingFromUs, nodes } = question;
  const settings = chosen.flatMap((arm) => Object.entries(arm.choices));
  const { path } = plant.radio;
  const radios = plant.radio.values.filter((value) => chosen.some(({ choices }) => choices[path] === value));
  const finer = chosen.flatMap(({ protocol, choices }) => {
    const threshold = thresholdOf(question, protocol);
    const place = threshold?.values.indexOf(choices[threshold.path]!) ?? 0;
    return place > 0
      ? [{ path: threshold!.path, values: [threshold!.values[place]!, threshold!.values[place - 1]!] }]
      : [];
  });
  const within = judgingFromUs === undefined ? undefined : ([judgingFromUs, readings.durationUs] as const);
  return {
    protocols: chosen.map(({ protocol }) => protocol),
    fixed: { ...Object.fromEntries(settings), [path]: radios[0]! },
    varied: [{ path, values: radios }, ...finer],
    parts: partsFor(readings, { samples, nodes, within, signUs: signOf(plant, radios) }),
    seed: "1",
  };
}

/** Counts the seeds with at least one result. */
function begunIn({ arms }: Study): number {
  return Math.max(0, ...arms.map(({ worlds }) => 1 + worlds.findLastIndex((world) => world !== undefined)));
}
