import { statSync } from "node:fs";
import { join } from "node:path";
import { INCOMPLETE_FILE } from "./result-folder.ts";

/** Thrown when stored results cannot be read. */
export class StoreError extends Error {
  override readonly name = "StoreError";
  /** The offending file or folder. */
  readonly file: string;
  readonly found: string;
  readonly expected: string;
  /** Suggested remedy, if any. */
  readonly hint: string | undefined;

  constructor(file: string, found: string, expected: string, hint?: string) {
    super(`${file}: found ${found}, expected ${expected}${hint === undefined ? "" : ` (${hint})`}.`);
    this.file = file;
    this.found = found;
    this.expected = expected;
    this.hint = hint;
  }
}

/** @throws {StoreError} if the folder's files may belong to two runs */
export function requireComplete(folder: string): void {
  if (statSync(join(folder, INCOMPLETE_FILE), { throwIfNoEntry: false }) === undefined) return;
  const hint = `repeat the run that was interrupted while it wrote them; to use a file all the same, delete ${INCOMPLETE_FILE}`;
  throw new StoreError(folder, "incomplete results", "those of a finished run", hint);
}
