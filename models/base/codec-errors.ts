/** Error handling for codecs, where malformed input is expected. */

/** An error with a machine-readable code. */
export class CodedError<Fault extends string> extends Error {
  readonly fault: Fault;

  constructor(fault: Fault, message: string) {
    super(message);
    this.fault = fault;
  }
}

/** Calls `read` and returns `undefined` if it throws one of the `expected` error classes. Other errors propagate. */
export function catchExpected<T>(
  expected: readonly (new (...values: never[]) => Error)[],
  read: () => T,
): T | undefined {
  try {
    return read();
  } catch (error) {
    if (expected.some((kind) => error instanceof kind)) return undefined;
    throw error;
  }
}
