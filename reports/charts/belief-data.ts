/** What the chart of truth and beliefs holds: lines and events of every node to choose from, column by column. */
import type { RunTables } from "../../src/experiment/tables/description.ts";
import { orZero, roundSignificant, groupRowIndices, type TimeUnit } from "./values.ts";

/** Maximum number of events marked. */
const EVENTS_MAX = 2_000;
/** One extra digit, because the time axis can be zoomed. */
const TIME_DIGITS = 5;

/** Sorts node-2 before node-10. */
const BY_NAME = new Intl.Collator("en", { numeric: true });

/** A protocol's estimate, or the ground truth if `protocol` is omitted. */
export interface StepLine {
  readonly protocol?: string;
  readonly node: string;
  readonly t: readonly (number | null)[];
  readonly value: readonly (number | null)[];
}

/** Events of one node. */
export interface EventSpans {
  readonly node: string;
  readonly start: readonly (number | null)[];
  readonly end: readonly (number | null)[];
}

/** Events of one node that one protocol missed. */
export interface MissedEventSpans extends EventSpans {
  readonly protocol: string;
}

export interface EstimateData {
  readonly nodes: readonly string[];
  readonly truth: readonly StepLine[];
  readonly beliefs: readonly StepLine[];
  readonly events: readonly EventSpans[];
  readonly missed: readonly MissedEventSpans[];
  /** Whether events were left out. */
  readonly isCut: boolean;
}

/** Extracts ground truth and estimates from the tables, which are downsampled for long runs. */
export function buildEstimateData(tables: RunTables, durationS: number, time: TimeUnit): EstimateData {
  const { truth, beliefs } = tables;
  const estimatedNodes = new Set(beliefs.node);
  const steps = (table: RunTables["truth"] | RunTables["beliefs"], rows: readonly number[]) => {
    const t = [...rows.map((row) => table.atS[row]!), durationS].map((at) => roundSignificant(at / time.seconds, TIME_DIGITS));
    const value = rows.map((row) => roundSignificant(table.value[row]));
    return { t, value: [...value, value.at(-1) ?? null] };
  };
  const measured = groupRowIndices(truth.node);
  const estimated = groupRowIndices(beliefs.node.map((node, row) => protocolNodeKey(beliefs.protocol[row]!, node)));
  return {
    // A sink has no estimate of itself.
    nodes: [...measured.keys()].filter((node) => estimatedNodes.has(node)).toSorted(BY_NAME.compare),
    truth: [...measured].map(([node, rows]) => ({ node, ...steps(truth, rows) })),
    beliefs: [...estimated.values()].map((rows) => ({
      protocol: beliefs.protocol[rows[0]!]!,
      node: beliefs.node[rows[0]!]!,
      ...steps(beliefs, rows),
    })),
    ...groupEvents(tables.events, time),
  };
}

function groupEvents(events: RunTables["events"], time: TimeUnit) {
  const at = (column: Float64Array) => (row: number) => roundSignificant(column[row]! / time.seconds, TIME_DIGITS);
  const spans = (rows: readonly number[]) => ({
    start: rows.map(at(events.startS)),
    end: rows.map(at(events.endS)),
  });
  const all = events.node.map((_, row) => row);
  const alike = Map.groupBy(all, (row) => JSON.stringify([events.node[row], events.startS[row], events.endS[row]]));
  const once = Array.from(alike.values(), (rows) => rows[0]!);
  const missed = all.filter((row) => orZero(events.detected[row]) === 0);
  const grouped = (rows: readonly number[], key: (row: number) => string) => [
    ...Map.groupBy(rows.slice(0, EVENTS_MAX), key).values(),
  ];
  return {
    events: grouped(once, (row) => events.node[row]!).map((rows) => ({ node: events.node[rows[0]!]!, ...spans(rows) })),
    missed: grouped(missed, (row) => protocolNodeKey(events.protocol[row]!, events.node[row]!)).map((rows) => ({
      protocol: events.protocol[rows[0]!]!,
      node: events.node[rows[0]!]!,
      ...spans(rows),
    })),
    isCut: once.length > EVENTS_MAX || missed.length > EVENTS_MAX,
  };
}

function protocolNodeKey(protocol: string, node: string): string {
  return JSON.stringify([protocol, node]);
}
