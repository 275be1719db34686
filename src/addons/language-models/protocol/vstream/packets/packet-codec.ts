/**
 * Wire format of the reliable transport for stream frames. As in QUIC, each transmission has a new packet number, while a frame keeps its
 * ordinal. The first byte distinguishes packets from V-Frames. Both end with a CRC: one corrupt number would break a connection
 * permanently.
 */

import { crc32 } from "node:zlib";
import { withCrc } from "../../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { CRC_BYTES, VERSION } from "../../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { vFrameName } from "../../../../../../sim/protocol/resonance/v-frames/frame-name.ts";
import { StreamError } from "../stream-error.ts";

const KIND = { frame: VERSION + 1, acknowledgement: VERSION + 2 } as const;
/** kind u8 · connection u32 · number u32 · ordinal u32 · window u8, little-endian. */
const HEADER_BYTES = 14;
export const PACKET_OVERHEAD_BYTES = HEADER_BYTES + CRC_BYTES;
/** kind u8 · connection u32 · highest u32 · bits of those before it · crc32 u32. */
const ACKNOWLEDGEMENT_BYTES = 17 + CRC_BYTES;
const BITMAP_OFFSET = 9;
/**
 * Maximum frames in flight, and packets covered by one acknowledgement. Our choice: large enough not to limit the states that fit a link.
 */
export const WINDOW = 64;

export interface FramePacket {
  readonly kind: "frame";
  /** Random ID; a sender that restarts draws a new one and counts from 0. */
  readonly connection: number;
  /** Packet number, new for each transmission. */
  readonly number: number;
  readonly ordinal: number;
  /** Ordinal of the oldest unacknowledged frame. */
  readonly oldest: number;
  readonly frame: Uint8Array;
}

export interface Acknowledgement {
  readonly kind: "acknowledgement";
  readonly connection: number;
  /** Received packet numbers, highest first. */
  readonly numbers: readonly number[];
}

/** Whether the bytes are a packet rather than a bare V-Frame. */
export function isPacket(bytes: Uint8Array): boolean {
  return bytes[0] === KIND.frame || bytes[0] === KIND.acknowledgement;
}

export function encodePacket({ connection, number, ordinal, oldest, frame }: Omit<FramePacket, "kind">): Uint8Array {
  const bytes = new Uint8Array(PACKET_OVERHEAD_BYTES + frame.length);
  const view = new DataView(bytes.buffer);
  view.setUint8(0, KIND.frame);
  view.setUint32(1, connection, true);
  view.setUint32(5, number, true);
  view.setUint32(9, ordinal, true);
  view.setUint8(13, ordinal - oldest);
  bytes.set(frame, HEADER_BYTES);
  return withCrc(bytes);
}

/**
 * Encodes an acknowledgement.
 * @param numbers highest first; those outside the window are omitted
 */
export function encodeAcknowledgement(connection: number, numbers: readonly number[]): Uint8Array {
  const bytes = new Uint8Array(ACKNOWLEDGEMENT_BYTES);
  const view = new DataView(bytes.buffer);
  view.setUint8(0, KIND.acknowledgement);
  view.setUint32(1, connection, true);
  view.setUint32(5, numbers[0], true);
  for (const number of numbers.slice(1)) {
    const bit = numbers[0] - number - 1;
    if (bit < WINDOW) bytes[BITMAP_OFFSET + (bit >>> 3)] |= 1 << (bit & 7);
  }
  return withCrc(bytes);
}

/**
 * Decodes a packet.
 * @throws StreamError `bad-control`
 */
export function decodePacket(bytes: Uint8Array): FramePacket | Acknowledgement {
  const isFrame = bytes[0] === KIND.frame;
  if (isFrame ? bytes.length <= PACKET_OVERHEAD_BYTES : bytes.length !== ACKNOWLEDGEMENT_BYTES)
    throw new StreamError("bad-control", `A packet of ${bytes.length} bytes.`);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const end = bytes.length - CRC_BYTES;
  if (view.getUint32(end, true) !== crc32(bytes.subarray(0, end)))
    throw new StreamError("bad-control", "Packet CRC mismatch.");
  const connection = view.getUint32(1, true);
  const number = view.getUint32(5, true);
  if (!isFrame) {
    const ackedBits = Array.from({ length: WINDOW }, (_, bit) => bit).filter(
      (bit) => ((bytes[BITMAP_OFFSET + (bit >>> 3)] >>> (bit & 7)) & 1) === 1,
    );
    return { kind: "acknowledgement", connection, numbers: [number, ...ackedBits.map((bit) => number - 1 - bit)] };
  }
  const ordinal = view.getUint32(9, true);
  const oldest = ordinal - view.getUint8(13);
  if (oldest < 0 || ordinal - oldest >= WINDOW)
    throw new StreamError("bad-control", `Frame ${ordinal} after ${oldest}.`);
  return { kind: "frame", connection, number, ordinal, oldest, frame: bytes.subarray(HEADER_BYTES, end) };
}

/** Names a node's own packet or bare V-Frame for traces. */
export function packetName(bytes: Uint8Array): string | undefined {
  if (!isPacket(bytes)) return vFrameName(bytes);
  const packet = decodePacket(bytes);
  if (packet.kind !== "frame") return `ACK of packet ${packet.numbers[0]}`;
  return `${vFrameName(packet.frame)}, packet ${packet.number}`;
}
