/** The file that a command's `--out` names. */
import type * as Effect from "effect/Effect";
import type { FileOptions } from "../platform/node/output/single-file.ts";
import { attempt, type Failure } from "./failure.ts";
import { printNote } from "./terminal.ts";

const load = () => import("../platform/node/output/single-file.ts");

/** Refuses before the work a file that is not writable, or not the command's own. */
export function checkOutputFile(file: string, options: FileOptions): Effect.Effect<void, Failure> {
  return attempt(async () => (await load()).checkFile(file, options));
}

/** Writes the file atomically. Ctrl-C leaves any earlier one unchanged. */
export function writeOutputFile(
  file: string,
  pieces: Iterable<string | Uint8Array>,
  options: FileOptions,
): Effect.Effect<void, Failure> {
  return attempt(async (signal) => (await load()).writeFile(file, pieces, { ...options, signal, onNote: printNote }));
}
