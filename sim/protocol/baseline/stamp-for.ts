/** When a reading is from whose message does not say so. */
import { US_PER_MS } from "../../base/units.ts";
import type { Host } from "../../host.ts";

/**
 * Timestamp for a reading received without one, ms: from the publication history if available, else now. A value not published since
 * `afterMs` is a duplicate and gets `afterMs`.
 * @param afterMs timestamp of the origin's newest reading
 */
export function recoverTimestamp(host: Host, origin: string, value: number, afterMs: number): number {
  if (host.stampOf === undefined) return Math.max(afterMs + 1, Math.floor(host.clockUs() / US_PER_MS));
  return host.stampOf(origin, value, afterMs) ?? afterMs;
}
