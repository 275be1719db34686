/** Returns the error that `run` throws, so that its fields can be checked. Fails if it throws none. */
export function thrownBy(run: () => unknown) {
  try {
    run();
  } catch (error) {
    return error;
  }
  throw new Error("Nothing was thrown.");
}
