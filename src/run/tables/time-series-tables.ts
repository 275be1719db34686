/** Time series of ground truth and estimates for selected nodes, downsampled for plotting. */

import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { EstimateRow, Evaluation, StepRow } from "../evaluation/evaluation-result.ts";
import { bisectFirst } from "../statistics/bisect.ts";
import { TableBuilder } from "./table-builder.ts";
import type { RunTables } from "./table-schemas.ts";

// Downsampling of a node's ground truth and estimates that preserves the apparent delays.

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
 * @param maxRows total row budget; may be exceeded if it is only a few rows per series
 */
export function downsampleSeries(series: NodeSeries, maxRows: number): NodeSeries {
  const { truth, beliefs } = series;
  if (beliefs.reduce((sum, { length }) => sum + length, truth.length) <= maxRows) return series;
  for (let share = maxRows / (beliefs.length + 1); ; share *= SHRINK_FACTOR) {
    const intervals = Math.max(1, Math.floor(share / ROWS_PER_INTERVAL));
    const kept = addDependentRows(series, selectM4Rows(truth, intervals));
    const rows = kept.estimateRows.reduce((sum, { size }) => sum + size, kept.truthRows.size);
    if (rows > maxRows && intervals > 1) continue;
    return {
      truth: truth.filter((_, i) => kept.truthRows.has(i)),
      beliefs: beliefs.map((line, p) => line.filter((_, i) => kept.estimateRows[p].has(i))),
    };
  }
}

function selectM4Rows(truth: readonly StepRow[], intervals: number): Set<number> {
  const kept = new Set<number>();
  const startS = truth.at(0)?.atS ?? 0;
  const widthS = ((truth.at(-1)?.atS ?? 0) - startS) / intervals;
  let interval = -1;
  let first = 0;
  let minRow = 0;
  let maxRow = 0;
  const keep = (last: number) => {
    for (const row of [first, minRow, maxRow, last]) kept.add(row);
  };
  truth.forEach(({ atS, value }, row) => {
    const bucket = Math.min(intervals - 1, Math.floor((atS - startS) / widthS));
    if (bucket !== interval) {
      if (row > 0) keep(row - 1);
      interval = bucket;
      [first, minRow, maxRow] = [row, row, row];
    }
    // NaN counts as an extreme.
    if (!(value >= truth[minRow].value)) minRow = row;
    if (!(value <= truth[maxRow].value)) maxRow = row;
  });
  if (truth.length > 0) keep(truth.length - 1);
  return kept;
}

/** Adds the estimates for the kept ground-truth rows, and the samples behind them. */
function addDependentRows({ truth, beliefs }: NodeSeries, truthRows: Set<number>) {
  const times = truth.map(({ atS }) => atS);
  const estimateTimes = beliefs.map((line) => line.map(({ atS }) => atS));
  const estimateRows = beliefs.map(() => new Set<number>());
  let fresh: readonly number[] = [...truthRows];
  for (let round = 0; round <= ROUNDS && fresh.length > 0; round++) {
    const isLast = round === ROUNDS; // the last round omits estimates whose sample is not kept
    const sources = new Set<number>();
    beliefs.forEach((line, p) => {
      for (const row of fresh) {
        const held = lastBefore(estimateTimes[p], times[row + 1] ?? Number.POSITIVE_INFINITY);
        if (held < 0) continue;
        const source = lastNotAfter(times, line[held].takenS);
        if (truthRows.has(source) || !isLast) estimateRows[p].add(held);
        if (source >= 0 && !truthRows.has(source) && !isLast) sources.add(source);
      }
    });
    for (const row of sources) truthRows.add(row);
    fresh = [...sources];
  }
  return { truthRows, estimateRows };
}

/** Index of the last ascending time before `atS`, or −1. */
function lastBefore(times: readonly number[], atS: number): number {
  return bisectFirst(-1, times.length, (at) => times[at] >= atS) - 1;
}

/** Index of the last ascending time at or before `atS`, or −1. */
function lastNotAfter(times: readonly number[], atS: number): number {
  return bisectFirst(-1, times.length, (at) => times[at] > atS) - 1;
}

/** Maximum nodes shown, and how many of them are selected by missed events. */
const NODES_MAX = 12;
const MOST_MISSED_MAX = 8;
/** Page limits: total rows of each quantity's ground truth and estimates, and events per node. */
const ROWS_TOTAL_MAX = 15_000;
const EVENTS_MAX = 4000;

export interface ProtocolEvaluation {
  readonly protocol: string;
  readonly evaluation: Pick<Evaluation, "missedEvents" | "trace">;
  /** Those that an answer may name: the first to die, and the one with the slowest alarm. */
  readonly namedNodes?: readonly string[] | undefined;
}

/** Builds the tables, with the same nodes for every protocol. */
export function buildTimeSeriesTables(
  nodes: readonly NodeSpec[],
  evaluations: readonly ProtocolEvaluation[],
  otherSensors: readonly { readonly name: string }[] = [],
): Pick<RunTables, "truth" | "beliefs" | "events"> {
  const truth = new TableBuilder("truth");
  const beliefs = new TableBuilder("beliefs");
  const events = new TableBuilder("events");
  const chosen = selectPlottedNodes(
    nodes.flatMap(({ sensor }, node) => (sensor === undefined ? [] : [node])),
    evaluations.map(({ evaluation }) => evaluation.missedEvents),
    evaluations.flatMap(({ namedNodes = [] }) =>
      namedNodes.map((named) => nodes.findIndex(({ name }) => name === named)),
    ),
  );
  const rows = Math.floor(ROWS_TOTAL_MAX / Math.max(1, chosen.length));
  const quantities = ["", ...otherSensors.map(({ name }) => name)];
  for (const [index, quantity] of quantities.entries())
    for (const plotted of chosen) {
      const { name } = nodes[plotted];
      const traces = evaluations.map(({ evaluation }) => evaluation.trace([plotted], EVENTS_MAX, index));
      const series = { truth: traces.at(0)?.truth ?? [], beliefs: traces.map((trace) => trace.beliefs) };
      const sampled = downsampleSeries(series, rows);
      for (const { atS, value } of sampled.truth) truth.push({ node: name, atS, value, quantity });
      evaluations.forEach(({ protocol }, i) => {
        for (const { atS, value, takenS } of sampled.beliefs[i])
          beliefs.push({ protocol, node: name, atS, value, takenS, quantity });
        for (const { startS, endS, isDetected, delayS } of traces[i].events)
          events.push({ protocol, node: name, startS, endS, detected: isDetected, delayS, quantity });
      });
    }
  return { truth: truth.table(), beliefs: beliefs.table(), events: events.table() };
}

/**
 * Selects up to twelve sensing nodes: those with most missed events over all protocols, then the named ones, then evenly spaced ones.
 * Returns them ascending.
 * @param missed missed events per protocol and node; NaN if undefined
 */
export function selectPlottedNodes(
  sensing: readonly number[],
  missed: readonly Float64Array[],
  named: readonly number[] = [],
): readonly number[] {
  const missedOf = (node: number) =>
    missed.reduce((sum, counts) => (Number.isNaN(counts[node]) ? sum : sum + counts[node]), 0);
  const withMisses = sensing.map((node) => ({ node, missed: missedOf(node) })).filter(({ missed }) => missed > 0);
  withMisses.sort((a, b) => b.missed - a.missed || a.node - b.node);
  const chosen = new Set(withMisses.slice(0, MOST_MISSED_MAX).map(({ node }) => node));
  for (const node of named) if (chosen.size < NODES_MAX && sensing.includes(node)) chosen.add(node);
  const others = sensing.filter((node) => !chosen.has(node));
  const room = Math.min(others.length, NODES_MAX - chosen.size);
  for (let i = 0; i < room; i++) chosen.add(others[Math.floor((i * others.length) / room)]);
  return [...chosen].sort((a, b) => a - b);
}
