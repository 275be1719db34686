/** Measures the decoder's memory use: a small frame that declares large sizes must not cause large allocations. */
import { constants, crc32, zstdCompressSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { frameOf } from "./support.ts";

/** Byte offsets in a V-Frame with one slice (tensor). */
const AT = { flags: 2, sliceCount: 16, sliceLength: 24, body: 33, rank: 34, firstDimension: 35 };
const ZSTD_FLAG = 1;
const FRAME_WITHOUT_CRC = encodeFrame(frameOf({ slices: [byteSlice(new Uint8Array(4))] })).subarray(0, -4);

/** A frame of one 4-byte slice, with changed bytes, optionally another body, and a valid CRC. */
function claiming(
  changes: { readonly [offset: number]: number },
  body: Uint8Array = FRAME_WITHOUT_CRC.subarray(AT.body),
) {
  const bytes = new Uint8Array(AT.body + body.length + 4);
  bytes.set(FRAME_WITHOUT_CRC.subarray(0, AT.body));
  bytes.set(body, AT.body);
  for (const [offset, value] of Object.entries(changes)) bytes[Number(offset)] = value;

  new DataView(bytes.buffer).setUint32(bytes.length - 4, crc32(bytes.subarray(0, -4)), true);
  return bytes;
}

const allOnes = (offset: number, { bytes }: { bytes: number }) =>
  Object.fromEntries(Array.from({ length: bytes }, (_, i) => [offset + i, 255]));
const zeros = zstdCompressSync(new Uint8Array(50_000_000), { params: { [constants.ZSTD_c_contentSizeFlag]: 0 } });
const MANY_SLICES = claiming(allOnes(AT.sliceCount, { bytes: 4 }));
const HUGE_PAYLOAD = claiming(allOnes(AT.sliceLength, { bytes: 4 }));
const CLAIMS: readonly (readonly [string, Uint8Array])[] = [
  ["2^64 − 1 slices", claiming(allOnes(AT.sliceCount, { bytes: 8 }))],
  ["2^32 − 1 slices", MANY_SLICES],
  ["a payload of 4 GiB", HUGE_PAYLOAD],
  ["a dimension of 2^32 − 1", claiming(allOnes(AT.firstDimension, { bytes: 4 }))],
  ["255 dimensions", claiming({ [AT.rank]: 255 })],
  [
    "50 MB in a zstd body of a few KB",
    claiming({ [AT.flags]: ZSTD_FLAG, ...allOnes(AT.sliceLength, { bytes: 4 }) }, zeros),
  ],
  [
    "a zstd body that states 2^64 − 1 bytes",
    claiming(
      { [AT.flags]: ZSTD_FLAG },
      Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0xe0, ...new Array(8).fill(255), 1, 0, 0),
    ),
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
    // It allocates only 1/4096 of the declared size, about 1 MB, to keep the test cheap.
    const trusting = (offset: number) => (bytes: Uint8Array) =>
      new Uint8Array(new DataView(bytes.buffer).getUint32(offset, true) >>> 12);
    expect(medianAllocation(trusting(AT.sliceCount), MANY_SLICES)).toBeGreaterThan(LIMIT_BYTES);
    expect(medianAllocation(trusting(AT.sliceLength), HUGE_PAYLOAD)).toBeGreaterThan(LIMIT_BYTES);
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
