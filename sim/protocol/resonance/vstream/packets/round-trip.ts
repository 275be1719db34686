/** RTT estimation and loss timers: RFC 9002, 5.3, 6.1.2 and 6.2.1. TCP with RACK is similar (RFC 8985). */

/** kInitialRtt. */
const INITIAL_RTT_US = 333_000;
/** kTimeThreshold. */
const TIME_THRESHOLD = 9 / 8;
/** kGranularity. */
const GRANULARITY_US = 1000;
/** RFC 9000, clause 18.2: the default of max_ack_delay. */
export const MAX_ACK_DELAY_US = 25_000;
/** RFC 6298, clause 2.5: an upper bound of the timeout. */
const TIMEOUT_MAX_US = 60_000_000;

export type RoundTrip = { readonly latestUs: number; readonly smoothedUs: number; readonly variationUs: number };

export const INITIAL_ROUND_TRIP: RoundTrip = { latestUs: 0, smoothedUs: INITIAL_RTT_US, variationUs: INITIAL_RTT_US / 2 };

export function updateRoundTrip({ latestUs, smoothedUs, variationUs }: RoundTrip, roundTripUs: number): RoundTrip {
  if (latestUs === 0) return { latestUs: roundTripUs, smoothedUs: roundTripUs, variationUs: roundTripUs / 2 };
  return {
    latestUs: roundTripUs,
    smoothedUs: (7 * smoothedUs + roundTripUs) / 8,
    variationUs: (3 * variationUs + Math.abs(smoothedUs - roundTripUs)) / 4,
  };
}

/** Time threshold after which a packet is declared lost if a later one was acknowledged. */
export function lossDelayUs({ latestUs, smoothedUs }: RoundTrip): number {
  return Math.ceil(Math.max(GRANULARITY_US, TIME_THRESHOLD * Math.max(latestUs, smoothedUs)));
}

/**
 * Probe timeout (PTO), counted from the last packet sent.
 * @param times consecutive timeouts so far
 */
export function probeTimeoutUs({ smoothedUs, variationUs }: RoundTrip, times: number): number {
  let timeout = smoothedUs + Math.max(GRANULARITY_US, 4 * variationUs) + MAX_ACK_DELAY_US;
  for (let n = 0; n < times && timeout < TIMEOUT_MAX_US; n++) timeout *= 2;
  return Math.ceil(Math.min(TIMEOUT_MAX_US, timeout));
}
