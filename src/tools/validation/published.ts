/** Values that others published, and how each is computed here. */

/**
 * What agreement means for each kind of row. `exact`: follows from a published formula, format or program, so every printed digit
 * should agree. `fitted`: was used to fit the model's constants, so it tests only the model's form. `measured`: comes from a
 * measurement or a more detailed simulation, and was not used for fitting. `calculated`: was worked out by hand, usually by the
 * node's vendor or builder, so agreement only confirms the arithmetic. `restated`: was measured, but our value only reads back a
 * constant or largely repeats a fitted row. `control`: repeats a prediction with the measured hardware's own figures, to test the
 * cause of a miss. Only `measured` rows are predictions.
 */
export type Kind = "exact" | "fitted" | "restated" | "measured" | "calculated" | "control";

/** What was simulated for a row, by scenario names. A tag is omitted if the row does not depend on it. */
export interface Tags {
  readonly radio?: string;
  readonly board?: string;
  readonly protocol?: string;
  /** The MAC mode of the battery-powered nodes, on a radio that has several. */
  readonly listening?: string;
  /** The chip that was measured, if no board of the catalogue has it. */
  readonly chip?: string;
}

/** A figure that results print, or a whole node's mean `current` or a cluster's `tokenTime`, which are inverse to one. */
export type Outcome = "lifetime" | "current" | "latency" | "delivery" | "tokenRate" | "tokenTime" | "dutyCycle";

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
  /** The name of the quantity; unique within its model. */
  readonly row: string;
  /** As printed in the source; the last digit gives its precision. */
  readonly published: string;
  readonly unit: string;
  /** Author, title, table and year, so that a reader finds it. */
  readonly source: string;
  readonly kind: Kind;
  /** Computes the value with today's models. */
  readonly ours: () => number;
  /**
   * Tolerance in the value's unit, if the row has its own bound or our value has a sampling error. Default: half of
   * the last printed digit for exact values, and a common relative error for the others.
   */
  readonly within?: number;
  /** Why ours differs, where that is known. */
  readonly reason?: string;
  /** Added to the model's tags. */
  readonly tags?: Tags;
  /** Set if the value is a whole outcome. Results then quote the error of a prediction; give it once for each measurement. */
  readonly outcome?: Outcome | undefined;
  /** The name of the row that this one repeats with the node's published loads. */
  readonly loads?: string;
  /** For a whole node on a battery. */
  readonly range?: () => LifetimeRange;
  /** Set if a constant of either end of the range came from the same source, which therefore cannot test the range. */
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
  /** Its name for `--model`. */
  readonly name: string;
  readonly title: string;
  /** What is compared, and under which settings: sentences. */
  readonly about: string;
  /** Asynchronous set-up, run before any row is computed. */
  readonly prepare?: () => Promise<void>;
  /** Why rows are left out, such as data that is absent: a sentence for stderr. */
  readonly skipped?: string | undefined;
  /** The tags of all its rows. */
  readonly tags?: Tags;
  readonly rows: readonly PublishedRow[];
}

/** Memoises a value that several rows share. */
export function once<T>(compute: () => T): () => T {
  let made: { readonly value: T } | undefined;
  return () => {
    made ??= { value: compute() };
    return made.value;
  };
}
