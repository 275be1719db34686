/** Schema of a trace file, from which its Parquet types and documentation are derived. */
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { NODE_KINDS, RULE_KINDS } from "../../../sim/trace/message-trace.ts";

export interface TraceColumn {
  readonly type: "text" | "int32" | "int64";
  readonly doc: string;
  readonly unit?: "us" | "ms";
  /** Nullable. */
  readonly isOptional?: true;
}

export const TRACE_COLUMNS = {
  row: { type: "int32", doc: "Row index from 0, in event order." },
  timeUs: { type: "int64", doc: "Time since the start of the run.", unit: "us" },
  node: { type: "text", doc: "The node concerned." },
  kind: { type: "text", doc: "Event kind, frame or message action, or counter name." },
  group: { type: "text", doc: "Category of the kind: event (of the simulation), frame, message, or node." },
  cause: { type: "int32", doc: "The row that caused it, an earlier one; -1 where nothing in the trace did." },
  peer: {
    type: "text",
    doc: "Destination of a queued or transmitted frame, or sender for an outcome; undefined for broadcast.",
    isOptional: true,
  },
  origin: {
    type: "text",
    doc: "Source node of the message; undefined if the row has no message.",
    isOptional: true,
  },
  timestampMs: {
    type: "int64",
    doc: "Timestamp that identifies the message, since the Unix epoch; undefined as above.",
    unit: "ms",
    isOptional: true,
  },
  a: { type: "int32", doc: "First integer argument; its meaning depends on the kind." },
  b: { type: "int32", doc: "Second integer, likewise." },
  label: { type: "text", doc: "Name of the frame or timer, or a log line; else undefined.", isOptional: true },
} as const satisfies { readonly [column: string]: TraceColumn };

export type TraceColumnName = keyof typeof TRACE_COLUMNS;

/** Meaning of `a` and `b` by kind. For events they are the handler's arguments; otherwise 0. */
export const TRACE_DETAILS: { readonly [kind: string]: { readonly a: string; readonly b?: string } } = {
  [FRAME_KINDS.queued]: { a: "bytes handed to the link layer" },
  [FRAME_KINDS.onAir]: { a: "bytes on air", b: "airtime, µs" },
  [FRAME_KINDS.copies]: { a: "copies after the first", b: "their airtime, µs" },
  [NODE_KINDS.published]: { a: "ordinal of the sample" },
  [NODE_KINDS.delivered]: { a: "transmissions from origin to here; 0 where unknown" },
  [RULE_KINDS.send]: { a: "position in the batch, from 0" },
};
