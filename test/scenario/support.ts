/** Matchers for the problems that loading a scenario reports. */
import { expect } from "vitest";

/** The problems of a load result; none if it succeeded. */
export const problemsIn = (result) => (result.ok ? [] : result.problems);

/**
 * Matches a problem by its data.
 * @param location "line:column" in the file, or the override ("--set a=1"); `undefined` matches any
 * @param details substrings of the problem's `found`, `expected` and `hint`
 */
export function problemAt(location: string | undefined, path: string, details: ProblemDetails = {}) {
  const position = /^(\d+):(\d+)$/.exec(location ?? "");
  return expect.objectContaining({
    ...(position ? { line: Number(position[1]), column: Number(position[2]) } : location && { file: location }),
    path,
    ...Object.fromEntries(Object.entries(details).map(([field, text]) => [field, expect.stringContaining(text)])),
  });
}

export interface ProblemDetails {
  readonly found?: string;
  readonly expected?: string;
  readonly hint?: string;
}
