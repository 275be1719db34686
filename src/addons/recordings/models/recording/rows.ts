/** Reads a table into numeric columns in one pass, with no object per row, in linear time and memory. */
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { US_PER_DAY } from "../../../../../models/base/units.ts";
import { LOG_COLUMNS } from "../../../../../models/data/table/log-lines.ts";
import { quoted } from "../../../../../models/data/table/name-text.ts";
import {
  isNodeHeading,
  isRepeatCountHeading,
  type NodeColumn,
  NodeColumnSearch,
} from "../../../../../models/data/table/node-column.ts";
import { nameKey } from "../../../../../models/data/table/node-names.ts";
import { isGap, numberReader } from "../../../../../models/data/table/number.ts";
import { forEachRecord, isLoggerRecord, type TextChunks } from "../../../../../models/data/table/records.ts";
import { hashCells, markRepeatedRows } from "../../../../../models/data/table/repeated-rows.ts";
import { looksLikeReading, startsWithNumber } from "../../../../../models/data/table/skipped-rows.ts";
import {
  joinedTimeReader,
  type ReadTime,
  TIMESTAMP_FORMS,
  timeReader,
} from "../../../../../models/data/table/time-format.ts";
import { type FarLimits, isFar } from "../../../../../models/sensor/far-readings.ts";
import {
  type Column,
  type ColumnLayout,
  type ColumnNames,
  columnNames,
  locateColumns,
  markReceiverFields,
} from "../table/columns.ts";
import { defaultFormat } from "../table/default-format.ts";
import { isLineFormat, SEPARATORS, type TableFormat } from "../table/format.ts";
import { GrowingArray } from "../table/growing-array.ts";
import { LineTally } from "../table/line-tally.ts";
import { type StateColumn, StateSearch } from "./state-column.ts";
import { OVERFULL_REMEDY, type UnreadRows } from "./unread-rows.ts";

// Quality flags, as written next to each reading by historians and OPC servers.

/** "Uncertain" readings are kept. */
const GOOD = /^(?:good|ok|okay|valid|true|yes|gut|gültig|uncertain)\b/i;
const BAD = /^(?:bad|invalid|false|no|schlecht|ungültig|fault|error|failed|not connected|out of service)\b/i;
/** OPC codes from 192 are good, and 64 to 191 uncertain (OPC Data Access 3.0, 6.8). */
const MIN_OPC_CODE = 64;

/** Whether a quality cell marks a usable reading; `undefined` if unrecognised. */
export function isGoodQuality(cell: string): boolean | undefined {
  if (GOOD.test(cell)) return true;
  if (BAD.test(cell)) return false;
  return /^\d{1,3}$/.test(cell) ? Number(cell) >= MIN_OPC_CODE : undefined;
}

/** Row limit per file: three years of one-second readings. */
export const MAX_ROWS = 100_000_000;
export const MAX_COLUMNS = 20_000;
const LEVEL_AT = LOG_COLUMNS.indexOf("severity");

/** Readable rows in file order. All columns have the same length. */
export interface Rows extends UnreadRows {
  /** µs since 1970-01-01T00:00 in the file's own time zone. */
  readonly timesUs: Float64Array;
  readonly values: Float64Array;
  /** 1-based line on which each row ends. */
  readonly lines: Uint32Array;
  /** Index into `nodeNames`; `undefined` if the file does not distinguish nodes. */
  readonly nodes: Uint32Array | undefined;
  readonly nodeNames: readonly string[] | undefined;
  /** A column that appears to identify nodes, if none was specified. */
  readonly likelyNodeColumn: NodeColumn | undefined;
  /** In a table of messages, the unread column that tells the most rows with equal texts apart. */
  readonly unreadState?: StateColumn | undefined;
  /** Rows skipped because their time, value or node was unreadable. */
  readonly skipped: LineTally;
  /** Number of skipped rows that mark a missing reading. */
  readonly emptyCount: number;
  /** The skipped rows that mark a missing reading, and the others. */
  readonly empty: LineTally;
  readonly damaged: LineTally;
  /** The skipped rows that lack only their node. */
  readonly withoutNode?: LineTally;
  /** Rows left out because they repeat an earlier stretch exactly. */
  readonly repeated: LineTally;
  /** Whether the values stand for texts. */
  readonly areMessages?: boolean;
  readonly messageColumns?: MessageColumns | undefined;
  /** The log lines without a recognised level, if the levels mark the events. */
  readonly withoutLevel?: LineTally;
}

/** The use of the columns in a log of messages. */
interface MessageColumns {
  /** `undefined` for log lines, which have no columns of their own. */
  readonly text: string | undefined;
  readonly event: string | undefined;
  readonly unread: readonly string[];
}

/** What a {@link CellReader} returns for a faulty reading, which counts as missing. */
export const FAULTY = Number.POSITIVE_INFINITY;

/** A table's format, with the limits beyond which its readings are faulty. */
type RowFormat = TableFormat & { readonly faultLimits?: FarLimits | undefined };

/**
 * Converts a cell to a number; NaN if it is empty.
 * @param event the event cell, or ""
 * @param quantities the cells of additional quantities
 */
export type CellReader = (cell: string, event: string, line: number, quantities: readonly string[]) => number;

/**
 * Reads a whole file.
 * @param format defaults to {@link defaultFormat}
 * @param readCell parser for non-numeric values
 * @throws SettingError for missing columns, malformed quoting, or if over half of the rows are unreadable
 */
export function readRows(
  pieces: TextChunks,
  fileName: string,
  requested: ColumnNames,
  format?: RowFormat,
  readCell?: CellReader,
): Rows {
  const tableFormat = format ?? defaultFormat(pieces, fileName, requested);
  const areMessages = requested.valueSetting === "text";
  const areLines = isLineFormat(tableFormat.separator);
  let reader: RowReader | undefined;
  let header: readonly string[] = [];
  let keyPaths: readonly string[] | undefined;
  let messageColumns: MessageColumns | undefined;
  const above = new LineTally();
  const untimed = new LineTally();
  const withoutLevel = new LineTally();
  let firstUntimed: UnreadRows["firstUntimed"];
  const readsLevels = areLines && requested.event === LOG_COLUMNS[LEVEL_AT];
  const readerFor = (first: readonly string[]) => {
    const names = columnNames(header, first);
    const layout = locateColumns(names, requested, fileName);
    const receiverFields = markReceiverFields(keyPaths ?? names);
    // Messages come in bursts, so repeated times are no evidence of nodes.
    const mayName = (name: string) => !areMessages || isNodeHeading(name);
    const others = layout.others.filter(({ name, index }) => !receiverFields[index] && mayName(name));
    const isMessageTable = areMessages && !areLines;
    if (areMessages)
      messageColumns = {
        text: isMessageTable ? requested.value : undefined,
        event: requested.event,
        unread: isMessageTable ? layout.others.map(({ name }) => name) : [],
      };
    const mayBeStates = isMessageTable
      ? layout.others.filter(({ name, index }) => !receiverFields[index] && !isRepeatCountHeading(name))
      : [];
    const hasHeadings = header.length > 0 && !areLines && tableFormat.separator !== "json";
    const headings = { names, writtenCount: hasHeadings ? header.length : Number.POSITIVE_INFINITY };
    return new RowReader({ ...layout, others }, tableFormat, headings, areMessages, mayBeStates, readCell);
  };
  forEachRecord(pieces, SEPARATORS[tableFormat.separator], fileName, (cells, line, paths) => {
    if (line === tableFormat.names) [header, keyPaths] = [cells, paths];
    else if (line < tableFormat.data && looksLikeReading(cells)) above.add(line);
    if (line < tableFormat.data) return;
    if (cells.length > MAX_COLUMNS) throw tooLargeError(`${cells.length} columns`, fileName);
    reader ??= readerFor(cells);
    const countBefore = reader.count;
    if (areLines && cells[0] === "") {
      untimed.add(line);
      firstUntimed ??= { line, text: cells.at(-1)! };
    } else reader.addRow(cells, line);
    if (readsLevels && reader.count > countBefore && cells[LEVEL_AT] === "") withoutLevel.add(line);
    if (reader.count > MAX_ROWS) throw tooLargeError(`more than ${MAX_ROWS} rows`, fileName);
  });
  reader ??= readerFor([]);
  const rows = reader.finish(fileName);
  return { ...rows, above, untimed, firstUntimed, areMessages, messageColumns, withoutLevel };
}

/** An unreadable row, for the error message. */
interface RowError {
  readonly setting: "timestamp" | "value" | "node";
  readonly cell: string;
  readonly line: number;
}

/** The names of a table's columns, which include the unnamed ones of its first row. */
interface Headings {
  readonly names: readonly string[];
  /** The number of fields in the header row; infinite if the file has none. */
  readonly writtenCount: number;
}

class RowReader {
  readonly #headings: Headings;
  readonly #areMessages: boolean;
  readonly #overfull = new LineTally();
  readonly #withoutNode = new LineTally();
  readonly #layout: ColumnLayout;
  readonly #parseTime: (cells: readonly string[]) => number;
  readonly #parseValue: CellReader;
  readonly #isClock: boolean;
  readonly #isElapsed: boolean;
  readonly #isLines: boolean;
  readonly #gaps: readonly number[];
  readonly #metricIndex: number;
  readonly #metric: string | undefined;
  readonly #qualityIndex: number;
  readonly #timesUs = new GrowingArray((length) => new Float64Array(length));
  readonly #values = new GrowingArray((length) => new Float64Array(length));
  readonly #lines = new GrowingArray((length) => new Uint32Array(length));
  readonly #nodes = new GrowingArray((length) => new Uint32Array(length));
  readonly #hashes = new GrowingArray((length) => new Uint32Array(length));
  readonly #nodeIndices = new Map<string, number>();
  readonly #nodeNames: string[] = [];
  readonly #skipped = new LineTally();
  readonly #otherMetrics = new LineTally();
  readonly #empty = new LineTally();
  readonly #damaged = new LineTally();
  readonly #search: NodeColumnSearch | undefined;
  readonly #mayBeStates: readonly Column[];
  readonly #states: StateSearch;
  readonly #parseEndTime: ReadTime;
  readonly #moved = new LineTally();
  #firstUnreadable: RowError | undefined;

  constructor(
    layout: ColumnLayout,
    format: RowFormat,
    headings: Headings,
    areMessages: boolean,
    mayBeStates: readonly Column[],
    readCell?: CellReader,
  ) {
    const { times, values, node, others } = layout;
    const { names } = headings;
    this.#layout = layout;
    this.#headings = headings;
    this.#areMessages = areMessages;
    if (times.length === 1) {
      if (format.fraction !== undefined) throw fractionError(names[times[0]]);
      const read = timeReader(format);
      this.#parseTime = (cells) => read((cells[times[0]] ?? "").trim());
    } else {
      const read = joinedTimeReader(format, times.length);
      this.#parseTime = (cells) => read(times.map((at) => (cells[at] ?? "").trim()));
    }
    this.#parseEndTime = timeReader(format);
    this.#parseValue = readCell ?? withFaults(valueReader(format), format.faultLimits);
    this.#isClock = format.time === "clock";
    this.#isElapsed = format.time.startsWith("elapsed");
    this.#isLines = isLineFormat(format.separator);
    this.#gaps = readCell === undefined ? (format.gaps ?? []) : [];
    this.#metric = format.metric;
    this.#qualityIndex = format.quality === undefined ? -1 : names.indexOf(format.quality);
    this.#metricIndex = format.metricColumn === undefined ? -1 : names.indexOf(format.metricColumn);
    this.#search = node === undefined && values.length === 1 ? new NodeColumnSearch(others) : undefined;
    this.#mayBeStates = mayBeStates;
    this.#states = new StateSearch(mayBeStates.map(({ name }) => name));
  }

  get count(): number {
    return this.#values.length;
  }

  addRow(cells: readonly string[], line: number): void {
    const { times, values, node } = this.#layout;
    if (this.#metricIndex >= 0 && cells[this.#metricIndex]?.trim() !== this.#metric) {
      // Another metric's row is not selected; one without a metric is damaged.
      if (cells[this.#metricIndex]?.trim()) this.#otherMetrics.add(line);
      else if (cells.some(startsWithNumber)) this.#leaveOut(line, this.#damaged);
      return;
    }
    const isBad = this.#qualityIndex >= 0 && isGoodQuality((cells[this.#qualityIndex] ?? "").trim()) === false;
    if (isBad || isLoggerRecord(cells)) {
      this.#leaveOut(line, this.#empty);
      return;
    }
    // A power cut leaves NULs in place of what was being written.
    if (cells.some((cell) => cell.includes("\0"))) {
      this.#leaveOut(line, this.#damaged);
      return;
    }
    const timeUs = this.#parseTime(cells);
    if (!Number.isNaN(timeUs) && this.#isOverfull(cells)) {
      this.#overfull.add(line);
      if (this.#areMessages) return;
    }
    if (Number.isNaN(timeUs)) this.#skip({ setting: "timestamp", cell: (cells[times[0]] ?? "").trim(), line });
    else if (values.length === 1) {
      const name = node === undefined ? undefined : (cells[node] ?? "").trim();
      if (this.#addReading(cells, values[0].index, timeUs, name, line)) this.#search?.addRow(cells, timeUs);
    } else for (const { name, index } of values) this.#addReading(cells, index, timeUs, name, line);
    const hash = hashCells(cells, times);
    while (this.#hashes.length < this.count) this.#hashes.push(hash);
  }

  /** Whether a row has more fields than headings, other than trailing empty ones. */
  #isOverfull(cells: readonly string[]): boolean {
    const { names, writtenCount } = this.#headings;
    if (cells.length <= writtenCount) return false;
    if (cells.slice(names.length).some((cell) => cell.trim() !== "")) return true;
    if (!this.#areMessages) return false;
    // A split text may push only an empty cell out. The space after its comma shows the split, unless the text is padded too.
    const textAt = this.#layout.values[0].index;
    return /^ \S/.test(cells[textAt + 1] ?? "") && !cells.slice(1, textAt + 1).some((cell) => cell.startsWith(" "));
  }

  /** Stores a reading; returns false if its value or node is missing. */
  #addReading(cells: readonly string[], at: number, timeUs: number, name: string | undefined, line: number): boolean {
    const { event, quantities, endTimes } = this.#layout;
    const cellAt = (index: number) => (cells[index] ?? "").trim();
    const text = cellAt(at);
    const number = this.#parseValue(text, event === undefined ? "" : cellAt(event), line, quantities.map(cellAt));
    if (!Number.isFinite(number) || this.#gaps.includes(number)) {
      const isEmpty = !Number.isNaN(number) || isGap(text);
      this.#skip({ setting: "value", cell: text, line }, isEmpty ? this.#empty : this.#damaged);
      return false;
    }
    if (name === "") {
      this.#skip({ setting: "node", cell: "", line });
      this.#withoutNode.add(line);
      return false;
    }
    let latestUs = timeUs;
    for (const index of endTimes) {
      const endUs = this.#parseEndTime(cellAt(index));
      if (endUs > latestUs) latestUs = endUs;
    }
    if (latestUs > timeUs) this.#moved.add(line);
    this.#timesUs.push(latestUs);
    this.#values.push(number);
    this.#lines.push(line);
    const node = name === undefined ? undefined : this.#nodeIndex(name);
    if (node !== undefined) this.#nodes.push(node);
    if (this.#mayBeStates.length > 0)
      this.#states.addRow(
        `${number} ${node}`,
        this.#mayBeStates.map(({ index }) => cellAt(index)),
      );
    return true;
  }

  finish(fileName: string): Rows {
    const unreadable = this.#damaged.count;
    const total = this.#timesUs.length + unreadable;
    if (this.#firstUnreadable !== undefined && unreadable * 2 > total)
      throw unreadableError(this.#firstUnreadable, this.#skipped, total, fileName);
    if (this.#layout.endTimes.length > 0 && this.#moved.count === 0) throw noEndTimesError(fileName);
    if (this.#areMessages && this.count === 0 && this.#overfull.count > 0)
      throw overfullError(this.#overfull, fileName);
    const hasNodes = this.#layout.node !== undefined || this.#layout.values.length > 1;
    const timesUs = this.#isClock ? fromFirstDay(this.#timesUs.values()) : this.#timesUs.values();
    const lines = this.#lines.values();
    const nodes = hasNodes ? this.#nodes.values() : undefined;
    // A program does write the same lines twice within a second.
    const isCopy = this.#isLines
      ? undefined
      : markRepeatedRows({ timesUs, nodes, hashes: this.#hashes.values() }, this.#isElapsed);
    const repeated = new LineTally();
    isCopy?.forEach((mark, row) => {
      if (mark === 1 && lines[row] !== lines[row - 1]) repeated.add(lines[row]);
    });
    const once = <A extends Float64Array | Uint32Array>(column: A) =>
      isCopy === undefined ? column : (column.filter((_, row) => isCopy[row] === 0) as A);
    return {
      timesUs: once(timesUs),
      values: once(this.#values.values()),
      lines: once(lines),
      nodes: nodes && once(nodes),
      repeated,
      moved: this.#moved,
      otherMetrics: this.#otherMetrics,
      nodeNames: hasNodes ? this.#nodeNames : undefined,
      // The search saw the repeated starts, for which it would take an alarm's number for a node.
      likelyNodeColumn: this.#moved.count > 0 ? undefined : this.#search?.bestColumn(),
      unreadState: this.#states.bestColumn(),
      [this.#areMessages ? "overfullMessages" : "overfullReadings"]: this.#overfull,
      withoutNode: this.#withoutNode,
      skipped: this.#skipped,
      emptyCount: this.#empty.count,
      empty: this.#empty,
      damaged: this.#damaged,
    };
  }

  #skip(unreadable: RowError, kind = this.#damaged): void {
    if (unreadable.setting !== "value" || !isGap(unreadable.cell)) this.#firstUnreadable ??= unreadable;
    this.#leaveOut(unreadable.line, kind);
  }

  #leaveOut(line: number, kind: LineTally): void {
    this.#skipped.add(line);
    kind.add(line);
  }

  #nodeIndex(name: string): number {
    const existing = this.#nodeIndices.get(name);
    if (existing !== undefined) return existing;
    const key = nameKey(name);
    const index = this.#nodeIndices.get(key) ?? this.#nodeNames.push(name) - 1;
    this.#nodeIndices.set(name, index).set(key, index);
    return index;
  }
}

function valueReader({ states, decimal, grouped, unit }: TableFormat): (cell: string) => number {
  if (states === undefined) return numberReader({ decimal, isGrouped: grouped, unit });
  return (cell) => {
    const state = states.indexOf(cell);
    return state < 0 ? Number.NaN : state;
  };
}

function withFaults(read: (cell: string) => number, limits: FarLimits | undefined): (cell: string) => number {
  if (limits === undefined) return read;
  return (cell) => {
    const value = read(cell);
    return isFar(value, limits) ? FAULTY : value;
  };
}

/** Makes times of day relative to the midnight before the earliest, which may be in the last row. */
function fromFirstDay(timesUs: Float64Array): Float64Array {
  let earliestUs = Number.POSITIVE_INFINITY;
  for (const us of timesUs) earliestUs = Math.min(earliestUs, us);
  const midnightUs = Math.floor(earliestUs / US_PER_DAY) * US_PER_DAY;
  return midnightUs === 0 ? timesUs : timesUs.map((us) => us - midnightUs);
}

function fractionError(name: string): SettingError {
  return new SettingError({
    path: "format.fraction",
    found: `fractional seconds in a separate column, and a timestamp read from ${quoted(name)} only`,
    expected: `both columns under timestamp, such as "${name} + ms"`,
  });
}

function noEndTimesError(fileName: string): SettingError {
  return new SettingError({
    path: "endTime",
    found: `no row of ${fileName} with an end time that is later than its start`,
    expected: "a column of times that are written like those of the timestamp",
  });
}

function overfullError(overfull: LineTally, fileName: string): SettingError {
  return new SettingError({
    path: "file",
    found: `more fields than headings in all ${overfull.count} messages of ${fileName} (${overfull})`,
    expected: "one heading for each field",
    hint: OVERFULL_REMEDY,
  });
}

function tooLargeError(found: string, fileName: string): SettingError {
  return new SettingError({
    path: "file",
    found: `${found} in ${fileName}`,
    expected: `at most ${MAX_ROWS} rows and ${MAX_COLUMNS} columns`,
    hint: "Keep only part of it, or every tenth row.",
  });
}

const DECIMAL_HINT =
  "Set format.decimal to the decimal separator (point or comma); resonance init detects it and writes the format.";

function unreadableError(first: RowError, skipped: LineTally, total: number, fileName: string): SettingError {
  const expected = { timestamp: TIMESTAMP_FORMS, value: "a number", node: "the name of a node" }[first.setting];
  return new SettingError({
    path: first.setting,
    found: `${skipped.count} of ${total} rows of ${fileName} unreadable (${skipped}), the first due to its ${first.setting} ${quoted(first.cell)} on line ${first.line}`,
    expected: `${expected} in at least half of the rows`,
    ...(first.setting === "value" && /\d[.,]\d/.test(first.cell) ? { hint: DECIMAL_HINT } : {}),
  });
}
