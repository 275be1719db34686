/** Git and editors convert line ends between systems, which must not make a file count as changed. */
import { sha256Hex } from "./sha256.ts";

/** Converts all line ends, and keeps every other byte. */
export function withLineEnds(bytes: Buffer, end: "\n" | "\r\n"): Buffer {
  return Buffer.from(bytes.toString("latin1").replace(/\r?\n/g, end), "latin1");
}

/** Returns a file's content as it was hashed; `undefined` if more than its line ends has changed. */
export function restoreContent(bytes: Buffer, hashes: readonly string[]): Buffer | undefined {
  const matches = (content: Buffer) => hashes.includes(sha256Hex(content));
  if (matches(bytes)) return bytes;
  const isBinary = bytes.includes(0);
  return isBinary ? undefined : [withLineEnds(bytes, "\n"), withLineEnds(bytes, "\r\n")].find(matches);
}
