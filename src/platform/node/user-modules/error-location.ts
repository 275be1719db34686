/** Locates errors in user code from their stack traces. */
import type { SourceMap } from "node:module";
import { fileURLToPath } from "node:url";
import { problemAt, type ScenarioProblem } from "../../../scenario/problem.ts";
import { displayPath } from "../display-path.ts";

/** Real paths of the user files loaded in this thread. */
export const loadedUserFiles = new Set<string>();
/** The source maps of those that were compiled. */
export const userSourceMaps = new Map<string, SourceMap>();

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
  return Array.from(stack.matchAll(STACK_FRAME), ([, name, line, column = 1]) => {
    const file = name.startsWith("file:") ? fileURLToPath(name) : name;
    const written = { lineNumber: Number(line), columnNumber: Number(column) };
    const origin = { ...written, ...userSourceMaps.get(file)?.findOrigin(written.lineNumber, written.columnNumber) };
    return { file, line: origin.lineNumber, column: origin.columnNumber };
  });
}

/** Returns the innermost frame in user code, if any. */
export function locateUserError(error: unknown): SourceLocation | undefined {
  return parseStackLocations((error as Error | undefined)?.stack ?? "").find(({ file }) => loadedUserFiles.has(file));
}

/** Returns the innermost frame in user code or, if there is none, the innermost of all. */
export function locateException(error: unknown): SourceLocation | undefined {
  return locateUserError(error) ?? parseStackLocations((error as Error | undefined)?.stack ?? "")[0];
}

/** The remedy for a file that user code cannot find, as happens when a result folder is replayed. */
export const MISSING_FILE_HINT =
  'a result folder holds only the files that a module imports or names as new URL("./file", import.meta.url); restore the file, or name it that way and run again';

/** Describes an exception of user code. */
export function describeUserError(error: unknown) {
  return {
    found: `an error (${error instanceof Error ? error.message.replace(/\.$/, "") : String(error)})`,
    expected: "code that runs without an error",
    ...((error as NodeJS.ErrnoException | undefined)?.code === "ENOENT" && { hint: MISSING_FILE_HINT }),
  };
}

/** The problem for an error with user code on its stack; `undefined` for any other. */
export function userCodeProblem(error: unknown): ScenarioProblem | undefined {
  const location = locateUserError(error);
  return location && problemAt({ ...location, file: displayPath(location.file) }, [], describeUserError(error), "");
}
