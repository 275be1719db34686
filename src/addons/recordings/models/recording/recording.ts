/** Splits a file's rows into one recording per node, with strictly increasing times. */
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { sumBy } from "../../../../../models/base/sums.ts";
import { US_PER_DAY, US_PER_S } from "../../../../../models/base/units.ts";
import { localToUtcUs, parseZoneOffsets, type ZoneOffset } from "../../../../../models/data/table/timestamp.ts";
import { isLineFormat, type TableFormat } from "../table/format.ts";
import { LineTally } from "../table/line-tally.ts";
import type { Rows } from "./rows.ts";

/** One node's samples, oldest first. All columns have the same length. */
export interface Recording {
  /** µs since the file's earliest first sample; strictly rising. */
  readonly timesUs: Float64Array;
  readonly values: Float64Array;
  readonly lines: Uint32Array;
  /** On the clock of several columns: 1 for a row that lies in a gap of this column, and only repeats its last reading. */
  readonly isInGap?: Uint8Array;
}

/** The recordings of all nodes, with shared statistics. */
export interface Recordings {
  readonly nodes: readonly Recording[];
  /** The instant of time 0, µs since the Unix epoch. */
  readonly originUs: number;
  /** Median (lower middle) interval between a node's samples, without late ones. Equal times shorten it only if the clock is coarse. */
  readonly periodUs: number;
  /** Whether timestamps follow each other as closely as the clock can show, so that rows which share one are faster samples. */
  readonly isClockCoarse: boolean;
  /** Samples with an older timestamp than the previous one; placed 1 µs after it. */
  readonly outOfOrder: LineTally;
  /** Samples with a duplicate timestamp; spread over the timestamp resolution. */
  readonly duplicates: LineTally;
  /** Samples where elapsed time resets; time continues from the previous sample. */
  readonly restarts: LineTally;
  /** Number of samples of those nodes whose rows had no order; sorted by time. */
  readonly sortedCount: number;
  /** Those of the sorted samples that were older than their node's previous one. */
  readonly backwardSteps: LineTally;
}

/** Candidate timestamp resolutions, µs. Numeric and unknown formats have at most 1 s. */
const RESOLUTIONS_US = [1e6, 1e3];
const CALENDAR_RESOLUTIONS_US = [86_400e6, 60e6, ...RESOLUTIONS_US];

/**
 * Splits rows by node, oldest first, and makes times strictly increasing. Duplicates are spread over the timestamp resolution (1 s if none
 * has a fraction). Rows in no order are sorted, and so are misplaced blocks. Otherwise a late sample is placed 1 µs after its predecessor,
 * which keeps file order and every sample.
 * Elapsed time continues across resets, and so does that of log lines without a date, which are never sorted.
 * Dated messages continue likewise where sorting would interleave their boots, and rows of a clock that fell back by years keep their places.
 * @throws SettingError if all timestamps are equal, or most steps go backwards (newest row first)
 */
export function toRecordings(rows: Rows, fileName: string, format?: TimeSettings): Recordings {
  const isDated = !/^elapsed|^clock$/.test(format?.time ?? "");
  const resets = isDated ? placeResetRows(rows.timesUs, format?.order === "newest-first") : [];
  const resetLines = resets.map((row) => rows.lines[row]);
  const parts = splitByNode(rows);
  if (format?.order === "newest-first")
    for (const part of parts) for (const column of Object.values(part)) column.reverse();
  const resolutionUs = resolutionOf(rows.timesUs, format);
  const offsets = parseZoneOffsets(format?.zone ?? []);
  if (offsets.length > 0) for (const { timesUs } of parts) toInstants(timesUs, offsets);
  const areUndatedLines = isLineFormat(format?.separator) && !isDated;
  const join = (timesUs: Float64Array): readonly number[] => {
    if (areUndatedLines || format?.time.startsWith("elapsed")) return joinRestarts(timesUs, areUndatedLines);
    return rows.areMessages ? joinDatedBoots(timesUs, format?.separator === "lines") : [];
  };
  const restarts = tallyLines([
    ...resetLines,
    ...parts.flatMap(({ timesUs, lines }) => join(timesUs).map((row) => lines[row])),
  ]);
  // Exports may have been joined in any order, whether they overlap or not.
  const isMisjoined = (timesUs: Float64Array) =>
    (rows.repeated.count > 0 && timesUs.some((us) => us < timesUs[0])) || hasMisplacedBlocks(timesUs);
  // Logs of messages are often joined, and their late lines would make a burst that never happened.
  const maxSetbacks = rows.areMessages ? 0 : MAX_SETBACKS;
  const unordered = areUndatedLines
    ? []
    : parts.filter(({ timesUs }) => isUnordered(timesUs, maxSetbacks) || isMisjoined(timesUs));
  const backwardSteps = tallyLines(
    unordered.flatMap(({ timesUs, lines }) => [...lines.filter((_, k) => k > 0 && timesUs[k] < timesUs[k - 1])]),
  );
  for (const part of unordered) sortByTime(part);
  const sortedCount = sumBy(unordered, ({ timesUs }) => timesUs.length);
  const originUs = parts.reduce((earliest, { timesUs }) => Math.min(earliest, timesUs[0]), Number.POSITIVE_INFINITY);
  const line = new TimeNormalizer(rows.timesUs.length, originUs, resolutionUs);
  for (const part of parts) line.normalize(part);
  const { outOfOrder, duplicates, backwards, forwardSteps } = line;
  if (backwards * 2 > rows.timesUs.length) throw orderError(backwards, fileName);
  if (forwardSteps === 0) throw noStepsError(rows.timesUs.length, fileName);
  const writtenStepUs = line.medianWrittenStepUs();
  const isClockCoarse = writtenStepUs <= resolutionUs;
  return {
    nodes: parts,
    originUs,
    // Messages have no period; this one only ends the last of them.
    periodUs: isClockCoarse || rows.areMessages ? line.medianStepUs() : writtenStepUs,
    isClockCoarse,
    outOfOrder,
    duplicates,
    restarts,
    sortedCount,
    backwardSteps,
  };
}

/** Counts the lines of several nodes in the file's order. */
function tallyLines(lines: readonly number[]): LineTally {
  const tally = new LineTally();
  for (const line of Uint32Array.from(lines).sort()) tally.add(line);
  return tally;
}

/** A clock may be set back this often. Our choice. */
const MAX_SETBACKS = 2;
/** A smaller share of the rows is an exception to their order. Our choice. */
const EXCEPTION_SHARE = 0.1;

/** Whether times go back too often and too far for a corrected clock, yet are not simply newest first. */
function isUnordered(timesUs: Float64Array, maxSetbacks: number): boolean {
  let backwards = 0;
  let forwards = 0;
  let late = 0;
  let newestUs = timesUs[0];
  for (let k = 1; k < timesUs.length; k++) {
    const us = timesUs[k];
    if (us < timesUs[k - 1]) backwards++;
    else if (us > timesUs[k - 1]) forwards++;
    if (us < newestUs) late++;
    else newestUs = us;
  }
  return backwards > maxSetbacks && late > EXCEPTION_SHARE * timesUs.length && forwards > EXCEPTION_SHARE * backwards;
}

/**
 * Whether late rows are blocks that fit before or between the others. After a clock is set back, they would instead mix with earlier rows,
 * or lie farther from them than they last.
 */
function hasMisplacedBlocks(timesUs: Float64Array): boolean {
  let backwards = 0;
  let lateUs = 0;
  let newestUs = timesUs[0];
  for (let k = 1; k < timesUs.length; k++) {
    if (timesUs[k] < timesUs[k - 1]) backwards++;
    else if (timesUs[k] < newestUs) lateUs += timesUs[k] - timesUs[k - 1];
    newestUs = Math.max(newestUs, timesUs[k]);
  }
  if (lateUs === 0) return false;
  const order = rowsByTime(timesUs);
  let seams = 0;
  for (let at = 1; at < order.length; at++) {
    if (order[at] === order[at - 1] + 1) continue;
    if (timesUs[order[at]] - timesUs[order[at - 1]] >= lateUs) return false;
    seams++;
  }
  // Moving a block makes a seam at each of its ends, and one where it was.
  return seams <= 3 * backwards;
}

/** Equal times keep their order. */
function rowsByTime(timesUs: Float64Array): Uint32Array {
  return Uint32Array.from(timesUs.keys()).sort((a, b) => timesUs[a] - timesUs[b] || a - b);
}

/** Sorts in place. */
function sortByTime({ timesUs, values, lines }: Recording): void {
  const order = rowsByTime(timesUs);
  for (const column of [timesUs, values, lines]) column.set(Float64Array.from(order, (row) => column[row]));
}

type TimeSettings = Pick<TableFormat, "order" | "time" | "zone"> & Partial<Pick<TableFormat, "separator">>;

function resolutionOf(timesUs: Float64Array, format: TimeSettings | undefined): number {
  const units = /year|compact/.test(format?.time ?? "") ? CALENDAR_RESOLUTIONS_US : RESOLUTIONS_US;
  return units.find((unitUs) => timesUs.every((us) => us % unitUs === 0)) ?? 1;
}

/**
 * When the clocks go back, an hour occurs twice. If both occurrences of a time lie between its neighbours, it is the one that keeps the
 * log's usual step to either of them.
 */
function toInstants(timesUs: Float64Array, offsets: readonly ZoneOffset[]): void {
  const stepUs = medianForwardStepUs(timesUs);
  let lastUs = Number.NEGATIVE_INFINITY;
  for (let k = 0; k < timesUs.length; k++) {
    const firstUs = localToUtcUs(timesUs[k], offsets, lastUs);
    const secondUs = localToUtcUs(timesUs[k], offsets, firstUs + 1);
    const nextUs = k + 1 < timesUs.length ? localToUtcUs(timesUs[k + 1], offsets) : Number.POSITIVE_INFINITY;
    const misfitUs = (us: number) => Math.min(Math.abs(us - lastUs - stepUs), Math.abs(nextUs - us - stepUs));
    const isSecond = firstUs < secondUs && secondUs < nextUs && misfitUs(secondUs) < misfitUs(firstUs);
    lastUs = isSecond ? secondUs : firstUs;
    timesUs[k] = lastUs;
  }
}

/** Makes each node's times strictly increasing and counts the corrections. */
class TimeNormalizer {
  readonly outOfOrder = new LineTally();
  readonly duplicates = new LineTally();
  /** Samples with an older timestamp than the one before. */
  backwards = 0;
  /** Number of timestamps later than all previous ones. */
  forwardSteps = 0;
  readonly #originUs: number;
  readonly #resolutionUs: number;
  readonly #steps: Float64Array;
  #stepCount = 0;
  /** The steps between distinct timestamps, as the file has them. */
  readonly #writtenSteps: Float64Array;

  constructor(samples: number, originUs: number, resolutionUs: number) {
    this.#steps = new Float64Array(samples);
    this.#writtenSteps = new Float64Array(samples);
    this.#originUs = originUs;
    this.#resolutionUs = resolutionUs;
  }

  normalize({ timesUs, lines }: Recording): void {
    let rawUs = Number.NEGATIVE_INFINITY;
    // Ignores late samples: their adjusted times would shorten steps by a few µs.
    let newestUs = Number.NEGATIVE_INFINITY;
    let writtenUs = Number.NEGATIVE_INFINITY;
    let lastUs = Number.NEGATIVE_INFINITY;
    for (let k = 0, end = 0; k < timesUs.length; k = end) {
      const stampUs = timesUs[k];
      for (end = k + 1; timesUs[end] === stampUs;) end++;
      const nextUs = stampUs - this.#originUs;
      const isLate = nextUs <= lastUs;
      if (nextUs < rawUs) this.backwards += end - k;
      if (k > 0 && !isLate) this.#writtenSteps[this.forwardSteps++] = nextUs - writtenUs;
      if (!isLate) writtenUs = nextUs;
      rawUs = nextUs;
      const stepUs = this.#resolutionUs / (end - k);
      for (let i = k; i < end; i++) {
        lastUs = isLate ? lastUs + 1 : Math.max(lastUs + 1, nextUs + Math.floor((i - k) * stepUs));
        timesUs[i] = lastUs;
        if (isLate) this.outOfOrder.add(lines[i]);
        else {
          if (i > k) this.duplicates.add(lines[i]);
          if (i > 0) this.#steps[this.#stepCount++] = lastUs - newestUs;
          newestUs = lastUs;
        }
      }
    }
  }

  /** The lower median of the steps between the file's own, distinct timestamps. */
  medianWrittenStepUs(): number {
    return this.#writtenSteps.subarray(0, this.forwardSteps).sort()[(this.forwardSteps - 1) >>> 1];
  }

  /** The lower median of the steps, with equal times spread out. */
  medianStepUs(): number {
    return this.#steps.subarray(0, this.#stepCount).sort()[(this.#stepCount - 1) >>> 1];
  }
}

/** Stable counting sort by node. Without a node column, returns the rows as they are. */
function splitByNode({ timesUs, values, lines, nodes, nodeNames }: Rows): Recording[] {
  if (nodes === undefined || nodeNames === undefined) return [{ timesUs, values, lines }];
  const counts = new Uint32Array(nodeNames.length);
  for (const node of nodes) counts[node] = counts[node] + 1;
  const parts = Array.from(counts, (count) => ({
    timesUs: new Float64Array(count),
    values: new Float64Array(count),
    lines: new Uint32Array(count),
  }));
  const filled = new Uint32Array(nodeNames.length);
  for (let i = 0; i < nodes.length; i++) {
    const part = parts[nodes[i]];
    const k = filled[nodes[i]];
    part.timesUs[k] = timesUs[i];
    part.values[k] = values[i];
    part.lines[k] = lines[i];
    filled[nodes[i]] = k + 1;
  }
  return parts;
}

function orderError(backwards: number, fileName: string): SettingError {
  return new SettingError({
    path: "file",
    found: `${backwards} rows of ${fileName} older than the row before`,
    expected: "rows in chronological order",
    hint: "Sort the file with the oldest row first, or name the column that identifies its nodes (node: …).",
  });
}

function noStepsError(rowCount: number, fileName: string): SettingError {
  return new SettingError({
    path: "file",
    found: `${rowCount} readable row${rowCount === 1 ? "" : "s"} in ${fileName} and no two distinct times`,
    expected: "at least two samples of one node at different times",
  });
}

/** More frequent resets indicate interleaved, unlabelled nodes instead. Our choice. */
const MIN_ROWS_PER_RESTART = 5;
/** A program's tasks may write their lines up to this late. Our choice. */
const MAX_LINE_DELAY_US = 1e6;

/**
 * Continues a node's elapsed time across resets, one median step after the previous row.
 * @param areLines whether the rows are one program's log lines, which may reset at any rate, as in a boot loop
 * @returns the rows at which time resets
 */
export function joinRestarts(timesUs: Float64Array, areLines = false): readonly number[] {
  const restarts = findRestarts(timesUs, areLines ? MAX_LINE_DELAY_US : 0);
  if (restarts.length === 0 || (!areLines && restarts.length * MIN_ROWS_PER_RESTART > timesUs.length)) return [];
  const stepUs = medianForwardStepUs(timesUs);
  for (let r = 0; r < restarts.length; r++) {
    const from = restarts[r];
    const shiftUs = timesUs[from - 1] + stepUs - timesUs[from];
    const end = restarts[r + 1] ?? timesUs.length;
    for (let k = from; k < end; k++) timesUs[k] = timesUs[k] + shiftUs;
  }
  return restarts;
}

/** A clock that falls back by more has lost its date. Our choice. */
const RESET_STEP_US = 366 * US_PER_DAY;

/**
 * Moves the rows of a clock that has lost its date, in place, between their neighbours in the file. They are the minority that lies before
 * a gap of years, which is longer than the span of all other rows. At least one of them must follow such another row.
 * @returns the first row of each stretch that was moved
 */
function placeResetRows(timesUs: Float64Array, isNewestFirst: boolean): readonly number[] {
  const sorted = timesUs.toSorted();
  const firstSet = sorted.findLastIndex(
    (us, at) => 2 * at < sorted.length && us - sorted[at - 1] > Math.max(RESET_STEP_US, sorted.at(-1)! - us),
  );
  if (firstSet < 0) return [];
  const ordered = isNewestFirst ? timesUs.toReversed() : timesUs.slice();
  const isReset = Array.from(ordered, (us) => us < sorted[firstSet]);
  if (isReset.indexOf(false) === firstSet) return [];
  const stepUs = medianForwardStepUs(ordered.filter((_, row) => !isReset[row]));
  const starts = [...isReset.keys()].filter((row) => isReset[row] && !isReset[row - 1]);
  for (const from of starts) {
    let end = from;
    const offsetsUs = [stepUs];
    // A further reset within the stretch takes one typical step too.
    for (end++; isReset[end]; end++) {
      const ownUs = ordered[end] - ordered[end - 1];
      offsetsUs.push(offsetsUs.at(-1)! + (ownUs < 0 || ownUs > RESET_STEP_US ? stepUs : ownUs));
    }
    const lengthUs = offsetsUs.at(-1)! + stepUs;
    const beforeUs = ordered[from - 1] ?? ordered[end] - lengthUs;
    const roomUs = Math.min(lengthUs, Math.max(0, (ordered[end] ?? Infinity) - beforeUs));
    // Whole seconds keep the resolution of the other rows.
    ordered.set(
      offsetsUs.map((us) => beforeUs + US_PER_S * Math.floor((us * roomUs) / lengthUs / US_PER_S)),
      from,
    );
  }
  timesUs.set(isNewestFirst ? ordered.reverse() : ordered);
  return starts.map((row) => (isNewestFirst ? timesUs.length - 1 - row : row));
}

/** The boots of a device without a real-time clock begin within this time of each other. Our choice. */
const BOOT_SPREAD_US = 600e6;

/**
 * Continues the time of dated messages across resets, if sorting would interleave the stretches between them. A device without a real-time
 * clock writes such stretches, whereas rotated files that were joined in another order do not overlap.
 * @param areLines false for a table, which may be sorted by another column. Its stretches are boots only if they begin at one time.
 * @returns the rows at which time resets
 */
function joinDatedBoots(timesUs: Float64Array, areLines: boolean): readonly number[] {
  if (!isUnordered(timesUs, 0)) return [];
  const restarts = findRestarts(timesUs, MAX_LINE_DELAY_US);
  const spans = [0, ...restarts]
    .map((from, r) => ({ firstUs: timesUs[from], lastUs: timesUs[(restarts[r] ?? timesUs.length) - 1] }))
    .sort((a, b) => a.firstUs - b.firstUs);
  const overlaps = spans.some(({ firstUs }, r) => r > 0 && firstUs < spans[r - 1].lastUs);
  const areBoots = areLines || spans.at(-1)!.firstUs - spans[0].firstUs <= BOOT_SPREAD_US;
  if (!overlaps || !areBoots || restarts.length * MIN_ROWS_PER_RESTART > timesUs.length) return [];
  const stepUs = medianForwardStepUs(timesUs);
  const starts = new Set(restarts);
  let shiftUs = 0;
  let clockUs = timesUs[0];
  let newestUs = timesUs[0];
  for (const [k, us] of timesUs.entries()) {
    if (starts.has(k)) shiftUs += clockUs + stepUs - us;
    // A clock that is set again, as by NTP, skips time that has already passed.
    else if (us >= newestUs) shiftUs -= Math.max(0, newestUs - clockUs - stepUs);
    clockUs = starts.has(k) ? us : Math.max(clockUs, us);
    newestUs = Math.max(newestUs, us);
    timesUs[k] = us + shiftUs;
  }
  return restarts;
}

/** Finds rows where time goes back and stays back; a single older row is just a late message. */
function findRestarts(timesUs: Float64Array, maxDelayUs: number): readonly number[] {
  const restarts: number[] = [];
  let newestUs = Number.NEGATIVE_INFINITY;
  for (let k = 0; k < timesUs.length; k++) {
    const us = timesUs[k];
    // A boot may be shorter than the delay.
    const isBack = us < newestUs - Math.min(maxDelayUs, Math.abs(newestUs) / 2);
    if (isBack && (timesUs[k + 1] ?? us) <= newestUs) {
      restarts.push(k);
      newestUs = us;
    } else newestUs = Math.max(newestUs, us);
  }
  return restarts;
}

/** Lower median of the positive steps. */
function medianForwardStepUs(timesUs: Float64Array): number {
  const steps = timesUs.subarray(1).map((us, at) => us - timesUs[at]);
  const forwards = steps.filter((us) => us > 0).sort();
  return forwards[(forwards.length - 1) >>> 1] ?? 1;
}
