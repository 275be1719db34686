/**
 * OTAA join frames (LoRaMac-node v4.7, LoRaMacSerializer.c and LoRaMacParser.c): little-endian and unencrypted. The MIC and unused fields
 * are zero.
 *
 * | Offset | Join-Request, 23 bytes | Offset | Join-Accept, 33 bytes |
 * |---|---|---|---|
 * | 0 | MHDR: 0 | 0 | MHDR: 0x20 |
 * | 1 | JoinEUI, 8 bytes | 1 | JoinNonce, NetID, 6 bytes |
 * | 9 | DevEUI, 8 bytes (here the DevAddr) | 7 | DevAddr, 4 bytes |
 * | 17 | DevNonce, 2 bytes (request count) | 11 | settings 2, channels 16 bytes |
 * | 19 | MIC, 4 bytes | 29 | MIC, 4 bytes |
 */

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
const NONCE_AT = 17;
const NONCES = 65_536;

/**
 * Encodes a Join-Request.
 * @param requestCount requests sent so far
 */
export function encodeJoinRequest(device: number, requestCount: number): Uint8Array {
  const bytes = encodeJoin("request", device);
  new DataView(bytes.buffer).setUint16(NONCE_AT, requestCount % NONCES, true);
  return bytes;
}

export function encodeJoinAccept(device: number): Uint8Array {
  return encodeJoin("accept", device);
}

/** Decodes a join frame; `undefined` for anything else. Never throws. */
export function decodeJoin(bytes: Uint8Array): JoinFrame | undefined {
  const kind = JOIN_KINDS.find((one) => JOIN_LAYOUTS[one].header === bytes[0] && JOIN_LAYOUTS[one].bytes === bytes.length);
  if (kind === undefined) return undefined;
  const device = new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getUint32(JOIN_LAYOUTS[kind].deviceAt, true);
  return { kind, device };
}

function encodeJoin(kind: JoinFrame["kind"], device: number): Uint8Array {
  const { header, bytes: length, deviceAt } = JOIN_LAYOUTS[kind];
  const bytes = new Uint8Array(length);
  bytes[0] = header;
  new DataView(bytes.buffer).setUint32(deviceAt, device, true);
  return bytes;
}
