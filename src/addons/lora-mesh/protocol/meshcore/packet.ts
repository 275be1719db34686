/**
 * MeshCore packet and payload codec.
 *
 * | size | field |
 * |---|---|
 * | 1 | route type (2 bits), payload type (4 bits), version (2 bits, 0) |
 * | 1 | path length (6 bits), hash size minus one (2 bits, 0) |
 * | n | path of repeater hashes: floods append, direct packets consume |
 * | … | payload |
 *
 * Source: meshcore-dev/MeshCore v1.17.1 (commit d929643), docs/packet_format.md, src/Packet.cpp and src/MeshCore.h.
 */

import { hashName } from "../../../../../models/base/name-index.ts";
import { DecodeCache } from "../../../../../sim/protocol/framework/decode-cache.ts";
import { EventError } from "../../../../../sim/protocol/framework/event-error.ts";

export const PAYLOAD_BYTES_MAX = 184;
/** `MAX_PATH_SIZE`; the length has six bits. */
export const PATH_MAX = 63;

export type Route = "flood" | "direct";
/** By route type; the others carry transport codes. */
const ROUTE_NAMES: readonly (Route | undefined)[] = [undefined, "flood", "direct"];

/** Payload types. */
export const TYPE = { text: 2, ack: 3, advert: 4, groupText: 5, groupData: 6, path: 8 } as const;

export interface MeshCorePacket {
  readonly route: Route;
  readonly type: number;
  /** Repeaters passed (flood) or still to pass (direct). */
  readonly path: readonly number[];
  readonly payload: Uint8Array;
  /** Type and payload as a string: equal for all copies, whatever the path. */
  readonly identity: string;
}

/** Encoded length of a packet. */
export function frameBytes({ path, payload }: Pick<MeshCorePacket, "path" | "payload">): number {
  return 2 + path.length + payload.length;
}

export function encodePacket({ route, type, path, payload }: Omit<MeshCorePacket, "identity">): Uint8Array {
  if (path.length > PATH_MAX || payload.length > PAYLOAD_BYTES_MAX)
    throw new RangeError(`A packet holds at most ${PATH_MAX} hops and ${PAYLOAD_BYTES_MAX} bytes.`);
  const bytes = new Uint8Array(frameBytes({ path, payload }));
  bytes[0] = ROUTE_NAMES.indexOf(route) | (type << 2);
  bytes[1] = path.length;
  bytes.set(path, 2);
  bytes.set(payload, 2 + path.length);
  return bytes;
}

function decode(frame: Uint8Array): MeshCorePacket {
  const route = frame.length < 2 || frame[0] >> 6 !== 0 ? undefined : ROUTE_NAMES[frame[0] & 3];
  if (route === undefined)
    throw new EventError("malformed", "The frame is neither a flood nor a direct packet of this version.");
  const pathBytes = frame[1];
  const payload = frame.subarray(2 + pathBytes);
  if (pathBytes > PATH_MAX || 2 + pathBytes > frame.length || payload.length > PAYLOAD_BYTES_MAX)
    throw new EventError("malformed", "The path or payload length is invalid.");
  const type = (frame[0] >> 2) & 15;
  const identity = String.fromCharCode(type, ...payload);
  return { route, type, path: [...frame.subarray(2, 2 + pathBytes)], payload, identity };
}

const memo = new DecodeCache(decode, EventError);

/** Decodes a frame; `undefined` if malformed. Cached per frame, whose bytes must not change. */
export function decodePacket(frame: Uint8Array): MeshCorePacket | undefined {
  return memo.tryDecode(frame);
}

/** Re-encodes a packet with another path. */
export function withPath(packet: MeshCorePacket, path: readonly number[]): Uint8Array {
  const next = { ...packet, path };
  const frame = encodePacket(next);
  memo.prime(frame, next);
  return frame;
}

// Payloads. Not encrypted, but sized as if they were: a 2-byte MAC, then 16-byte blocks. The firmware identifies the sender by the shared
// secret; here its ID is stored in the padding.
// Source: docs/payloads.md, src/Mesh.cpp and src/Utils.cpp.

export interface MeshCoreReading {
  /** ID of the originating node. */
  readonly from: number;
  /** Seconds since the Unix epoch. */
  readonly timeS: number;
  readonly value: number;
  /** Retry count, 0 to 3; makes each attempt a distinct packet. */
  readonly attempt: number;
  /** A user's text instead of a value: at least 12 bytes, of which bytes 8 to 11 hold the sender's ID. */
  readonly text?: Uint8Array | undefined;
  /** Set for generated traffic: the packet is as long as one with a text of `value` bytes. */
  readonly isTraffic?: boolean;
}

/** A returned path: from a flood's receiver with the ACK, or in the other direction with the sender's ID. */
export interface PathReturn {
  readonly path: readonly number[];
  readonly extra: { readonly ack: number } | { readonly from: number };
}

/** Direct header: destination hash, source hash, MAC. Channel header: channel hash, MAC. */
const DIRECT_HEADER_BYTES = 4;
const CHANNEL_HEADER_BYTES = 3;
const BLOCK_BYTES = 16;
/** Key, time and signature of an advert; flags, position and name follow. */
const ADVERT_KEY_BYTES = 32 + 4 + 64;
const ADVERT_DATA_BYTES = 1 + 8;
/** `MAX_ADVERT_DATA_SIZE` */
const ADVERT_DATA_BYTES_MAX = 32;
/** Time, attempt, two Cayenne LPP bytes, value, and the sender's ID in the padding. */
const READING_BYTES = 15;
/** A text follows time and attempt; it starts with its send time and the sender's ID. */
const TEXT_OFFSET = 5;
const TEXT_SENDER_OFFSET = TEXT_OFFSET + 8;
/** Dummy type after a path without ACK; its four random bytes hold the sender's ID here. */
const NO_EXTRA = 0xff;
/** All gateways share one key, so a node uses the path to the last one that answered. */
export const GATEWAY_HASH = 255;
/** The most data that whole cipher blocks hold after time and attempt. */
export const DATA_BYTES_MAX: number =
  Math.floor((PAYLOAD_BYTES_MAX - DIRECT_HEADER_BYTES) / BLOCK_BYTES) * BLOCK_BYTES - TEXT_OFFSET;

function allocatePadded(headerBytes: number, bytes: number): Uint8Array {
  return new Uint8Array(headerBytes + Math.ceil(bytes / BLOCK_BYTES) * BLOCK_BYTES);
}

/** A node's one-byte hash in paths and headers: the first byte of its key, never 0 or 255. */
export function nodeHash(nodeId: number): number {
  return 1 + (nodeId % 254);
}

/**
 * Encodes a reading or direct text.
 * @param to the receiver's hash; `undefined` for the channel
 */
export function encodeReading(
  { from, timeS, value, attempt, text, isTraffic }: MeshCoreReading,
  to: number | undefined,
): Uint8Array {
  const start = to === undefined ? CHANNEL_HEADER_BYTES : DIRECT_HEADER_BYTES;
  const dataBytes = isTraffic ? value : text?.length;
  const bytes = allocatePadded(start, dataBytes === undefined ? READING_BYTES : TEXT_OFFSET + dataBytes);
  if (to !== undefined) bytes.set([to, nodeHash(from)]);
  const view = new DataView(bytes.buffer, start);
  view.setUint32(0, timeS, true);
  view.setUint8(4, attempt);
  if (text === undefined) view.setFloat32(7, value);
  else bytes.set(text, start + TEXT_OFFSET);
  view.setUint32(text === undefined ? 11 : TEXT_SENDER_OFFSET, from, true);
  return bytes;
}

/** Decodes a direct text; `undefined` for any other packet. */
export function decodeDirectText({ type, payload }: MeshCorePacket): MeshCoreReading | undefined {
  if (type !== TYPE.text || payload.length <= DIRECT_HEADER_BYTES + BLOCK_BYTES) return undefined;
  const view = new DataView(payload.buffer, payload.byteOffset + DIRECT_HEADER_BYTES);
  const from = view.getUint32(TEXT_SENDER_OFFSET, true);
  const text = payload.subarray(DIRECT_HEADER_BYTES + TEXT_OFFSET);
  return { from, timeS: view.getUint32(0, true), value: 0, attempt: view.getUint8(4), text };
}

/** Decodes a reading; `undefined` for any other packet. */
export function decodeReading({ type, payload }: MeshCorePacket): MeshCoreReading | undefined {
  const start = type === TYPE.groupData ? CHANNEL_HEADER_BYTES : DIRECT_HEADER_BYTES;
  if ((type !== TYPE.groupData && type !== TYPE.text) || payload.length < start + BLOCK_BYTES) return undefined;
  // A longer packet is generated traffic, unless it is a text to another node than a gateway.
  if (payload.length > start + BLOCK_BYTES && type === TYPE.text && payload[0] !== GATEWAY_HASH) return undefined;
  const view = new DataView(payload.buffer, payload.byteOffset + start);
  const value = view.getFloat32(7);
  const from = view.getUint32(11, true);
  if (from === 0 || !Number.isFinite(value)) return undefined;
  return { from, timeS: view.getUint32(0, true), value, attempt: view.getUint8(4) };
}

/** The four-byte ACK code derived from a message. */
export function ackCode(identity: string): number {
  return hashName(identity) >>> 0;
}

export function encodeAck(ack: number): Uint8Array {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setUint32(0, ack, true);
  return bytes;
}

export function decodeAck({ type, payload }: MeshCorePacket): number | undefined {
  if (type !== TYPE.ack || payload.length !== 4) return undefined;
  return new DataView(payload.buffer, payload.byteOffset).getUint32(0, true);
}

/**
 * Encodes a returned path.
 * @param to the destination's hash
 */
export function encodePathReturn({ path, extra }: PathReturn, to: number): Uint8Array {
  const bytes = allocatePadded(DIRECT_HEADER_BYTES, 1 + path.length + 5);
  bytes[0] = to;
  bytes[DIRECT_HEADER_BYTES] = path.length;
  bytes.set(path, DIRECT_HEADER_BYTES + 1);
  const view = new DataView(bytes.buffer, DIRECT_HEADER_BYTES + 1 + path.length);
  view.setUint8(0, "ack" in extra ? TYPE.ack : NO_EXTRA);
  view.setUint32(1, "ack" in extra ? extra.ack : extra.from, true);
  return bytes;
}

export function decodePathReturn({ type, payload }: MeshCorePacket): PathReturn | undefined {
  const hops = payload[DIRECT_HEADER_BYTES];
  const end = DIRECT_HEADER_BYTES + 1 + hops;
  if (type !== TYPE.path || !(end + 5 <= payload.length)) return undefined;
  const number = new DataView(payload.buffer, payload.byteOffset).getUint32(end + 1, true);
  const path = [...payload.subarray(DIRECT_HEADER_BYTES + 1, end)];
  if (payload[end] === TYPE.ack) return { path, extra: { ack: number } };
  return payload[end] === NO_EXTRA && number > 0 ? { path, extra: { from: number } } : undefined;
}

/**
 * Encodes an advert: name, position and signed key.
 * @param serial makes the packet unique, in place of a timestamp
 */
export function encodeAdvert(from: number, name: string, serial: number): Uint8Array {
  const nameBytes = Math.min(name.length, ADVERT_DATA_BYTES_MAX - ADVERT_DATA_BYTES);
  const bytes = new Uint8Array(ADVERT_KEY_BYTES + ADVERT_DATA_BYTES + nameBytes);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, from, true);
  view.setUint32(32, serial, true);
  return bytes;
}

/**
 * Encodes a channel text, preceded by time and flags.
 * @param serial makes the packet unique, in place of a timestamp
 */
export function encodeText(from: number, serial: number, textBytes: number): Uint8Array {
  const bytes = allocatePadded(CHANNEL_HEADER_BYTES, 5 + textBytes);
  const view = new DataView(bytes.buffer, CHANNEL_HEADER_BYTES);
  view.setUint32(0, from, true);
  view.setUint32(4, serial, true);
  return bytes;
}

/** Names a packet for traces by type and route: "MeshCore text (flood)". */
export function packetName(frame: Uint8Array): string | undefined {
  const packet = decodePacket(frame);
  return packet && `MeshCore ${Object.entries(TYPE).find(([, type]) => type === packet.type)?.[0]} (${packet.route})`;
}
