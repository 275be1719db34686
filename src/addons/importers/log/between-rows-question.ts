/** Asks whether the values of a log without a period hold between its rows. */

import { SettingError } from "../../../../models/base/setting-error.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { joinList } from "../../../../models/base/text-format.ts";
import { BETWEEN_ROWS_ANSWERS } from "../../../../models/sensor/between-rows.ts";
import type { ColumnQuestion } from "../../../input/log/column-question.ts";
import { DATE_ORDERS, type LogHints, NONE } from "../../../input/log/log-hints.ts";
import { findGaps, wordBetweenRowsQuestion } from "../../recordings/models/api.ts";
import type { DetectedLog } from "./read-readings.ts";

/** `undefined` if the log has a period. */
export function findBetweenRowsQuestion(log: DetectedLog): ColumnQuestion | undefined {
  const gaps = findGaps(log.recordings, log.recordings.periodUs);
  const text = wordBetweenRowsQuestion({ ...log, gaps });
  const choices = Object.entries(BETWEEN_ROWS_ANSWERS).map(([name, about]) => ({ name, about }));
  return text === undefined ? undefined : { flag: "between-rows", text, choices };
}

/** Each trial reads the whole log, so their number and their characters are limited. Our choices: a few seconds. */
const MAX_TRIALS = 100;
const MAX_TRIED_LENGTH = 20_000_000;

type Condition = NonNullable<ColumnQuestion["onlyWith"]>;

/** The flags that a question may depend on, the fewest first. */
const CONDITIONS: readonly (readonly (keyof Condition)[])[] = [
  [],
  ["value"],
  ["metric"],
  ["node"],
  ["value", "metric"],
  ["value", "node"],
  ["metric", "node"],
  ["value", "metric", "node"],
];

/** The lengths of the pauses depend on the open answers. */
const GENERAL_TEXT = "The rows keep no period. Does a value hold until the next row, or are readings missing?";

/**
 * Tries the answers to a log's open questions, so that one round settles all.
 * @param read reads the log with further answers
 */
export function foreseeBetweenRowsQuestions(
  open: readonly ColumnQuestion[],
  logLength: number,
  read: (answers: LogHints) => DetectedLog,
): readonly ColumnQuestion[] {
  const choicesOf = (flag: ColumnQuestion["flag"]) => open.find((question) => question.flag === flag)?.choices;
  // The order of the rows hardly depends on these answers.
  const notation: LogHints = {
    ...(choicesOf("timestamp") && { timestamp: choicesOf("timestamp")![0].name }),
    ...(choicesOf("date-order") && { dateOrder: DATE_ORDERS.dmy }),
    ...(choicesOf("decimal") && { decimal: "point" }),
  };
  const values = choicesOf("value")?.flatMap(({ name, holds }) =>
    holds === "readings" || holds === "nodes" ? { value: name } : [],
  );
  const metrics = choicesOf("metric")?.flatMap(({ values = [NONE] }) => values.map((metric) => ({ metric })));
  const nodes = choicesOf("node")?.map(({ name }) => ({ node: name }));
  const trials = Iterator.from<Condition>(values ?? [{}])
    .flatMap((value) => (metrics ?? [{}]).map((metric) => ({ ...value, ...metric })))
    .flatMap((selection): Condition[] => (nodes ?? [{}]).map((node) => ({ ...selection, ...node })))
    .take(Math.min(MAX_TRIALS, Math.floor(MAX_TRIED_LENGTH / logLength)))
    .flatMap((answers) => {
      const log = attempt(() => read({ ...notation, ...answers }));
      return log === undefined ? [] : [{ answers, question: findBetweenRowsQuestion(log) }];
    })
    .toArray();
  return mergeTrials(trials);
}

/** The questions that some trials raised, each under as few conditions as possible. */
function mergeTrials(
  trials: readonly { readonly answers: Condition; readonly question: ColumnQuestion | undefined }[],
): readonly ColumnQuestion[] {
  const merged: ColumnQuestion[] = [];
  const covered = new Set<object>();
  for (const flags of CONDITIONS)
    for (const alike of Map.groupBy(trials, ({ answers }) => flags.map((flag) => answers[flag]).join("\n")).values()) {
      if (alike.some(({ question }) => question === undefined) || alike.every((trial) => covered.has(trial))) continue;
      for (const trial of alike) covered.add(trial);
      const [{ answers, question }] = alike;
      const given = flags.map((flag) => [flag, answers[flag]!] as const);
      const onlyWith = Object.fromEntries(given);
      const condition = given.length > 0 && { text: wordQuestion([onlyWith]), onlyWith };
      merged.push({ ...question!, text: GENERAL_TEXT, ...condition });
    }
  return merged;
}

/** For a printed list of questions: those on the pauses become one, which names all its conditions. */
export function joinBetweenRowsQuestions(questions: readonly ColumnQuestion[]): readonly ColumnQuestion[] {
  const own = questions.filter(({ flag }) => flag === "between-rows");
  if (own.length < 2) return questions;
  const text = wordQuestion(own.map(({ onlyWith }) => onlyWith!));
  return [...questions.filter((question) => !own.includes(question)), { ...own[0], text }];
}

function wordQuestion(conditions: readonly Condition[]): string {
  const flagsOf = (condition: Condition): string =>
    Object.entries(condition)
      .map(([flag, answer]) => shellCommand(`--${flag}`, answer))
      .join(" ");
  return `Only with ${joinList(conditions.map(flagsOf), "or")}: ${GENERAL_TEXT}`;
}

/** `undefined` if the answers do not suit each other. */
function attempt(read: () => DetectedLog): DetectedLog | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof SettingError) return undefined;
    throw error;
  }
}
