/** Formats trace rows as sentences. */

import { formatCountOf } from "../../../models/base/number-format.ts";
import { quotedText } from "../../../models/base/text-table.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { isFaultRow } from "../../../sim/faults/fault-events.ts";
import { NO_SAMPLE } from "../../../sim/host.ts";
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { NODE_KINDS } from "../../../sim/trace/message-trace.ts";
import { messageName } from "../message-name.ts";
import type { StoredTrace } from "./read-trace.ts";

/** Returns the text of a non-numeric sample. */
type SampleText = (node: string, ordinal: number) => string;

/** One row: "12.345678 s  node-7: hears a frame of node-5". */
export function formatTraceRow(trace: StoredTrace, row: number, sampleText?: SampleText): string {
  const isPublished = trace.group[row] === "message" && trace.kind[row] === NODE_KINDS.published;
  const words =
    isPublished && sampleText && trace.a[row] !== NO_SAMPLE
      ? `, ${quotedText(sampleText(trace.node[row], trace.a[row]))}`
      : "";
  return `${(trace.timeUs[row] / US_PER_S).toFixed(6)} s  ${trace.node[row]}: ${describeRow(trace, row)}${words}`;
}

function describeRow(trace: StoredTrace, row: number): string {
  const { [row]: kind } = trace.kind;
  const { [row]: label } = trace.label;
  switch (trace.group[row]) {
    case "frame":
      return describeFrameRow(trace, row, kind) + (label === null ? "" : `: ${label}`);
    case "message":
      return describeMessageRow(trace, row, kind);
    case "node":
      if (isFaultRow(kind)) return `a ${kind}`;
      if (label !== null) return `logs: ${label}`;
      return kind === NODE_KINDS.booted || kind === NODE_KINDS.died ? kind : `notes "${kind}"`;
    default:
      return label === null ? `${kind} (event)` : `${label} (timer)`;
  }
}

function describeFrameRow(trace: StoredTrace, row: number, kind: string): string {
  const bytes = `${trace.a[row]} B`;
  const peer = trace.peer[row];
  const to = peer === null ? "all in range" : peer;
  if (kind === FRAME_KINDS.queued) return `queues ${bytes} for ${to}`;
  if (kind === FRAME_KINDS.onAir) return `transmits ${bytes} to ${to}`;
  if (kind === FRAME_KINDS.copies) return `has repeated it ${trace.a[row]} times for sleeping receivers`;
  if (peer === trace.node[row]) return `drops a frame (${kind})`;
  return kind === "received" ? `receives a frame from ${peer}` : `misses a frame from ${peer} (${kind})`;
}

function describeMessageRow(trace: StoredTrace, row: number, kind: string): string {
  const message = messageName(trace.origin[row] ?? "", trace.timestampMs[row]);
  if (kind === NODE_KINDS.published)
    return `publishes ${message}${trace.a[row] === NO_SAMPLE ? "" : `, sample ${trace.a[row]}`}`;
  if (kind !== NODE_KINDS.delivered) return `${kind} ${message}`;
  const hops = trace.a[row];
  return `receives ${message}${hops > 0 ? ` after ${formatCountOf(hops, "hop")}` : ""}`;
}
