/** Sampling instants of a periodic sensor. */

/** All times are integers. */
export interface PeriodicSampling {
  readonly periodUs: number;
  readonly phaseUs: number;
  readonly durationUs: number;
  /** Maximum length of the series, even if the run continues. */
  readonly maxSamples?: number;
}

/** The timing part of a series. */
export interface PeriodicTimes {
  readonly count: number;
  timeUs(ordinal: number): number;
  countBefore(timeUs: number): number;
}

/** Returns the times phase + k · period that precede the end of the run. */
export function periodicTimes({ periodUs, phaseUs, durationUs, maxSamples }: PeriodicSampling): PeriodicTimes {
  const count = Math.min(periodicInstantsBefore(durationUs, phaseUs, periodUs), maxSamples ?? Infinity);
  return {
    count,
    timeUs: (ordinal) => phaseUs + ordinal * periodUs,
    countBefore: (timeUs) => Math.min(count, periodicInstantsBefore(timeUs, phaseUs, periodUs)),
  };
}

/**
 * Counts the instants phase + k · period before `timeUs`. Computes ⌈(t − phase) / period⌉ via the remainder, since a rounded quotient could
 * miss the last instant of a long run.
 */
export function periodicInstantsBefore(timeUs: number, phaseUs: number, periodUs: number): number {
  const elapsedUs = timeUs - phaseUs;
  if (elapsedUs <= 0) return 0;
  const remainderUs = elapsedUs % periodUs;
  return (elapsedUs - remainderUs) / periodUs + (remainderUs > 0 ? 1 : 0);
}
