/** Detects the format of a table with one row per sample of a signal, and its time column if it has one. */

import { SettingError } from "../../../../models/base/setting-error.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import { splitNames } from "../../../../models/data/table/name-text.ts";
import { type LogText, sampleLog } from "../../../../models/data/table/sample.ts";
import { type NumericTimeForm, TIME_SCALES, type TimeForm } from "../../../../models/data/table/time-format.ts";
import type { Column } from "../../../input/log/column.ts";
import { LogError } from "../../../input/log/log-error.ts";
import {
  findTimeColumn,
  findUnitlessTime,
  isNamelessIndex,
  isNewestFirst,
  parseRowTimes,
  type TimeColumn,
  UnitlessTimeError,
} from "../../../input/log/time-column.ts";
import { rejectUnsupportedFormat } from "../../../input/log/unsupported-formats.ts";
import {
  columnIndex,
  MAX_SIGNAL_ROWS,
  readTextPrefix,
  type SignalColumns,
  type TableFormat,
  tooManyRowsError,
} from "../../recordings/models/api.ts";
import { CANDIDATES, JSON_OBJECT, tooManyCellsError } from "./find-table.ts";
import { detectNumberFormat, hasDecimalComma } from "./number-format.ts";
import { detectTable, type Table } from "./table-layout.ts";

/** Our choice: a step fits a rate within this factor. Units differ by 1000. */
const MAX_PERIODS = 10;
/** Our choice: a column that reads well as Unix time counts another unit only if that fits the rate this closely. */
const MAX_PERIODS_AGAINST_GUESS = 1.5;
const ELAPSED_FORMS = ["elapsed-s", "elapsed-ms", "elapsed-us", "elapsed-ns"] as const;

type SignalSettings = SignalColumns & { readonly rate: number };

/**
 * Detects the settings `format` and `timestamp`. The format is `undefined` if no table is recognised; the reader then names the defect.
 * @throws SettingError if the file is no table, or far too long
 */
export function detectSignal(
  text: LogText,
  fileName: string,
  settings: SignalSettings,
): { readonly format: TableFormat | undefined; readonly timestamp?: string } {
  try {
    rejectUnsupportedFormat(text.slice(0, 256), fileName);
    readTextPrefix(text.pieces(), fileName);
    const table = findSignalTable(text, fileName, settings);
    return table === undefined ? { format: undefined } : describeSignalTable(table, fileName, settings);
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    const path = error.path === "timestamp" ? error.path : "file";
    const expected = "a table with one row per sample";
    // The remedy for a column of times names flags of `init` that do not apply to signals.
    const advice = path === "timestamp" ? error.sentences[0] : error.message;
    // A hint's first letter is capitalised.
    const hint = advice.startsWith(fileName) ? `The file ${advice}` : advice;
    throw new SettingError({ path, found: "a file that cannot be read as is", expected, hint });
  }
}

/** @throws SettingError for a table far beyond the limit of rows, without reading it all */
export function rejectLongSignal(text: LogText, fileName: string): void {
  const sampled = sampleLog(text).chunks.join("");
  const rows = (text.length * (sampled.split("\n").length - 1)) / sampled.length;
  if (rows > 1.2 * MAX_SIGNAL_ROWS) throw tooManyRowsError(`about ${Math.round(rows / 1e6)}`, fileName);
}

/** The separator that yields most of the named columns wins. */
export function findSignalTable(
  text: LogText,
  fileName: string,
  { channels, state }: Pick<SignalSettings, "channels" | "state">,
): Table | undefined {
  const sample = sampleLog(text);
  const isJson = JSON_OBJECT.test(sample.head);
  if (!isJson) rejectLongSignal(text, fileName);
  let best: { readonly table: Table; readonly matches: number } | undefined;
  for (const separator of isJson ? (["json"] as const) : CANDIDATES) {
    const table = detectTable(sample, separator);
    const matches = table?.columns.filter(({ name }) => name === state || channels.includes(name)).length ?? 0;
    if (matches > (best?.matches ?? 0)) best = { table: table!, matches };
    if (matches > channels.length) break;
  }
  if (best?.table.isOverfull) throw tooManyCellsError(best.table, fileName);
  return best?.table;
}

/** Detects the settings `format` and `timestamp` for the named columns of a table. */
export function describeSignalTable(table: Table, fileName: string, settings: SignalSettings) {
  const { separator, names, data, columns } = table;
  const headings = columns.map(({ name }) => name);
  const channels = settings.channels.map((name) => columns[columnIndex("channels", name, headings, fileName)]);
  const commas = { hasCommas: separator === "comma", hasDecimalCommas: columns.some(hasDecimalComma) };
  const allChannels = { ...channels[0], cells: channels.flatMap(({ cells }) => cells) };
  const number = detectNumberFormat(allChannels, { ...commas, decimal: undefined, fileName });
  const recording = columns.find(({ name }) => name === (settings.node ?? settings.group));
  const time = findTime(table, recording, fileName, settings);
  const isReversed = time !== undefined && isNewestFirst(parseRowTimes(columns, time), recording, time.form);
  const format: TableFormat = {
    ...{ separator, names, data, time: time?.form ?? "any", fraction: time?.fraction, zone: undefined },
    ...{ decimal: number.decimal, grouped: number.isGrouped, unit: number.unit, gaps: undefined, states: undefined },
    ...{ order: isReversed ? "newest-first" : "oldest-first" },
    ...{ metricColumn: undefined, metric: undefined, quality: undefined },
  };
  return { format, ...(time && { timestamp: time.name }) };
}

function findTime(table: Table, recording: Column | undefined, fileName: string, settings: SignalSettings) {
  const { channels, state, node, group, timestamp, rate } = settings;
  if (timestamp === "none") return undefined;
  const headings = table.columns.map(({ name }) => name);
  const named = timestamp === undefined ? undefined : splitNames(timestamp, headings);
  for (const name of named ?? []) columnIndex("timestamp", name, headings, fileName);
  const taken = [...channels, state, node, group];
  const columns = table.columns.filter(({ name }) => named?.includes(name) ?? !taken.includes(name));
  const free = { ...table, columns };
  const time = findTimeOfAnyDate(free, timestamp, fileName);
  if (time !== undefined && time.form !== "any" && !time.isUnitGuessed) return time;
  const column = time?.columns[0] ?? findUnitlessTime(free);
  if (column === undefined) return undefined;
  const seconds: TimeColumn = { name: column.name, columns: [column], form: "elapsed-s", isZoned: true, notes: [] };
  const guess = time?.isUnitGuessed ? time : seconds;
  const counts = column.cells
    .filter((cell, row) => cell !== "" && recording?.cells[row] === recording?.cells[0])
    .map((cell) => Number(cell.replace(",", ".")))
    .filter(Number.isFinite);
  const steps = counts.slice(1).map((count, at) => Math.abs(count - counts[at]));
  const step = steps.sort((a, b) => a - b)[steps.length >> 1] ?? 0;
  const periodsIn = (form: TimeForm) => (step * TIME_SCALES[form as NumericTimeForm].unitUs * rate) / US_PER_S;
  // The rate settles the unit. A guess whose steps are too short stays, since samples may arrive in bursts.
  if (guess.form === "compact" || !(periodsIn(guess.form) >= MAX_PERIODS)) return guess;
  const most = guess === seconds ? MAX_PERIODS : MAX_PERIODS_AGAINST_GUESS;
  const form = ELAPSED_FORMS.find((form) => periodsIn(form) > 1 / most && periodsIn(form) < most);
  return form === undefined ? guess : { ...seconds, form };
}

/** Only steps in time matter, so an ambiguous order of day and month is no error: a wrong guess adds a gap at midnight. */
export function findTimeOfAnyDate(
  table: Table,
  timestamp: string | undefined,
  fileName: string,
): TimeColumn | undefined {
  const columns = table.columns.filter((column) => timestamp !== undefined || !isNamelessIndex(column));
  try {
    return findTimeColumn({ columns }, { timestamp }, fileName);
  } catch (error) {
    // The rate settles the unit.
    if (error instanceof UnitlessTimeError)
      return { name: error.column.name, columns: [error.column], form: "any", isZoned: true, notes: [] };
    if (!(error instanceof LogError) || error.path !== "format.time") throw error;
    return findTimeColumn({ columns }, { timestamp, dateOrder: "day-month-year" }, fileName);
  }
}
