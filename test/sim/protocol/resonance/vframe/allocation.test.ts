/** Measures the decoder's memory use: a small frame that declares large sizes must not cause large allocations. */
import { constants, crc32, zstdCompressSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/resonance/vframe/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/vframe/encode.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/vframe/tensor.ts";
import { frameOf } from "./support.ts";

const HEADER = encodeFrame(frameOf({ slices: [byteSlice(new Uint8Array(4))] })).subarray(0, -4);

/** The frame with changed bytes, appended bytes, and a valid CRC. */
function claiming(
  changes: { readonly [offset: number]: number },
  more: Uint8Array = new Uint8Array(0),
  end = HEADER.length,
) {
  const bytes = new Uint8Array(end + more.length + 4);
  bytes.set(HEADER.subarray(0, end));
  for (const [offset, value] of Object.entries(changes)) bytes[Number(offset)] = value;
  bytes.set(more, end);
  new DataView(bytes.buffer).setUint32(bytes.length - 4, crc32(bytes.subarray(0, -4)), true);
  return bytes;
}

const all = (from: number, to: number) =>
  Object.fromEntries(Array.from({ length: to - from }, (_, i) => [from + i, 255]));
const zeros = zstdCompressSync(new Uint8Array(50_000_000), { params: { [constants.ZSTD_c_contentSizeFlag]: 0 } });
/** Offsets: 2 flags (1 is ZSTD), 16 slice count, 24 slice length, 33 body, 34 rank, 35 first dimension. `all` fills a range with 255. */
const CLAIMS: readonly (readonly [string, Uint8Array])[] = [
  ["2^64 − 1 slices", claiming(all(16, 24))],
  ["2^32 − 1 slices", claiming(all(16, 20))],
  ["a payload of 4 GiB", claiming(all(24, 28))],
  ["a dimension of 2^32 − 1", claiming(all(35, 39))],
  ["255 dimensions", claiming({ 34: 255 })],
  ["50 MB in a zstd body of a few KB", claiming({ 2: 1, ...all(24, 28) }, zeros, 33)],
  [
    "a zstd body that states 2^64 − 1 bytes",
    claiming({ 2: 1 }, Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0xe0, ...new Array(8).fill(255), 1, 0, 0), 33),
  ],
];

/** The growth in memory use during `work`; garbage collection can only lower it. */
function allocatedBy(work: () => void): number {
  const used = () => {
    const { heapUsed, external, arrayBuffers } = process.memoryUsage();
    return heapUsed + external + arrayBuffers;
  };
  const before = used();
  work();
  return used() - before;
}

const attempt = (decode: (bytes: Uint8Array) => unknown, bytes: Uint8Array) => {
  try {
    decode(bytes);
  } catch {
    // Other tests check the error code.
  }
};

/** The median allocation of one attempt, after a warm-up for the JIT compiler. */
function medianAllocation(decode: (bytes: Uint8Array) => unknown, bytes: Uint8Array, attempts = 30): number {
  for (let n = 0; n < 5; n++) attempt(decode, bytes);
  const allocated = Array.from({ length: attempts }, () => allocatedBy(() => attempt(decode, bytes)));
  return allocated.sort((a, b) => a - b)[attempts >>> 1];
}

/** A body has at most 64 KiB; the rest allows for the error, its message, and the decompressor. */
const LIMIT_BYTES = 400_000;

describe("decoding", () => {
  it.each(CLAIMS)("of %s allocates a bounded amount of memory", (_, bytes) => {
    expect(medianAllocation(decodeFrame, bytes)).toBeLessThan(LIMIT_BYTES);
  });

  it("exceeds the bound with a decoder that trusts the declared sizes", () => {
    // They allocate only 1/4096 of the declared size, about 1 MB, to keep the test cheap.
    const naiveDecoders = [
      (bytes: Uint8Array) => new Uint8Array(new DataView(bytes.buffer).getUint32(16, true) >>> 12),
      (bytes: Uint8Array) => new Uint8Array(new DataView(bytes.buffer).getUint32(24, true) >>> 12),
    ];
    expect(medianAllocation(naiveDecoders[0], CLAIMS[1][1])).toBeGreaterThan(LIMIT_BYTES);
    expect(medianAllocation(naiveDecoders[1], CLAIMS[2][1])).toBeGreaterThan(LIMIT_BYTES);
  });

  it("of a plain frame copies no payload, and allocates in proportion to the number of slices", () => {
    const slices = Array.from({ length: 4000 }, () => byteSlice(new Uint8Array(1)));
    const bytes = encodeFrame(frameOf({ slices }));
    const frame = decodeFrame(bytes);
    expect(frame.slices.every(({ payload }) => payload.buffer === bytes.buffer)).toBe(true);
    // At most 1,000 bytes per slice.
    expect(medianAllocation(decodeFrame, bytes)).toBeLessThan(4000 * 1000);
  });
});
