/** Detects a table's layout in a file: separator, column names, units and first data row. */

import { countsRows } from "../../../../models/data/table/node-column.ts";
import { isGap, isUnit, splitLabel } from "../../../../models/data/table/number.ts";
import { forEachRecord, isLoggerRecord } from "../../../../models/data/table/records.ts";
import type { LogSample } from "../../../../models/data/table/sample.ts";
import { type CellKind, type Column, cellKind, columnKind } from "../../../input/log/column.ts";
import {
  columnNames,
  distinctNames,
  isLineFormat,
  markReceiverFields,
  SEPARATORS,
  type SeparatorName,
  TIME_HEADING,
} from "../../recordings/models/api.ts";

export interface Table {
  readonly separator: SeparatorName;
  /** Line number of the column names; 0 if there are none. */
  readonly names: number;
  /** Line number of the first data row. */
  readonly data: number;
  /** In a table without headings, an earlier first row that lacks the last columns, as when a logger gained a sensor later. */
  readonly narrowStart?: { readonly line: number; readonly width: number } | undefined;
  readonly columns: readonly Column[];
  /** Cells of the first row. */
  readonly first: readonly string[];
  /** Whether most rows have more cells than there are names. */
  readonly isOverfull: boolean;
  /** The sampled rows as they are written. */
  readonly rows: readonly (readonly string[])[];
  /** The number of cells in the row of names; 0 if there is none. */
  readonly nameCount: number;
}

interface Row {
  readonly cells: readonly string[];
  readonly line: number;
  readonly paths?: readonly string[] | undefined;
}

/** Rows used to infer column kinds when locating the first data row. */
const SAMPLE_ROWS = 400;
/** Interprets a sample as a table with this separator; `undefined` if it is not one. */
export function detectTable(sample: LogSample, separator: SeparatorName): Table | undefined {
  const head = dropFooter(dropRepeatedHeaders(parseRows(sample.head, separator)));
  // JSON columns can only be determined from the start of the file.
  const later =
    separator === "json" ? [] : dropRepeatedHeaders(sample.chunks.flatMap((text) => parseRows(text, separator)));
  const width = commonWidth([...head.slice(-SAMPLE_ROWS), ...later.slice(-SAMPLE_ROWS)]);
  if (width < 2) return undefined;
  const fullRows = [...head, ...later].filter(({ cells }) => cells.length >= width);
  // Use the second half, since headers and preambles come first.
  const sampleRows = fullRows.slice(Math.max(fullRows.length >> 1, fullRows.length - SAMPLE_ROWS));
  const kinds = inferKinds(sampleRows, width);
  // The keys of JSON are its header, whichever of them the first objects lack. Log lines have fixed names too.
  const hasOwnNames = separator === "json" || isLineFormat(separator);
  const start = hasOwnNames ? 1 : head.findIndex(({ cells }) => isDataRow(cells, kinds));
  if (head[start] === undefined) return undefined;
  const header: Header = hasOwnNames
    ? { names: head[0], units: [], top: undefined }
    : findHeader(head.slice(0, start), kinds);
  const top = header.top ?? head[start];
  // Without headings, the first row defines the columns, so it must have them all.
  const isShort = header.names === undefined && top.cells.length < width;
  const first = (isShort && head.find(({ cells, line }) => line > top.line && cells.length >= width)) || top;
  const names = distinctNames(columnNames(header.names?.cells ?? [], first.cells));
  const partlyTimed = head
    .slice(head.indexOf(first), start)
    .filter(({ cells }) => keyCellKinds(cells, kinds).includes("gap"));
  const rows = [...partlyTimed, ...head.slice(Math.max(start, head.indexOf(first))), ...later].filter(
    ({ cells }) => cells.length >= Math.min(2, width),
  );
  const receiverFields = markReceiverFields(header.names?.paths ?? names);
  const columns = names.map((name, index) => {
    const { cells, heading } = withoutLabels(rows.map((row) => row.cells[index] ?? ""));
    return {
      name,
      ...(heading && { heading }),
      index,
      unit: header.units[index] || undefined,
      cells,
      kind: columnKind(cells),
      isReceiverField: receiverFields[index],
    };
  });
  const last = columns.at(-1)!;
  const nameCount = header.names?.cells.length ?? 0;
  const isNameless = last.name === `column ${columns.length}` && columns.length > nameCount;
  // The first row alone cannot show that an unnamed first column, which starts above 1, numbers the rows.
  const [{ name: firstName, cells: numbers }] = columns;
  const isShifted = firstName === "column 1" && Boolean(header.names?.cells[0]);
  const lacksName = isShifted && columns.length > nameCount && first.cells[0] !== "1" && !countsRows(numbers);
  return {
    ...{ separator, columns, names: header.names?.line ?? 0, data: first.line, first: head[start].cells },
    narrowStart: first === top ? undefined : { line: top.line, width: top.cells.length },
    isOverfull: lacksName || (header.names !== undefined && isNameless && last.kind !== "gap" && last.kind !== "text"),
    rows: rows.map(({ cells }) => cells),
    nameCount,
  };
}

/** Where a column's numbers all have one label, as in Temp=17.1, that label is its heading. */
function withoutLabels(cells: readonly string[]): Pick<Column, "cells" | "heading"> {
  const parts = cells.map(splitLabel);
  const [heading, ...others] = new Set(parts.flatMap((part) => part?.label ?? []));
  if (heading === undefined || others.length > 0) return { cells };
  return { cells: cells.map((cell, row) => parts[row]?.rest ?? cell), heading };
}

/** The kinds of cells that mark a data row. Beside dates in most rows, a column of rare dates, such as times of repair, marks none. */
function inferKinds(rows: readonly Row[], width: number): readonly CellKind[] {
  const columns = Array.from({ length: width }, (_, at) => rows.map(({ cells }) => cells[at]));
  const kinds = columns.map(columnKind);
  const isMostlyFilled = (at: number) => columns[at].filter((cell) => !isGap(cell)).length * 2 > rows.length;
  if (!kinds.some((kind, at) => kind === "date" && isMostlyFilled(at))) return kinds;
  return kinds.map((kind, at) => (kind === "date" && !isMostlyFilled(at) ? "gap" : kind));
}

/** Drops headers repeated in concatenated files. A header has no cell that starts with a digit. */
function dropRepeatedHeaders(records: readonly Row[]): readonly Row[] {
  const heads = new Set<string>();
  return records.filter(({ cells }) => {
    if (cells.some((cell) => /^["+\u2212.-]?\d/.test(cell))) return true;
    const head = cells.join("\0");
    return !heads.has(head) && heads.add(head);
  });
}

/** Drops the lines after the last time or number, which would outvote the rows of a short table. */
function dropFooter(records: readonly Row[]): readonly Row[] {
  const isData = (cell: string) => !["text", "gap"].includes(cellKind(cell));
  return records.slice(0, records.findLastIndex(({ cells }) => cells.some(isData)) + 1);
}

function parseRows(text: string, separator: SeparatorName): readonly Row[] {
  const records: Row[] = [];
  try {
    forEachRecord([text], SEPARATORS[separator], "", (cells, line, paths) => {
      // A power cut leaves NULs in a file. Such a row is damaged, and says nothing about the layout.
      if (!isLoggerRecord(cells) && !cells[0]?.startsWith("\0"))
        records.push({ cells: cells.map((cell) => cell.trim()), line, paths });
    });
  } catch {
    // The rows so far suffice for detection; the full read reports the error.
  }
  return records;
}

/** The most common number of cells per row. */
function commonWidth(records: readonly Row[]): number {
  const counts = new Map<number, number>();
  for (const { cells } of records) counts.set(cells.length, (counts.get(cells.length) ?? 0) + 1);
  return [...counts].reduce((best, tally) => (tally[1] > best[1] ? tally : best), [0, 0])[0];
}

/** Whether the time and number cells match their columns, and at least one is present. */
function isDataRow(cells: readonly string[], kinds: readonly CellKind[]): boolean {
  let hasMatch = false;
  for (const [at, kind] of kinds.entries()) {
    if (kind === "text" || kind === "gap") continue;
    const actual = cellKind(cells[at] ?? "");
    if (actual === kind) hasMatch = true;
    else if (actual !== "gap" || kind === "date") return false;
  }
  return hasMatch;
}

/** The lines above the first fully valid row. */
interface Header {
  readonly names: Row | undefined;
  readonly units: readonly (string | undefined)[];
  /** The first data row, if malformed rows precede the first valid one. */
  readonly top: Row | undefined;
}

/** Only unit rows may come between the names and the data. */
function findHeader(preamble: readonly Row[], kinds: readonly CellKind[]): Header {
  let units: readonly (string | undefined)[] = [];
  let firstDataRow: Row | undefined;
  // Further down, a row without a time holds units or damaged data.
  const topRow = preamble.find(({ cells }) => cells.length >= kinds.length && !cells[0].startsWith("#"));
  const hasNames = (row: Row) => isNameRow(row.cells, kinds) || (row === topRow && hasUnnamedTimes(row.cells, kinds));
  const nameRows = preamble.filter(
    (row) => row.cells.length >= kinds.length && hasNames(row) && !hasReading(row.cells, kinds),
  );
  const namesAbove = (at: number) => nameRows.findLast(({ line }) => line < preamble[at].line)?.cells;
  for (const [at, record] of [...preamble.entries()].reverse()) {
    if (hasTime(record.cells, kinds)) firstDataRow = record;
    else if (at > 0 && isUnitRow(record.cells) && hasNames(preamble[at - 1])) {
      const unitCells = record.cells.map((cell) => cell.replace(/^[[(]|[\])]$/g, ""));
      if (unitCells.some((cell) => cell !== "" && !/^(avg|smp|min|max|std|tot)$/i.test(cell))) units = unitCells;
    } else if (isDamagedRow(record.cells, kinds, namesAbove(at))) firstDataRow = record;
    else if (hasNames(record)) return { names: record, units, top: firstDataRow };
    else if (!record.cells[0].startsWith("#")) break;
  }
  return { names: undefined, units: [], top: firstDataRow };
}

/** Not a spreadsheet's error, such as #REF! or #NAME?. */
const WORD = /^[^\p{L}\d]*\p{L}[^!?]*$/u;

function hasReading(cells: readonly string[], kinds: readonly CellKind[]): boolean {
  return kinds.some((kind, at) => kind !== "text" && kind !== "gap" && cellKind(cells[at] ?? "") === kind);
}

/**
 * Whether a row is data that is cut short, or whose time is missing, garbled or commented out. It is then counted as unreadable.
 * @param names a row above that has only names; even so, `time,1,2` may be the header of numbered nodes
 */
function isDamagedRow(
  cells: readonly string[],
  kinds: readonly CellKind[],
  names: readonly string[] | undefined,
): boolean {
  const wordColumns = [...cells.keys()].filter(
    (at) => kinds[at] !== "text" && WORD.test(cells[at]) && cellKind(cells[at]) === "text",
  );
  const timeAt = names?.findIndex((name) => TIME_HEADING.test(name)) ?? -1;
  if (cells.length <= timeAt) return !cells[0].startsWith("#");
  const isFull = cells.length === kinds.length;
  if (timeAt >= 0 && isFull && !TIME_HEADING.test(cells[timeAt] ?? "")) return wordColumns.every((at) => at === timeAt);
  return wordColumns.length === 0 && hasReading(cells, kinds) && (names !== undefined || isFull);
}

/** Kinds of the cells that identify a data row: its dates, or else its first number or time of day. */
function keyCellKinds(cells: readonly string[], kinds: readonly CellKind[]): readonly CellKind[] {
  const dates = kinds.flatMap((kind, at) => (kind === "date" ? [cellKind(cells[at] ?? "")] : []));
  if (dates.length > 0) return dates;
  const first = kinds.findIndex((kind, at) => kind === "number" && (cells[at] ?? "") !== "");
  const key = first < 0 && !kinds.includes("number") ? kinds.indexOf("clock") : first;
  return key < 0 ? [] : [cellKind(cells[key] ?? "")];
}

/** Whether a row has a time, even if other cells are malformed or further dates are missing. */
function hasTime(cells: readonly string[], kinds: readonly CellKind[]): boolean {
  const keyKinds = keyCellKinds(cells, kinds).filter((kind) => kind !== "gap");
  return (
    cells.length >= kinds.length &&
    keyKinds.length > 0 &&
    keyKinds.every((kind) => kind === "date" || kind === "number")
  );
}

function isUnitRow(cells: readonly string[]): boolean {
  return cells.length > 1 && cells.every((cell) => cell === "" || isUnit(cell.replace(/^[[(]|[\])]$/g, "")));
}

/** Whether a row has names, but none above the times, as pandas writes an unnamed index. */
function hasUnnamedTimes(cells: readonly string[], kinds: readonly CellKind[]): boolean {
  return (
    kinds.some((kind, at) => (kind === "date" || kind === "clock") && cells[at] === "") &&
    cells.some((cell) => WORD.test(cell) && cellKind(cell) === "text") &&
    cells.at(-1) !== ""
  );
}

/** A name row has text in the time columns, and fills at least half of all columns. */
function isNameRow(cells: readonly string[], kinds: readonly CellKind[]): boolean {
  if (/^sep=/i.test(cells[0])) return false;
  const keyKinds = keyCellKinds(cells, kinds);
  const namedCount = kinds.filter((_, at) => (cells[at] ?? "") !== "").length;
  return keyKinds.length > 0 && keyKinds.every((kind) => kind === "text") && namedCount * 2 >= kinds.length;
}
