/** Locates errors in user code from their stack traces. */
import { fileURLToPath } from "node:url";

/** Real paths of the user files loaded in this thread. */
export const ownFiles = new Set<string>();

export interface CodePlace {
  /** Absolute. */
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A stack frame, or the location line above the stack of a syntax error. */
const PLACE = /^(?:\s+at (?:async )?(?:[^(\n]*\()?)?((?:file:|\/|[A-Z]:\\).*?):(\d+)(?::(\d+))?\)?$/gm;

/** Parses a stack trace, innermost frame first. */
export function placesIn(stack: string): readonly CodePlace[] {
  return Array.from(stack.matchAll(PLACE), ([, name, line, column = 1]) => ({
    file: name!.startsWith("file:") ? fileURLToPath(name!) : name!,
    line: Number(line),
    column: Number(column),
  }));
}

/** Returns the innermost frame in user code, if any. */
export function faultIn(error: unknown): CodePlace | undefined {
  return placesIn((error as Error | undefined)?.stack ?? "").find(({ file }) => ownFiles.has(file));
}
