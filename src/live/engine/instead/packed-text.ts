/** Browser stub for `src/library/packed/packed-text.ts`: pages unpack files beforehand. */

export function readPackedTextSync(): undefined {
  return undefined;
}
