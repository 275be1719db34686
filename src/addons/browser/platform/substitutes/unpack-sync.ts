/** Browser stub for `src/platform/node/packed/unpack-sync.ts`: pages unpack files beforehand. */

export function readPackedTextSync(): undefined {
  return undefined;
}
