/** Errors for bad input. Their messages name the cause and the remedy, and are shown as they are. */

/** Bad input to a command. */
export class InputError extends Error {
  override readonly name = "InputError";
  constructor(...lines: readonly string[]) {
    super(lines.join("\n"));
  }
}

/** Thrown for a question that the run cannot answer. */
export class QuestionError extends Error {
  override readonly name = "QuestionError";
}
