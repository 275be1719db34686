/** Reads a table with one row per sample of a multichannel signal into typed arrays, in one pass. */
import type { Diagnostic } from "../../../../../models/base/diagnostics/diagnostic.ts";
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { quoted, splitNames } from "../../../../../models/data/table/name-text.ts";
import { numberReader } from "../../../../../models/data/table/number.ts";
import { forEachRecord, type TextChunks } from "../../../../../models/data/table/records.ts";
import { isMonotonic, markRepeatedRows, mix } from "../../../../../models/data/table/repeated-rows.ts";
import { looksLikeReading } from "../../../../../models/data/table/skipped-rows.ts";
import { joinedTimeReader, type TimeReading, timeReader } from "../../../../../models/data/table/time-format.ts";
import { columnIndex, columnNames } from "../table/columns.ts";
import { SEPARATORS, type TableFormat } from "../table/format.ts";
import { GrowingArray } from "../table/growing-array.ts";
import { LineTally } from "../table/line-tally.ts";
import { unreadRowNotes } from "./unread-rows.ts";

/** Our choice: window numbers stay exact as float32, and 64 channels take 4 GB. */
export const MAX_SIGNAL_ROWS = 16_000_000;
export const MAX_CHANNELS = 64;
/** A state is sent as one byte. */
export const MAX_STATES = 255;

/** Values of `SignalRows.states` that are no state. */
export const UNLABELLED = -1;
export const INCOMPLETE = -2;
/** Narrower than the placeholders of readings: "fault" and "none" are states. */
export const NO_LABEL = /^(?:|-|\?|#?n\/?a|nan|null|\\n)$/i;

const NO_COLUMN = -2;
/** The value of `group` that puts all recordings into one. */
const ONE_GROUP = "none";

/** Samples are stored in blocks of 2^14 rows, so that they are never copied. */
const BLOCK_BITS = 14;
const BLOCK_MASK = (1 << BLOCK_BITS) - 1;

/** The names of the columns to read. */
export interface SignalColumns {
  readonly channels: readonly string[];
  /** Without it, all rows are unlabelled. */
  readonly state: string | undefined;
  /** Each of these two stands in for the other. Without both, the file is one recording. */
  readonly node: string | undefined;
  readonly group: string | undefined;
  readonly timestamp: string | undefined;
}

/** A name from a column, and the first line that has it. */
export interface NameAtLine {
  readonly name: string;
  /** Absent in a set of files. */
  readonly line?: number | undefined;
}

/** All rows in file order. */
export interface SignalRows {
  readonly lines: Uint32Array;
  /** Index into `recordingNames`. */
  readonly recordings: Uint32Array;
  /** A recording that changes its group is listed again. */
  readonly recordingNames: readonly (NameAtLine & { readonly group: string })[];
  /** Index into `stateNames`, `UNLABELLED`, or `INCOMPLETE` for a row with a missing or unreadable cell. */
  readonly states: Int16Array;
  readonly stateNames: readonly NameAtLine[];
  /** `undefined` without a time column. */
  readonly timesUs: Float64Array | undefined;
  /** How they were read; the files of a set may differ. */
  readonly timeColumns?: readonly TimeReading[];
  readonly incomplete: LineTally;
  /** Describes the cell that makes the first row incomplete. */
  readonly firstIncomplete: string | undefined;
  /** About the intact rows that are left out. */
  readonly notes?: readonly Diagnostic[];
  /** The number of channels. */
  readonly width: number;
  /** Whether each recording is a file, with its own line numbers. */
  readonly isSet?: boolean;
  /** Copies a row's channels to `into`, from index `at`. */
  copyRow(row: number, into: Float32Array, at: number): void;
}

/**
 * Reads a whole file.
 * @throws SettingError for a missing column, too many rows or states, or if most rows are incomplete
 */
export function readSignalRows(
  pieces: TextChunks,
  fileName: string,
  columns: SignalColumns,
  format: TableFormat,
): SignalRows {
  let reader = undefined as SignalRowReader | undefined;
  let header: readonly string[] = [];
  const above = new LineTally();
  const repeated = new LineTally();
  forEachRecord(pieces, SEPARATORS[format.separator], fileName, (cells, line) => {
    if (line === format.names) header = cells;
    else if (line < format.data && looksLikeReading(cells)) above.add(line);
    if (line < format.data) return;
    reader ??= new SignalRowReader(columnNames(header, cells), columns, format, fileName);
    reader.addRow(cells, line);
  });
  if (reader !== undefined) {
    const rows = dropOverlaps(reader.finish(), format.time.startsWith("elapsed"), repeated);
    const timeColumns = columns.timestamp === undefined ? [] : [{ column: columns.timestamp, format: format.time }];
    return { ...rows, timeColumns, notes: unreadRowNotes(fileName, { above, repeated }) };
  }
  const expected = "a header line, and one row per sample";
  throw new SettingError({ path: "file", found: `no rows in ${fileName} from line ${format.data} on`, expected });
}

/** Leaves out the stretches whose times, samples and states a recording already has, and adds their lines to `repeated`. */
function dropOverlaps(rows: SignalRows, isElapsed: boolean, repeated: LineTally): SignalRows {
  const { timesUs, recordings, lines, states, copyRow } = rows;
  if (timesUs === undefined || isMonotonic({ timesUs, nodes: recordings })) return rows;
  const sample = new Float32Array(rows.width);
  const bits = new Int32Array(sample.buffer);
  const hashes = lines.map((_, row) => {
    copyRow(row, sample, 0);
    return states[row] === INCOMPLETE ? 0 : bits.reduce(mix, states[row]);
  });
  // A row without a time takes the previous one, so that it does not interrupt an overlap.
  const filledUs = timesUs.slice();
  for (const row of filledUs.keys()) if (Number.isNaN(filledUs[row])) filledUs[row] = filledUs[row - 1] ?? 0;
  const isCopy = markRepeatedRows({ timesUs: filledUs, nodes: recordings, hashes }, isElapsed);
  if (isCopy === undefined) return rows;
  for (const row of lines.keys()) if (isCopy[row] === 1) repeated.add(lines[row]);
  const isKept = (_: number, row: number) => isCopy[row] === 0;
  const kept = lines.map((_, row) => row).filter(isKept);
  return {
    ...rows,
    lines: lines.filter(isKept),
    recordings: recordings.filter(isKept),
    states: states.filter(isKept),
    timesUs: timesUs.filter(isKept),
    copyRow: (row, into, at) => copyRow(kept[row], into, at),
  };
}

class SignalRowReader {
  readonly #names: readonly string[];
  readonly #fileName: string;
  readonly #channels: readonly number[];
  readonly #state: number;
  readonly #node: number;
  readonly #group: number;
  readonly #times: readonly number[];
  readonly #parseTime: (cells: readonly string[]) => number;
  readonly #parseNumber: (cell: string) => number;
  readonly #gaps: readonly number[];

  readonly #blocks: Float32Array[] = [];
  readonly #lines = new GrowingArray((length) => new Uint32Array(length));
  readonly #recordings = new GrowingArray((length) => new Uint32Array(length));
  readonly #states = new GrowingArray((length) => new Int16Array(length));
  readonly #timesUs = new GrowingArray((length) => new Float64Array(length));
  readonly #recordingNames: SignalRows["recordingNames"][number][] = [];
  readonly #recordingByName = new Map<string, number>();
  readonly #stateNames: NameAtLine[] = [];
  readonly #stateByCell = new Map<string, number>();
  readonly #incomplete = new LineTally();
  #firstIncomplete: { readonly column: number; readonly text: string } | undefined;
  #recording = 0;

  constructor(names: readonly string[], columns: SignalColumns, format: TableFormat, fileName: string) {
    const find = (setting: string, name: string | undefined) =>
      name === undefined ? NO_COLUMN : columnIndex(setting, name, names, fileName);
    this.#names = names;
    this.#fileName = fileName;
    this.#channels = columns.channels.map((name) => find("channels", name));
    if (/\.(?:csv|tsv|txt)$/i.test(columns.state ?? "") && !names.includes(columns.state!))
      throw new SettingError({
        path: "state",
        found: `the file name ${quoted(columns.state!)}`,
        expected: `a column of ${fileName}`,
        hint: `For a table of labelled intervals, write labels: ${columns.state} instead.`,
      });
    this.#state = find("state", columns.state);
    this.#group =
      columns.group === ONE_GROUP && !names.includes(ONE_GROUP)
        ? NO_COLUMN
        : find(columns.group === undefined ? "node" : "group", columns.group ?? columns.node);
    this.#node = columns.node === undefined ? this.#group : find("node", columns.node);
    const timeNames = columns.timestamp === undefined ? [] : splitNames(columns.timestamp, names);
    this.#times = timeNames.map((name) => find("timestamp", name));
    const readOne = timeReader(format);
    const readJoined = timeNames.length > 1 ? joinedTimeReader(format, timeNames.length) : undefined;
    this.#parseTime = (cells) =>
      readJoined?.(this.#times.map((at) => cellAt(cells, at))) ?? readOne(cellAt(cells, this.#times[0]));
    this.#parseNumber = numberReader({ decimal: format.decimal, isGrouped: format.grouped, unit: format.unit });
    this.#gaps = format.gaps ?? [];
  }

  addRow(cells: readonly string[], line: number): void {
    const row = this.#lines.length;
    if (row === MAX_SIGNAL_ROWS) throw tooManyRowsError(`more than ${MAX_SIGNAL_ROWS / 1e6}`, this.#fileName);
    let missing = this.#storeChannels(cells, row);
    // Spreadsheets save empty rows as separators only.
    if (missing >= 0 && cells.every((cell) => cell.trim() === "")) return;
    const name = this.#node === NO_COLUMN ? this.#fileName : cellAt(cells, this.#node);
    const group =
      this.#group === this.#node ? name : this.#group === NO_COLUMN ? this.#fileName : cellAt(cells, this.#group);
    if (name === "" || group === "") missing = name === "" ? this.#node : this.#group;
    else this.#recording = this.#recordingIndex(name, group, line);
    if (this.#times.length > 0) {
      const timeUs = this.#parseTime(cells);
      if (Number.isNaN(timeUs)) missing = this.#times[0];
      this.#timesUs.push(timeUs);
    }
    this.#lines.push(line);
    this.#recordings.push(this.#recording);
    this.#states.push(missing < 0 ? this.#stateIndex(cellAt(cells, this.#state), line) : INCOMPLETE);
    if (missing < 0) return;
    this.#incomplete.add(line);
    const text = `${quoted(cellAt(cells, missing))} in the column ${quoted(this.#names[missing])} on line ${line}`;
    this.#firstIncomplete ??= { column: missing, text };
  }

  /** Returns the first column without a number, or −1. */
  #storeChannels(cells: readonly string[], row: number): number {
    const channels = this.#channels;
    this.#blocks[row >>> BLOCK_BITS] ??= new Float32Array(channels.length << BLOCK_BITS);
    const block = this.#blocks[row >>> BLOCK_BITS];
    const at = (row & BLOCK_MASK) * channels.length;
    for (let channel = 0; channel < channels.length; channel++) {
      const value = this.#parseNumber(cellAt(cells, channels[channel]));
      block[at + channel] = value;
      if (!Number.isFinite(block[at + channel]) || this.#gaps.includes(value)) return channels[channel];
    }
    return -1;
  }

  #recordingIndex(name: string, group: string, line: number): number {
    const known = this.#recordingByName.get(name);
    if (known !== undefined && this.#recordingNames[known].group === group) return known;
    const index = this.#recordingNames.push({ name: detached(name), group: detached(group), line }) - 1;
    this.#recordingByName.set(name, index);
    return index;
  }

  #stateIndex(cell: string, line: number): number {
    const known = this.#stateByCell.get(cell);
    if (known !== undefined) return known;
    const name = detached(cell).normalize("NFC");
    const index = NO_LABEL.test(name)
      ? UNLABELLED
      : (this.#stateByCell.get(name) ?? this.#stateNames.push({ name, line }) - 1);
    if (index === MAX_STATES)
      throw new SettingError({
        path: "state",
        found: `more than ${MAX_STATES} different states in ${this.#fileName}, such as ${quoted(name)} on line ${line}`,
        expected: "a column of labels, such as walk, sit and stand",
        hint: "Name the column with the ground truth, or merge its values into classes.",
      });
    this.#stateByCell.set(cell, index).set(name, index);
    return index;
  }

  finish(): SignalRows {
    const incomplete = this.#incomplete;
    const first = this.#firstIncomplete;
    const blocks = this.#blocks;
    const width = this.#channels.length;
    if (incomplete.count * 2 > this.#lines.length) {
      const others = { [this.#group]: "group", [this.#node]: "node", [this.#times[0] ?? -1]: "timestamp" };
      throw new SettingError({
        path: others[first!.column] ?? "channels",
        found: `${incomplete.count} of ${this.#lines.length} rows of ${this.#fileName} incomplete (${incomplete}), the first due to ${first!.text}`,
        expected:
          "a number in each channel, and a value in the other columns except state, in at least half of the rows",
        hint: "Fill its cells, or leave that column or file out. If they are misread, a scenario can set sensor.format.",
      });
    }
    return {
      lines: this.#lines.values(),
      recordings: this.#recordings.values(),
      recordingNames: this.#recordingNames,
      states: this.#states.values(),
      stateNames: this.#stateNames,
      timesUs: this.#times.length > 0 ? this.#timesUs.values() : undefined,
      incomplete,
      firstIncomplete: first?.text,
      width,
      copyRow: rowCopier(blocks, width),
    };
  }
}

/** Outside the reader, so that the closure retains only the samples. */
function rowCopier(blocks: readonly Float32Array[], width: number): SignalRows["copyRow"] {
  return (row, into, at) => {
    const block = blocks[row >>> BLOCK_BITS];
    const from = (row & BLOCK_MASK) * width;
    for (let channel = 0; channel < width; channel++) into[at + channel] = block[from + channel];
  };
}

function cellAt(cells: readonly string[], column: number): string {
  return column === NO_COLUMN ? "" : (cells[column] ?? "").trim();
}

/** A copy of a cell: V8's substrings keep their whole chunk of the file in memory. */
function detached(cell: string): string {
  return [...cell].join("");
}

/** Names rows for a message: their lines, or in a set the first one's line and file. */
export function locateRows({ lines, recordings, recordingNames, isSet }: SignalRows, rows: readonly number[]): string {
  const [first = 0] = rows;
  if (isSet) {
    const { name } = recordingNames[recordings[first]];
    return `${/\.(?:wav|json)$/i.test(name) ? "sample" : "line"} ${lines[first]} of ${name}${rows.length > 1 ? " and others" : ""}`;
  }
  const tally = new LineTally();
  for (const row of rows) tally.add(lines[row]);
  return String(tally);
}

/** @param millions the number of rows, in words */
export function tooManyRowsError(millions: string, fileName: string): SettingError {
  return new SettingError({
    path: "file",
    found: `${millions} million rows in ${fileName}`,
    expected: `at most ${MAX_SIGNAL_ROWS / 1e6} million`,
    hint: "Keep fewer or shorter recordings, or resample them at a lower rate.",
  });
}
