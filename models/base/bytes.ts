/** Byte array helpers: concatenation, comparison and UTF-8 encoding. */
import { arenaBytes } from "./arena.ts";
import { writeBytes } from "./byte-tags.ts";
import { sumBy } from "./sums.ts";

/**
 * Concatenates byte arrays.
 * @param allocate provides the result array
 */
export function concatBytes(
  pieces: readonly Uint8Array[],
  allocate = (bytes: number) => new Uint8Array(bytes),
): Uint8Array {
  const result = allocate(sumBy(pieces, (piece) => piece.length));
  let offset = 0;
  for (const piece of pieces) {
    writeBytes(result, piece, offset);
    offset += piece.length;
  }
  return result;
}

/** Whether two arrays hold the same bytes. */
export function isSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

const ASCII_MAX = 0x7f;
const encoder = new TextEncoder();

/** Encodes a short text as UTF-8. For ASCII, filling an arena array is faster than `TextEncoder`'s allocation. */
export function utf8Bytes(text: string): Uint8Array<ArrayBuffer> {
  const bytes = arenaBytes(text.length);
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > ASCII_MAX) return encoder.encode(text);
    bytes[i] = code;
  }
  return bytes;
}

/** Shared by everything that needs an empty payload or a placeholder. */
export const NO_BYTES: Uint8Array = new Uint8Array(0);
