/** Texts in messages. */
import { arenaBytes } from "./arena.ts";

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
