/** The range of recorded values. */

export interface ValueRange {
  readonly min: number;
  readonly max: number;
}

/** Returns the minimum and maximum over all recordings. */
export function findValueRange(recordings: readonly Float64Array[]): ValueRange {
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  for (const values of recordings) {
    for (const value of values) {
      if (value < min) min = value;
      if (value > max) max = value;
    }
  }
  return { min, max };
}
