/** Byte array helpers: concatenation, comparison and UTF-8 encoding. */

/**
 * Concatenates byte arrays.
 * @param allocate provides the result array
 */
export function concatBytes(
  pieces: readonly Uint8Array[],
  allocate = (bytes: number) => new Uint8Array(bytes),
): Uint8Array {
  const whole = allocate(pieces.reduce((sum, piece) => sum + piece.length, 0));
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}

/** Whether two arrays hold the same bytes. */
export function isSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
