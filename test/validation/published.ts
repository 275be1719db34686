/** Values that others published, and how each is computed here. */

/**
 * What agreement means: `exact` values follow from a published formula, format or program, and every printed digit should
 * agree; `fitted` ones have set constants of the model, so that they test its form only; `measured` ones were obtained by
 * measurement or by a more detailed simulation, and set nothing; `calculated` ones were reckoned by hand, mostly by who sells or built
 * the node, so that agreement shows the same arithmetic; `restated` ones were measured, but ours only reads a constant back or mostly
 * repeats a fitted row. Only `measured` rows are predictions.
 */
export type Kind = "exact" | "fitted" | "restated" | "measured" | "calculated";

/** What was simulated for a row, by its names in a scenario. A tag is left out where the row does not depend on it. */
export interface Tags {
  readonly radio?: string;
  readonly board?: string;
  readonly protocol?: string;
}

/** A figure that results print, or a whole node's mean `current` or a cluster's `tokenTime`, which are inverse to one. */
export type Outcome = "lifetime" | "current" | "latency" | "delivery" | "tokenRate" | "tokenTime";

/** The lifetimes that a result prints for a node, beside the measured one. */
export interface LifetimeRange {
  readonly worstDays: number;
  readonly nominalDays: number;
  /** For a measured current: on the scenario's battery. */
  readonly measuredDays: number;
  /** For a measured current: on the worst-case cell. */
  readonly measuredOnWorstCellDays: number;
}

export interface PublishedRow {
  /** What the value is of; unique in its model. */
  readonly row: string;
  /** As printed in the source: the last digit says how exact it is. */
  readonly published: string;
  readonly unit: string;
  /** Author, title, table and year, so that a reader finds it. */
  readonly source: string;
  readonly kind: Kind;
  /** Computes the value with today's models. */
  readonly ours: () => number;
  /**
   * How far ours may be off, in the value's unit, where the row has a bound of its own or ours has a sampling error. Left out: half of
   * the last digit printed for exact values, and a common share for others.
   */
  readonly within?: number;
  /** Why ours differs, where that is known. */
  readonly reason?: string;
  /** They add to those of the model. */
  readonly tags?: Tags;
  /** Set if the value is a whole outcome. Results then quote the error of a prediction; give it once for each measurement. */
  readonly outcome?: Outcome | undefined;
  /** For a whole node on a battery. */
  readonly range?: () => LifetimeRange;
  /** The same source has set a constant of either end of the range, which it therefore cannot test. */
  readonly setsRange?: true;
}

/** Makes the rows that have one source and one unit. */
export function cited(source: string, unit: string) {
  return (row: string, published: string, kind: Kind, ours: () => number, reason?: string): PublishedRow => {
    return { row, published, unit, source, kind, ours, ...(reason !== undefined && { reason }) };
  };
}

/** Like {@link cited}, for rows whose value is computed by `currentRow` or `lifetimeRow`. */
export function citedNode(source: string, unit: string) {
  return (row: string, published: string, kind: Kind, reason?: string): Omit<PublishedRow, "ours"> => {
    return { row, published, unit, source, kind, ...(reason !== undefined && { reason }) };
  };
}

/** The rows of one model. */
export interface PublishedModel {
  /** By which the command asks for it. */
  readonly name: string;
  readonly title: string;
  /** What is compared, and under which settings: sentences. */
  readonly about: string;
  /** Makes ready what rows have to wait for, before any of them is computed. */
  readonly prepare?: () => Promise<void>;
  /** Why rows are left out, such as data that is absent: a sentence for stderr. */
  readonly skipped?: string | undefined;
  /** The tags of all its rows. */
  readonly tags?: Tags;
  readonly rows: readonly PublishedRow[];
}

/** A value that several rows share, computed when the first of them asks. */
export function once<T>(compute: () => T): () => T {
  let made: { readonly value: T } | undefined;
  return () => {
    made ??= { value: compute() };
    return made.value;
  };
}
