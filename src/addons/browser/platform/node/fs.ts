/** Browser shim for `node:fs`: a read-only, in-memory file system. */
import type * as original from "node:fs";
import type { Narrowed } from "./narrowed.ts";
import { resolve } from "./path.ts";

type Stat = (path: string, options?: { throwIfNoEntry?: boolean }) => { readonly size: number } | undefined;
type ReadFile = ((path: string) => Buffer | string) & ((path: string, encoding: "utf8") => Buffer | string);

const files = new Map<string, Uint8Array>();

/**
 * Replaces all files.
 * @param given contents by path
 */
export function setFiles(given: { readonly [path: string]: string }): void {
  files.clear();
  for (const [path, text] of Object.entries(given)) files.set(resolve(path), new TextEncoder().encode(text));
}

export const statSync: Narrowed<typeof original.statSync, Stat> = (path, { throwIfNoEntry = true } = {}) => {
  const bytes = files.get(resolve(path));
  if (bytes === undefined && throwIfNoEntry) throw missing(path);
  return bytes && { size: bytes.length };
};

export const readFileSync: Narrowed<typeof original.readFileSync, ReadFile> = (path: string, encoding?: "utf8") => {
  const bytes = files.get(resolve(path));
  if (bytes === undefined) throw missing(path);
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return encoding === undefined ? buffer : buffer.toString(encoding);
};

function missing(path: string): Error {
  return Object.assign(new Error(`ENOENT: no such file or directory, open '${path}'`), { code: "ENOENT" });
}
