/** The rule for readings that lie far from the rest of their log. Only the log's owner knows whether they are faults or events. */

import { smallestStep, sortedSample } from "./reading-summary.ts";

/** The answers, with what each does. The first loses no reading. */
export const FAR_READING_ANSWERS = {
  events: "they are real, and are replayed like all others",
  faults: "they are left out, like missing readings",
} as const;

export type FarReadingAnswer = keyof typeof FAR_READING_ANSWERS;

/** Readings below `low` or above `high` are far. */
export interface FarLimits {
  readonly low: number;
  readonly high: number;
}

/** The central range leaves out this share of the readings at each end, and at least this many. Our choices. */
const TAIL_SHARE = 0.01;
const MIN_TAIL = 2;
/** A failing sensor can fill that tail, so a first pass with this share sets its readings aside. Our choice. */
const FIRST_TAIL_SHARE = 0.05;
/** A shorter log has no central range. Our choice: the tails then take up to a third. */
const MIN_READINGS = 6 * MIN_TAIL;
/** A far reading lies this many widths of the central range outside it. Our choice: few public logs have any. */
const FAR_WIDTHS = 5;
/** A reading is also far beyond an empty stretch of this many widths, as it would lengthen Resonance's vector by that share. Our choice. */
const EMPTY_WIDTHS = 0.25;
/** The width counts as at least this many of the log's smallest steps, so that a sensor at rest may move a little. Our choice. */
const MIN_WIDTH_STEPS = 2;

export const isFar = (value: number, { low, high }: FarLimits): boolean => value < low || value > high;

/**
 * Finds the limits beyond which a log's readings are far; `undefined` if none is.
 * @param recordings each node's values
 */
export function findFarLimits(recordings: readonly Float64Array[]): FarLimits | undefined {
  const sorted = sortedSample(recordings);
  if (sorted.length < MIN_READINGS) return undefined;
  const first = limitsAround(centralRange(sorted, FIRST_TAIL_SHARE));
  const near = sorted.filter((value) => !isFar(value, first));
  const central = centralRange(near, TAIL_SHARE);
  const outer = limitsAround(central);
  const joined = limitsOfJoined(near, central);
  const limits = { low: Math.max(outer.low, joined.low), high: Math.min(outer.high, joined.high) };
  return recordings.some((values) => values.some((value) => isFar(value, limits))) ? limits : undefined;
}

interface CentralRange {
  readonly low: number;
  readonly high: number;
  /** The log's readings may always lie this far from it. */
  readonly leastMargin: number;
}

function centralRange(sorted: Float64Array, tailShare: number): CentralRange {
  const tail = Math.max(MIN_TAIL, Math.floor(tailShare * sorted.length));
  const low = sorted[tail];
  const high = sorted[sorted.length - 1 - tail];
  // In a log that is otherwise constant, the only step is that to a far reading.
  const leastWidth = Math.min(MIN_WIDTH_STEPS * smallestStep(sorted), Math.max(Math.abs(high), 1));
  return { low, high, leastMargin: FAR_WIDTHS * leastWidth };
}

function limitsAround({ low, high, leastMargin }: CentralRange): FarLimits {
  const margin = Math.max(FAR_WIDTHS * (high - low), leastMargin);
  return { low: low - margin, high: high + margin };
}

/** The limits around the readings that no empty stretch separates from the central range. */
function limitsOfJoined(sorted: Float64Array, { low, high, leastMargin }: CentralRange): FarLimits {
  // Few readings leave wide stretches by chance, so the shortest log needs a whole width.
  const widths = Math.max(EMPTY_WIDTHS, Math.sqrt(MIN_READINGS / sorted.length));
  const stretch = Math.max(widths * (high - low), leastMargin);
  const lowest = sorted.reduceRight((edge, value) => (value < edge && value >= edge - stretch ? value : edge), low);
  const highest = sorted.reduce((edge, value) => (value > edge && value <= edge + stretch ? value : edge), high);
  return { low: lowest - stretch, high: highest + stretch };
}
