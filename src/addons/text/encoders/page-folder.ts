/** Writes a report page into a folder without overwriting user files. */

import { readdirSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { isDesktopFile } from "../../../bundle/bundled.mjs";
import { replaceFile } from "../../../platform/node/fs-helpers.ts";
import { FolderError } from "../../../platform/node/result-folder.ts";

/**
 * Rejects a folder that holds anything but an earlier page.
 * @param pageFiles the files of a page
 * @throws {FolderError}
 */
export function requirePageFolderFree(pageFiles: readonly string[], folder: string): void {
  const stats = statSync(folder, { throwIfNoEntry: false });
  if (stats === undefined) return;
  if (!stats.isDirectory()) throw new FolderError(`Cannot write the page to ${folder}: it is a file.`);
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && !isDesktopFile(entry.name))
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)));
  const hasEarlierPage = pageFiles.every((path) => files.includes(join(path)));
  const foreign = hasEarlierPage ? files.filter((path) => !pageFiles.some((file) => join(file) === path)) : files;
  const examples = foreign.slice(0, 3).join(", ");
  if (foreign.length > 0)
    throw new FolderError(`Cannot write the page to ${folder}: it holds other files (${examples}).`);
}

/** Replaces each file atomically. */
export function writePageFiles(folder: string, files: { readonly [path: string]: string | Uint8Array }): void {
  for (const [path, content] of Object.entries(files)) replaceFile(join(folder, path), content);
}
