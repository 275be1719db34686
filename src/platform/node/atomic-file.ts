/** Atomic, streaming file writes. */
import { statSync } from "node:fs";
import { open, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { threadId } from "node:worker_threads";
import { makeFolder, renamePath } from "./fs-helpers.ts";
import { systemReason } from "./system-reason.ts";

/** A file could not be written. The message is a full sentence. */
export class FileError extends Error {
  override readonly name = "FileError";
}

/**
 * Writes pieces to a temporary file, then renames it to `file`. If a file cannot be replaced, the finished temporary one is kept.
 * @param signal aborts, leaving any existing file unchanged
 * @throws {FileError}
 */
export async function writeAtomically(
  file: string,
  pieces: Iterable<string | Uint8Array>,
  signal?: AbortSignal,
): Promise<void> {
  const tempFile = `${file}.${process.pid}-${threadId}.part`;
  let isWorthKeeping = false;
  try {
    makeFolder(dirname(file));
    const handle = await open(tempFile, "w");
    try {
      for (const piece of pieces) {
        if (signal?.aborted) return;
        await handle.writeFile(piece);
      }
    } finally {
      await handle.close();
    }
    isWorthKeeping = !statSync(file, { throwIfNoEntry: false })?.isDirectory();
    renamePath(tempFile, file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    const kept = isWorthKeeping ? ` Its content is kept in ${tempFile}.` : "";
    throw new FileError(`${file} could not be written: ${systemReason(error, "it")}.${kept}`);
  } finally {
    if (!isWorthKeeping) await rm(tempFile, { force: true }).catch(() => {}); // Do not mask the original error.
  }
}
