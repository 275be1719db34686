/** Wire format (RFC 7252 §3): 4-byte header, token, delta-encoded options in ascending order, payload marker, payload. */
import type { CoapMessage, MessageType, CoapOption } from "./message.ts";

const VERSION = 1;
const TYPES: readonly MessageType[] = ["con", "non", "ack", "rst"];
const HEADER_BYTES = 4;
const TOKEN_BYTES_MAX = 8;
const PAYLOAD_MARKER = 0xff;
/** Reserved code classes (§4.2). */
const RESERVED_CLASSES = [1, 6, 7];
/** An option delta or length above 12 takes one or two extended bytes (§3.1). */
const ONE_BYTE = { nibble: 13, from: 13 };
const TWO_BYTES = { nibble: 14, from: 269 };

/**
 * Encodes a message.
 * @throws RangeError if the token exceeds 8 bytes
 */
export function encodeMessage({ type, code, id, token, options, payload }: CoapMessage): Uint8Array {
  if (token.length > TOKEN_BYTES_MAX) throw new RangeError(`A token has up to 8 bytes, not ${token.length}.`);
  const bytes = [(VERSION << 6) | (TYPES.indexOf(type) << 4) | token.length, code, id >>> 8, id & 0xff, ...token];
  let before = 0;
  for (const { number, value } of options.toSorted((a, b) => a.number - b.number)) {
    const delta = number - before;
    bytes.push((optionNibble(delta) << 4) | optionNibble(value.length), ...extendedBytes(delta), ...extendedBytes(value.length), ...value);
    before = number;
  }
  if (payload.length > 0) bytes.push(PAYLOAD_MARKER);
  const message = new Uint8Array(bytes.length + payload.length);
  message.set(bytes);
  message.set(payload, bytes.length);
  return message;
}

/** Decodes a datagram; `undefined` if malformed. Never throws. Token, options and payload are views of `datagram`. */
export function decodeMessage(datagram: Uint8Array): CoapMessage | undefined {
  if (datagram.length < HEADER_BYTES || datagram[0] >> 6 !== VERSION) return undefined;
  const tokenBytes = datagram[0] & 15;
  const code = datagram[1];
  const afterToken = HEADER_BYTES + tokenBytes;
  if (tokenBytes > TOKEN_BYTES_MAX || afterToken > datagram.length || RESERVED_CLASSES.includes(code >> 5))
    return undefined;
  if (code === 0 && datagram.length > HEADER_BYTES) return undefined;
  const rest = readOptions(datagram, afterToken);
  if (rest === undefined) return undefined;
  return {
    type: TYPES[(datagram[0] >> 4) & 3],
    code,
    id: datagram[2] * 256 + datagram[3],
    token: datagram.subarray(HEADER_BYTES, afterToken),
    ...rest,
  };
}

function readOptions(bytes: Uint8Array, from: number): Pick<CoapMessage, "options" | "payload"> | undefined {
  const options: CoapOption[] = [];
  let at = from;
  let number = 0;
  /** Reads a nibble's value with its extended bytes; NaN if invalid. */
  const extended = (nibble: number): number => {
    if (nibble < ONE_BYTE.nibble) return nibble;
    if (nibble === ONE_BYTE.nibble) return ONE_BYTE.from + bytes[at++];
    return nibble === TWO_BYTES.nibble ? TWO_BYTES.from + bytes[at++] * 256 + bytes[at++] : Number.NaN;
  };
  while (at < bytes.length && bytes[at] !== PAYLOAD_MARKER) {
    const first = bytes[at++];
    number += extended(first >> 4);
    const end = extended(first & 15) + at;
    // Also rejects NaN from missing bytes or a nibble of 15.
    if (!(end <= bytes.length && number <= 0xffff)) return undefined;
    options.push({ number, value: bytes.subarray(at, end) });
    at = end;
  }
  // A marker without a payload is an error.
  if (at === bytes.length - 1) return undefined;
  return { options, payload: bytes.subarray(at + 1) };
}

function optionNibble(value: number): number {
  if (value < ONE_BYTE.from) return value;
  return value < TWO_BYTES.from ? ONE_BYTE.nibble : TWO_BYTES.nibble;
}

function extendedBytes(value: number): readonly number[] {
  if (value < ONE_BYTE.from) return [];
  if (value < TWO_BYTES.from) return [value - ONE_BYTE.from];
  return [(value - TWO_BYTES.from) >>> 8, (value - TWO_BYTES.from) & 0xff];
}
