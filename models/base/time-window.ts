/** A half-open time interval [startUs, endUs) with integer bounds. */
export type TimeWindow = readonly [startUs: number, endUs: number];
