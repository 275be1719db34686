/**
 * PoR-Gain, what two models in turns are said to gain over one, from the files of answers that the published runners write.
 *
 * Source of formats and formulas: SemeAIPletinnya/proof-of-resonance-online, benchmarks/runners/. Its scores look at the
 * number of turns and the lengths of texts only, and say of themselves that they are placeholders.
 */

import { SCORE_WEIGHTS } from "../../../sim/protocol/resonance/por/chain-metrics.ts";
import { QuestionError } from "../../experiment/explain/explain.ts";
import { meanOf } from "../../experiment/statistics/averages.ts";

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

/** What `evaluate_por_score.py` makes of a task. All scores are in [0, 1]. */
export interface TaskGain {
  readonly task: string;
  readonly soloScore: number;
  readonly taskScore: number;
  readonly harmonicScore: number;
  readonly driftScore: number;
  readonly porTotal: number;
  /** By how much the task's score exceeds the solo score, as a share of that; 0 where that is 0. */
  readonly porGain: number;
}

export interface GainStudy {
  readonly tasks: readonly TaskGain[];
  readonly meanGain: number;
  readonly meanTotal: number;
  /** The same if all texts in the turns were empty: what the formula takes from them. */
  readonly withoutTexts: { readonly meanGain: number; readonly meanTotal: number };
}

/**
 * Scores the answers of two models in turns against those of one.
 * @throws QuestionError where a task was not solved alone, or has no turns
 */
export function studyGain(solo: readonly SoloAnswer[], inTurns: readonly TurnsAnswer[]): GainStudy {
  if (inTurns.length === 0) throw new QuestionError("There are no answers in turns. Give at least one task.");
  const soloScores = new Map(solo.map(({ task_id, task_score }) => [task_id, task_score ?? 0]));
  const gainsOf = (answers: readonly TurnsAnswer[]) =>
    answers.map(({ task_id, turns }) => gainOf(task_id, soloScores.get(task_id), turns));
  const tasks = gainsOf(inTurns);
  const silent = gainsOf(inTurns.map(({ task_id, turns }) => ({ task_id, turns: turns.map(() => SILENT) })));
  return { tasks, ...meansOf(tasks), withoutTexts: meansOf(silent) };
}

const SILENT: Turn = { input: "", a_output: "", b_output: "" };

function gainOf(task: string, soloScore: number | undefined, turns: readonly Turn[]): TaskGain {
  if (soloScore === undefined)
    throw new QuestionError(`There is no solo answer for the task ${task}. Give the solo answers of the same tasks.`);
  if (turns.length === 0) throw new QuestionError(`The task ${task} has no turns. Give at least one, or leave it out.`);
  const taskScore = Math.min(1, 0.5 + turns.length * 0.05);
  const harmonicScore = nearness(turns.map(({ a_output, b_output }) => distance(a_output, b_output)));
  const driftScore = nearness(turns.map(({ input, b_output }) => distance(input, b_output)));
  const [ofTask, ofHarmony, ofDrift] = SCORE_WEIGHTS;
  return {
    task,
    soloScore,
    taskScore,
    harmonicScore,
    driftScore,
    porTotal: ofTask * taskScore + ofHarmony * harmonicScore + ofDrift * driftScore,
    porGain: soloScore === 0 ? 0 : (taskScore - soloScore) / soloScore,
  };
}

/** The published “semantic distance”: by how many characters the texts differ in length, in hundreds. */
function distance(one: string, other: string): number {
  return Math.abs([...one].length - [...other].length) / 100;
}

function nearness(distances: readonly number[]): number {
  return Math.max(0, 1 - meanOf(distances));
}

function meansOf(tasks: readonly TaskGain[]) {
  return {
    meanGain: meanOf(tasks.map(({ porGain }) => porGain)),
    meanTotal: meanOf(tasks.map(({ porTotal }) => porTotal)),
  };
}
