/** Asks whether a log's far readings are faults or events, and applies the answer. */

import { SettingError } from "../../../../models/base/setting-error.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import type { LogText } from "../../../../models/data/table/sample.ts";
import { FAR_READING_ANSWERS, type FarReadingAnswer } from "../../../../models/sensor/far-readings.ts";
import type { ColumnQuestion } from "../../../input/log/column-question.ts";
import { DATE_ORDERS, type LogHints } from "../../../input/log/log-hints.ts";
import { type FarRows, findFarRows, readCsvLog } from "../../recordings/models/api.ts";
import { OpenQuestionsError } from "./open-questions.ts";
import type { DetectedLog } from "./read-readings.ts";

/** @throws OpenQuestionsError if the log has far readings, and there is no answer */
export function settleFarReadings(log: DetectedLog, text: LogText, answer: FarReadingAnswer | undefined): DetectedLog {
  const { fileName, columns, format } = log;
  const far = findFarRows(log.recordings.nodes, fileName);
  if (far === undefined)
    return answer === undefined
      ? log
      : { ...log, notes: [...log.notes, "--far-readings has no effect: no reading lies far from the rest"] };
  if (answer === undefined) throw new OpenQuestionsError([toQuestion(far)], fileName);
  if (answer === "events") return { ...log, farReadings: answer };
  const pieces = { [Symbol.iterator]: () => text.pieces()[Symbol.iterator]() };
  const { rows, recordings } = readCsvLog(pieces, fileName, columns, format, answer);
  return { ...log, rows, recordings, farReadings: answer };
}

function toQuestion({ question }: FarRows): ColumnQuestion {
  const choices = Object.entries(FAR_READING_ANSWERS).map(([name, about]) => ({ name, about }));
  return { flag: "far-readings", text: question, choices };
}

/** Looking ahead reads a log once for each choice, but no more characters than this in all. Our choice: about a second. */
const MAX_LOOK_AHEAD_LENGTH = 10_000_000;

/**
 * The questions about far readings that the answers to the open ones would raise, so that one round settles all.
 * @param read reads the log with these further answers
 */
export function foreseeFarQuestions(
  open: readonly ColumnQuestion[],
  text: LogText,
  read: (answers: LogHints) => DetectedLog,
): readonly ColumnQuestion[] {
  const choicesOf = (flag: ColumnQuestion["flag"]) => open.find((question) => question.flag === flag)?.choices;
  const values = choicesOf("value")
    ?.filter(({ holds }) => holds === "readings" || holds === "nodes")
    .map(({ name }) => name) ?? [undefined];
  // The readings of several quantities have no common range.
  if (choicesOf("metric") || values.length * text.length > MAX_LOOK_AHEAD_LENGTH) return [];
  // Neither the times nor the nodes decide which readings are far, so any answer serves.
  const others: LogHints = {
    ...(choicesOf("timestamp") && { timestamp: choicesOf("timestamp")![0].name }),
    ...(choicesOf("date-order") && { dateOrder: DATE_ORDERS.dmy }),
    ...(choicesOf("node") && { node: null }),
  };
  return values.flatMap((value) => {
    try {
      const { recordings, fileName } = read({ ...others, ...(value !== undefined && { value }) });
      const far = findFarRows(recordings.nodes, fileName);
      if (far === undefined) return [];
      if (value === undefined) return toQuestion(far);
      return {
        ...toQuestion(far),
        text: `Only with ${shellCommand("--value", value)}: ${far.question}`,
        forValue: value,
      };
    } catch (error) {
      // A column's own error is reported once it is chosen.
      if (error instanceof SettingError) return [];
      throw error;
    }
  });
}
