/**
 * Codec for `sep.SemanticEvent` (proto3):
 * `message SemanticEvent { string node_id = 1; int64 timestamp = 2; bytes hdc_vector = 3; uint32 dimensions = 4; uint32 ttl = 5; string
 * label = 6; map<string, string> meta = 7; }`
 * Source: nick-yudin/resonance-protocol, SEP Level 1. Default values are omitted, and `meta` is sorted by key so that the encoding is
 * canonical. Unknown fields are skipped and not forwarded. `bytes data = 12` is our addition, for users' rules.
 */

import { DecodeCache } from "../framework/decode-cache.ts";
import { EventError } from "../framework/event-error.ts";
import {
  fieldTag,
  LENGTH_DELIMITED,
  type Reader,
  readFields,
  readInt64,
  requireSafeInteger,
  requireUint32,
  requireWellFormed,
  VARINT,
  writeMessage,
} from "../framework/protobuf-fields.ts";
import { messageIdentity } from "../gossip/relay.ts";

/** An event's fields. */
export interface EventContent {
  /** The originating node; never empty. */
  readonly nodeId: string;
  /** ms since the Unix epoch; with `nodeId` the event's identity. A safe integer. */
  readonly timestampMs: number;
  /** The packed vector; the packing is fixed network-wide. */
  readonly vector: Uint8Array;
  readonly dimensions: number;
  /** Remaining hops after this one. */
  readonly ttl: number;
  readonly label?: string;
  /** Key-value pairs with unique keys. */
  readonly meta?: Meta;
  /** A rule's own bytes. */
  readonly data?: Uint8Array;
}

/** A decoded event: frozen, with sorted `meta` and its own copy of `vector`. */
export interface SemanticEvent extends Required<Omit<EventContent, "data">>, Pick<EventContent, "data"> {
  /** `nodeId` and `timestampMs` in one string, the same for every copy of the event. */
  readonly identity: string;
}

/** The fields of an event that carries a text in place of a vector. */
export function textContent(text: string): Pick<EventContent, "vector" | "dimensions" | "label"> {
  return { vector: new Uint8Array(0), dimensions: 0, label: text };
}

const NODE_ID = fieldTag(1, LENGTH_DELIMITED);
const TIMESTAMP = fieldTag(2, VARINT);
const HDC_VECTOR = fieldTag(3, LENGTH_DELIMITED);
const DIMENSIONS = fieldTag(4, VARINT);
const TTL = fieldTag(5, VARINT);
const LABEL = fieldTag(6, LENGTH_DELIMITED);
const META = fieldTag(7, LENGTH_DELIMITED);
const DATA = fieldTag(12, LENGTH_DELIMITED);
const META_KEY = fieldTag(1, LENGTH_DELIMITED);
const META_VALUE = fieldTag(2, LENGTH_DELIMITED);

/**
 * Encodes an event.
 * @throws EventError `too-long`, `no-identity`, `out-of-range`, or `malformed` (ill-formed text, duplicate key)
 */
export function encodeEvent(event: EventContent): Uint8Array {
  if (event.nodeId === "") throw new EventError("no-identity", "An event needs a node name.");
  const meta = sortedByKey(event.meta ?? NO_META);
  for (let i = 1; i < meta.length; i++)
    if (meta[i][0] === meta[i - 1][0]) throw new EventError("malformed", `The key "${meta[i][0]}" is given twice.`);
  return writeMessage((writer) => {
    writer.uint32(NODE_ID).string(requireWellFormed(event.nodeId));
    if (event.timestampMs !== 0) writer.uint32(TIMESTAMP).int64(requireSafeInteger(event.timestampMs));
    if (event.vector.length > 0) writer.uint32(HDC_VECTOR).bytes(event.vector);
    if (event.dimensions !== 0) writer.uint32(DIMENSIONS).uint32(requireUint32(event.dimensions));
    if (event.ttl !== 0) writer.uint32(TTL).uint32(requireUint32(event.ttl));
    if (event.label !== undefined && event.label !== "") writer.uint32(LABEL).string(requireWellFormed(event.label));
    // A map entry is a message of its own; its key and value are always written.
    for (const [key, value] of meta) {
      writer.uint32(META).fork();
      writer.uint32(META_KEY).string(requireWellFormed(key));
      writer.uint32(META_VALUE).string(requireWellFormed(value));
      writer.ldelim();
    }
    if (event.data?.length) writer.uint32(DATA).bytes(event.data);
  });
}

type Meta = readonly (readonly [key: string, value: string])[];
const NO_META: Meta = Object.freeze([]);

const memo = new DecodeCache(decode, EventError);

/**
 * Decodes an event. Cached per frame, whose bytes must not change.
 * @throws EventError and nothing else
 */
export function decodeEvent(frame: Uint8Array): SemanticEvent {
  const result = decodeEventOrError(frame);
  if (result instanceof EventError) throw result;
  return result;
}

/** Like {@link decodeEvent}, but returns the error; for hot paths. */
export function decodeEventOrError(frame: Uint8Array): SemanticEvent | EventError {
  return memo.decodeOrError(frame);
}

function decode(frame: Uint8Array): SemanticEvent {
  let nodeId = "";
  let timestampMs = 0;
  let vector = new Uint8Array(0);
  let dimensions = 0;
  let ttl = 0;
  let label = "";
  let data: Uint8Array | undefined;
  let meta: Map<string, string> | undefined;
  readFields(frame, (tag, reader) => {
    if (tag === NODE_ID) nodeId = reader.stringVerify();
    else if (tag === TIMESTAMP) timestampMs = readInt64(reader);
    else if (tag === HDC_VECTOR) vector = new Uint8Array(reader.bytes());
    else if (tag === DIMENSIONS) dimensions = reader.uint32();
    else if (tag === TTL) ttl = reader.uint32();
    else if (tag === LABEL) label = reader.stringVerify();
    else if (tag === DATA) data = new Uint8Array(reader.bytes());
    else if (tag === META) {
      meta ??= new Map();
      readMetaEntry(reader, meta);
    } else return false;
    return true;
  });
  if (nodeId === "") throw new EventError("no-identity", "The event has no node name.");
  const event = { nodeId, timestampMs, vector, dimensions, ttl, label, meta: sortedByKey([...(meta ?? NO_META)]) };
  return freeze(data?.length ? { ...event, data } : event);
}

function readMetaEntry(reader: Reader, meta: Map<string, string>): void {
  let key = "";
  let value = "";
  readFields(reader.bytes(), (tag, entry) => {
    if (tag === META_KEY) key = entry.stringVerify();
    else if (tag === META_VALUE) value = entry.stringVerify();
    else return false;
    return true;
  });
  meta.set(key, value);
}

function freeze(event: Omit<SemanticEvent, "identity">): SemanticEvent {
  for (const entry of event.meta) Object.freeze(entry);
  Object.freeze(event.meta);
  return Object.freeze({ ...event, identity: messageIdentity(event.nodeId, event.timestampMs) });
}

/**
 * Forwarded copies are cached on the vector, which an event shares with its copies. A WeakMap would grow during a flood and be scanned at
 * every GC.
 */
const COPIES = Symbol("copies");

interface Copy {
  readonly original: SemanticEvent;
  readonly bytes: Uint8Array;
  readonly next: Copy | undefined;
}

/**
 * The frame with its TTL decremented; one array shared by all relays of this event.
 * @throws RangeError if the TTL is 0
 */
export function forwardedCopy(event: SemanticEvent): Uint8Array {
  const vector: Uint8Array & { [COPIES]?: Copy | undefined } = event.vector;
  for (let entry = vector[COPIES]; entry !== undefined; entry = entry.next)
    if (entry.original === event) return entry.bytes;
  if (event.ttl === 0) throw new RangeError("An event with no hops left cannot be forwarded.");
  const content = { ...event, ttl: event.ttl - 1 };
  const copy = encodeEvent(content);
  vector[COPIES] = { original: event, bytes: copy, next: vector[COPIES] };
  // Prime the cache so that receivers skip decoding. The vector object is shared.
  memo.prime(copy, Object.freeze(content));
  return copy;
}

/** Sorts by code unit, independent of locale. */
function sortedByKey(meta: Meta): Meta {
  return meta.length === 0 ? NO_META : meta.toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
}
