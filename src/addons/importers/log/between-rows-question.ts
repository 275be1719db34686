/** Asks whether the values of a log without a period hold between its rows. */

import { SettingError } from "../../../../models/base/setting-error.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { BETWEEN_ROWS_ANSWERS } from "../../../../models/sensor/between-rows.ts";
import { ABSENT_PERIODS } from "../../../../models/sensor/sensor.ts";
import type { ColumnQuestion } from "../../../input/log/column-question.ts";
import { DATE_ORDERS, type LogHints, NONE } from "../../../input/log/log-hints.ts";
import { findGaps, wordBetweenRowsQuestion } from "../../recordings/models/api.ts";
import type { DetectedLog } from "./read-readings.ts";

/** `undefined` if the log has a period. */
export function findBetweenRowsQuestion(log: DetectedLog): ColumnQuestion | undefined {
  const gaps = findGaps(log.recordings, ABSENT_PERIODS * log.recordings.periodUs);
  const text = wordBetweenRowsQuestion({ ...log, gaps });
  const choices = Object.entries(BETWEEN_ROWS_ANSWERS).map(([name, about]) => ({ name, about }));
  return text === undefined ? undefined : { flag: "between-rows", text, choices };
}

/** Each trial reads the whole log, so all together read at most this many characters. Our choice: a few seconds. */
const MAX_TRIED_LENGTH = 20_000_000;

/**
 * Tries the answers to a log's open questions, so that one round settles all. A column or quantity gets the question if it has no period
 * under any answer to `--node`, since a wrong answer there makes pauses of its own.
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
  const nodes = choicesOf("node")?.map(({ name }) => ({ node: name })) ?? [{}];
  const selections = (values ?? [{}]).flatMap((value) => (metrics ?? [{}]).map((metric) => ({ ...value, ...metric })));
  let trials = Math.floor(MAX_TRIED_LENGTH / logLength);
  const foresee = (selection: LogHints): ColumnQuestion | undefined => {
    let first: ColumnQuestion | undefined;
    for (const node of nodes) {
      if (trials-- <= 0) return undefined;
      const log = attempt(() => read({ ...notation, ...selection, ...node }));
      if (log === undefined || log.rows.likelyNodeColumn !== undefined) continue;
      const question = findBetweenRowsQuestion(log);
      if (question === undefined) return undefined;
      first ??= question;
    }
    return first;
  };
  const found = selections.map(foresee);
  if (found.length > 0 && !found.includes(undefined)) return [{ ...found[0]!, text: GENERAL_TEXT }];
  return selections.flatMap((onlyWith, at) => {
    const flags = Object.entries<string>(onlyWith).map(([flag, answer]) => shellCommand(`--${flag}`, answer));
    return found[at] ? { ...found[at], text: `Only with ${flags.join(" ")}: ${GENERAL_TEXT}`, onlyWith } : [];
  });
}

/** The lengths of the pauses depend on the open answers. */
const GENERAL_TEXT = "The rows keep no period. Does a value hold until the next row, or are readings missing?";

/** `undefined` if the answers do not suit each other. */
function attempt(read: () => DetectedLog): DetectedLog | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof SettingError) return undefined;
    throw error;
  }
}
