/** The metrics that a run's table of nodes has for each node. */

import { sumOf } from "../../../models/base/sums.ts";
import { describeMetric, LIFETIME, MEAN_CURRENT } from "../../run/metrics/registry.ts";
import type { Table } from "../../run/tables/table-schemas.ts";
import { PlotError, resolveMetric } from "./layout.ts";

type Nodes = Table<"nodes">;
type NumericColumn = Exclude<keyof Nodes, "protocol" | "node" | "parent">;

interface NodeMetric {
  /** The columns whose sum it is. */
  readonly parts: readonly NumericColumn[];
  /** The denominator of a share. */
  readonly per?: NumericColumn;
}

const STATES = ["sleep", "cpu", "transmit", "receive", "idleListening", "parts"] as const;
const ENERGIES = STATES.map((state) => `${state}J` as const);
const COUNTS = [
  ...["samples", "transmissions", "deliveries", "expectedDeliveries", "framesOnAir", "bytesOnAir", "airtimeS"],
  ...["events", "missedEvents", "falseAlarms"],
] as const;

const NODE_METRICS = new Map<string, NodeMetric>([
  ["deliveryRatio", { parts: ["deliveries"], per: "expectedDeliveries" }],
  ["settledDeliveryRatio", { parts: ["settledDeliveryRatio"] }],
  [LIFETIME, { parts: ["lifeDays"] }],
  [MEAN_CURRENT, { parts: ["meanCurrentA"] }],
  ["energyJ", { parts: ENERGIES }],
  ["energyWithoutIdleListeningJ", { parts: ENERGIES.filter((column) => column !== "idleListeningJ") }],
  ...STATES.map((state, i) => [`energyByStateJ.${state}`, { parts: [ENERGIES[i]] }] as const),
  ...COUNTS.map((column) => [column, { parts: [column] }] as const),
]);

/** The columns of a table without `--metric`. */
const MAIN_METRICS = ["deliveryRatio", LIFETIME, "energyJ", "transmissions", "framesOnAir", MEAN_CURRENT];

/** Whether the table of nodes has a metric. */
export const isNodeMetric = (metric: string): boolean => NODE_METRICS.has(resolveMetric(metric));

/**
 * The path of the requested metric, or else those of the main ones.
 * @throws {PlotError} if nodes have no value of it
 */
export function resolveNodeMetrics(metric: string | undefined, by: string): readonly string[] {
  if (metric === undefined) return MAIN_METRICS;
  const path = resolveMetric(metric);
  if (NODE_METRICS.has(path)) return [path];
  const labels = [...NODE_METRICS.keys()].map((path) => describeMetric(path).label).join(", ");
  throw new PlotError(`--by ${by} reads the table of nodes, which lacks ${metric}: choose one of ${labels}.`);
}

/** A metric over some nodes. */
export interface NodeSummary {
  /** A share is pooled. */
  readonly mean: number;
  readonly min: number;
  readonly max: number;
  /** The number of nodes that have a value. */
  readonly n: number;
}

/** Summarises a metric over rows of the table; `undefined` if none has a value. */
export function summariseNodes(nodes: Nodes, rows: readonly number[], metric: string): NodeSummary | undefined {
  const { parts, per } = NODE_METRICS.get(metric)!;
  const terms = rows.flatMap((row) => {
    const known = parts.map((column) => nodes[column][row]).filter(Number.isFinite);
    const weight = per === undefined ? 1 : nodes[per][row];
    return known.length > 0 && weight > 0 ? { total: sumOf(known), weight } : [];
  });
  if (terms.length === 0) return undefined;
  const values = terms.map(({ total, weight }) => total / weight).sort((a, b) => a - b);
  const mean = sumOf(terms.map(({ total }) => total)) / sumOf(terms.map(({ weight }) => weight));
  return { mean, min: values[0], max: values.at(-1)!, n: values.length };
}
