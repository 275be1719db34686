/** Browser stub for `src/library/packed/packed-text.ts`: pages unpack files beforehand. */

export function packedText(): undefined {
  return undefined;
}
