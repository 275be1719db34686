/** Thrown when stored results cannot be read. */
export class StoreError extends Error {
  override readonly name = "StoreError";
  /** The offending file or folder. */
  readonly file: string;
  readonly found: string;
  readonly expected: string;
  /** Suggested remedy, if any. */
  readonly hint: string | undefined;

  constructor(file: string, found: string, expected: string, hint?: string) {
    super(`${file}: found ${found}, expected ${expected}${hint === undefined ? "" : ` (${hint})`}.`);
    this.file = file;
    this.found = found;
    this.expected = expected;
    this.hint = hint;
  }
}
