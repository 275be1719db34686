/** Ordering and recovery of reading timestamps at a receiver. */

/** Our choice: the skew after a year at 20 ppm. */
const MAX_CLOCK_SKEW_MS = 10 * 60 * 1000;

/**
 * Whether a reading supersedes its origin's newest. If the stored timestamp is in the future, it is bogus and older ones are accepted too.
 * @param newestMs timestamp of the newest reading, Unix ms
 * @param nowUs the receiver's clock
 */
export function isNewerReading(timestampMs: number, newestMs: number, nowUs: number): boolean {
  return timestampMs > newestMs || (timestampMs < newestMs && newestMs > nowUs / 1000 + MAX_CLOCK_SKEW_MS);
}
