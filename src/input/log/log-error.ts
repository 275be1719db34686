/** Error for a log that is unreadable or ambiguous. */
import { ModelError, SettingError } from "../../../models/base/setting-error.ts";

/** Cause and remedy, one sentence each. */
export interface LogErrorDetails {
  /** The sensor setting concerned. */
  readonly path: string;
  /** Without a final period. */
  readonly cause: string;
  /** Without a final period. */
  readonly cure: string;
  /** For an ambiguous time: the values of the flag that settles it, each with its meaning. */
  readonly answers?: { readonly [value: string]: string };
}

export class LogError extends SettingError {
  override readonly name = "LogError";
  sentences: readonly [cause: string, cure: string];
  readonly answers: LogErrorDetails["answers"];

  constructor({ path, cause, cure: remedy, answers }: LogErrorDetails) {
    super({ path, cause, found: cause, expected: remedy, hint: remedy });
    this.answers = answers;
    this.sentences = [`${cause}.`, `${remedy}.`];
    this.message = this.sentences.join(" ");
  }

  override extendRemedy(sentences: string): void {
    super.extendRemedy(sentences);
    this.sentences = [this.sentences[0], `${this.sentences[1]} ${sentences}`];
  }
}

/** The cause and the remedy of an error in a user's file, one sentence each. */
export function logErrorSentences(error: SettingError): readonly string[] {
  return error instanceof LogError
    ? error.sentences
    : [
        error instanceof ModelError ? `${error.cause}.` : `Found ${error.found}.`,
        error.hint ?? `Expected ${error.expected}.`,
      ];
}

/** Wraps a library's error in a LogError; a LogError is returned unchanged. */
export function wrapAsLogError(error: unknown, cause: string, remedy: string): LogError {
  if (error instanceof LogError) return error;
  return new LogError({ path: "file", cause: `${cause} (${(error as Error).message})`, cure: remedy });
}

/** Quotes up to three cells. */
export function quotedCells(cells: readonly string[]): string {
  const shown = cells.slice(0, 3).map((cell) => JSON.stringify(cell.length > 40 ? `${cell.slice(0, 40)}…` : cell));
  return shown.join(", ");
}
