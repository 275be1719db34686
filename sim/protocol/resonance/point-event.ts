/**
 * Codec for the older published point-to-point event, `resonance.SemanticEvent` (proto3):
 * `message SemanticEvent { string source_id = 1; int64 created_at = 2; repeated float embedding = 3; string debug_label = 4; }`
 * Source: nick-yudin/resonance-protocol, reference_impl/python/basic/resonance.proto. It has second resolution and no TTL, so it cannot be
 * used in a mesh. It shares field numbers with `sep.SemanticEvent`, so the bytes do not reveal the schema.
 */
import { EventError } from "../framework/event-error.ts";
import {
  FIXED_32,
  fieldTag,
  LENGTH_DELIMITED,
  readFields,
  readInt64,
  requireSafeInteger,
  requireWellFormed,
  VARINT,
  writeMessage,
} from "../framework/protobuf-fields.ts";

export interface PointEvent {
  /** Never empty. */
  readonly sourceId: string;
  /** Seconds since the Unix epoch. A safe integer. */
  readonly createdAtS: number;
  readonly embedding: Float32Array;
  readonly debugLabel: string;
}

const SOURCE_ID = fieldTag(1, LENGTH_DELIMITED);
const CREATED_AT = fieldTag(2, VARINT);
const EMBEDDING_PACKED = fieldTag(3, LENGTH_DELIMITED);
const EMBEDDING_SINGLE = fieldTag(3, FIXED_32);
const DEBUG_LABEL = fieldTag(4, LENGTH_DELIMITED);

/** @throws EventError `too-long`, `no-identity`, `out-of-range` or `malformed` (ill-formed text) */
export function encodePointEvent(event: PointEvent): Uint8Array {
  if (event.sourceId === "") throw new EventError("no-identity", "An event needs a source.");
  return writeMessage((writer) => {
    writer.uint32(SOURCE_ID).string(requireWellFormed(event.sourceId));
    if (event.createdAtS !== 0) writer.uint32(CREATED_AT).int64(requireSafeInteger(event.createdAtS));
    if (event.embedding.length > 0) {
      writer.uint32(EMBEDDING_PACKED).uint32(event.embedding.length * 4);
      for (const component of event.embedding) writer.float(component);
    }
    if (event.debugLabel !== "") writer.uint32(DEBUG_LABEL).string(requireWellFormed(event.debugLabel));
  });
}

/**
 * Decodes an event; accepts packed and unpacked embeddings, as proto3 requires.
 * @throws EventError and nothing else
 */
export function decodePointEvent(bytes: Uint8Array): PointEvent {
  let sourceId = "";
  let createdAtS = 0;
  let debugLabel = "";
  const embedding: number[] = [];
  readFields(bytes, (tag, reader) => {
    if (tag === SOURCE_ID) sourceId = reader.stringVerify();
    else if (tag === CREATED_AT) createdAtS = readInt64(reader);
    else if (tag === EMBEDDING_PACKED) reader.floats(embedding);
    else if (tag === EMBEDDING_SINGLE) embedding.push(reader.float());
    else if (tag === DEBUG_LABEL) debugLabel = reader.stringVerify();
    else return false;
    return true;
  });
  if (sourceId === "") throw new EventError("no-identity", "The event has no source.");
  return { sourceId, createdAtS, embedding: Float32Array.from(embedding), debugLabel };
}
