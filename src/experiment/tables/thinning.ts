/** Downsampling of a node's ground truth and estimates that preserves the apparent delays. */
import type { EstimateRow, StepRow } from "../beliefs/judgement.ts";
import { bisectFirst } from "../statistics/bisect.ts";

/** M4: first, minimum, maximum and last row of each interval (Jugel et al., "M4", VLDB 2014). */
const ROWS_PER_INTERVAL = 4;
/** Rounds of adding the samples behind kept estimates; these may in turn need older ones. */
const ROUNDS = 3;
/** Applied to the row budget while the result is too long. */
const SHRINK_FACTOR = 0.75;

/** One node's ground truth and each protocol's estimates, in time order. */
export interface NodeSeries {
  readonly truth: readonly StepRow[];
  readonly beliefs: readonly (readonly EstimateRow[])[];
}

/**
 * Downsamples if there are too many rows. Keeps selected ground-truth rows, each protocol's estimate just before the following row, and the
 * samples behind those estimates. So no estimate precedes its sample, and few appear late through omission (none if every sample is sent).
 * @param most total row budget; may be exceeded if it is only a few rows per series
 */
export function downsampleSeries(lines: NodeSeries, most: number): NodeSeries {
  const { truth, beliefs } = lines;
  if (beliefs.reduce((sum, { length }) => sum + length, truth.length) <= most) return lines;
  for (let share = most / (beliefs.length + 1); ; share *= SHRINK_FACTOR) {
    const intervals = Math.max(1, Math.floor(share / ROWS_PER_INTERVAL));
    const kept = addDependentRows(lines, selectM4Rows(truth, intervals));
    const rows = kept.believed.reduce((sum, { size }) => sum + size, kept.measured.size);
    if (rows > most && intervals > 1) continue;
    return {
      truth: truth.filter((_, i) => kept.measured.has(i)),
      beliefs: beliefs.map((line, p) => line.filter((_, i) => kept.believed[p].has(i))),
    };
  }
}

function selectM4Rows(truth: readonly StepRow[], intervals: number): Set<number> {
  const kept = new Set<number>();
  const startS = truth.at(0)?.atS ?? 0;
  const widthS = ((truth.at(-1)?.atS ?? 0) - startS) / intervals;
  let interval = -1;
  let [first, least, largest] = [0, 0, 0];
  const keep = (last: number) => {
    for (const row of [first, least, largest, last]) kept.add(row);
  };
  truth.forEach(({ atS, value }, row) => {
    const own = Math.min(intervals - 1, Math.floor((atS - startS) / widthS));
    if (own !== interval) {
      if (row > 0) keep(row - 1);
      interval = own;
      [first, least, largest] = [row, row, row];
    }
    // NaN counts as an extreme.
    if (!(value >= truth[least].value)) least = row;
    if (!(value <= truth[largest].value)) largest = row;
  });
  if (truth.length > 0) keep(truth.length - 1);
  return kept;
}

/** Adds the estimates for the kept ground-truth rows, and the samples behind them. */
function addDependentRows({ truth, beliefs }: NodeSeries, measured: Set<number>) {
  const times = truth.map(({ atS }) => atS);
  const believedTimes = beliefs.map((line) => line.map(({ atS }) => atS));
  const believed = beliefs.map(() => new Set<number>());
  let fresh: readonly number[] = [...measured];
  for (let round = 0; round <= ROUNDS && fresh.length > 0; round++) {
    const isLast = round === ROUNDS; // the last round omits estimates whose sample is not kept
    const sources = new Set<number>();
    beliefs.forEach((line, p) => {
      for (const row of fresh) {
        const held = lastBefore(believedTimes[p], times[row + 1] ?? Number.POSITIVE_INFINITY);
        if (held < 0) continue;
        const source = lastNotAfter(times, line[held].takenS);
        if (measured.has(source) || !isLast) believed[p].add(held);
        if (source >= 0 && !measured.has(source) && !isLast) sources.add(source);
      }
    });
    for (const row of sources) measured.add(row);
    fresh = [...sources];
  }
  return { measured, believed };
}

/** Index of the last ascending time before `atS`, or −1. */
function lastBefore(times: readonly number[], atS: number): number {
  return bisectFirst(-1, times.length, (at) => times[at] >= atS) - 1;
}

/** Index of the last ascending time at or before `atS`, or −1. */
function lastNotAfter(times: readonly number[], atS: number): number {
  return bisectFirst(-1, times.length, (at) => times[at] > atS) - 1;
}
