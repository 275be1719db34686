/** Time that a message spent waiting at one node. */
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import type { Trace } from "../../../sim/trace/trace.ts";

export interface Wait {
  readonly node: number;
  readonly fromUs: number;
  readonly waitedUs: number;
  /** Destination of the frame, if it waited in the transmit queue. */
  readonly to: number | undefined;
}

/** Arrival event of a frame delayed by a fault. */
const DELAYED_FRAME_EVENT = "late frame";

/**
 * Finds the longest wait in a delivery's cause chain, and the total delay added by faults, µs.
 * @param row the delivery
 * @param fromUs publication time
 */
export function analyzeDelays(trace: Trace, row: number, fromUs: number): { slowest: Wait | undefined; lateUs: number } {
  let slowest: Wait | undefined;
  let lateUs = 0;
  let after = trace.row(row);
  while (after.cause >= 0 && after.timeUs > fromUs) {
    const before = trace.row(after.cause);
    const beganUs = Math.max(before.timeUs, fromUs);
    const waitedUs = after.timeUs - beganUs;
    const [what, then] = [trace.kinds[before.kind]!.name, trace.kinds[after.kind]!.name];
    if (then === DELAYED_FRAME_EVENT) lateUs += waitedUs;
    if (waitedUs > (slowest?.waitedUs ?? 0)) {
      const isHeld = what === FRAME_KINDS.queued && then === FRAME_KINDS.onAir && before.about >= 0;
      slowest = { node: before.node, fromUs: beganUs, waitedUs, to: isHeld ? before.about : undefined };
    }
    after = before;
  }
  return { slowest, lateUs };
}
