/**
 * V-Frames carry no addresses, so session frames travel in an envelope: a marker byte, a byte with direction and remaining hops, a two-byte
 * name length, the sensor's name, and the frame.
 */

/** Invalid as the first byte of both protobuf (field 0) and a V-Frame (unknown version). */
const ENVELOPE_MARKER = 0x02;
const TO_GATEWAY = 0x80;
const HOPS_MASK = 0x7f;
const HEAD_BYTES = 4;
/** Our choice, to bound the memory used for names. */
const NAME_BYTES_MAX = 1024;

export interface Envelope {
  readonly isToGateway: boolean;
  /** Remaining hops after this one, 0 … 127. */
  readonly hops: number;
  /** The sensor's name. */
  readonly name: string;
  readonly frame: Uint8Array;
}

const fromUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const toUtf8 = new TextEncoder();

/** Whether bytes start with the envelope marker. */
export function isEnvelope(bytes: Uint8Array): boolean {
  return bytes[0] === ENVELOPE_MARKER;
}

export function encodeEnvelope({ isToGateway, hops, name, frame }: Envelope): Uint8Array {
  const text = toUtf8.encode(name);
  const bytes = new Uint8Array(HEAD_BYTES + text.length + frame.length);
  bytes[0] = ENVELOPE_MARKER;
  bytes[1] = (isToGateway ? TO_GATEWAY : 0) | hops;
  bytes[2] = text.length >>> 8;
  bytes[3] = text.length & 0xff;
  bytes.set(text, HEAD_BYTES);
  bytes.set(frame, HEAD_BYTES + text.length);
  return bytes;
}

/** Decodes an envelope; `undefined` if malformed. The frame is a view of `bytes`. */
export function decodeEnvelope(bytes: Uint8Array): Envelope | undefined {
  if (!isEnvelope(bytes) || bytes.length < HEAD_BYTES) return undefined;
  const nameBytes = (bytes[2] << 8) | bytes[3];
  const end = HEAD_BYTES + nameBytes;
  if (nameBytes > NAME_BYTES_MAX || end > bytes.length) return undefined;
  try {
    return {
      isToGateway: (bytes[1] & TO_GATEWAY) !== 0,
      hops: bytes[1] & HOPS_MASK,
      name: fromUtf8.decode(bytes.subarray(HEAD_BYTES, end)),
      frame: bytes.subarray(end),
    };
  } catch {
    return undefined;
  }
}
