/** Splits a delivered message's latency into the waits along its chain of causes. */
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { NO_ROW, type Trace } from "../../../sim/trace/trace.ts";
import { BROADCAST } from "./message-journeys.ts";

/** The time between a trace row and its cause. */
export interface Wait {
  /** `queue` includes waking the radio or receiver, channel access and link retries; `event` is a timer, a sample or computation. */
  readonly kind: "fault" | "queue" | "air" | "event";
  readonly node: number;
  /** When its cause happened, and when the message began to wait for it. */
  readonly causedUs: number;
  readonly fromUs: number;
  readonly waitedUs: number;
  /** The row that ended it. */
  readonly row: number;
  /** Destination of the frame, if it waited in the transmit queue. */
  readonly to: number | undefined;
}

/** Walks back from a delivery to the time of publication. The waits are in time order and add up to the difference. */
export function findWaits(trace: Trace, deliveryRow: number, publishedUs: number): readonly Wait[] {
  const waits: Wait[] = [];
  for (let row = deliveryRow; row !== NO_ROW && trace.row(row).timeUs > publishedUs; row = trace.causeOf(row)) {
    const effect = trace.row(row);
    const cause = effect.cause === NO_ROW ? { ...effect, timeUs: publishedUs } : trace.row(effect.cause);
    const fromUs = Math.max(cause.timeUs, publishedUs);
    const [before, after] = [trace.kinds[cause.kind]!.name, trace.kinds[effect.kind]!.name];
    const isTimer = trace.kinds[effect.kind]!.group === "event" && trace.labelOf(row) !== undefined;
    const isOnAir = !isTimer && (before === FRAME_KINDS.onAir || before === FRAME_KINDS.copies);
    const frameKind = before === FRAME_KINDS.queued ? "queue" : isOnAir ? "air" : "event";
    const kind = after === "late frame" ? "fault" : frameKind;
    const to = kind === "queue" && cause.about !== BROADCAST ? cause.about : undefined;
    const waitedUs = effect.timeUs - fromUs;
    if (waitedUs > 0) waits.push({ kind, node: cause.node, causedUs: cause.timeUs, fromUs, waitedUs, row, to });
  }
  return waits.reverse();
}
