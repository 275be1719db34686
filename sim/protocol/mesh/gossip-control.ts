/**
 * Control frames: a zero byte, then (proto3)
 * `message GossipControl { uint32 kind = 1; string node_id = 2; int64 timestamp = 3; }`
 * with kind 1 IHAVE, 2 GRAFT (both identify a message) and 3 PRUNE. The layout is ours; the paper gives none. No data frame starts with
 * zero: protobuf has no field 0, and scalar messages have nonempty names.
 */
import { EventError } from "./event-error.ts";
import { DecodeCache } from "./frame-memo.ts";
import {
  LENGTH_DELIMITED,
  readFields,
  readInt64,
  requireSafeInteger,
  requireWellFormed,
  fieldTag,
  VARINT,
  writeMessage,
} from "./protobuf-fields.ts";

/** Identifies a message by origin and timestamp. */
export interface MessageId {
  /** Never empty. */
  readonly nodeId: string;
  /** ms since the Unix epoch, a safe integer. */
  readonly timestampMs: number;
}

export type GossipControl =
  /** Announces a message. */
  | { readonly kind: "ihave"; readonly message: MessageId }
  /** Requests a message and makes the link eager. */
  | { readonly kind: "graft"; readonly message: MessageId }
  /** Makes the link lazy. */
  | { readonly kind: "prune" };

const CONTROL_MARKER = 0;
const KIND = fieldTag(1, VARINT);
const NODE_ID = fieldTag(2, LENGTH_DELIMITED);
const TIMESTAMP = fieldTag(3, VARINT);
const CODES = { ihave: 1, graft: 2, prune: 3 } as const;

/** @throws EventError `too-long`, `no-identity`, `out-of-range`, or `malformed` (ill-formed text) */
export function encodeControl(control: GossipControl): Uint8Array {
  return writeMessage((writer) => {
    writer.uint32(CONTROL_MARKER).uint32(KIND).uint32(CODES[control.kind]);
    if (control.kind === "prune") return;
    const { nodeId, timestampMs } = control.message;
    if (nodeId === "") throw new EventError("no-identity", "A message must name its node.");
    writer.uint32(NODE_ID).string(requireWellFormed(nodeId));
    if (timestampMs !== 0) writer.uint32(TIMESTAMP).int64(requireSafeInteger(timestampMs));
  });
}

/** Whether a frame starts with the control marker. */
export function isControl(frame: Uint8Array): boolean {
  return frame.length > 0 && frame[0] === CONTROL_MARKER;
}

const memo = new DecodeCache(decodeControl, EventError);

/** The decoded control frame or the error; cached per frame. */
export function decodeControlOrError(frame: Uint8Array): GossipControl | EventError {
  return memo.decodeOrError(frame);
}

function decodeControl(frame: Uint8Array): GossipControl {
  if (!isControl(frame)) throw new EventError("malformed", "A control frame begins with a zero byte.");
  let code = 0;
  let nodeId = "";
  let timestampMs = 0;
  readFields(frame.subarray(1), (tag, reader) => {
    if (tag === KIND) code = reader.uint32();
    else if (tag === NODE_ID) nodeId = reader.stringVerify();
    else if (tag === TIMESTAMP) timestampMs = readInt64(reader);
    else return false;
    return true;
  });
  if (code === CODES.prune) return Object.freeze({ kind: "prune" });
  if (code !== CODES.ihave && code !== CODES.graft) throw new EventError("malformed", `There is no control ${code}.`);
  if (nodeId === "") throw new EventError("no-identity", "The message names no node.");
  const message = Object.freeze({ nodeId, timestampMs });
  return Object.freeze({ kind: code === CODES.ihave ? "ihave" : "graft", message });
}
