/** Reads all rows of a log and detects what needs them all: fill values and UTC offsets. */

import { type Recordings, straighten } from "../recording/recording.ts";
import { type CellReader, type Rows, readRows } from "../recording/rows.ts";
import type { ColumnNames } from "../table/columns.ts";
import type { TableFormat } from "../table/format.ts";
import type { LogText } from "../table/sample.ts";
import { clockChanges } from "./clock-changes.ts";
import type { TimeChoice } from "./time-column.ts";
import { offsetsBetween, zoneInName } from "./time-zone.ts";
import type { Wishes } from "./wishes.ts";

/** The format detected from a sample of the log. */
export interface Reading {
  readonly fileName: string;
  readonly asked: ColumnNames;
  readonly format: TableFormat;
  readonly time: TimeChoice;
  readonly wishes: Wishes;
  readonly notes: readonly string[];
  /** Reader for non-numeric values. */
  readonly readCell?: CellReader;
}

export interface WellRead {
  readonly format: TableFormat;
  /** Notes on how the log was interpreted; sentences without a final period. */
  readonly notes: readonly string[];
  readonly rows: Rows;
  readonly recordings: Recordings;
}

export function readWell(text: LogText, { fileName, asked, format, time, wishes, notes, readCell }: Reading): WellRead {
  const read = (gaps: readonly number[] | undefined) =>
    readRows(text.pieces(), fileName, asked, { ...format, gaps }, readCell);
  const first = read(undefined);
  const fills = readCell === undefined ? fillValues(first.values) : [];
  const gaps = fills.length > 0 ? fills : undefined;
  const rows = gaps === undefined ? first : read(gaps);
  const zone = time.isZoned ? undefined : zoneOf(rows, time, format, wishes);
  const settled = { ...format, gaps, zone: zone?.offsets };
  const said = [...notes, ...(zone?.notes ?? [])];
  if (time.isZoned && wishes.timezone !== undefined)
    said.push("--timezone changes nothing: the log's times name their zone");
  const recordings = straighten(rows, fileName, settled);
  const { restarts } = recordings;
  if (restarts.count > 0)
    said.push(
      `the time begins again at ${restarts}, as after a restart of the logger; it goes on from the reading before, one usual step later`,
    );
  return { rows, format: settled, notes: said, recordings };
}

function zoneOf(
  rows: Rows,
  { columns }: TimeChoice,
  { order }: TableFormat,
  { timezone }: Wishes,
): { readonly offsets: readonly string[]; readonly notes: readonly string[] } | undefined {
  let [fromUs, toUs] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const us of rows.timesUs) {
    fromUs = Math.min(fromUs, us);
    toUs = Math.max(toUs, us);
  }
  const zone = timezone ?? columns.map(({ name }) => zoneInName(name)).find((one) => one !== undefined);
  if (zone !== undefined) return { offsets: offsetsBetween(zone, fromUs, toUs), notes: [] };
  const offsets = clockChanges(rows, order === "newest-first", usualStepUs(rows));
  if (offsets === undefined) return undefined;
  const note =
    "the times are local ones, as the hour shows that the clocks repeat; --timezone Europe/Berlin, or wherever it was, gives the right instants";
  return { offsets, notes: [note] };
}

/** The median step between rows of the first node. */
function usualStepUs({ timesUs, nodes }: Rows): number {
  const own = nodes === undefined ? timesUs : timesUs.filter((_, row) => nodes[row] === nodes[0]);
  const steps = own
    .subarray(1)
    .map((us, at) => Math.abs(us - own[at]!))
    .sort();
  return steps[steps.length >>> 1] ?? 0;
}

/** Nines (-999, 9999, -99.9), integer limits, and a DS18B20 library's value for a disconnected sensor. */
const FILL = /^-?(?:9{2,}\.9+|9{3,}|32767|32768|65535|2147483647|4294967295)$|^-127$/;
/** Repeated round negative values, such as -200, also mean "no reading". */
const ROUND = 100;
const OFTEN = 3;
/** Minimum distance of a fill value from the other readings, in multiples of their range. */
const CLEAR = 2;

/** Finds the fill values that lie far from all other readings. */
function fillValues(values: Float64Array): readonly number[] {
  const seen = new Set<number>();
  let low = Number.POSITIVE_INFINITY;
  let high = Number.NEGATIVE_INFINITY;
  const round = roundOnes(values);
  for (const value of values) {
    if (isFill(value) || value === round) seen.add(value);
    else {
      low = Math.min(low, value);
      high = Math.max(high, value);
    }
  }
  if (low > high) return [];
  const room = CLEAR * Math.max(high - low, 1);
  return [...seen].filter((value) => value < low - room || value > high + room).sort((a, b) => a - b);
}

/** Returns the minimum if it is a repeated round negative number. */
function roundOnes(values: Float64Array): number | undefined {
  let least = 0;
  let count = 0;
  for (const value of values) {
    if (value < least) [least, count] = [value, 1];
    else if (value === least) count++;
  }
  return least <= -ROUND && least % ROUND === 0 && count >= OFTEN ? least : undefined;
}

function isFill(value: number): boolean {
  return (value > 90 || value < -90) && FILL.test(String(value));
}
