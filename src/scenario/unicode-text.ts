/** Decodes the bytes of user files to text. */
import { isUtf8 } from "node:buffer";
import { utf16Of } from "./utf16.ts";

/** Decodes UTF-16 or UTF-8, without the byte order mark; `undefined` for other bytes. */
export function unicodeText(bytes: Uint8Array): string | undefined {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const wide = utf16Of(bytes);
  if (wide !== undefined) return withoutMark((wide === "utf16le" ? buffer : swapped(buffer)).toString("utf16le"));
  return isUtf8(bytes) ? withoutMark(buffer.toString("utf8")) : undefined;
}

/** Returns a copy; an odd last byte is dropped. */
function swapped(bytes: Buffer): Buffer {
  return Buffer.from(bytes.subarray(0, bytes.length - (bytes.length % 2))).swap16();
}

function withoutMark(text: string): string {
  return text.startsWith("\uFEFF") ? text.slice(1) : text;
}
