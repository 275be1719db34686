/** Browser shim for `node:zlib`: CRC-32 only, no compression. */
import type * as original from "node:zlib";
import { Refusal } from "../refusal.ts";

/** IEEE 802.3, reflected. */
const POLYNOMIAL = 0xedb8_8320;

const table = Uint32Array.from({ length: 256 }, (_, byte) => {
  let rest = byte;
  for (let bit = 0; bit < 8; bit++) rest = rest & 1 ? (rest >>> 1) ^ POLYNOMIAL : rest >>> 1;
  return rest;
});

/**
 * Computes CRC-32.
 * @param before the CRC of the preceding data
 */
export const crc32: typeof original.crc32 = (data, before = 0) => {
  const bytes =
    typeof data === "string"
      ? new TextEncoder().encode(data)
      : new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  let sum = ~before;
  for (const byte of bytes) sum = table[(sum ^ byte) & 0xff] ^ (sum >>> 8);
  return ~sum >>> 0;
};

export const constants: Partial<typeof original.constants> = {};

function missing(): never {
  throw new Refusal([
    "A protocol in this scenario compresses with zstd, which browsers lack. Set its compress to false, or run the scenario in a terminal: npx resonance run FILE",
  ]);
}

export const zstdCompressSync: typeof original.zstdCompressSync = missing;
export const zstdDecompressSync: typeof original.zstdDecompressSync = missing;
