/**
 * Bluetooth mesh packet codec. A reading is one unsegmented message, not encrypted but sized as if it were.
 *
 * | size | field |
 * |---|---|
 * | 1 | IVI, NID |
 * | 1 | CTL (1 bit, 0), TTL (7 bits) |
 * | 3 | sequence number |
 * | 2 | source address |
 * | 2 | destination address |
 * | 1 | SEG, AKF, AID |
 * | 3 | vendor opcode |
 * | 8 | time (Unix seconds) and float32 value |
 * | 4 + 4 | transport and network MIC |
 *
 * Source: Bluetooth Mesh Protocol, network and transport layers, as in zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/net.c and
 * transport.c.
 */

import type { PacketPurpose } from "../../../host.ts";
import { DecodeCache } from "../../framework/decode-cache.ts";
import { EventError } from "../../framework/event-error.ts";

const HEADER_BYTES = 9;
const PAYLOAD_OFFSET = HEADER_BYTES + 1 + 3;
const MIC_BYTES = 4;
/** Size with the largest unsegmented payload: eleven bytes including the opcode. */
export const PACKET_BYTES: number = PAYLOAD_OFFSET + 8 + 2 * MIC_BYTES;
export const TTL_MAX = 127;
/** Highest unicast address. */
export const ADDRESS_MAX = 0x7fff;
const SEQUENCE_MODULUS = 1 << 24;

export interface MeshReading {
  /** Source address. */
  readonly from: number;
  /** Never used twice by one node. */
  readonly sequence: number;
  /** Remaining hops, including the next. */
  readonly ttl: number;
  readonly timeS: number;
  readonly value: number;
}

export interface MeshPacket extends MeshReading {
  /** Origin and sequence number: the same for all copies. */
  readonly identity: string;
}

/** A view of each new frame's own buffer would cost more than the copy from here. */
const scratch = new Uint8Array(PACKET_BYTES);
const scratchView = new DataView(scratch.buffer);

export function encodePacket({ from, sequence, ttl, timeS, value }: MeshReading): Uint8Array {
  scratchView.setUint32(1, ((ttl << 24) | (sequence % SEQUENCE_MODULUS)) >>> 0);
  scratchView.setUint16(5, from);
  scratchView.setUint32(PAYLOAD_OFFSET, timeS);
  scratchView.setFloat32(PAYLOAD_OFFSET + 4, value);
  return scratch.slice();
}

function decode(frame: Uint8Array): MeshPacket {
  if (frame.length !== PACKET_BYTES)
    throw new EventError("malformed", `A reading takes ${PACKET_BYTES} bytes, not ${frame.length}.`);
  const view = new DataView(frame.buffer, frame.byteOffset);
  const control = view.getUint32(1);
  const value = view.getFloat32(PAYLOAD_OFFSET + 4);
  const ttl = control >>> 24;
  const sequence = control % SEQUENCE_MODULUS;
  const from = view.getUint16(5);
  if (ttl > TTL_MAX || from === 0 || from > ADDRESS_MAX || !Number.isFinite(value))
    throw new EventError("malformed", "The frame is not a single node's reading.");
  return { from, sequence, ttl, timeS: view.getUint32(PAYLOAD_OFFSET), value, identity: `${from}/${sequence}` };
}

const memo = new DecodeCache(decode, EventError);

/** Decodes a frame; `undefined` if malformed. Cached per frame, whose bytes must not change. */
export function decodePacket(frame: Uint8Array): MeshPacket | undefined {
  return memo.tryDecode(frame);
}

/** Encodes a relay's copy of a packet, whose TTL is one less. Its receivers need not decode it. */
export function encodeRelayed({ from, sequence, ttl, timeS, value, identity }: MeshPacket): Uint8Array {
  const packet = { from, sequence, ttl: ttl - 1, timeS, value, identity };
  const frame = encodePacket(packet);
  memo.prime(frame, packet);
  return frame;
}

/**
 * Friendship messages. Not encrypted, but sized as if they were.
 *
 * | size | field |
 * |---|---|
 * | 9 | network header as above, with the CTL bit |
 * | 1 | opcode: 1 Poll, 2 Update, 3 Request, 4 Offer |
 * | 1, 6, 10 or 6 | Poll: friend sequence number (FSN); Update: flags, IV index, more data; Request and Offer: terms |
 * | 8 | network MIC |
 *
 * Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/lpn.c and friend.c.
 */
const OPCODE_OFFSET = 9;
const CONTROL = 0x80;
const POLL = 1;
const UPDATE = 2;
const REQUEST = 3;
const OFFER = 4;
const POLL_BYTES = OPCODE_OFFSET + 1 + 1 + 8;
const UPDATE_BYTES = OPCODE_OFFSET + 1 + 6 + 8;
const REQUEST_BYTES = OPCODE_OFFSET + 1 + 10 + 8;
const OFFER_BYTES = OPCODE_OFFSET + 1 + 6 + 8;

export interface Poll {
  /** Address of the polling node. */
  readonly from: number;
  /** FSN, 0 or 1; unchanged if the last response was lost. */
  readonly fsn: number;
}

function encodeControl(bytes: number, opcode: number): Uint8Array {
  const frame = new Uint8Array(bytes);
  frame[1] = CONTROL;
  frame[OPCODE_OFFSET] = opcode;
  return frame;
}

const isControlMessage = (frame: Uint8Array, bytes: number, opcode: number) =>
  frame.length === bytes && frame[1] === CONTROL && frame[OPCODE_OFFSET] === opcode;

export function encodePoll({ from, fsn }: Poll): Uint8Array {
  const frame = encodeControl(POLL_BYTES, POLL);
  new DataView(frame.buffer).setUint16(5, from);
  frame[OPCODE_OFFSET + 1] = fsn;
  return frame;
}

/** Decodes a Friend Poll; `undefined` for any other frame. */
export function decodePoll(frame: Uint8Array): Poll | undefined {
  if (!isControlMessage(frame, POLL_BYTES, POLL)) return undefined;
  return { from: (frame[5] << 8) | frame[6], fsn: frame[OPCODE_OFFSET + 1] & 1 };
}

/** Encodes a Friend Update, which signals an empty queue. */
export const encodeUpdate = (): Uint8Array => encodeControl(UPDATE_BYTES, UPDATE);
export const isUpdate = (frame: Uint8Array): boolean => isControlMessage(frame, UPDATE_BYTES, UPDATE);

/** Encodes a Friend Request, which a Low Power node broadcasts. */
export const encodeRequest = (): Uint8Array => encodeControl(REQUEST_BYTES, REQUEST);
export const isRequest = (frame: Uint8Array): boolean => isControlMessage(frame, REQUEST_BYTES, REQUEST);

/** Encodes a Friend Offer, the response to a request. */
export const encodeOffer = (): Uint8Array => encodeControl(OFFER_BYTES, OFFER);
export const isOffer = (frame: Uint8Array): boolean => isControlMessage(frame, OFFER_BYTES, OFFER);

/** Names a packet for traces: "Bluetooth mesh SRC 3 SEQ 17". */
export function packetName(frame: Uint8Array): string | undefined {
  if (decodePoll(frame) !== undefined || isUpdate(frame)) return isUpdate(frame) ? "Friend Update" : "Friend Poll";
  if (isRequest(frame) || isOffer(frame)) return isOffer(frame) ? "Friend Offer" : "Friend Request";
  const packet = decodePacket(frame);
  return packet && `Bluetooth mesh SRC ${packet.from} SEQ ${packet.sequence}`;
}

/** What a frame is for. */
export function packetPurpose(frame: Uint8Array): PacketPurpose {
  if (decodePoll(frame) !== undefined || isUpdate(frame)) return "linkControl";
  return isRequest(frame) || isOffer(frame) ? "connecting" : "messages";
}
