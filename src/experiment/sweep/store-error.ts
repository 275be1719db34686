/** Thrown when a sweep store is unreadable or belongs to another sweep. */
export class SweepStoreError extends Error {
  override readonly name = "SweepStoreError";
}
