/** Ordering and recovery of reading timestamps at a receiver. */
import { US_PER_MS } from "../../../models/base/units.ts";
import type { Host } from "../../host.ts";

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

/**
 * Timestamp for a reading received without one, ms: from the publication history if available, else now. A value that the history lacks
 * gets `afterMs`.
 * @param afterMs timestamp of the origin's newest reading
 * @param lost the origin's messages since then that are known to be lost
 */
export function recoverTimestamp(host: Host, origin: string, value: number, afterMs: number, lost?: number): number {
  if (host.stampOf === undefined) return Math.max(afterMs + 1, Math.floor(host.clockUs() / US_PER_MS));
  return host.stampOf(origin, value, afterMs, lost) ?? afterMs;
}
