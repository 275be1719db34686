/** A half-open time interval [startUs, endUs) with integer bounds. */
export type Window = readonly [startUs: number, endUs: number];
