/** Matchers for the problems that loading a scenario reports, and the answers to its questions. */
import { expect } from "vitest";
import { parse } from "yaml";
import { parseScenario } from "../../src/loader/load.ts";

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
  readonly cause?: string;
  readonly hint?: string;
}

/** The answers that a question offers, each as the settings that it replaces; none for another problem. Only an answer's first line has a comment. */
export const answersIn = ({ hint = "" }): object[] =>
  hint
    .split(/\n(?=.* # )/)
    .slice(1)
    .map((lines) => parse(lines));

/** Settings with the first answer to each of their questions pasted in. */
export function withAnswers(settings: object): object {
  const problems = problemsIn(parseScenario({ data: settings }, { file: "test.yaml" }));
  return Object.assign({}, settings, ...problems.map((problem) => answersIn(problem)[0]));
}

/** A reader that finds the same short log under any name. */
export const readAnyLog = (path: string) => ({
  text: path.endsWith(".json") ? "[]" : "timestamp,value\n2026-01-01 00:00,1\n2026-01-01 00:01,5\n2026-01-01 00:02,3\n",
  sha256: "any log",
});
