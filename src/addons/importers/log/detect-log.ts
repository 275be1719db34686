/**
 * Detects a log's format and reads it. Only what the file verifies is detected: its separator, and the notation of its times and numbers.
 * What its columns mean is asked for. The result is explicit, so the simulation's reader never guesses.
 */

import type { LogText } from "../../../../models/data/table/sample.ts";
import type { ColumnQuestion } from "../../../input/log/column-question.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import { DATE_ORDERS, type LogHints, resolveDeclined } from "../../../input/log/log-hints.ts";
import { isNewestFirst } from "../../../input/log/time-column.ts";
import { rejectUnsupportedFormat } from "../../../input/log/unsupported-formats.ts";
import { isLineFormat, readTextPrefix, type TableFormat } from "../../recordings/models/api.ts";
import { findBetweenRowsQuestion, foreseeBetweenRowsQuestions } from "./between-rows-question.ts";
import { holdsReadings } from "./column-content.ts";
import { assignRoles, type ColumnRoles } from "./column-roles.ts";
import { settleFarReadings } from "./far-question.ts";
import { findTimedTable } from "./find-table.ts";
import { foreseeFarQuestions } from "./foresee-far.ts";
import { findLogTable, type LogTable, layoutFormat } from "./log-table.ts";
import { OpenQuestionsError } from "./open-questions.ts";
import type { OpenedLog } from "./read-full-log.ts";
import { type DetectedTextLog, readMessages } from "./read-messages.ts";
import { type DetectedLog, readReadings } from "./read-readings.ts";
import { askSplitDecimals } from "./split-decimals.ts";

/**
 * Reads a log as readings or as messages, whichever its column of values holds.
 * @throws OpenQuestionsError with all that the hints leave open
 * @throws SettingError if it is unreadable
 */
export function detectAnyLog(text: LogText, fileName: string, hints: LogHints): DetectedLog | DetectedTextLog {
  const log = openLog(text, fileName, hints, findLogTable, true);
  const [value] = log.roles.values;
  if (value.kind !== "text" || (!isLineFormat(log.format.separator) && holdsReadings(value)))
    return settleReadings(readReadings(log), text, hints);
  if ((hints.farReadings ?? hints.betweenRows) === undefined) return readMessages(log);
  throw new LogError({
    path: "value",
    cause: `--${hints.farReadings ? "far-readings" : "between-rows"} is for a log of readings, but ${quotedCells([value.name])} of ${fileName} holds messages`,
    cure: "Omit it, or name a column of numbers with --value",
  });
}

/** @throws OpenQuestionsError with all that the hints leave open about the readings */
function settleReadings(log: DetectedLog, text: LogText, { farReadings, betweenRows }: LogHints): DetectedLog {
  const askPauses = (read: DetectedLog): readonly ColumnQuestion[] =>
    betweenRows === undefined ? [findBetweenRowsQuestion(read) ?? []].flat() : [];
  const settled = settleFarReadings(log, text, farReadings, () => askPauses(log));
  const open = askPauses(settled);
  if (open.length > 0) throw new OpenQuestionsError(open, log.fileName);
  return { ...settled, ...(betweenRows && { betweenRows }) };
}

/** Like {@link detectAnyLog}, for a log that must hold readings. Its far readings are left to the sensor that replays it. */
export function detectLog(text: LogText, fileName: string, hints: LogHints = {}): DetectedLog {
  const findTable: typeof findLogTable = (...log) => ({ ...findTimedTable(...log), mayBeLines: false });
  return readReadings(openLog(text, fileName, hints, findTable));
}

/** Like {@link detectAnyLog}, for a log that must hold messages. */
export function detectTextLog(text: LogText, fileName: string, hints: LogHints = {}): DetectedTextLog {
  return readMessages(openLog(text, fileName, hints, findLogTable));
}

/** @param foresees whether the questions about the readings join those about the columns */
function openLog(
  text: LogText,
  fileName: string,
  requested: LogHints,
  findTable: typeof findLogTable,
  foresees = false,
): OpenedLog {
  rejectUnsupportedFormat(text.slice(0, 256), fileName);
  readTextPrefix(text.pieces(), fileName);
  const { logTable, timeQuestions } = findTableOrAsk((hints) => findTable(text, fileName, hints), requested);
  const hints = resolveDeclined(requested, logTable.table.columns);
  const { questions, ...roles } = assignRoles(text, logTable, hints, fileName);
  const mayBeReadings = roles.candidates.some(holdsReadings) && !isLineFormat(logTable.table.separator);
  const open = [...timeQuestions, ...questions, ...(mayBeReadings ? askSplitDecimals(logTable, hints, fileName) : [])];
  if (open.length > 0) {
    if (!mayBeReadings || !foresees) throw new OpenQuestionsError(open, fileName);
    const far = hints.farReadings ? [] : foreseeFarQuestions({ text, fileName, logTable, roles }, open);
    const read = (answers: LogHints) => readReadings(openLog(text, fileName, { ...requested, ...answers }, findTable));
    const pauses = hints.betweenRows ? [] : foreseeBetweenRowsQuestions(open, text.length, read);
    throw new OpenQuestionsError([...open, ...far, ...pauses], fileName);
  }
  const format: TableFormat = {
    ...layoutFormat(logTable),
    data: firstDataLine(logTable, roles),
    order: isNewestFirst(roles.timesUs, roles.node, logTable.time.form) ? "newest-first" : "oldest-first",
    ...{ metricColumn: roles.metric?.column.name, metric: roles.metric?.name },
  };
  return { text, fileName, hints, time: logTable.time, roles, format };
}

/** Early rows that lack some columns count if they have those that are read. */
function firstDataLine({ table, time }: LogTable, { values, node, metric, event }: ColumnRoles): number {
  const { narrowStart, data } = table;
  const read = [...time.columns, ...values, node, metric?.column, event?.column];
  return narrowStart && read.every((column) => (column?.index ?? 0) < narrowStart.width) ? narrowStart.line : data;
}

/** An ambiguous time is read by its first answer for now, so that its question comes with the others. */
function findTableOrAsk(
  findTable: (hints: LogHints) => LogTable,
  hints: LogHints,
): { readonly logTable: LogTable; readonly timeQuestions: readonly ColumnQuestion[] } {
  try {
    return { logTable: findTable(hints), timeQuestions: [] };
  } catch (error) {
    if (!(error instanceof LogError) || error.answers === undefined) throw error;
    const flag = error.path === "timestamp" ? "timestamp" : "date-order";
    const choices = Object.entries(error.answers).map(([name, about]) => ({ name, about }));
    const answer = flag === "timestamp" ? { timestamp: choices[0].name } : { dateOrder: DATE_ORDERS.dmy };
    const text = `${error.sentences[0]} Which is it?`;
    return { logTable: findTable({ ...hints, ...answer }), timeQuestions: [{ flag, text, choices }] };
  }
}
