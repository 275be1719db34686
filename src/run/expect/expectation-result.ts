/** Outcomes of a scenario's expectations, as plain data stored with the results. */

/** An expectation's outcome for one protocol. */
export interface FoundValue {
  readonly isMet: boolean;
  /** In the expectation's unit. `null` if unknown, with the reason in `why`; in JSON also for infinity. */
  readonly value: number | null;
  readonly why?: string;
  /** Present if the value is the worst-case end of a range, which a lower limit is checked against. */
  readonly isAtWorst?: true;
}

/** An expectation's outcome for a run. */
export interface CheckedExpectation {
  /** As written in the scenario. */
  readonly text: string;
  /** Whether every protocol that it applies to meets it. */
  readonly isMet: boolean;
  readonly limit: number;
  /** Unit of the limit and values: "%", or "" for plain numbers. */
  readonly unit: string;
  readonly protocols: { readonly [name: string]: FoundValue };
}
