/**
 * LoRaWAN 1.0.4 frame codec. Data frames (clause 4):
 *
 * | offset | size | field | little-endian |
 * |---|---|---|---|
 * | 0 | 1 | MHDR | message type in the top three bits |
 * | 1 | 4 | DevAddr | device address |
 * | 5 | 1 | FCtrl | flags; FOpts length in the low four bits |
 * | 6 | 2 | FCnt | low 16 bits of the frame counter |
 * | 8 | n | FOpts | MAC commands: `link-adr-commands.ts` |
 * | 8 + n | 1 or 0 | FPort | omitted without a payload |
 * | 9 + n | m | FRMPayload | |
 * | last | 4 | MIC | |
 *
 * Encryption does not change the length, so the payload stays plain and the MIC is zero.
 */

import { writeBytes } from "../../../../models/base/byte-tags.ts";
import { NO_BYTES } from "../../../../models/base/bytes.ts";
import type { PacketPurpose } from "../../../host.ts";
import type { AdrFields } from "../../../lorawan/link-adr-commands.ts";

export interface DataFrame extends AdrFields {
  readonly direction: "up" | "down";
  readonly isConfirmed: boolean;
  readonly device: number;
  /** The ACK bit. */
  readonly acknowledges: boolean;
  /** The FPending bit of a downlink: more are waiting. */
  readonly hasMore?: boolean | undefined;
  /** FCnt, 0 to 65535. */
  readonly counter: number;
  /** `undefined` for a frame without payload. */
  readonly port: number | undefined;
  readonly payload: Uint8Array;
}

/** The FPort of readings and commands; applications may use 1 to 223. */
export const APPLICATION_PORT = 1;

/** Header, FPort and MIC. */
export const OVERHEAD_BYTES = 13;

const MIC_BYTES = 4;
const FOPTS_OFFSET = 8;
const FCTRL_ADR = 0x80;
const FCTRL_ADR_ACK_REQ = 0x40;
const FCTRL_ACK = 0x20;
const FCTRL_FPENDING = 0x10;
const FCTRL_FOPTS_LEN = 0x0f;
/** Indexed by MType; the others are join or proprietary frames. */
const MESSAGE_TYPES: readonly (Pick<DataFrame, "direction" | "isConfirmed"> | undefined)[] = [
  undefined,
  undefined,
  { direction: "up", isConfirmed: false },
  { direction: "down", isConfirmed: false },
  { direction: "up", isConfirmed: true },
  { direction: "down", isConfirmed: true },
];
const MTYPE_SHIFT = 5;

export function encodeFrame(frame: DataFrame): Uint8Array {
  const { direction, isConfirmed, device, acknowledges, counter, port, payload, options = NO_BYTES } = frame;
  const portAt = FOPTS_OFFSET + options.length;
  const payloadAt = portAt + (port === undefined ? 0 : 1);
  const bytes = new Uint8Array(payloadAt + payload.length + MIC_BYTES);
  const view = new DataView(bytes.buffer);
  const kind = MESSAGE_TYPES.findIndex((type) => type?.direction === direction && type.isConfirmed === isConfirmed);
  bytes[0] = kind << MTYPE_SHIFT;
  view.setUint32(1, device, true);
  bytes[5] =
    (frame.isAdaptive ? FCTRL_ADR : 0) |
    (frame.asksForAnswer ? FCTRL_ADR_ACK_REQ : 0) |
    (acknowledges ? FCTRL_ACK : 0) |
    (frame.hasMore ? FCTRL_FPENDING : 0) |
    options.length;
  view.setUint16(6, counter, true);
  bytes.set(options, FOPTS_OFFSET);
  if (port !== undefined) bytes[portAt] = port;
  writeBytes(bytes, payload, payloadAt);
  return bytes;
}

/** Decodes a data frame; `undefined` for anything else. Never throws. The payload is a view of `bytes`. */
export function decodeFrame(bytes: Uint8Array): DataFrame | undefined {
  if (bytes.length < FOPTS_OFFSET + MIC_BYTES) return undefined;
  const isFirstVersion = (bytes[0] & ((1 << MTYPE_SHIFT) - 1)) === 0;
  const kind = isFirstVersion ? MESSAGE_TYPES[bytes[0] >>> MTYPE_SHIFT] : undefined;
  const portAt = FOPTS_OFFSET + (bytes[5] & FCTRL_FOPTS_LEN);
  const endAt = bytes.length - MIC_BYTES;
  if (kind === undefined || portAt > endAt) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return {
    ...kind,
    device: view.getUint32(1, true),
    acknowledges: (bytes[5] & FCTRL_ACK) !== 0,
    isAdaptive: (bytes[5] & FCTRL_ADR) !== 0 || undefined,
    asksForAnswer: (bytes[5] & FCTRL_ADR_ACK_REQ) !== 0 || undefined,
    hasMore: (bytes[5] & FCTRL_FPENDING) !== 0 || undefined,
    counter: view.getUint16(6, true),
    options: portAt > FOPTS_OFFSET ? bytes.subarray(FOPTS_OFFSET, portAt) : undefined,
    port: portAt < endAt ? bytes[portAt] : undefined,
    payload: bytes.subarray(Math.min(portAt + 1, endAt), endAt),
  };
}

// OTAA join frames (LoRaMac-node v4.7, LoRaMacSerializer.c and LoRaMacParser.c): little-endian and unencrypted. The MIC and unused fields
// are zero.
//
// | Offset | Join-Request, 23 bytes | Offset | Join-Accept, 33 bytes |
// |---|---|---|---|
// | 0 | MHDR: 0 | 0 | MHDR: 0x20 |
// | 1 | JoinEUI, 8 bytes | 1 | JoinNonce, NetID, 6 bytes |
// | 9 | DevEUI, 8 bytes (here the DevAddr) | 7 | DevAddr, 4 bytes |
// | 17 | DevNonce, 2 bytes (request count) | 11 | settings 2, channels 16 bytes |
// | 19 | MIC, 4 bytes | 29 | MIC, 4 bytes |

export interface JoinFrame {
  readonly kind: "request" | "accept";
  /** The device's address. */
  readonly device: number;
}

export const JOIN_REQUEST_BYTES = 23;
const JOIN_LAYOUTS = {
  request: { header: 0x00, bytes: JOIN_REQUEST_BYTES, deviceAt: 9 },
  accept: { header: 0x20, bytes: 33, deviceAt: 7 },
} as const;
const JOIN_KINDS = ["request", "accept"] as const;
const NONCE_OFFSET = 17;
const NONCE_MODULUS = 65_536;

/**
 * Encodes a Join-Request.
 * @param requestCount requests sent so far
 */
export function encodeJoinRequest(devAddr: number, requestCount: number): Uint8Array {
  const bytes = encodeJoin("request", devAddr);
  new DataView(bytes.buffer).setUint16(NONCE_OFFSET, requestCount % NONCE_MODULUS, true);
  return bytes;
}

/** The DevNonce of a Join-Request. */
export const devNonceOf = (request: Uint8Array): number => request[NONCE_OFFSET] | (request[NONCE_OFFSET + 1] << 8);

export function encodeJoinAccept(devAddr: number): Uint8Array {
  return encodeJoin("accept", devAddr);
}

/** Decodes a join frame; `undefined` for anything else. Never throws. */
export function decodeJoin(bytes: Uint8Array): JoinFrame | undefined {
  const kind = JOIN_KINDS.find(
    (kind) => JOIN_LAYOUTS[kind].header === bytes[0] && JOIN_LAYOUTS[kind].bytes === bytes.length,
  );
  if (kind === undefined) return undefined;
  return { kind, device: new DataView(bytes.buffer, bytes.byteOffset).getUint32(JOIN_LAYOUTS[kind].deviceAt, true) };
}

function encodeJoin(kind: JoinFrame["kind"], devAddr: number): Uint8Array {
  const { header, bytes: length, deviceAt } = JOIN_LAYOUTS[kind];
  const bytes = new Uint8Array(length);
  bytes[0] = header;
  new DataView(bytes.buffer).setUint32(deviceAt, devAddr, true);
  return bytes;
}

/** Names a frame for traces: "LoRaWAN confirmed uplink FCnt 17". */
export function lorawanName(bytes: Uint8Array): string | undefined {
  const frame = decodeFrame(bytes);
  const join = decodeJoin(bytes);
  if (frame === undefined) return join && `LoRaWAN join ${join.kind}`;
  const { isConfirmed, direction, counter, acknowledges } = frame;
  return `LoRaWAN ${isConfirmed ? "confirmed " : ""}${direction}link FCnt ${counter}${acknowledges ? " (ACK)" : ""}`;
}

/** What a data frame is for. One without a payload acknowledges, or serves the MAC. */
export function lorawanPurpose(bytes: Uint8Array): PacketPurpose {
  const frame = decodeFrame(bytes);
  if (frame === undefined || frame.payload.length > 0) return "messages";
  return frame.acknowledges ? "receipts" : "linkControl";
}
