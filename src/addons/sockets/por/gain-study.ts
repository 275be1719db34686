/**
 * Computes PoR-Gain, the claimed gain of two alternating models over one, from the published runners' answer files.
 * Source of formats and formulas: SemeAIPletinnya/proof-of-resonance-online, benchmarks/runners/. Its scores depend only on turn counts and
 * text lengths, and are marked there as placeholders.
 */

import { meanOf } from "../../../../models/base/sums.ts";
import { QuestionError } from "../../../run/input-error.ts";
import { SCORE_WEIGHTS } from "../protocol/chain.ts";

/** A line of the file that `run_solo.py` writes. */
export interface SoloAnswer {
  readonly task_id: string;
  readonly task_score?: number;
}

/** A line of the file that `run_resonance_two_model.py` writes. */
export interface TurnsAnswer {
  readonly task_id: string;
  readonly turns: readonly Turn[];
}

export interface Turn {
  readonly input: string;
  readonly a_output: string;
  readonly b_output: string;
}

/** A task's scores as in `evaluate_por_score.py`, all in [0, 1]. */
export interface TaskGain {
  readonly task: string;
  readonly soloScore: number;
  readonly taskScore: number;
  readonly harmonicScore: number;
  readonly driftScore: number;
  readonly porTotal: number;
  /** Relative gain of the task score over the solo score; 0 if that is 0. */
  readonly porGain: number;
}

export interface GainStudy {
  readonly tasks: readonly TaskGain[];
  readonly meanGain: number;
  readonly meanTotal: number;
  /** The same with all texts empty, to show how much they contribute. */
  readonly withoutTexts: { readonly meanGain: number; readonly meanTotal: number };
}

/**
 * Scores the answers of two alternating models against those of one.
 * @throws QuestionError if a task has no solo answer or no turns
 */
export function studyGain(solo: readonly SoloAnswer[], alternating: readonly TurnsAnswer[]): GainStudy {
  if (alternating.length === 0) throw new QuestionError("There are no turn-taking answers. Provide at least one task.");
  const soloScores = new Map(solo.map(({ task_id, task_score }) => [task_id, task_score ?? 0]));
  const scoreAll = (answers: readonly TurnsAnswer[]) =>
    answers.map(({ task_id, turns }) => scoreTask(task_id, soloScores.get(task_id), turns));
  const tasks = scoreAll(alternating);
  const emptyTextScores = scoreAll(
    alternating.map(({ task_id, turns }) => ({ task_id, turns: turns.map(() => EMPTY_TURN) })),
  );
  return { tasks, ...meanScores(tasks), withoutTexts: meanScores(emptyTextScores) };
}

const EMPTY_TURN: Turn = { input: "", a_output: "", b_output: "" };

function scoreTask(task: string, soloScore: number | undefined, turns: readonly Turn[]): TaskGain {
  if (soloScore === undefined)
    throw new QuestionError(`There is no solo answer for task ${task}. Provide solo answers for the same tasks.`);
  if (turns.length === 0) throw new QuestionError(`Task ${task} has no turns. Add at least one, or remove the task.`);
  const taskScore = Math.min(1, 0.5 + turns.length * 0.05);
  const harmonicScore = similarity(turns.map(({ a_output, b_output }) => distance(a_output, b_output)));
  const driftScore = similarity(turns.map(({ input, b_output }) => distance(input, b_output)));
  const [taskWeight, harmonyWeight, driftWeight] = SCORE_WEIGHTS;
  return {
    task,
    soloScore,
    taskScore,
    harmonicScore,
    driftScore,
    porTotal: taskWeight * taskScore + harmonyWeight * harmonicScore + driftWeight * driftScore,
    porGain: soloScore === 0 ? 0 : (taskScore - soloScore) / soloScore,
  };
}

/** The published “semantic distance”: the difference in length, in hundreds of characters. */
function distance(text: string, other: string): number {
  return Math.abs([...text].length - [...other].length) / 100;
}

function similarity(distances: readonly number[]): number {
  return Math.max(0, 1 - meanOf(distances));
}

function meanScores(tasks: readonly TaskGain[]) {
  return {
    meanGain: meanOf(tasks.map(({ porGain }) => porGain)),
    meanTotal: meanOf(tasks.map(({ porTotal }) => porTotal)),
  };
}
