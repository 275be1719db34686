/** CoAP messages (RFC 7252 §3): types, builders, option access and codec. */

import { writeBytes } from "../../../../models/base/byte-tags.ts";
import { NO_BYTES } from "../../../../models/base/bytes.ts";
import type { PacketPurpose } from "../../../host.ts";

/** Confirmable, non-confirmable, acknowledgement, reset. */
export type MessageType = "con" | "non" | "ack" | "rst";

/** One option; repeatable options appear several times. */
interface CoapOption {
  readonly number: number;
  readonly value: Uint8Array;
}

export interface CoapMessage {
  readonly type: MessageType;
  /** Class and detail, see {@link CODE}. */
  readonly code: number;
  /** Message ID, 0…65535. */
  readonly id: number;
  /** Up to 8 bytes. */
  readonly token: Uint8Array;
  readonly options: readonly CoapOption[];
  readonly payload: Uint8Array;
}

/** Codes as bytes: the class in the upper three bits (RFC 7252 §12.1). */
export const CODE = {
  /** 0.00: neither request nor response. */
  empty: 0x00,
  get: 0x01,
  post: 0x02,
  /** 2.01 */
  created: 0x41,
  /** 2.05 */
  content: 0x45,
  /** 4.00 */
  badRequest: 0x80,
  /** 4.04 */
  notFound: 0x84,
  /** 4.05 */
  methodNotAllowed: 0x85,
  /** 5.03 */
  serviceUnavailable: 0xa3,
} as const;

/** Option numbers (RFC 7252 §12.2; RFC 7641 §2). */
export const OPTION = {
  observe: 6,
  locationPath: 8,
  uriPath: 11,
  contentFormat: 12,
  maxAge: 14,
  uriQuery: 15,
} as const;

/** Registered content formats (RFC 7252 §12.3). */
export const CONTENT_FORMAT = { linkFormat: 40, octetStream: 42, json: 50 } as const;

/** Default Max-Age, seconds (RFC 7252 §5.10.5). */
export const DEFAULT_MAX_AGE_S = 60;

const utf8 = new TextEncoder();
const fromUtf8 = new TextDecoder();

/** Whether a code is a request (class 0). */
export function isRequest(code: number): boolean {
  return code !== CODE.empty && code >> 5 === 0;
}

/** Whether a code is a success response (class 2). */
export function isSuccess(code: number): boolean {
  return code >> 5 === 2;
}

/** Builds a confirmable request with no token or payload. */
export function request(code: number, id: number, options: readonly CoapOption[]): CoapMessage {
  return { type: "con", code, id, token: NO_BYTES, options, payload: NO_BYTES };
}

/** Builds an empty ACK or RST for a message ID. */
export function emptyMessage(type: "ack" | "rst", id: number): CoapMessage {
  return { type, code: CODE.empty, id, token: NO_BYTES, options: [], payload: NO_BYTES };
}

/** Builds the piggybacked response to a confirmable request (§5.2.1). */
export function piggybackedResponse(
  request: CoapMessage,
  response: Partial<CoapMessage> & Pick<CoapMessage, "code">,
): CoapMessage {
  return { options: [], payload: NO_BYTES, ...response, type: "ack", id: request.id, token: request.token };
}

/** Builds a uint option of minimal length (§3.2). */
export function uintOption(number: number, value: number): CoapOption {
  const bytes: number[] = [];
  for (let rest = value; rest > 0; rest = Math.floor(rest / 256)) bytes.unshift(rest % 256);
  return { number, value: Uint8Array.from(bytes) };
}

/** Reads a uint option; `undefined` if absent. */
export function readUintOption({ options }: CoapMessage, number: number): number | undefined {
  const option = options.find((option) => option.number === number);
  return option?.value.reduce((sum, byte) => sum * 256 + byte, 0);
}

export function textOption(number: number, text: string): CoapOption {
  return { number, value: utf8.encode(text) };
}

/** Reads all string options with this number, in order. */
export function readTextOptions({ options }: CoapMessage, number: number): readonly string[] {
  return options.filter((option) => option.number === number).map(({ value }) => fromUtf8.decode(value));
}

/** Splits a path into Uri-Path options. */
export function pathOptions(path: string): readonly CoapOption[] {
  return path.split("/").map((segment) => textOption(OPTION.uriPath, segment));
}

/** Joins a request's Uri-Path options. */
export function readUriPath(request: CoapMessage): string {
  return readTextOptions(request, OPTION.uriPath).join("/");
}

// Wire format (RFC 7252 §3): 4-byte header, token, delta-encoded options in ascending order, payload marker, payload.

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
  if (token.length > TOKEN_BYTES_MAX) throw new RangeError(`A token has at most 8 bytes, not ${token.length}.`);
  const bytes = [(VERSION << 6) | (TYPES.indexOf(type) << 4) | token.length, code, id >>> 8, id & 0xff, ...token];
  let previous = 0;
  for (const { number, value } of options.toSorted((a, b) => a.number - b.number)) {
    const delta = number - previous;
    bytes.push(
      (optionNibble(delta) << 4) | optionNibble(value.length),
      ...extendedBytes(delta),
      ...extendedBytes(value.length),
      ...value,
    );
    previous = number;
  }
  if (payload.length > 0) bytes.push(PAYLOAD_MARKER);
  const message = new Uint8Array(bytes.length + payload.length);
  message.set(bytes);
  writeBytes(message, payload, bytes.length);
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

/** Names a message for traces by type, code and ID: "CoAP CON 2.05 MID 17". */
export function messageName(datagram: Uint8Array): string | undefined {
  const message = decodeMessage(datagram);
  if (message === undefined) return undefined;
  const { type, code, id } = message;
  const what = ["", " GET", " POST"][code] ?? ` ${code >> 5}.${String(code & 31).padStart(2, "0")}`;
  return `CoAP ${type.toUpperCase()}${what} MID ${id}`;
}

/** What a message is for, by its code. Readings travel in responses; requests register nodes and observers. */
export function messagePurpose(datagram: Uint8Array): PacketPurpose {
  const code = datagram[1];
  if (code === CODE.content) return "messages";
  // A reset is empty too, and ends an observation.
  return code === CODE.empty && decodeMessage(datagram)?.type === "ack" ? "receipts" : "connecting";
}
