/** Decodes the bytes of user files to text. */
import { isUtf8 } from "node:buffer";
import { detectUtf16 } from "./utf16.ts";

/** Decodes UTF-16 or UTF-8, without the byte order mark; `undefined` for other bytes. */
export function decodeUnicode(bytes: Uint8Array): string | undefined {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const wide = detectUtf16(bytes);
  if (wide !== undefined) return stripBom((wide === "utf16le" ? buffer : swapBytePairs(buffer)).toString("utf16le"));
  return isUtf8(bytes) ? stripBom(buffer.toString("utf8")) : undefined;
}

/** Returns a copy; an odd last byte is dropped. */
function swapBytePairs(bytes: Buffer): Buffer {
  return Buffer.from(bytes.subarray(0, bytes.length - (bytes.length % 2))).swap16();
}

function stripBom(text: string): string {
  return text.startsWith("\uFEFF") ? text.slice(1) : text;
}
