/** Detects a column that identifies nodes when none was specified. */
import { NODE_HEADINGS, withIdSuffixes } from "./node-names.ts";

interface Column {
  readonly name: string;
  readonly index: number;
}

/** A column that appears to hold node names. */
export interface NodeColumn {
  readonly name: string;
  /** Number of distinct values. */
  readonly distinctCount: number;
}

/** A log of messages may also name its nodes by their origin. */
const USUAL_NAMES = new Set([...NODE_HEADINGS, ...withIdSuffixes("from", "sender"), "topic", "varname", "source"]);
/** Times, counters and fields of a transmission, spelt likewise. Their values may alternate, but name no node. */
const NEVER_NODE =
  /^(?:year|month|(?:week)?day|hour|minute|second|ms|millis|date|.*time(?:stamp)?|seq.*|.*(?:(?<!ac)count|counter|cnt)(?:up)?|(?:msg|message|packet|frame)(?:id|no)|f?port|to|hop(?:s|limit|start)|.*rssi|.*snr|lqi|sf|dr|spreading(?:factor)?|datarate|freq(?:uency)?)$/;
/** A column with more distinct values is ruled out. Our choice; bounds the search's memory. */
const MAX_NAMES = 1000;
/** A file is out of order if over 1 in this many rows is late. A column explains that if at most 1 in this many of them stays late. */
const LATE_ROW_DIVISOR = 10;

/** Steps are even if they differ by less than this share of the longer. Our choice: allows for cheap clocks and retries. */
const STEP_TOLERANCE = 0.2;

/** Statistics of one column. */
interface Candidate extends Column {
  /** Latest time per value. */
  readonly newestUs: Map<string, number>;
  /** Earliest time per value. */
  readonly oldestUs: Map<string, number>;
  /** Latest time step per value. */
  readonly stepUs: Map<string, number>;
  /** Rows whose step matches the previous step of the same value. */
  even: number;
  last: string | undefined;
  /** Rows that return to an earlier value. */
  returns: number;
  /** Rows not later than the newest one with the same value. */
  late: number;
  /** Rows without a value. */
  empty: number;
}

/**
 * Scans rows for a node column. A candidate needs at least two values, each occurring twice on average, and a value in half of the rows. It qualifies if it has a usual
 * heading and its values alternate (in the file, or in time if the file is out of order), or if times are out of order or uneven overall but ordered or even per value.
 */
export class NodeColumnSearch {
  #candidates: Candidate[];
  #rows = 0;
  #newestUs = Number.NEGATIVE_INFINITY;
  #lateRows = 0;
  #stepUs = 0;
  /** Rows whose step differs from the previous step. */
  #unevenSteps = 0;

  constructor(columns: readonly Column[]) {
    this.#candidates = columns
      .filter(({ name }) => !NEVER_NODE.test(plainName(name)))
      .map((column) => ({
        ...column,
        newestUs: new Map(),
        oldestUs: new Map(),
        stepUs: new Map(),
        even: 0,
        last: undefined,
        returns: 0,
        late: 0,
        empty: 0,
      }));
  }

  /** @param cells of one readable row */
  addRow(cells: readonly string[], timeUs: number): void {
    this.#rows++;
    if (timeUs <= this.#newestUs) this.#lateRows++;
    else {
      const stepUs = timeUs - this.#newestUs;
      if (!isEven(stepUs, this.#stepUs)) this.#unevenSteps++;
      this.#stepUs = stepUs;
      this.#newestUs = timeUs;
    }
    let hasTooMany = false;
    for (const candidate of this.#candidates) {
      updateCandidate(candidate, cells[candidate.index] ?? "", timeUs);
      hasTooMany ||= candidate.newestUs.size > MAX_NAMES;
    }
    if (hasTooMany) this.#candidates = this.#candidates.filter(({ newestUs }) => newestUs.size <= MAX_NAMES);
  }

  /** The most likely column: usual headings first, then leftmost. */
  bestColumn(): NodeColumn | undefined {
    const eligible = this.#candidates.filter(
      ({ newestUs: { size }, empty }) => empty * 2 <= this.#rows && size >= 2 && size * 2 <= this.#rows,
    );
    const isOutOfOrder = this.#lateRows * LATE_ROW_DIVISOR > this.#rows;
    const explainsOrder = (candidate: Candidate) => isOutOfOrder && candidate.late * LATE_ROW_DIVISOR <= this.#lateRows;
    const best =
      eligible.find(
        (candidate) =>
          isNodeHeading(candidate.name) && (candidate.returns >= candidate.newestUs.size || explainsOrder(candidate)),
      ) ??
      eligible.find(explainsOrder) ??
      eligible.find((candidate) => isOutOfOrder && isNodeHeading(candidate.name) && overlapsInTime(candidate)) ??
      eligible.find(
        (candidate) =>
          this.#unevenSteps * 2 > this.#rows && candidate.returns * 2 > this.#rows && candidate.even * 2 > this.#rows,
      );
    return best && { name: best.name, distinctCount: best.newestUs.size };
  }
}

function updateCandidate(candidate: Candidate, text: string, timeUs: number): void {
  const newestUs = candidate.newestUs.get(text);
  if (newestUs !== undefined && text !== candidate.last) candidate.returns++;
  candidate.last = text;
  if (text === "") candidate.empty++;
  if (timeUs < (candidate.oldestUs.get(text) ?? Number.POSITIVE_INFINITY)) candidate.oldestUs.set(text, timeUs);
  if (newestUs !== undefined && timeUs > newestUs) {
    const stepUs = timeUs - newestUs;
    if (isEven(stepUs, candidate.stepUs.get(text) ?? 0)) candidate.even++;
    candidate.stepUs.set(text, stepUs);
  }
  if (newestUs !== undefined && timeUs <= newestUs) candidate.late++;
  else candidate.newestUs.set(text, timeUs);
}

/** Whether the periods of two values overlap. */
function overlapsInTime({ oldestUs, newestUs }: Candidate): boolean {
  const starts = [...oldestUs].sort((a, b) => a[1] - b[1]);
  return starts.some(([, startUs], at) => at > 0 && startUs < newestUs.get(starts[at - 1][0])!);
}

/** Whether a heading is a usual one of a node column. */
export function isNodeHeading(name: string): boolean {
  return USUAL_NAMES.has(plainName(name));
}

function plainName(name: string): string {
  return name.toLowerCase().replace(/[^\p{L}0-9]/gu, "");
}

function isEven(stepUs: number, previousUs: number): boolean {
  return Math.abs(stepUs - previousUs) < STEP_TOLERANCE * Math.max(stepUs, previousUs);
}

/** Whether cells count rows: 1, 2, 3 … */
export function countsRows(cells: readonly string[]): boolean {
  const steps = cells.filter((cell, at) => at > 0 && Number(cell) === Number(cells[at - 1]) + 1).length;
  return cells.length > 3 && steps >= 0.9 * (cells.length - 1) && cells.every((cell) => /^\d+$/.test(cell));
}

/** Whether a heading names the number of times that a message occurred, which is no state. */
export function isRepeatCountHeading(name: string): boolean {
  return /^(?:(?:repeat|event|alarm|message)[ _-]?)?(?:count|repeats|repetitions|occurrences|anzahl)$/i.test(name);
}
