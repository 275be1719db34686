/** What a sensor does between the rows of a log without a period. Only the log's owner knows that. */

/** The answers, with what each does. */
export const BETWEEN_ROWS_ANSWERS = {
  held: "each value holds until the next row, as in a log of changes",
  missing: "readings are missing there, so no error or alarm is measured",
} as const;

export type BetweenRowsAnswer = keyof typeof BETWEEN_ROWS_ANSWERS;
