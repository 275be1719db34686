/** Locates errors in user code from their stack traces. */
import { fileURLToPath } from "node:url";

/** Real paths of the user files loaded in this thread. */
export const loadedUserFiles = new Set<string>();

export interface SourceLocation {
  /** Absolute. */
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A stack frame, or the location line above the stack of a syntax error. */
const STACK_FRAME = /^(?:\s+at (?:async )?(?:[^(\n]*\()?)?((?:file:|\/|[A-Z]:\\).*?):(\d+)(?::(\d+))?\)?$/gm;

/** Parses a stack trace, innermost frame first. */
export function parseStackLocations(stack: string): readonly SourceLocation[] {
  return Array.from(stack.matchAll(STACK_FRAME), ([, name, line, column = 1]) => ({
    file: name!.startsWith("file:") ? fileURLToPath(name!) : name!,
    line: Number(line),
    column: Number(column),
  }));
}

/** Returns the innermost frame in user code, if any. */
export function locateUserError(error: unknown): SourceLocation | undefined {
  return parseStackLocations((error as Error | undefined)?.stack ?? "").find(({ file }) => loadedUserFiles.has(file));
}
