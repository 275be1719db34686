/** File system helpers: creating folders, resolving links and replacing files. */
import { lstatSync, mkdirSync, readlinkSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { threadId } from "node:worker_threads";

/**
 * Creates a folder and its parents. Node's recursive mkdir loops forever where an existing parent is reported as missing, as in `/proc`.
 * File system errors propagate.
 */
export function makeFolder(path: string): void {
  const missing: string[] = [];
  let at = resolveLinks(path);
  // On Windows, even the root is missing if there is no such drive.
  for (; at !== dirname(at) && statSync(at, { throwIfNoEntry: false }) === undefined; at = dirname(at))
    missing.push(at);
  if (missing.length === 0) missing.push(at); // Let mkdir report a file of that name.
  for (const folder of missing.reverse()) {
    try {
      mkdirSync(folder);
    } catch (error) {
      // It already existed, or another process just created it.
      if (!(statSync(folder, { throwIfNoEntry: false })?.isDirectory() ?? false)) throw error;
    }
  }
}

/** The absolute path, following symbolic links even if their target is missing. */
export function resolveLinks(path: string): string {
  const absolute = resolve(path);
  statSync(absolute, { throwIfNoEntry: false }); // Throws on a link cycle.
  const isLink = lstatSync(absolute, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
  return isLink ? resolveLinks(resolve(dirname(absolute), readlinkSync(absolute))) : absolute;
}

/** How Windows refuses to rename what another program has open. */
const IN_USE_CODES: readonly unknown[] = ["EACCES", "EBUSY", "EPERM"];
/** Pauses between attempts to rename, about 3 s in all. Our choice. */
const RENAME_PAUSES_MS = [10, 30, 100, 300, 600, 1000, 1000];

/** Renames a file or folder. It retries on Windows, where virus scanners and indexers briefly hold new files open. */
export function renamePath(from: string, to: string): void {
  for (const pauseMs of process.platform === "win32" ? RENAME_PAUSES_MS : []) {
    try {
      renameSync(from, to);
      return;
    } catch (error) {
      if (!IN_USE_CODES.includes((error as NodeJS.ErrnoException).code)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
    }
  }
  renameSync(from, to);
}

/** Writes a file of the program's own, such as a cache entry, atomically. Results go through `output/` instead. */
export function replaceFile(file: string, content: string | Uint8Array): void {
  const tempFile = `${file}.${process.pid}-${threadId}.part`;
  try {
    makeFolder(dirname(file));
    writeFileSync(tempFile, content);
    renamePath(tempFile, file);
  } catch (error) {
    rmSync(tempFile, { force: true });
    throw error;
  }
}
