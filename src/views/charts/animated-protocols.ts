/** The protocols on which a page's animation opens. */

import { isInference } from "../../study/candidates.ts";
import type { ArmSummary } from "../protocols/arm-summary.ts";

/**
 * Picks the leader and its strongest rival. A language model on a single machine sends nothing to animate, so there it picks the best
 * distributed protocol and, for comparison, the best single machine or else the runner-up.
 * @param ranked in the order of the conclusion
 */
export function pickAnimatedProtocols(ranked: readonly ArmSummary[]): readonly string[] {
  const isDistributed = ({ arm }: ArmSummary) =>
    isInference(arm) && arm.worlds.some((run) => (run?.bytesOnAir ?? 0) > 0);
  const preferred = [ranked.find(isDistributed), ranked.find((summary) => !isDistributed(summary)), ...ranked];
  return [...new Set(preferred.flatMap((summary) => summary?.arm.protocol ?? []))].slice(0, 2);
}
