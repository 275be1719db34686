/** Splits a delivered message's latency into the waits along its chain of causes. */
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { NO_ROW, type Trace } from "../../../sim/trace/trace.ts";
import { BROADCAST, RULE_ENTRIES } from "./message-journeys.ts";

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
  const { about: message } = trace.row(deliveryRow);
  for (let row = deliveryRow, causeRow: number; row !== NO_ROW && trace.row(row).timeUs > publishedUs; row = causeRow) {
    const effect = trace.row(row);
    causeRow = findRuleEntry(trace, row, message, publishedUs) ?? effect.cause;
    const cause = causeRow === NO_ROW ? { ...effect, timeUs: publishedUs } : trace.row(causeRow);
    const fromUs = Math.max(cause.timeUs, publishedUs);
    const before = trace.kinds[cause.kind].name;
    const after = trace.kinds[effect.kind].name;
    const isTimer = trace.kinds[effect.kind].group === "event" && trace.labelOf(row) !== undefined;
    const isOnAir = !isTimer && (before === FRAME_KINDS.onAir || before === FRAME_KINDS.copies);
    const frameKind = before === FRAME_KINDS.queued ? "queue" : isOnAir ? "air" : "event";
    const kind = after === "late frame" ? "fault" : frameKind;
    const to = kind === "queue" && cause.about !== BROADCAST ? cause.about : undefined;
    const waitedUs = effect.timeUs - fromUs;
    if (waitedUs > 0) waits.push({ kind, node: cause.node, causedUs: cause.timeUs, fromUs, waitedUs, row, to });
  }
  return waits.reverse();
}

/** For a row in which a rule passes the message on, the one in which the rule got it. Its timer may have been set for another message. */
function findRuleEntry(trace: Trace, row: number, message: number, publishedUs: number): number | undefined {
  const { node, kind, about } = trace.row(row);
  const entryKind = RULE_ENTRIES.get(trace.kinds[kind].name);
  if (entryKind === undefined || about !== message) return undefined;
  for (let earlier = row - 1, first = trace.firstFrom(publishedUs); earlier >= first; earlier--) {
    const entry = trace.row(earlier);
    if (entry.node === node && entry.about === message && trace.kinds[entry.kind].name === entryKind) return earlier;
  }
  return undefined;
}
