/** Browser shim for `node:fs`: a read-only, in-memory file system. */
import { resolve } from "./path.ts";

const files = new Map<string, Uint8Array>();

/**
 * Replaces all files.
 * @param given contents by path
 */
export function setFiles(given: { readonly [path: string]: string }): void {
  files.clear();
  for (const [path, text] of Object.entries(given)) files.set(resolve(path), new TextEncoder().encode(text));
}

export function statSync(path: string, { throwIfNoEntry = true } = {}): { readonly size: number } | undefined {
  const bytes = files.get(resolve(path));
  if (bytes === undefined && throwIfNoEntry) throw missing(path);
  return bytes && { size: bytes.length };
}

export function readFileSync(path: string, encoding?: "utf8"): Buffer | string {
  const bytes = files.get(resolve(path));
  if (bytes === undefined) throw missing(path);
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return encoding === undefined ? buffer : buffer.toString(encoding);
}

function missing(path: string): Error {
  return Object.assign(new Error(`ENOENT: no such file or directory, open '${path}'`), { code: "ENOENT" });
}
