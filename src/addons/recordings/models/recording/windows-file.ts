/** Reads labelled windows: the ground-truth intervals in which a machine was in an alarm state. */

import { SettingError } from "../../../../../models/base/setting-error.ts";
import type { TimeWindow } from "../../../../../models/base/time-window.ts";
import { type DateOrder, epochDays, parseTimeOfDay, splitDate } from "../../../../../models/data/table/calendar.ts";
import { baseName, didYouMean, quoted, quotedList } from "../../../../../models/data/table/name-text.ts";
import { forEachRecord } from "../../../../../models/data/table/records.ts";
import { skippedNotes, startsWithNumber } from "../../../../../models/data/table/skipped-rows.ts";
import { anyTimeReader, TIMESTAMP_FORMS } from "../../../../../models/data/table/time-format.ts";
import { localToUtcUs, parseZoneOffsets } from "../../../../../models/data/table/timestamp.ts";
import { SEPARATORS, type TableFormat } from "../table/format.ts";

/**
 * Reads the windows of one CSV file as inclusive [start, end] in µs since the Unix epoch, in file order. Accepts a table with a start and
 * an end per line, or JSON: a list of `[start, end]`, or a map from file name to such a list (as in the Numenta Anomaly Benchmark's
 * `combined_windows.json`; directories are optional and may differ).
 * @param format the CSV file's time format
 * @param notes receives the rows that are left out
 * @throws SettingError if the text is malformed or has no entry for this file
 */
export function readWindows(
  text: string,
  windowsName: string,
  fileName: string,
  format?: Pick<TableFormat, "time" | "zone">,
  notes: string[] = [],
): TimeWindow[] {
  const list = selectWindows(contentOf(text, windowsName, notes), windowsName, fileName);
  const read = timeParser(list.flat(), format);
  return list.map((entry: unknown, index) => {
    const windowError = (found: string, expected: string, hint?: string) =>
      new SettingError({
        path: "windows",
        found: `${quoted(found)} as part of window ${index + 1} of ${windowsName}`,
        expected,
        hint,
      });
    if (!Array.isArray(entry) || entry.length !== 2) {
      const isCut = Array.isArray(entry) && entry.length > 2 && entry.every((item) => typeof item === "number");
      throw windowError(
        JSON.stringify(entry),
        "[start, end]",
        isCut ? "Write numbers with a decimal point." : undefined,
      );
    }
    const [start, end] = entry.map((instant: unknown) => {
      const us = read(instant);
      if (Number.isNaN(us))
        throw windowError(String(instant), TIMESTAMP_FORMS, isAmbiguousDate(instant) ? YEAR_FIRST : undefined);
      return us;
    });
    if (start > end) throw windowError(JSON.stringify(entry), "a start that is not after the end");
    return [start, end];
  });
}

const YEAR_FIRST = "The day or the month may come first: write dates as 2024-05-01.";

/** Whether a date's day and month could be swapped. */
function isAmbiguousDate(instant: unknown): boolean {
  const date = splitDate(String(instant).trim());
  return date !== undefined && date.order === undefined;
}

function contentOf(text: string, windowsName: string, notes: string[]): unknown {
  try {
    return parseWindows(text, notes);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new SettingError({
      path: "windows",
      found:
        text.trim() === "" ? `${windowsName}, which is empty` : `${windowsName}, which is not valid JSON (${reason})`,
      expected: "a list of [start, end], an object from file name to such a list, or lines with a start and an end",
    });
  }
}

function selectWindows(content: unknown, windowsName: string, fileName: string): readonly unknown[] {
  const isObject = typeof content === "object" && content !== null && !Array.isArray(content);
  const list = isObject
    ? new Map(Object.entries(content)).get(findKey(Object.keys(content), windowsName, fileName))
    : content;
  if (Array.isArray(list)) return list;
  throw new SettingError({
    path: "windows",
    found: `${quoted(JSON.stringify(list))} in ${windowsName}`,
    expected: "a list of [start, end], or an object from file name to such a list",
  });
}

function findKey(keys: readonly string[], windowsName: string, fileName: string): string {
  if (keys.includes(fileName)) return fileName;
  const inFolders = keys.filter((key) => baseName(key) === fileName);
  if (inFolders.length === 1) return inFolders[0];
  throw new SettingError({
    path: "windows",
    found: `${inFolders.length === 0 ? "no" : "more than one"} entry for ${quoted(fileName)} in ${windowsName}, which has ${quotedList(keys)}`,
    expected: "one entry under the name of the CSV file",
    hint: didYouMean(fileName, keys, "Add the file's windows (an empty list, if it has none)."),
  });
}

const ORDERS: readonly DateOrder[] = ["day-month-year", "month-day-year"];

/**
 * Creates a parser that returns µs since the Unix epoch, or NaN. The day/month order follows the log, or else the only order that fits all
 * dates; ambiguous dates give NaN.
 * @param instants all values to be parsed
 */
function timeParser(
  instants: readonly unknown[],
  format?: Pick<TableFormat, "time" | "zone">,
): (instant: unknown) => number {
  const offsets = parseZoneOffsets(format?.zone ?? []);
  const dates = instants.flatMap((instant) => splitDate(String(instant).trim()) ?? []);
  const validOrders = ORDERS.filter((order) => dates.every((date) => !Number.isNaN(epochDays(date, order))));
  const order =
    validOrders.find((order) => order === format?.time) ?? (validOrders.length === 1 ? validOrders[0] : undefined);
  const read = anyTimeReader(true, order);
  return (instant) => {
    const text = String(instant).trim();
    const date = splitDate(text);
    const isLocal = date !== undefined && parseTimeOfDay(date.clock)?.offsetUs === undefined;
    return isLocal ? localToUtcUs(read(text), offsets) : read(text);
  };
}

/** Matches a string or a comment. */
const COMMENT = /"[^"\\]*(?:\\.[^"\\]*)*"|\/\/.*|#.*|\/\*[\s\S]*?\*\//g;
/** Matches a string or a trailing comma. */
const TRAILING_COMMA = /"[^"\\]*(?:\\.[^"\\]*)*"|,(?=\s*[\]}])/g;
/** A Markdown code fence. */
const FENCE = /^[ \t]*(?:```|~~~).*$/m;

/**
 * Parses lenient JSON, or a table with a start and an end per line.
 * @throws SyntaxError if it is neither
 */
function parseWindows(text: string, notes: string[]): unknown {
  const parts = text.replace(/^\uFEFF/, "").split(FENCE);
  // The text above a fence becomes empty lines, which keeps the line numbers.
  const inner = parts.length === 2 || parts.length === 3 ? parts[0].replace(/.+/g, "") + parts[1] : parts.join("\n");
  const keepTexts = (found: string) => (found.startsWith('"') ? found : "");
  try {
    return JSON.parse(inner.replace(COMMENT, keepTexts).replace(TRAILING_COMMA, keepTexts));
  } catch (error) {
    const table = parseTable(inner, notes);
    if (table === undefined) throw error;
    return table;
  }
}

/** The first two cells of each data line; `undefined` if the text is not such a table. */
function parseTable(text: string, notes: string[]): readonly (readonly string[])[] | undefined {
  if (/^\s*[[{]/.test(text)) return undefined;
  for (const separator of [SEPARATORS.semicolon, SEPARATORS.tab, SEPARATORS.comma]) {
    const records: { readonly cells: readonly string[]; readonly line: number }[] = [];
    forEachRecord([text], separator, "", (cells, line) => {
      if (cells.some((cell) => cell.trim() !== "")) records.push({ cells: cells.slice(0, 2), line });
    });
    const rows = records.filter(({ cells }) => !cells[0].startsWith("#"));
    const first = rows.findIndex(isWindow);
    if (first < 0 || !rows.slice(first).every(isWindow)) continue;
    const used = new Set(rows.slice(first));
    const skipped = records.filter((record) => !used.has(record) && record.cells.some(startsWithNumber));
    notes.push(...skippedNotes("Rows that are incomplete or start with # are left out", skipped));
    return Array.from(used, ({ cells }) => cells);
  }
  return undefined;
}

function isWindow({ cells }: { readonly cells: readonly string[] }): boolean {
  return cells.length === 2 && cells.every((cell) => /\d/.test(cell));
}
