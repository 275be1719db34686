/** Reads the input files of `resonance por`: vector pairs and model answers. */

import { openLog } from "../../../platform/node/open-log.ts";
import { tryRead } from "../../../platform/node/try-read.ts";
import { QuestionError } from "../../../run/input-error.ts";
import type { SoloAnswer, Turn, TurnsAnswer } from "./gain-study.ts";
import type { VectorPair } from "./vector-study.ts";

/**
 * Reads two vectors: one per line, separated by commas, semicolons or spaces (`numpy.savetxt`), or a JSON array.
 * @throws QuestionError if invalid, LogError if the file is missing
 */
export function readVectors(path: string): VectorPair {
  const text = readText(path, "a file with two vectors").trim();
  const rows: unknown = text.startsWith("[")
    ? tryRead(() => JSON.parse(text))
    : text.split(/\r?\n/).map((line) =>
        line
          .trim()
          .split(/[\s,;]+/)
          .map(Number),
      );
  if (!Array.isArray(rows) || rows.length !== 2 || !rows.every(isVector))
    throw new QuestionError(
      `${path} does not hold two vectors. Give two lines of numbers, or a JSON array of two arrays of numbers.`,
    );
  return [rows[0], rows[1]];
}

/**
 * Reads the output of `run_solo.py`.
 * @throws QuestionError if invalid, LogError if the file is missing
 */
export function readSoloAnswers(path: string): readonly SoloAnswer[] {
  return readJsonLines(path, isSoloAnswer, "a task_id, and a task_score from 0 to 1");
}

/**
 * Reads the output of `run_resonance_two_model.py`.
 * @throws QuestionError if invalid, LogError if the file is missing
 */
export function readTurnsAnswers(path: string): readonly TurnsAnswer[] {
  return readJsonLines(path, isTurnsAnswer, "a task_id, and turns with input, a_output and b_output");
}

function readJsonLines<Line>(
  path: string,
  isLine: (value: unknown) => value is Line,
  expected: string,
): readonly Line[] {
  const lines = readText(path, "a file of answers, one JSON object per line").split(/\r?\n/);
  return lines.flatMap((line, i) => {
    if (line.trim() === "") return [];
    const value: unknown = tryRead(() => JSON.parse(line));
    if (isLine(value)) return [value];
    throw new QuestionError(`Line ${i + 1} of ${path} is not a valid answer. Expected a JSON object with ${expected}.`);
  });
}

function readText(path: string, what: string): string {
  const text = openLog(path, what);
  return text.slice(0, text.length);
}

function isVector(value: unknown): value is readonly number[] {
  return (
    Array.isArray(value) && value.every((component) => typeof component === "number" && Number.isFinite(component))
  );
}

function isSoloAnswer(value: unknown): value is SoloAnswer {
  const { task_id, task_score = 0 } = (value ?? {}) as Partial<SoloAnswer>;
  return typeof task_id === "string" && typeof task_score === "number" && task_score >= 0 && task_score <= 1;
}

function isTurnsAnswer(value: unknown): value is TurnsAnswer {
  const { task_id, turns } = (value ?? {}) as Partial<TurnsAnswer>;
  return typeof task_id === "string" && Array.isArray(turns) && turns.every(isTurn);
}

function isTurn(value: unknown): value is Turn {
  const { input, a_output, b_output } = (value ?? {}) as Partial<Turn>;
  return [input, a_output, b_output].every((text) => typeof text === "string");
}
