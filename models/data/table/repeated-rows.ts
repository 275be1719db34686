/** Finds the stretches of a log that repeat earlier rows exactly, as overlapping exports do. */

import { US_PER_S } from "../../base/units.ts";
import { skippedNotes } from "./skipped-rows.ts";

/** Readings in file order. */
export interface HashedRows {
  readonly timesUs: Float64Array;
  readonly nodes: Uint32Array | undefined;
  /** See {@link hashCells}. */
  readonly hashes: Uint32Array;
}

/** Distinct times in a copy that does not continue the rows above it. Fewer may be a device's messages after each boot. Our choice. */
const MIN_DETACHED_TIMES = 5;
const HOUR_US = 3600 * US_PER_S;

/** Adds an integer to a hash. The multiplier is 2^32 divided by the golden ratio. */
export function mix(hash: number, value: number): number {
  const product = Math.imul(hash ^ value, 0x9e3779b9);
  return product ^ (product >>> 15);
}

/** Hashes all of a row but its time, since a column that is not read may tell two rows apart. */
export function hashCells(cells: readonly string[], timeColumns: readonly number[]): number {
  let hash = 0;
  for (let column = 0; column < cells.length; column++) {
    const cell = timeColumns.includes(column) ? "" : cells[column];
    for (let at = 0; at < cell.length; at++) hash = mix(hash, cell.charCodeAt(at));
    hash = mix(hash, -1);
  }
  return hash;
}

/**
 * Marks the copies with 1; `undefined` if there are none. Equal rows in succession, as with coarse timestamps, are no copies.
 * @param isElapsed whether the time starts again when the logger does
 */
export function markRepeatedRows(rows: HashedRows, isElapsed: boolean): Uint8Array | undefined {
  if (isMonotonic(rows)) return undefined;
  const hasOldTime = markSeen(rows, undefined);
  const isCopy = markSeen(rows, rows.hashes);
  for (let from = hasOldTime.indexOf(1), to = 0; from >= 0; from = hasOldTime.indexOf(1, to)) {
    for (to = from; hasOldTime[to] === 1;) to++;
    if (!isOverlap(rows, isCopy, from, to, isElapsed)) isCopy.fill(0, from, to);
  }
  return isCopy.includes(1) ? isCopy : undefined;
}

/** What identifies a row: its time, its node or link, and its other cells. */
type RowIdentity = readonly [time: number, series: string, others: readonly string[]];

/** {@link markRepeatedRows} for a small table: the rows without their copies, and a sentence about these. Rows without a time stay. */
export function dropRepeatedRows<Row extends { readonly line: number }>(
  all: readonly Row[],
  identify: (row: Row) => RowIdentity,
  isElapsed = false,
): { readonly rows: readonly Row[]; readonly notes: readonly string[] } {
  const timed = all.map((row) => ({ row, id: identify(row) })).filter(({ id }) => Number.isFinite(id[0]));
  const series = new Map(timed.map(({ id }, at) => [id[1], at]));
  const timesUs = Float64Array.from(timed, ({ id }) => id[0]);
  const nodes = Uint32Array.from(timed, ({ id }) => series.get(id[1])!);
  const hashes = Uint32Array.from(timed, ({ id }) => hashCells(id[2], []));
  const isCopy = markRepeatedRows({ timesUs, nodes, hashes }, isElapsed);
  const copies = new Set(timed.flatMap(({ row }, at) => (isCopy?.[at] ? [row] : [])));
  return {
    rows: all.filter((row) => !copies.has(row)),
    notes: skippedNotes("Rows that repeat earlier ones exactly are read once", [...copies]),
  };
}

/** Whether no node's time turns round. This spares most logs the search. */
export function isMonotonic({ timesUs, nodes }: Omit<HashedRows, "hashes">): boolean {
  const lastUs: number[] = [];
  let rises = false;
  let falls = false;
  for (let row = 0; row < timesUs.length; row++) {
    const node = nodes?.[row] ?? 0;
    const stepUs = timesUs[row] - (lastUs[node] ?? timesUs[row]);
    rises ||= stepUs > 0;
    falls ||= stepUs < 0;
    lastUs[node] = timesUs[row];
  }
  return !(rises && falls);
}

/** Marks the rows whose time, node and hash occurred before the time last changed. A `Map` cannot hold as many keys as a log has rows. */
function markSeen({ timesUs, nodes }: HashedRows, hashes: Uint32Array | undefined): Uint8Array {
  const isSeen = new Uint8Array(timesUs.length);
  const slots = new Int32Array(2 * timesUs.length).fill(-1);
  const isSame = (a: number, b: number) =>
    timesUs[a] === timesUs[b] && nodes?.[a] === nodes?.[b] && hashes?.[a] === hashes?.[b];
  for (let row = 0, firstOfTime = 0; row < timesUs.length; row++) {
    const us = timesUs[row];
    if (us !== timesUs[firstOfTime]) firstOfTime = row;
    const timeHash = mix(mix(0, us), us / 0x1_0000_0000);
    let slot = (mix(mix(timeHash, nodes?.[row] ?? 0), hashes?.[row] ?? 0) >>> 0) % slots.length;
    while (slots[slot] >= 0 && !isSame(slots[slot], row)) slot = (slot + 1) % slots.length;
    if (slots[slot] < 0) slots[slot] = row;
    else if (slots[slot] < firstOfTime) isSeen[row] = 1;
  }
  return isSeen;
}

/** Whether the rows [from, to), whose times all occurred before, were exported twice and not measured twice. */
function isOverlap(rows: HashedRows, isCopy: Uint8Array, from: number, to: number, isElapsed: boolean): boolean {
  const { timesUs, nodes, hashes } = rows;
  const firstHashes: number[] = [];
  let timeCount = 0;
  let varies = false;
  for (let row = from; row < to; row++) {
    if (isCopy[row] === 0) {
      // The earlier export may have been cut off within its last time.
      if (timesUs[row] === timesUs[to - 1]) continue;
      return false;
    }
    if (row === from || timesUs[row] !== timesUs[row - 1]) timeCount++;
    const node = nodes?.[row] ?? 0;
    firstHashes[node] ??= hashes[row];
    varies ||= firstHashes[node] !== hashes[row];
  }
  // A sensor at rest also repeats itself after a restart, and in the hour that ends daylight saving time.
  if (!varies && (isElapsed || Math.abs(timesUs[to - 1] - timesUs[from]) < HOUR_US)) return false;
  const continues = timesUs.subarray(from, to).includes(timesUs[from - 1]);
  return continues ? timeCount > 1 : !isElapsed && timeCount >= MIN_DETACHED_TIMES;
}
