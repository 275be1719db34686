/**
 * Codec for the minimal mesh message with one sensor value, used by the baselines without vectors.
 *
 * | offset | size | field | big-endian |
 * |---|---|---|---|
 * | 0 | 1 | n | length of the name, 1 … 255 |
 * | 1 | n | node | node name, UTF-8 |
 * | 1 + n | 6 | time | ms since the Unix epoch, unsigned |
 * | 7 + n | 1 | ttl | remaining hops |
 * | 8 + n | 4 | value | float32, finite |
 * | 12 + n | 4 or 0 | change | float32 slope per sample; omitted if 0 |
 *
 * Batched readings follow, oldest first, each as a 4-byte age in ms and a value. Texts, quantities and windows have their codec's
 * binary form, and there is no slope. With generated traffic, the value is the payload, and fills the rest of the message.
 */

import { CodedError, catchExpected } from "../../../models/base/codec-errors.ts";
import { TWO_POW_32 } from "../../../models/base/units.ts";
import { DecodeCache } from "../framework/decode-cache.ts";
import { type Message, type MessageCodec, messageIdentity } from "./relay.ts";

/** Bytes of the header beside the name: its length, time, ttl. */
const HEADER_BYTES = 1 + 6 + 1;
const FLOAT_BYTES = 4;
const SLOPE_BYTES = 4;
/** A batched reading's age, which precedes its value. */
export const AGE_BYTES = 4;
/** A name's length is sent in one byte. */
export const NAME_BYTES_MAX = 255;
const TTL_MAX = 255;
/** Times are below 2^48. */
const TIME_LIMIT = 281_474_976_710_656;

export type ScalarErrorCode =
  | "wrong-length" // size does not match the name length
  | "bad-name" // name is empty, too long or not UTF-8
  | "out-of-range"; // value is not a finite float32, or time or ttl overflows

/** The only error that encoding and decoding throw. */
export class ScalarMessageError extends CodedError<ScalarErrorCode> {
  override readonly name = "ScalarMessageError";
}

export interface ScalarMessage extends Message {
  /** Rounded to single precision. A window is encoded from its index, and decoded to a state. */
  readonly value: number;
  /** Slope per sample, rounded likewise. */
  readonly perSample: number;
  /** Batched readings, oldest first. */
  readonly earlier: readonly BatchedReading[];
}

export interface BatchedReading {
  /** Age relative to the message's timestamp, ms. */
  readonly agoMs: number;
  readonly value: number;
}

const NO_READINGS: readonly BatchedReading[] = Object.freeze([]);

const toUtf8 = new TextEncoder();
const fromUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Encodes values other than numbers. */
export interface ValueCodec {
  /** Self-delimiting binary form. */
  bytes(value: number): Uint8Array;
  fromBytes(bytes: Uint8Array): { readonly value: number | undefined; readonly length: number } | undefined;
}

/** The payload of generated traffic, whose value is its size. */
export const TRAFFIC_PAYLOAD: ValueCodec = {
  bytes: (size) => new Uint8Array(size),
  fromBytes: ({ length }) => (length === 0 ? undefined : { value: length, length }),
};

/** A message before encoding. */
type Draft = Omit<ScalarMessage, "identity" | "perSample" | "earlier"> &
  Partial<Pick<ScalarMessage, "perSample" | "earlier">>;

/**
 * Encoded size of a node's message.
 * @param earlier number of batched readings
 */
export function scalarBytes(node: string, hasSlope: boolean, earlier: number, valueBytes = FLOAT_BYTES): number {
  const firstBytes = HEADER_BYTES + toUtf8.encode(node).length + valueBytes;
  return firstBytes + (hasSlope ? SLOPE_BYTES : 0) + earlier * (AGE_BYTES + valueBytes);
}

/** @throws ScalarMessageError `bad-name` or `out-of-range` */
export function encodeScalar(message: Draft, values?: ValueCodec): Uint8Array {
  const name = toUtf8.encode(message.nodeId);
  if (name.length === 0 || name.length > NAME_BYTES_MAX || !message.nodeId.isWellFormed())
    throw new ScalarMessageError("bad-name", `A name must be 1 to ${NAME_BYTES_MAX} bytes of UTF-8.`);
  const { timestampMs, ttl, value, perSample = 0, earlier = NO_READINGS } = message;
  if (!(Number.isInteger(timestampMs) && timestampMs >= 0 && timestampMs < TIME_LIMIT))
    throw new ScalarMessageError("out-of-range", `The time ${timestampMs} does not fit in 48 bits.`);
  if (!(Number.isInteger(ttl) && ttl >= 0 && ttl <= TTL_MAX))
    throw new ScalarMessageError("out-of-range", `The TTL ${ttl} does not fit in a byte.`);
  for (const number of [value, perSample, ...earlier.map((reading) => reading.value)])
    if (!Number.isFinite(Math.fround(number)))
      throw new ScalarMessageError("out-of-range", `The value ${number} is not a finite float32.`);
  const hasSlope = Math.fround(perSample) !== 0;
  const encoded = values && [message, ...earlier].map((reading) => values.bytes(reading.value));
  const valueBytes = encoded?.reduce((sum, { length }) => sum + length, 0) ?? FLOAT_BYTES * (1 + earlier.length);
  const slopeBytes = hasSlope ? SLOPE_BYTES : 0;
  const bytes = new Uint8Array(HEADER_BYTES + name.length + valueBytes + slopeBytes + AGE_BYTES * earlier.length);
  const view = new DataView(bytes.buffer);
  bytes[0] = name.length;
  bytes.set(name, 1);
  const timeAt = 1 + name.length;
  view.setUint16(timeAt, Math.floor(timestampMs / TWO_POW_32));
  view.setUint32(timeAt + 2, timestampMs % TWO_POW_32);
  view.setUint8(timeAt + 6, ttl);
  let at = writeValue(view, timeAt + 7, value, encoded?.[0]) + slopeBytes;
  if (hasSlope) view.setFloat32(timeAt + 11, perSample);
  earlier.forEach((reading, i) => {
    view.setUint32(at, reading.agoMs);
    at = writeValue(view, at + AGE_BYTES, reading.value, encoded?.[i + 1]);
  });
  return bytes;
}

/** Returns the offset after the value. */
function writeValue(view: DataView, at: number, value: number, encoded: Uint8Array | undefined): number {
  if (encoded === undefined) view.setFloat32(at, value);
  else new Uint8Array(view.buffer).set(encoded, at);
  return at + (encoded?.length ?? FLOAT_BYTES);
}

/** Returns the value, NaN if it is invalid, and the offset after it. */
function readValue(view: DataView, at: number, values: ValueCodec | undefined): { value: number; end: number } {
  if (values === undefined) return { value: view.getFloat32(at), end: at + FLOAT_BYTES };
  const restBytes = view.byteLength - at;
  const read = restBytes >= 0 && values.fromBytes(new Uint8Array(view.buffer, view.byteOffset + at, restBytes));
  if (!read) throw new ScalarMessageError("wrong-length", "The message ends within a value.");
  return { value: read.value ?? Number.NaN, end: at + read.length };
}

/** @throws ScalarMessageError and nothing else */
export function decodeScalar(frame: Uint8Array, values?: ValueCodec): ScalarMessage {
  const nameBytes = frame.length === 0 ? 0 : frame[0];
  // A codec's values delimit themselves, and are checked as they are read.
  const firstBytes = HEADER_BYTES + nameBytes + (values ? 0 : FLOAT_BYTES);
  const restBytes = values ? 0 : (frame.length - firstBytes) % (AGE_BYTES + FLOAT_BYTES);
  const hasSlope = restBytes === SLOPE_BYTES;
  if (frame.length < firstBytes || (!hasSlope && restBytes !== 0))
    throw new ScalarMessageError("wrong-length", `${frame.length} bytes cannot hold a ${nameBytes}-byte name.`);
  if (nameBytes === 0) throw new ScalarMessageError("bad-name", "The message has no node name.");
  const view = new DataView(frame.buffer, frame.byteOffset, frame.byteLength);
  const timeAt = 1 + nameBytes;
  const nodeId = catchExpected([TypeError], () => fromUtf8.decode(frame.subarray(1, timeAt)));
  if (nodeId === undefined) throw new ScalarMessageError("bad-name", "The name is not UTF-8.");
  const timestampMs = view.getUint16(timeAt) * TWO_POW_32 + view.getUint32(timeAt + 2);
  const { value, end } = readValue(view, timeAt + 7, values);
  const perSample = hasSlope ? view.getFloat32(timeAt + 11) : 0;
  if (!(Number.isFinite(value) && Number.isFinite(perSample)))
    throw new ScalarMessageError("out-of-range", "The value is not a finite number.");
  if (hasSlope && perSample === 0) throw new ScalarMessageError("out-of-range", "A zero change must be omitted.");
  const earlier = decodeBatchedReadings(view, end + (hasSlope ? SLOPE_BYTES : 0), values);
  const identity = messageIdentity(nodeId, timestampMs);
  return { nodeId, timestampMs, ttl: view.getUint8(timeAt + 6), value, perSample, earlier, identity };
}

/** @throws ScalarMessageError if a value is not finite or the readings are out of order */
function decodeBatchedReadings(
  view: DataView,
  from: number,
  values: ValueCodec | undefined,
): readonly BatchedReading[] {
  if (from === view.byteLength) return NO_READINGS;
  const earlier: BatchedReading[] = [];
  for (let at = from; at < view.byteLength;) {
    const { value, end } = readValue(view, at + AGE_BYTES, values);
    earlier.push({ agoMs: view.getUint32(at), value });
    at = end;
  }
  const isInOrder = earlier.every(({ agoMs }, i) => agoMs > (earlier[i + 1]?.agoMs ?? 0));
  if (!(isInOrder && earlier.every(({ value }) => Number.isFinite(value))))
    throw new ScalarMessageError("out-of-range", "Earlier readings must be numbers, oldest first.");
  return earlier;
}

const memo = new DecodeCache(decodeScalar, ScalarMessageError);
const copies = new WeakMap<ScalarMessage, Uint8Array>();

/** Each frame is decoded once, and each message copied once, however many nodes hear and forward it. */
export const scalarCodec: MessageCodec<ScalarMessage> = {
  decode: (frame) => memo.tryDecode(frame),
  forwardedCopy(message) {
    const cached = copies.get(message);
    if (cached !== undefined) return cached;
    if (message.ttl === 0) throw new RangeError("A message with no hops left cannot be forwarded.");
    const next = { ...message, ttl: message.ttl - 1 };
    const copy = encodeScalar(next);
    copies.set(message, copy);
    memo.prime(copy, next);
    return copy;
  },
};

/** The codec for values other than numbers. A relay copies their bytes, since a window cannot be encoded again. */
export function opaqueMessageCodec(values: ValueCodec): MessageCodec<ScalarMessage> {
  type Received = ScalarMessage & { readonly frame: Uint8Array; copy?: Uint8Array };
  const decoded = new DecodeCache((frame): Received => ({ ...decodeScalar(frame, values), frame }), ScalarMessageError);
  return {
    decode: (frame) => decoded.tryDecode(frame),
    forwardedCopy(message: Received) {
      if (message.copy !== undefined) return message.copy;
      if (message.ttl === 0) throw new RangeError("A message with no hops left cannot be forwarded.");
      const ttl = message.ttl - 1;
      const frame = new Uint8Array(message.frame);
      frame[HEADER_BYTES - 1 + frame[0]] = ttl;
      decoded.prime(frame, { ...message, ttl, frame });
      message.copy = frame;
      return frame;
    },
  };
}
