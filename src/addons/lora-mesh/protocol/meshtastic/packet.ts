/**
 * Meshtastic packet codec: a 16-byte header and a `Data` protobuf. The firmware's AES-CTR encryption does not change the length.
 *
 * | offset | size | field | little-endian |
 * |---|---|---|---|
 * | 0 | 4 | to | node number, or all ones for broadcast |
 * | 4 | 4 | from | originating node |
 * | 8 | 4 | id | identifies the packet, with `from` |
 * | 12 | 1 | flags | hop limit (3 bits), want ack, via MQTT, hop start (3 bits) |
 * | 13 | 1 | channel | hash of the channel's name and key |
 * | 14 | 1 | next hop | last byte of the next relay's number; 0: any |
 * | 15 | 1 | relay | last byte of this hop's sender; here 0 unless direct or from a favourite |
 *
 * Sources: meshtastic/firmware v2.7.26 (commit 54e0d8d), src/mesh/RadioInterface.h; meshtastic/protobufs 6b1ded4, mesh.proto and
 * telemetry.proto.
 */

import { catchExpected } from "../../../../../models/base/codec-errors.ts";
import type { PacketPurpose } from "../../../../../sim/host.ts";
import { DecodeCache } from "../../../../../sim/protocol/framework/decode-cache.ts";
import { EventError } from "../../../../../sim/protocol/framework/event-error.ts";
import {
  FIXED_32,
  fieldTag,
  LENGTH_DELIMITED,
  readFields,
  VARINT,
} from "../../../../../sim/protocol/framework/protobuf-fields.ts";

// A reading as `Telemetry` with `EnvironmentMetrics` (telemetry.proto), in the first field, timestamped in whole seconds.

interface TelemetryReading {
  /** Seconds since the Unix epoch, 32 bits. */
  readonly timeS: number;
  /** Rounded to single precision. */
  readonly value: number;
}

const TIME = fieldTag(1, FIXED_32);
const ENVIRONMENT = fieldTag(3, LENGTH_DELIMITED);
const FIRST_VALUE = fieldTag(1, FIXED_32);
const READING_BYTES = 12;
const METRICS_BYTES = 5;

export function encodeReading({ timeS, value }: TelemetryReading): Uint8Array {
  const bytes = new Uint8Array(READING_BYTES);
  const view = new DataView(bytes.buffer);
  bytes[0] = TIME;
  view.setUint32(1, timeS, true);
  bytes[5] = ENVIRONMENT;
  bytes[6] = METRICS_BYTES;
  bytes[7] = FIRST_VALUE;
  view.setFloat32(8, value, true);
  return bytes;
}

/** Decodes a reading; `undefined` for other telemetry or malformed input. */
export function decodeReading(payload: Uint8Array): TelemetryReading | undefined {
  let timeS = 0;
  let value = Number.NaN;
  return catchExpected([EventError], () => {
    readFields(payload, (tag, reader) => {
      if (tag === TIME) timeS = reader.fixed32();
      else if (tag === ENVIRONMENT) value = decodeFirstValue(reader.bytes()) ?? Number.NaN;
      else return false;
      return true;
    });
    return Number.isFinite(value) ? { timeS, value } : undefined;
  });
}

function decodeFirstValue(metrics: Uint8Array): number | undefined {
  let value: number | undefined;
  readFields(metrics, (tag, reader) => {
    if (tag !== FIRST_VALUE) return false;
    value = reader.float();
    return true;
  });
  return value;
}

export const HEADER_BYTES = 16;
/** The hop limit has three bits. */
export const HOPS_MAX = 7;
/** Maximum LoRa frame. */
const FRAME_BYTES_MAX = 255;
/** Tag and length of the payload (two bytes each), port and bit field (two bytes each). */
const DATA_BYTES = 8;
export const PAYLOAD_BYTES_MAX = FRAME_BYTES_MAX - HEADER_BYTES - DATA_BYTES;

/** Port numbers (portnums.proto). */
export const PORT = { text: 1, position: 3, nodeInfo: 4, routing: 5, serial: 64, telemetry: 67 } as const;

/** Port and payload for a sample. Generated traffic is opaque data of the serial module: `value` bytes, starting with the timestamp. */
export function sampleContent(sample: TelemetryReading, isTraffic: boolean): Pick<Packet, "port" | "payload"> {
  if (!isTraffic) return { port: PORT.telemetry, payload: encodeReading(sample) };
  const payload = new Uint8Array(sample.value);
  new DataView(payload.buffer).setUint32(0, sample.timeS, true);
  return { port: PORT.serial, payload };
}

function decodeSample(port: number, payload: Uint8Array): TelemetryReading | undefined {
  if (port === PORT.telemetry) return decodeReading(payload);
  if (port !== PORT.serial || payload.length < Uint32Array.BYTES_PER_ELEMENT) return undefined;
  return { timeS: new DataView(payload.buffer, payload.byteOffset).getUint32(0, true), value: payload.length };
}

export interface Packet {
  /** Originating node; never 0. */
  readonly from: number;
  readonly id: number;
  /** `from` and `id` in one string, the same for every copy. */
  readonly identity: string;
  /** Remaining hops after this one. */
  readonly hopLimit: number;
  /** Initial hop limit. */
  readonly hopStart: number;
  readonly port: number;
  readonly payload: Uint8Array;
  /** Destination node, or {@link BROADCAST}. */
  readonly to: number;
  readonly wantsAck: boolean;
  readonly nextHop: number;
  readonly relay: number;
  /** ID of the packet that this answers, or 0. */
  readonly requestId: number;
  readonly reading: TelemetryReading | undefined;
}

type Addressing = "to" | "wantsAck" | "nextHop" | "relay" | "requestId";
/** A packet before encoding; broadcast by default. */
export type PacketDraft = Omit<Packet, "identity" | "reading" | Addressing> & Partial<Pick<Packet, Addressing>>;

export const BROADCAST = 0xffffffff;
const WANTS_ACK = 8;
/** Hash of the default channel: LongFast with its public key. */
const CHANNEL_HASH = 8;
const PORTNUM = fieldTag(1, VARINT);
const PAYLOAD = fieldTag(2, LENGTH_DELIMITED);
const REQUEST_ID = fieldTag(6, FIXED_32);
const REQUEST_ID_BYTES = 5;
const BITFIELD = fieldTag(9, VARINT);

export function encodePacket(packet: PacketDraft): Uint8Array {
  const { payload, port, to = BROADCAST, wantsAck = false, nextHop = 0, relay = 0, requestId = 0 } = packet;
  if (payload.length > PAYLOAD_BYTES_MAX)
    throw new EventError("too-long", `A packet holds ${PAYLOAD_BYTES_MAX} bytes.`);
  const lengthBytes = payload.length < 128 ? 1 : 2;
  const requestBytes = requestId === 0 ? 0 : REQUEST_ID_BYTES;
  const bytes = new Uint8Array(HEADER_BYTES + 5 + lengthBytes + payload.length + requestBytes);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, to, true);
  view.setUint32(4, packet.from, true);
  view.setUint32(8, packet.id, true);
  bytes[12] = packet.hopLimit | (wantsAck ? WANTS_ACK : 0) | (packet.hopStart << 5);
  bytes.set([CHANNEL_HASH, nextHop, relay], 13);
  bytes.set([PORTNUM, port, PAYLOAD], HEADER_BYTES);
  let at = HEADER_BYTES + 3;
  if (lengthBytes === 2) bytes[at++] = (payload.length & 127) | 128;
  bytes[at++] = lengthBytes === 2 ? payload.length >> 7 : payload.length;
  bytes.set(payload, at);
  at += payload.length;
  if (requestId !== 0) {
    bytes[at] = REQUEST_ID;
    view.setUint32(at + 1, requestId, true);
  }
  bytes[at + requestBytes] = BITFIELD;
  return bytes;
}

/** @throws EventError and nothing else */
function decode(frame: Uint8Array): Packet {
  if (frame.length < HEADER_BYTES) throw new EventError("malformed", "The frame is shorter than its header.");
  if (frame.length > FRAME_BYTES_MAX) throw new EventError("too-long", `A frame has ${FRAME_BYTES_MAX} bytes at most.`);
  const view = new DataView(frame.buffer, frame.byteOffset, frame.length);
  const from = view.getUint32(4, true);
  const id = view.getUint32(8, true);
  if (from === 0 || id === 0) throw new EventError("no-identity", "The packet lacks a node ID or packet ID.");
  let port = 0;
  let payload = new Uint8Array(0);
  let requestId = 0;
  readFields(frame.subarray(HEADER_BYTES), (tag, reader) => {
    if (tag === PORTNUM) port = reader.uint32();
    else if (tag === PAYLOAD) payload = new Uint8Array(reader.bytes());
    else if (tag === REQUEST_ID) requestId = reader.fixed32();
    else return false;
    return true;
  });
  const reading = decodeSample(port, payload);
  const hopLimit = frame[12] & 7;
  const hopStart = frame[12] >> 5;
  const to = view.getUint32(0, true);
  const wantsAck = (frame[12] & WANTS_ACK) > 0;
  const addressing = { to, wantsAck, nextHop: frame[14], relay: frame[15], requestId };
  return { from, id, identity: `${from}/${id}`, hopLimit, hopStart, port, payload, ...addressing, reading };
}

const memo = new DecodeCache(decode, EventError);

/** Decodes a frame; `undefined` if malformed. Cached per frame, whose bytes must not change. */
export function decodePacket(frame: Uint8Array): Packet | undefined {
  return memo.tryDecode(frame);
}

const copies = new WeakMap<Packet, Uint8Array>();

/** The frame with its hop limit decremented; one array shared by all relays of this packet. */
export function relayedCopy(packet: Packet): Uint8Array {
  const cached = copies.get(packet);
  if (cached !== undefined) return cached;
  if (packet.hopLimit === 0) throw new RangeError("A packet without hops left is not forwarded.");
  const next = { ...packet, hopLimit: packet.hopLimit - 1, relay: 0 };
  const copy = encodePacket(next);
  copies.set(packet, copy);
  memo.prime(copy, next);
  return copy;
}

/** Names a packet for traces by port and ID: "Meshtastic telemetry 17". */
export function packetName(frame: Uint8Array): string | undefined {
  const packet = decodePacket(frame);
  return packet && `Meshtastic ${Object.entries(PORT).find(([, port]) => port === packet.port)?.[0]} ${packet.id}`;
}

/** What a packet is for. Acknowledgements use the routing port. */
export function packetPurpose(frame: Uint8Array): PacketPurpose {
  const port = decodePacket(frame)?.port;
  if (port === PORT.routing) return "receipts";
  return port === PORT.nodeInfo || port === PORT.position ? "beacons" : "messages";
}
