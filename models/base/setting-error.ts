/** Errors for invalid model settings and the files that they name. */

/** A problem, described for the scenario's author. */
export interface SettingProblem {
  /** Relative to the model's settings: "file", "truth.hold". */
  readonly path: string;
  readonly found: string;
  readonly expected: string;
  /** Suggested remedy. */
  readonly hint?: string | undefined;
}

export class SettingError extends Error {
  readonly path: string;
  readonly found: string;
  readonly expected: string;
  readonly hint: string | undefined;

  constructor({ path, found, expected, hint }: SettingProblem) {
    super(`${path}: found ${found}; expected ${expected}.${hint === undefined ? "" : ` ${hint}`}`);
    this.name = "SettingError";
    this.path = path;
    this.found = found;
    this.expected = expected;
    this.hint = hint;
  }
}

/** Settings that cannot be satisfied. `path` is relative to the model's settings. */
export class ModelError extends Error {
  readonly path: readonly string[];
  readonly hint: string;
  constructor(message: string, path: readonly string[], hint: string) {
    super(message);
    this.path = path;
    this.hint = hint;
  }
}
