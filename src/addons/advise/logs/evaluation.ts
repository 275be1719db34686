/** Answers one question within the time limit: searches many settings, then confirms the best on fresh seeds until certain. */

import { sweepCommand } from "../../../platform/node/study-header.ts";
import { concludeStudy, isCertain } from "../../../study/conclusion/index.ts";
import type { Arm, Study } from "../../../study/study.ts";
import { ADVICE_RULE } from "../../../views/study/advice.ts";
import { bestPerProtocol } from "./best-settings.ts";
import { type LogParts, selectParts } from "./log-parts.ts";
import { minKeepAliveUs } from "./power-plan.ts";
import type { AdviceQuestion } from "./question.ts";
import { completedSeeds, type Recommendation, recommend } from "./recommendation.ts";
import { renderScenario, type StagePlan } from "./scenario.ts";
import { SAMPLES_UNBEATABLE, type SearchResult, searchSettings } from "./search.ts";
import { thresholdParameter } from "./search-space.ts";
import type { StageRunner } from "./stages.ts";

/** A recommendation and the evidence for it. */
export interface AdviceEvaluation extends Recommendation {
  readonly question: AdviceQuestion;
  /** Simulated parts of the log; `undefined` for all of it. */
  readonly parts: LogParts | undefined;
  /** Search result only, not yet confirmed on other seeds. */
  readonly isUnconfirmed?: true;
  /** Describes what was skipped for lack of time; `undefined` if the answer is final. */
  readonly missing: string | undefined;
  /** Number of arms tried. */
  readonly armCount: number;
  /** Duration of each search run. */
  readonly searchDurationS: number;
  /** The plan of the confirmation stage. */
  readonly plan: StagePlan;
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
export const MIN_SEEDS = 10;
/** After this many seeds, an open result is declared undecided. Our choice. */
const MAX_SEEDS = 24;

/** Callbacks for interim results. */
export interface InterimListeners<Result = AdviceEvaluation> {
  /** Called with the search result, before confirmation. */
  readonly onFirst?: ((first: Result) => void) | undefined;
  /** Called with each interim answer. If omitted, none is computed. */
  readonly onSoFar?: ((interim: Result) => void) | undefined;
}

/**
 * Runs the search and the confirmation for a question.
 * @throws {ScenarioError | SweepStoreError | NothingKnownError}
 */
export async function evaluateQuestion(
  question: AdviceQuestion,
  runner: StageRunner,
  listeners: InterimListeners = {},
): Promise<AdviceEvaluation> {
  const { onSoFar } = listeners;
  const onRound = (searched: SearchResult): void => {
    const first = preliminary(searched, question, runner);
    if (first !== undefined) onSoFar?.({ ...first, missing: SEARCH_INCOMPLETE });
  };
  const search = (isThorough: boolean) => searchSettings(question, runner, { isThorough, onRound: onSoFar && onRound });
  const searched = await search(false);
  const confirmed = await confirm(searched, question, runner, listeners);
  const { unbeatable } = searched;
  const isConfirmed = confirmed.decision.leaders.some(({ arm }) => arm.protocol === unbeatable?.protocol);
  if (unbeatable === undefined || confirmed.missing !== undefined || isConfirmed) return confirmed;
  return await confirm(await search(true), question, runner, listeners);
}

const SEARCH_INCOMPLETE = "not all settings were tried";

/** The recommendation from the search alone; `undefined` if it has no result. */
function preliminary(
  searched: SearchResult,
  question: AdviceQuestion,
  runner: StageRunner,
): AdviceEvaluation | undefined {
  const { unbeatable, study, armCount, parts } = searched;
  const chosen = bestPerProtocol(searched.arms, question);
  if (chosen.length === 0) return undefined;
  // To continue, the user sweeps the confirmation scenario.
  const command = sweepCommand(runner.scenarioPath("judge"));
  const first = recommend({ ...study, command, arms: chosen }, { question, fixed: {}, isSpent: false });
  const plan = planConfirmation(question, chosen, unbeatable && SAMPLES_UNBEATABLE);
  const search = { armCount, searchDurationS: study.durationS, parts };
  return { ...first, ...search, question, plan, isUnconfirmed: true, missing: "it is not yet confirmed" };
}

/** Confirms the search's choice on other seeds. */
async function confirm(
  searched: SearchResult,
  question: AdviceQuestion,
  runner: StageRunner,
  listeners: InterimListeners,
): Promise<AdviceEvaluation> {
  const first = preliminary(searched, question, runner);
  if (first === undefined) {
    const [failure = "The search was stopped before any run finished."] = searched.study.failures;
    throw new NothingKnownError(failure);
  }
  const { plan, armCount, searchDurationS } = first;
  if (!searched.isWhole) {
    runner.write("judge", renderScenario(question, { ...plan, seeds: MIN_SEEDS })); // For manual follow-up.
    return { ...first, missing: SEARCH_INCOMPLETE };
  }
  listeners.onFirst?.(first);
  const evaluateStudy = (study: Study, isSpent: boolean, missing: string | undefined): AdviceEvaluation => {
    const last = recommend(study, { question, fixed: plan.fixed, isSpent });
    return { ...last, question, plan, armCount, searchDurationS, parts: plan.parts, missing };
  };
  const { study: sequential, isWhole } = await runner.run("judge", renderScenario(question, plan), {
    seeds: MAX_SEEDS,
    isEnough: (study) => {
      const isSettled = isCertain(concludeStudy(study, { ...ADVICE_RULE, isSpent: false }));
      if (!isSettled) listeners.onSoFar?.(evaluateStudy(study, false, progressText(study.seeds.length, MIN_SEEDS)));
      return isSettled;
    },
  });
  const seedCount = isWhole ? sequential.seeds.length : Math.max(MIN_SEEDS, startedSeeds(sequential));
  const { study } = await runner.run("judge", renderScenario(question, { ...plan, seeds: seedCount }));
  const done = completedSeeds(study);
  const missing = isWhole ? undefined : progressText(done, seedCount);
  if (missing !== undefined && done === 0) return { ...first, missing };
  return evaluateStudy(study, isWhole, missing);
}

function progressText(done: number, seedCount: number): string {
  return `${done} of at least ${Math.max(done, seedCount)} seeds are done`;
}

type Chosen = Pick<Arm, "protocol" | "choices">;

/**
 * Plans the confirmation: each protocol with its chosen threshold and the next finer one (in case other seeds miss too many alarms), under
 * every chosen duty cycle.
 */
export function planConfirmation(question: AdviceQuestion, chosen: readonly Chosen[], samples = SAMPLES): StagePlan {
  const { power, readings, holdoutFromUs, nodes } = question;
  const settings = chosen.flatMap((arm) => Object.entries(arm.choices));
  const { path } = power.radio;
  const radios = power.radio.values.filter((value) => chosen.some(({ choices }) => choices[path] === value));
  const finer = chosen.flatMap(({ protocol, choices }) => {
    const { path, values = [] } = thresholdParameter(question, protocol) ?? {};
    const index = values.indexOf(choices[path!]!);
    return index > 0 ? [{ path: path!, values: [values[index]!, values[index - 1]!] }] : [];
  });
  const within = holdoutFromUs === undefined ? undefined : ([holdoutFromUs, readings.durationUs] as const);
  return {
    protocols: chosen.map(({ protocol }) => protocol),
    fixed: { ...Object.fromEntries(settings), [path]: radios[0]! },
    varied: [{ path, values: radios }, ...finer],
    parts: selectParts(readings, { samples, nodes, within, keepAliveUs: minKeepAliveUs(power, radios) }),
    seed: "1",
  };
}

/** Counts the seeds with at least one result. */
function startedSeeds({ arms }: Study): number {
  return Math.max(0, ...arms.map(({ worlds }) => 1 + worlds.findLastIndex((run) => run !== undefined)));
}
