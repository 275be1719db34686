/** Writes one file that the user names, such as `results --out all.csv`. The ledger beside it records it, unless it is theirs from the start. */

import { closeSync, existsSync, fstatSync, openSync, readFileSync, readSync, statSync, writeFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import type { FolderFiles } from "../../../run/store/result-folder.ts";
import { renamePath, resolveLinks } from "../fs-helpers.ts";
import { systemReason } from "../system-reason.ts";
import { tryRead } from "../try-read.ts";
import { checkFiles, type OutputOptions, placeFiles, unusedPath } from "./managed-files.ts";
import { openStaging, stageFiles } from "./staging.ts";
import { FolderError, isSystemError } from "./write-errors.ts";

export interface FileOptions extends Required<Pick<OutputOptions, "writer">>, Pick<OutputOptions, "remedy" | "onNote"> {
  /** Matches the beginning and end of the command's output, and so recognises one that the ledger lacks. */
  readonly signature?: RegExp;
  /** Aborts the writing, and leaves any existing file unchanged. */
  readonly signal?: AbortSignal | undefined;
}

/** How much of each end of a file a signature sees. Our choice. */
const END_BYTES = 4096;

/**
 * Checks before the work that a file could be written. It changes nothing.
 * @throws {FolderError} if it is not writable, or not the command's own
 */
export function checkFile(file: string, options: FileOptions): void {
  try {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats && !stats.isFile() && !stats.isDirectory())
      throw new FolderError(`${file} is a device or a pipe. Name an ordinary file.`);
    const target = followLink(file);
    checkFiles(dirname(target), [basename(target)], toOutputOptions(options));
  } catch (error) {
    throw toFileError(error, file);
  }
}

/**
 * Writes pieces to a temporary file, and moves that into place if what it replaces is the command's own at that moment.
 * @throws {FolderError} whose message names the new file, if that was finished
 */
export async function writeFile(
  file: string,
  pieces: Iterable<string | Uint8Array>,
  options: FileOptions,
): Promise<void> {
  try {
    const target = followLink(file);
    using staging = openStaging(dirname(target));
    {
      await using handle = await open(join(staging.temporary, basename(target)), "w");
      for (const piece of pieces) {
        if (options.signal?.aborted) return;
        await handle.writeFile(piece);
      }
    }
    placeFiles(staging, toOutputOptions(options));
  } catch (error) {
    throw toFileError(error, file);
  }
}

/** Saves a text that is the user's from the start. If another text has the name, it gets a number. Returns its path. */
export function addFile(file: string, text: string): string {
  const hasText = (path: string): boolean => tryRead(() => readFileSync(path, "utf8")) === text;
  for (;;) {
    const path = unusedPath(file, hasText);
    try {
      if (!hasText(path)) writeFileSync(path, text, { flag: "wx" });
      return path;
    } catch (error) {
      // Otherwise, another process has just taken the name.
      if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
    }
  }
}

/** Creates an empty file with the usual permissions, unless the name is taken. Whatever then opens the file reports any failure. */
export function addEmptyFile(file: string): void {
  tryRead(() => writeFileSync(file, "", { flag: "wx" }));
}

/**
 * Creates a folder that is the user's from the start. It appears complete or not at all.
 * @throws {FolderError} if the name is taken, or the parent is not writable
 */
export function addFolder(folder: string, files: FolderFiles): void {
  try {
    const target = resolveLinks(folder);
    using staging = openStaging(dirname(target));
    const name = basename(target);
    stageFiles(staging, Object.fromEntries(Object.entries(files).map(([path, text]) => [`${name}/${path}`, text])));
    if (existsSync(target)) throw new FolderError(`${folder} already exists and was not changed. Choose another name.`);
    renamePath(join(staging.temporary, name), target);
  } catch (error) {
    throw isSystemError(error) ? new FolderError(`${folder} could not be used: ${systemReason(error)}.`) : error;
  }
}

/** Keeps a path as the user wrote it, unless it is a link. */
function followLink(file: string): string {
  const target = resolveLinks(file);
  return target === resolve(file) ? file : target;
}

function toOutputOptions({ signature, ...options }: FileOptions): OutputOptions {
  return {
    remedy: "name another file",
    ...options,
    // An empty file, as `mktemp` makes it, has nothing to lose.
    isEarlierOutput: (file) => statSync(file).size === 0 || (signature?.test(readEnds(file)) ?? false),
  };
}

function readEnds(file: string): string {
  const ends = Buffer.alloc(2 * END_BYTES);
  const handle = openSync(file, "r");
  try {
    readSync(handle, ends, 0, END_BYTES, 0);
    readSync(handle, ends, END_BYTES, END_BYTES, Math.max(0, fstatSync(handle).size - END_BYTES));
  } finally {
    closeSync(handle);
  }
  return ends.toString();
}

function toFileError(error: unknown, file: string): unknown {
  return isSystemError(error) ? new FolderError(`${file} could not be written: ${systemReason(error, "it")}.`) : error;
}
