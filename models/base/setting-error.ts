/** The error for invalid settings and the files that they name. */
import { capital } from "./text-format.ts";

type Keys = readonly (string | number)[];

/** A problem, described for the scenario's author. */
export interface SettingProblem {
  readonly found: string;
  readonly expected: string;
  /** Suggested remedy. */
  readonly hint?: string | undefined;
  /** Default: "found …, expected …". */
  readonly cause?: string | undefined;
}

/** Adds the cause, without a full stop, and the remedy, as a sentence. Without a hint, the remedy names what is expected. */
export function explainProblem({ found, expected, hint, cause }: SettingProblem) {
  const remedy = toSentence(hint ?? `expected ${expected}`);
  return { found, expected, hint, cause: cause ?? `found ${found}, expected ${expected}`, remedy };
}

/** Formats `cause. Remedy.`, leaving out a remedy that would repeat the cause. */
export function problemText(problem: SettingProblem): string {
  const { cause, remedy, hint } = explainProblem(problem);
  const stated = cause.endsWith("?") ? cause : `${cause}.`;
  return hint === undefined ? stated : `${stated} ${remedy}`;
}

/** A text of several lines ends with lines to paste, which take no full stop. */
function toSentence(text: string): string {
  const capitalized = capital(text);
  return /[.?!]$|:\n/u.test(capitalized) ? capitalized : `${capitalized}.`;
}

/** Splits a dotted path into names and list indices. */
export function pathKeys(path: string | Keys): Keys {
  return typeof path === "string" ? path.split(".").map((key) => (/^\d+$/.test(key) ? Number(key) : key)) : path;
}

/** A setting that cannot be satisfied. Its subclasses are shorthands for the constructor. */
export class SettingError<Path extends string | Keys = string> extends Error {
  override readonly name: string = "SettingError";
  /** Relative to the settings of the model that throws: "truth.hold" or ["truth", "hold"]. */
  declare readonly path: Path;
  declare readonly cause: string;
  declare readonly remedy: string;
  declare readonly found: string;
  declare readonly expected: string;
  declare readonly hint: string | undefined;

  constructor({ path, ...problem }: SettingProblem & { readonly path: Path }) {
    super(`${pathKeys(path).join(".")}: ${problemText(problem)}`);
    Object.assign(this, { path }, explainProblem(problem));
  }

  /** Appends whole sentences to the remedy, for a caller that knows a further cause. */
  extendRemedy(sentences: string): void {
    const remedy = `${this.remedy} ${sentences}`;
    Object.assign(this, { remedy, hint: this.hint === undefined ? sentences : remedy });
    this.message += ` ${sentences}`;
  }
}

/** A {@link SettingError} whose message is the cause. */
export class ModelError extends SettingError<readonly string[]> {
  declare readonly hint: string;

  constructor(message: string, path: readonly string[], hint: string) {
    const cause = message.replace(/\.$/u, "");
    super({ path, cause, found: cause, expected: "other settings", hint });
    this.message = message;
  }
}
