/**
 * Hashes of long byte strings: XXH3-64 with seed 0 (https://github.com/Cyan4973/xxHash/blob/dev/doc/xxhash_spec.md) and MD5 (RFC 1321; not
 * for security). The library compiles at module load, after which hashing is synchronous.
 */
import { createMD5, createXXHash3, type IHasher } from "hash-wasm";

const xxh3 = await createXXHash3(0, 0);
const md5 = await createMD5();

/** Hashes the concatenated pieces to 16 hexadecimal digits. */
export function xxh3Hex(pieces: Iterable<Uint8Array>): string {
  return hashPieces(xxh3, pieces);
}

/** Hashes the concatenated pieces to 32 hexadecimal digits. */
export function md5Hex(pieces: Iterable<Uint8Array>): string {
  return hashPieces(md5, pieces);
}

function hashPieces(hasher: IHasher, pieces: Iterable<Uint8Array>): string {
  hasher.init();
  for (const piece of pieces) hasher.update(piece);
  return hasher.digest("hex");
}
