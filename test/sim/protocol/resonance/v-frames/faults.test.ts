// The error code and byte offset of each V-Frame decoding and encoding error. A V-Frame is a header, a body of slices (tensors) and a CRC.
// Header offsets with one slice: 0 version, 1 type, 2 flags (1 ZSTD, 2 encrypted), 16 slice count, 24 slice length, 28 space hash,
// 32 modality. `changed(frame, { offset: byte })` edits a frame and repairs its CRC.
import { crc32 } from "node:zlib";
import { describe, expect, it } from "vitest";
import {
  decodeFrame,
  readHeader,
  UNCOMPRESSED_WARNING,
} from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { FrameError, type FrameErrorCode } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import type { Frame } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { byteSlice, f16Slice, sparseSlice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { compress } from "../../../../../sim/protocol/resonance/v-frames/zstd.ts";
import { frameOf } from "./support.ts";

/** A Think of [1, 2]: the body begins at 33, with dtype, rank, two dimensions, and its payload at 43. */
const THINK = encodeFrame(frameOf({ slices: [f16Slice([1, 2], [1, 2])] }));
const SPARSE = encodeFrame(frameOf({ slices: [sparseSlice([0, 1, 2])] }));

/** The frame with changed bytes and a valid CRC. */
function changed(bytes: Uint8Array, changes: { readonly [offset: number]: number }, body = bytes.subarray(0, -4)) {
  const copy = new Uint8Array(body.length + 4);
  copy.set(body);
  for (const [offset, value] of Object.entries(changes)) copy[Number(offset)] = value;
  new DataView(copy.buffer).setUint32(body.length, crc32(copy.subarray(0, -4)), true);
  return copy;
}

/** The frame with another body, and the ZSTD flag. */
function withBody(bytes: Uint8Array, body: Uint8Array) {
  return changed(bytes, { 2: 1 }, Uint8Array.from([...bytes.subarray(0, readHeader(bytes).bodyStart), ...body]));
}

function errorOf(work: () => unknown): { code: FrameErrorCode; offset: number | undefined } | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    expect(error).toBeInstanceOf(FrameError);
    const { fault, details } = error as FrameError;
    return { code: fault, offset: details.offset };
  }
}

const zstdThink = compress(THINK.subarray(33, -4));
const zstdEnd = 33 + zstdThink.length;

describe("decoding", () => {
  const CASES: readonly (readonly [string, Uint8Array, FrameErrorCode | undefined, number | undefined])[] = [
    // [name, bytes, error code, offset of the error]
    ["the frame itself", changed(THINK, {}), undefined, undefined],
    ["nothing", new Uint8Array(0), "too-short", 0],
    ["a byte too few for any frame", THINK.subarray(0, 32), "too-short", 32],
    ["more than 64 KiB", new Uint8Array(65_537), "too-long", undefined],
    ["another version", changed(THINK, { 0: 2 }), "bad-version", 0],
    ["a wrong CRC", Uint8Array.from(THINK, (byte, i) => (i === 44 ? byte ^ 1 : byte)), "bad-crc", 47],
    ["a missing byte", THINK.subarray(0, -1), "bad-crc", 46],
    ["an unknown type", changed(THINK, { 1: 5 }), "unknown-type", 1],
    ["an unknown flag", changed(THINK, { 2: 8 }), "unknown-flags", 2],
    ["a flag in the high byte", changed(THINK, { 3: 128 }), "unknown-flags", 2],
    ["2^63 slices", changed(THINK, { 23: 128 }), "too-short", 16],
    ["5 slices", changed(THINK, { 16: 5 }), "too-short", 16],
    ["an unknown modality", changed(THINK, { 32: 5 }), "unknown-modality", 32],
    ["an unknown dtype", changed(THINK, { 33: 4 }), "unknown-dtype", 33],
    ["rank 0", changed(THINK, { 34: 0 }), "bad-rank", 34],
    ["rank 255", changed(THINK, { 34: 255 }), "too-short", 35],
    ["a longer slice than there is", changed(THINK, { 24: 5 }), "too-short", 43],
    ["a shorter slice than its shape", changed(THINK, { 24: 3 }), "slice-length-mismatch", 33],
    ["a larger shape", changed(THINK, { 39: 3 }), "slice-length-mismatch", 33],
    ["a byte too many", changed(THINK, {}, Uint8Array.from([...THINK.subarray(0, -4), 0])), "trailing-bytes", 47],
    ["a non-zero count beyond the payload", changed(SPARSE, { 39: 3 }), "slice-length-mismatch", 33],
    ["indices that do not increase", changed(SPARSE, { 43: 2 }), "bad-payload", 33],
    ["an index beyond the shape", changed(SPARSE, { 35: 2 }), "bad-payload", 33],
    ["a sealed frame without a key", changed(THINK, { 2: 2 }), "no-key", 33],
    ["a zstd body", withBody(THINK, zstdThink), undefined, undefined],
    ["half a zstd body", withBody(THINK, zstdThink.subarray(0, -2)), "bad-compression", zstdEnd - 2],
    ["only the magic of zstd", withBody(THINK, zstdThink.subarray(0, 4)), "bad-compression", 37],
    ["bytes behind a zstd body", withBody(THINK, Uint8Array.from([...zstdThink, 0])), "bad-compression", zstdEnd],
    ["two zstd frames", withBody(THINK, Uint8Array.from([...zstdThink, ...zstdThink])), "bad-compression", zstdEnd],
    ["a body that is neither plain nor zstd", withBody(THINK, Uint8Array.of(9, 9)), "bad-compression", 33],
    ["64 MiB of zeros in a zstd body", withBody(THINK, compress(new Uint8Array(67_108_864))), "bomb", 33],
    [
      "trailing bytes in a zstd body",
      withBody(THINK, compress(Uint8Array.from([...THINK.subarray(33, -4), 0]))),
      "trailing-bytes",
      14,
    ],
  ];

  it.each(CASES)("%s", (_, bytes, fault, offset) => {
    const error = errorOf(() => decodeFrame(bytes));
    expect(error?.code).toBe(fault);
    expect(error?.offset).toBe(offset);
  });

  it("rejects a shape whose element count overflows", () => {
    const shape = [0xffff_ffff, 0xffff_ffff, 2];
    // Data type I8, rank 3, and the dimensions.
    const body = [2, 3, ...new Uint8Array(Uint32Array.from(shape).buffer)];
    const bytes = changed(THINK, { 24: 0 }, Uint8Array.from([...THINK.subarray(0, 33), ...body]));
    expect(errorOf(() => decodeFrame(bytes))).toEqual({ code: "shape-overflow", offset: 33 });
    // With its third dimension set to 0, the same shape has no elements and is valid.
    const none = changed(
      THINK,
      { 24: 0, 43: 0, 44: 0, 45: 0, 46: 0 },
      Uint8Array.from([...THINK.subarray(0, 33), ...body]),
    );
    expect(errorOf(() => decodeFrame(none))).toBeUndefined();
  });

  it("accepts an uncompressed body with the ZSTD flag, with a warning", () => {
    expect(decodeFrame(changed(THINK, { 2: 1 }))).toMatchObject({ warnings: [UNCOMPRESSED_WARNING] });
    expect(decodeFrame(withBody(THINK, zstdThink)).warnings).toEqual([]);
  });

  it("refuses another space, but not in a Sync", () => {
    const options = { spaceHash32: 1 };
    expect(errorOf(() => decodeFrame(THINK, options))).toEqual({ code: "space-mismatch", offset: 28 });
    // Type 3 is Sync. The hash in the next line is the frame's own.
    expect(errorOf(() => decodeFrame(changed(THINK, { 1: 3 }), options))).toBeUndefined();
    expect(errorOf(() => decodeFrame(THINK, { spaceHash32: 0x9219_be0a }))).toBeUndefined();
  });

  it("reports the found value, the expected value and a hint", () => {
    expect(() => decodeFrame(changed(THINK, { 2: 8 }))).toThrow(
      expect.objectContaining({
        message: expect.stringMatching(/^unknown-flags.* 2\b.*0x0008.*ZSTD \(1\).*XCHACHA \(2\).*STRONG_TAIL \(4\)/),
        details: expect.objectContaining({ offset: 2, found: "0x0008" }),
      }),
    );
    expect(() => decodeFrame(THINK.subarray(0, -1))).toThrow(
      expect.objectContaining({
        fault: "bad-crc",
        details: expect.objectContaining({ hint: expect.stringContaining("truncated") }),
      }),
    );
  });
});

describe("encoding", () => {
  const slice = f16Slice([1]);
  const CASES: readonly (readonly [FrameErrorCode | undefined, Partial<Frame>])[] = [
    // The largest payload: 64 KiB less header, slice header and CRC.
    [undefined, { slices: [byteSlice(new Uint8Array(65_536 - 33 - 6 - 4))] }],
    ["too-long", { slices: [byteSlice(new Uint8Array(65_536 - 33 - 6 - 3))] }],
    ["unknown-type", { type: 5 as 0 }],
    ["unknown-modality", { modality: -1 as 0 }],
    ["unknown-dtype", { slices: [{ ...slice, dtype: 4 as 1 }] }],
    ["bad-rank", { slices: [{ ...slice, shape: [] }] }],
    ["bad-rank", { slices: [{ ...slice, shape: new Array(256).fill(1) }] }],
    ["slice-length-mismatch", { slices: [{ ...slice, shape: [2] }] }],
    ["shape-overflow", { slices: [{ ...slice, shape: [2 ** 32 - 1, 2 ** 32 - 1] }] }],
    ["out-of-range", { slices: [{ ...slice, shape: [1.5] }] }],
    ["out-of-range", { streamId: 2 ** 32 }],
    ["out-of-range", { spaceHash32: -1 }],
    ["out-of-range", { frameSeq: -1n }],
    ["out-of-range", { frameSeq: 2n ** 64n }],
  ];
  it.each(CASES)("%s", (fault, fields) => {
    expect(errorOf(() => encodeFrame(frameOf(fields)))?.code).toBe(fault);
  });
});
