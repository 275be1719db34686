/** The errors of writing results. */
import { translateCorruptionError } from "../../../study/store/checksums.ts";
import { SweepStoreError } from "../../../study/store/store-connection.ts";
import { systemReason } from "../system-reason.ts";

/** An output file or folder is unusable. The message is a full sentence. */
export class FolderError extends Error {
  override readonly name = "FolderError";
}

/** Whether the file system raised an error. */
export function isSystemError(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).syscall !== undefined;
}

/** Converts a sweep's file system or SQLite write error to a user-facing one. Other errors pass through. */
export function toWriteError(cause: unknown, folder: string): unknown {
  const error = translateCorruptionError(cause, folder);
  const { code, message } = error as NodeJS.ErrnoException;
  if (!isSystemError(error) && code !== "ERR_SQLITE_ERROR") return error;
  const reason = isSystemError(error) ? systemReason(error) : message;
  return new SweepStoreError(
    `Results cannot be written to ${folder}: ${reason}. Finished results are kept; once this is fixed, the same command resumes.`,
  );
}
