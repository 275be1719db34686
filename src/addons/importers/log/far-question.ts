/** Asks whether a log's far readings are faults or events, and applies the answer. */

import type { LogText } from "../../../../models/data/table/sample.ts";
import { FAR_READING_ANSWERS, type FarReadingAnswer } from "../../../../models/sensor/far-readings.ts";
import type { ColumnQuestion } from "../../../input/log/column-question.ts";
import { type FarRows, findFarRows, readCsvLog } from "../../recordings/models/api.ts";
import { OpenQuestionsError } from "./open-questions.ts";
import type { DetectedLog } from "./read-readings.ts";

/**
 * @param askFurther gives the questions that are asked together with this one
 * @throws OpenQuestionsError if the log has far readings, and there is no answer
 */
export function settleFarReadings(
  log: DetectedLog,
  text: LogText,
  answer: FarReadingAnswer | undefined,
  askFurther: () => readonly ColumnQuestion[],
): DetectedLog {
  const { fileName, columns, format } = log;
  const far = findFarRows(log.recordings.nodes, `${columns.value} in ${fileName}`);
  if (far === undefined)
    return answer === undefined
      ? log
      : {
          ...log,
          notes: [...log.notes, `--far-readings has no effect on ${columns.value}: no reading lies far from the rest`],
        };
  if (answer === undefined) throw new OpenQuestionsError([toFarQuestion(far), ...askFurther()], fileName);
  if (answer === "events") return { ...log, farReadings: answer };
  const pieces = { [Symbol.iterator]: () => text.pieces()[Symbol.iterator]() };
  const { rows, recordings } = readCsvLog(pieces, fileName, columns, format, answer);
  return { ...log, rows, recordings, farReadings: answer };
}

export function toFarQuestion({ question }: FarRows): ColumnQuestion {
  const choices = Object.entries(FAR_READING_ANSWERS).map(([name, about]) => ({ name, about }));
  return { flag: "far-readings", text: question, choices };
}
