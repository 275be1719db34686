/** Types for declaring a metric once; its type, value, table rows, columns and documentation are derived from that. */
import type {
  ByLayer,
  ChannelLoadShares,
  EnergyByState,
  Life,
  OnAir,
  Quantiles,
  TimeQuantiles,
} from "./metric-types.ts";

export interface MetricValueTypes {
  readonly number: number;
  /** Counters whose names arise at run time. */
  readonly counts: { readonly [name: string]: number };
  readonly quantiles: Quantiles;
  readonly timeQuantiles: TimeQuantiles;
  readonly byLayer: ByLayer;
  readonly energyByState: EnergyByState;
  readonly life: Life;
  readonly load: ChannelLoadShares;
  readonly onAir: OnAir;
}

/** A metric's metadata, without its computation. */
export interface MetricDescription {
  readonly type: keyof MetricValueTypes;
  /** Absent for counts and shares. */
  readonly unit?: "B" | "J" | "s" | "d" | "µs";
  /** Its definition, in Markdown. */
  readonly doc: string;
  /** Whether the value may be `null`. */
  readonly isOptional?: true;
  /** Rows in the results table; default: none. */
  readonly rows?: readonly MetricRow[];
}

/** A row of the results table. */
export interface MetricRow {
  readonly label: string;
  /** Component to show, e.g. "p50". */
  readonly at?: string;
  readonly as: MetricFormat;
  /** Shows the number as a share of this metric. */
  readonly per?: string;
  /** Unit label; default: the metric's unit, or "%". */
  readonly unit?: string;
}

/**
 * Number format. A `count` is compared between protocols, a `size` (of the network) is not, and `events` only if there are enough. A `time`
 * or `energy` is scaled to a suitable unit; a `number` is not.
 */
export type MetricFormat = "count" | "size" | "events" | "percent" | "number" | "time" | "energy";

/** A metric's metadata and `of`, the function that computes its value. */
export type MetricDeclaration<Seen> = {
  [type in keyof MetricValueTypes]: Omit<MetricDescription, "type" | "isOptional"> & { readonly type: type } & (
      | { readonly isOptional?: never; readonly of: (input: Seen) => MetricValueTypes[type] }
      | { readonly isOptional: true; readonly of: (input: Seen) => MetricValueTypes[type] | null }
    );
}[keyof MetricValueTypes];

/** A group of related metrics, in result order. */
export interface MetricDeclarations<Seen> {
  readonly [name: string]: MetricDeclaration<Seen>;
}

/** The values of declared metrics. */
export type MetricsOf<Group extends { readonly [name: string]: MetricDescription }> = {
  readonly [name in keyof Group]:
    | MetricValueTypes[Group[name]["type"]]
    | (Group[name] extends { readonly isOptional: true } ? null : never);
};

/** Computes the metrics of a group. */
export function computeMetricGroup<Seen, Group extends MetricDeclarations<Seen>>(
  group: Group,
  input: Seen,
): MetricsOf<Group> {
  return Object.fromEntries(Object.entries(group).map(([name, { of }]) => [name, of(input)])) as MetricsOf<Group>;
}
