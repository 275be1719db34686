/** Values that others published, and how each is computed here. */

/**
 * What agreement means: `exact` values follow from a published formula, format or program, and every printed digit should
 * agree; `fitted` ones have set constants of the model, so that they test its form only; `measured` ones were obtained by
 * measurement or by a more detailed simulation, and set nothing; `calculated` ones were reckoned by hand, mostly by who sells or built
 * the node, so that agreement shows the same arithmetic.
 */
export type Kind = "exact" | "fitted" | "measured" | "calculated";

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
   * How far an exact value may be off, in its unit, where the source says so or where ours is a simulation, which has a
   * sampling error; left out: half of the last digit printed.
   */
  readonly within?: number;
  /** Why ours differs, where that is known. */
  readonly reason?: string;
}

/** Makes the rows that have one source and one unit. */
export function cited(source: string, unit: string) {
  return (row: string, published: string, kind: Kind, ours: () => number, reason?: string): PublishedRow => {
    return { row, published, unit, source, kind, ours, ...(reason !== undefined && { reason }) };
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
