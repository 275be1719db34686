// The zstd-compressed body of a V-Frame. The error code "bomb" means that the decompressed body would exceed its size limit.
import { constants, crc32, zstdCompressSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { catchExpected } from "../../../../../models/base/codec-errors.ts";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { beginsAsZstd, compress, decompress } from "../../../../../sim/protocol/resonance/v-frames/zstd.ts";
import { damaged } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { hexOf, unhex } from "./support.ts";

/** `offset` is the position of the body in its frame, which errors report. */
const decompressBody = (bytes: Uint8Array, { maxBytes, offset }: { maxBytes: number; offset?: number }) =>
  decompress(bytes, maxBytes, offset);

const errorWithCode = (fault: string) => expect.objectContaining({ fault });

it("CRC-32 is that of IEEE 802.3", () => {
  expect(crc32("123456789")).toBe(0xcbf4_3926);
});

describe("a zstd body", () => {
  /** Of the zstd command line, versions 1.5.4: `-3 --no-check` with a stated size, and by default (window, checksum). */
  const words = new TextEncoder().encode("resonance resonance resonance");
  const WITH_STATED_SIZE = "28b52ffd201d850000507265736f6e616e63652001004d0a12";
  const STREAMED = "28b52ffd045829000068656c6c6fa36d9f88";

  it("matches the output of the zstd command line", () => {
    expect(beginsAsZstd(unhex(WITH_STATED_SIZE))).toBe(true);
    expect(decompressBody(unhex(WITH_STATED_SIZE), { maxBytes: 29 })).toEqual(words);
    expect(hexOf(compress(words))).toBe(WITH_STATED_SIZE);
    expect(new TextDecoder().decode(decompressBody(unhex(STREAMED), { maxBytes: 100 }))).toBe("hello");
  });

  it("round-trips with any compression parameters", async () => {
    const bodies = fc.oneof(
      fc.uint8Array({ maxLength: 300 }),
      fc.uint8Array({ maxLength: 9 }).map((b) => repeated(b)),
    );
    await assertProperty(
      ["the body shrinks", "the body is stored as it is"],
      fc.property(
        bodies,
        fc.boolean(),
        fc.constantFrom(1, 3, 19),
        fc.boolean(),
        (body, hasChecksum, level, isStated) => {
          const compressed = compress(body);
          reach("the body shrinks", compressed.length < body.length);
          reach("the body is stored as it is", body.length > 0 && compressed.length > body.length);
          const params = {
            [constants.ZSTD_c_contentSizeFlag]: Number(isStated),
            [constants.ZSTD_c_compressionLevel]: level,
            [constants.ZSTD_c_checksumFlag]: Number(hasChecksum),
          };
          expect(decompressBody(zstdCompressSync(body, { params }), { maxBytes: body.length })).toEqual(body);
          expect(decompressBody(compressed, { maxBytes: body.length })).toEqual(body);
        },
      ),
      { numRuns: 100 },
    );
  });

  it("with damaged bytes stays within the size limit, or throws a FrameError", async () => {
    const compressed = fc.uint8Array({ maxLength: 60 }).map((body) => new Uint8Array(compress(body)));
    const valid = fc.oneof(
      { weight: 3, arbitrary: compressed },
      fc.constantFrom(WITH_STATED_SIZE, STREAMED).map(unhex),
    );
    await assertProperty(
      ["the bytes decompress", "the bytes are rejected"],
      fc.property(damaged(valid), (bytes) => {
        const body = catchExpected([FrameError], () => decompressBody(bytes, { maxBytes: 50 }));
        reach(body === undefined ? "the bytes are rejected" : "the bytes decompress");
        if (body !== undefined) expect(body.length).toBeLessThanOrEqual(50);
      }),
      { numRuns: 300 },
    );
  });

  it("must be exactly one complete zstd frame", () => {
    for (const text of [WITH_STATED_SIZE, STREAMED]) {
      const whole = unhex(text);
      for (let end = 4; end < whole.length; end++)
        expect(() => decompressBody(whole.subarray(0, end), { maxBytes: 100 })).toThrow(
          errorWithCode("bad-compression"),
        );
      // A stray byte, a second frame, and an empty skippable frame.
      for (const more of [[0], [...whole], [0x50, 0x2a, 0x4d, 0x18, 0, 0, 0, 0]])
        expect(() => decompressBody(Uint8Array.from([...whole, ...more]), { maxBytes: 100 })).toThrow(
          /^bad-compression.*after/,
        );
    }
  });

  it("is rejected above the size limit, with or without a declared size", () => {
    expect(() => decompressBody(unhex(WITH_STATED_SIZE), { maxBytes: 28, offset: 7 })).toThrow(
      expect.objectContaining({
        fault: "bomb",
        details: expect.objectContaining({ offset: 7, found: expect.stringMatching(/^29 /) }),
      }),
    );
    expect(() => decompressBody(unhex(STREAMED), { maxBytes: 4 })).toThrow(/^bomb: found more/);
    expect(() => decompressBody(unhex(STREAMED), { maxBytes: 0 })).toThrow(errorWithCode("bomb"));
  });

  it("is rejected above the frame size limit, regardless of the slice lengths", () => {
    // A frame with the ZSTD flag and one I8 slice of this many zeros. The limit is 65,536 bytes, including the 6-byte slice header.
    const frameOfZeros = (elements: number) => {
      const body = new Uint8Array(2 + 4 + elements);
      body.set([2, 1]);
      new DataView(body.buffer).setUint32(2, elements, true);
      const zstd = compress(body);
      const bytes = new Uint8Array(33 + zstd.length + 4);
      // Version 1, type Think, flag ZSTD; then the slice count at offset 16, the slice length at 24, and the body at 33.
      bytes.set([1, 0, 1]);
      const view = new DataView(bytes.buffer);
      view.setUint32(16, 1, true);
      view.setUint32(24, elements, true);
      bytes.set(zstd, 33);
      view.setUint32(bytes.length - 4, crc32(bytes.subarray(0, -4)), true);
      return bytes;
    };
    expect(decodeFrame(frameOfZeros(60_000)).slices[0].payload.length).toBe(60_000);
    expect(() => decodeFrame(frameOfZeros(65_536))).toThrow(errorWithCode("bomb"));
    expect(() => decodeFrame(frameOfZeros(4_000_000))).toThrow(errorWithCode("bomb"));
  });

  it("is rejected if it needs a dictionary or an oversized window", () => {
    expect(() => decompressBody(unhex("28b52ffd2101000000000000"), { maxBytes: 100 })).toThrow(
      /^bad-compression.*dictionary/,
    );
    const params = { [constants.ZSTD_c_windowLog]: 27, [constants.ZSTD_c_contentSizeFlag]: 0 };
    const largeWindow = zstdCompressSync(new Uint8Array(10), { params });
    // Without the Single_Segment flag, byte 5 is the Window_Descriptor, with log₂(size) − 10 in its upper five bits (RFC 8878).
    const hasWindow = (largeWindow[4] & 0x20) === 0;
    if (hasWindow) largeWindow[5] = (27 - 10) << 3;
    expect(hasWindow).toBe(true);
    expect(() => decompressBody(largeWindow, { maxBytes: 100 })).toThrow(/^bad-compression.*window.*2\^27/);
    // A permitted window is accepted, and not allocated for such short content.
    largeWindow[5] = ((23 - 10) << 3) | 7;
    expect(decompressBody(largeWindow, { maxBytes: 10 })).toEqual(new Uint8Array(10));
  });
});

function repeated(piece: Uint8Array): Uint8Array {
  return Uint8Array.from({ length: 3000 }, (_, i) => piece[i % Math.max(1, piece.length)] ?? 0);
}
