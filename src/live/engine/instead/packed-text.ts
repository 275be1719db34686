/** Browser stub for `src/library/packed/unpack-sync.ts`: pages unpack files beforehand. */

export function readPackedTextSync(): undefined {
  return undefined;
}
