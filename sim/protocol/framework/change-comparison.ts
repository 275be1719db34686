/** Lets observers of a run see why a sample was reported or suppressed. */

/** A sample's change (`found`), and the threshold (`limit`) that it must exceed to be reported. */
export interface Comparison {
  readonly found: number;
  readonly limit: number;
}

/** A node that reports by exception. */
export interface Comparing {
  /** Compares a sample with the last one reported; `undefined` if that is not the criterion. Pure. */
  compare(value: number, label: number): Comparison | undefined;
}
