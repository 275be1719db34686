/** Detects a log file's table layout and its time columns. */

import { quotedList } from "../../../../models/data/table/name-text.ts";
import { forEachRecord } from "../../../../models/data/table/records.ts";
import { type LogSample, type LogText, sampleLog, shrinkSample } from "../../../../models/data/table/sample.ts";
import type { Column } from "../../../input/log/column.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import type { LogHints } from "../../../input/log/log-hints.ts";
import {
  findTimeColumn,
  findUnitlessTime,
  isMonotonic,
  isNamelessIndex,
  type TimeColumn,
  UnitlessTimeError,
} from "../../../input/log/time-column.ts";
import { ACCEPTED_FORMS, describeText } from "../../../input/log/unsupported-formats.ts";
import { isLineFormat, MAX_ROWS, SEPARATORS, type SeparatorName } from "../../recordings/models/api.ts";
import { detectTable, type Table } from "./table-layout.ts";

/** Separators usable if cells contain spaces. */
export const TEXT_SEPARATORS: readonly SeparatorName[] = ["comma", "semicolon", "tab", "bar"];
/** Separators usable in a table of numbers. */
export const CANDIDATES: readonly SeparatorName[] = [...TEXT_SEPARATORS, "spaces"];
/** JSON objects at the start, in an array or after a line prefix; inside a CSV cell their quotes are doubled. */
export const JSON_OBJECT = /^(?:\s*\[)*\s*\{|^[^"{\n]*\{\s*"[^"\n]+"\s*:|^[^{\n]*\n[^{\n]*"\{\s*""[^"\n]+""\s*:/;

export interface TimedTable {
  readonly table: Table;
  readonly time: TimeColumn;
}

/** Finds the table with times and readings, using the declared or best-scoring separator. */
export function findTimedTable(text: LogText, fileName: string, hints: LogHints, separators = CANDIDATES): TimedTable {
  const sample = sampleLog(text);
  rejectOversized(text, sample, fileName);
  const probe = shrinkSample(sample);
  const declaredSeparator = /^sep=(.)/i.exec(sample.head)?.[1];
  const isJson = !separators.some(isLineFormat) && JSON_OBJECT.test(sample.head);
  if (!isJson) rejectSingleLine(sample, fileName);
  const candidates = isJson ? (["json"] as const) : separators;
  // A single JSON object is not a table.
  const isTable = ({ columns }: Table) => !isJson || columns[0].cells.length > 1;
  const tables = candidates.flatMap((separator) => detectTable(probe, separator) ?? []).filter(isTable);
  const scores = tables.map(
    (table) => scoreTable(table, hints, fileName) + (SEPARATORS[table.separator] === declaredSeparator ? 2 : 0),
  );
  const best = tables[scores.indexOf(Math.max(...scores))];
  const table = best && detectTable(sample, best.separator);
  const time = table && findTimeColumn(table, hints, fileName);
  if (table === undefined && FRAME_JSON.test(sample.head))
    throw new LogError({ path: "file", cause: `${fileName} is JSON without a list of readings`, cure: AS_RECORDS });
  if (table === undefined) forEachRecord([sample.head], ",", fileName, () => undefined); // throws if the lines are malformed
  if (table === undefined || time === undefined) throw unrecognisedError(table, sample.head, fileName, isJson);
  if (table.isOverfull) throw tooManyCellsError(table, fileName);
  return { table: withHeadings(table, sample.head), time };
}

/** Rejects a log far beyond the row limit by its size, without reading it all. */
function rejectOversized({ length }: LogText, { head, chunks }: LogSample, fileName: string): void {
  if (chunks.length === 0) return;
  const rows = length / (head.length / head.split("\n").length);
  if (rows < 1.5 * MAX_ROWS) return;
  throw new LogError({
    path: "file",
    cause: `${fileName} has about ${Math.round(rows / 1e6)} million rows; the limit is ${MAX_ROWS / 1e6} million`,
    cure: "Keep only part of it, or every tenth row",
  });
}

/** A single line, whether header or reading, is nothing to simulate. */
function rejectSingleLine({ head, chunks }: LogSample, fileName: string): void {
  const lines = head.split(/\r\n?|\n/).filter((line) => line.trim() !== "");
  if (chunks.length > 0 || lines.length !== 1) return;
  throw new LogError({
    path: "file",
    cause: `${fileName} holds a single line`,
    cure: "Provide a log with several readings, one per line, and a header row such as time,value",
  });
}

/** Scores a candidate table: times weigh most, then readings. */
function scoreTable(table: Table, hints: LogHints, fileName: string): number {
  // A real separator also splits the header.
  const baseScore = (table.isOverfull ? 0 : 1) + (table.names > 0 ? 1 : 0);
  try {
    const time = findTimeColumn(table, hints, fileName);
    if (time === undefined) return baseScore;
    const hasNumbers = table.columns.some((column) => column.kind === "number" && !time.columns.includes(column));
    return baseScore + 8 + (hasNumbers ? 4 : 0);
  } catch (error) {
    // Ambiguous times still count as times; more rows or an answer will resolve them.
    return baseScore + (error instanceof LogError && error.answers !== undefined ? 12 : 0);
  }
}

/** The start of pandas' JSON by columns (its default), by index, of a series, or split. */
const FRAME_JSON = /^\s*\{\s*"(?:\d|[^"]*":\s*\{\s*"[\d(]|columns":\s*\[)/;
const AS_RECORDS =
  'Save one object for each reading, in pandas: frame.reset_index().to_json("out.json", orient="records", lines=True, date_format="iso")';
const AS_TABLE_OR_LINES = `${ACCEPTED_FORMS}; in a log of messages, begin each line with such a time`;

/** Says what was recognised in a file without times. */
function unrecognisedError(table: Table | undefined, head: string, fileName: string, isJson: boolean): LogError {
  const unitless = table && (findUnitlessTime(table) ?? findLeadingTime(table));
  if (unitless !== undefined) return new UnitlessTimeError(unitless, fileName);
  const neither = `${fileName} is neither a log nor a known mesh file`;
  const kind = describeText(head);
  if (table === undefined && kind === undefined && !isJson) {
    return new LogError({
      path: "file",
      cause: `${fileName} is text without a table, and without a series of lines with a date or clock time`,
      cure: AS_TABLE_OR_LINES,
    });
  }
  if (table === undefined || kind !== undefined) {
    const what = isJson ? "JSON without a list of readings" : kind;
    return new LogError({ path: "file", cause: `${neither}: it is ${what}`, cure: ACCEPTED_FORMS });
  }
  const { columns, names, first } = table;
  const content =
    isJson || names > 0
      ? `the columns ${quotedList(columns.map(({ name }) => name))}`
      : `${columns.length} unnamed columns (${quotedCells(first)})`;
  return new LogError({
    path: "timestamp",
    cause: `${neither}: it is ${isJson ? "JSON" : "a table"} with ${content}, in which no times, links or positions were recognised`,
    cure: `${isJson || names > 0 ? ACCEPTED_FORMS : AS_TABLE_OR_LINES}; if a column does hold times, name it with --timestamp`,
  });
}

/** Without headings, numbers that run one way in the first column are the times, unless they number the rows. */
function findLeadingTime({ names, columns: [first] }: Table): Column | undefined {
  return names === 0 && first.kind === "number" && isMonotonic(first.cells) && !isNamelessIndex(first)
    ? first
    : undefined;
}

/** The error for a table whose rows have more cells than its header. */
export function tooManyCellsError({ first, nameCount }: Table, fileName: string): LogError {
  return new LogError({
    path: "file",
    cause: `Rows of ${fileName} have more cells (${first.length}) than column names (${nameCount}), so a name is missing, or commas are decimal separators too`,
    cure: "Give each column a name. If numbers have decimal commas, save it with semicolons between the columns, or with decimal points",
  });
}

/**
 * Joins two-line headers, such as "Temp" above "Out".
 * @param text start of the file
 */
function withHeadings(table: Table, text: string): Table {
  if (table.separator !== "spaces" || table.names < 2) return table;
  const [above = "", names = ""] = text.split(/\r\n?|\n/, table.names).slice(-2);
  const lower = splitWords(names);
  if (/\d/.test(above) || lower.length !== table.columns.length) return table;
  const upper = splitWords(above);
  const headed = (column: Column): Column => {
    const { from, to, text } = lower[column.index];
    const over = upper.filter((word) => word.from < to && word.to > from).map((word) => word.text);
    return over.length === 0 ? column : { ...column, heading: [...over, text].join(" ") };
  };
  return { ...table, columns: table.columns.map(headed) };
}

function splitWords(line: string) {
  return Array.from(line.matchAll(/\S+/g), ({ 0: text, index }) => ({ text, from: index, to: index + text.length }));
}
