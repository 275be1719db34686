/** Returns `read()`, or `undefined` if it throws. For files and texts that may be missing or damaged. */
export function tryRead<A>(read: () => A): A | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
