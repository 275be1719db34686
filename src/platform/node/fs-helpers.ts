/** File system helpers: creating folders, resolving links and replacing files. */
import { lstatSync, mkdirSync, readlinkSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";

/**
 * Creates a folder and its parents. Node's recursive mkdir loops forever where an existing parent is reported as missing, as in `/proc`.
 * File system errors propagate.
 */
export function makeFolder(path: string): void {
  const missing: string[] = [];
  let at = resolveLinks(path);
  for (; statSync(at, { throwIfNoEntry: false }) === undefined; at = dirname(at)) missing.push(at);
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

export function replaceFile(file: string, content: string | Uint8Array): void {
  const tempFile = `${file}.${process.pid}.part`;
  try {
    makeFolder(dirname(file));
    writeFileSync(tempFile, content);
    renameSync(tempFile, file);
  } catch (error) {
    rmSync(tempFile, { force: true });
    throw error;
  }
}
