// Any input decodes to a V-Frame or throws a FrameError, and the decoded size is bounded by the input.
// `hostileBytes` generates random bytes and damaged frames; `violationBy` describes how a decoder breaks that rule, if it does.
import { crc32 } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { type Decode, hostileBytes, verdict as violationBy } from "../../../../../src/tools/bench/hostile-frames.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const RUNS = 3000;

/** Decodes a frame, and records how far the decoder got. */
const decodeAndRecord: Decode = (bytes, options) => {
  try {
    const frame = decodeFrame(bytes, options);
    reach("the frame decodes");
    return frame;
  } catch (error) {
    const end = bytes.length - 4;
    reach(
      "a frame with a valid CRC is rejected",
      end > 0 && Buffer.from(bytes).readUint32LE(end) === crc32(bytes.subarray(0, end)),
    );
    throw error;
  }
};

describe("malformed input", () => {
  it("decodes to a bounded frame with a valid CRC, or throws a FrameError", async () => {
    await assertProperty(
      ["the frame decodes", "a frame with a valid CRC is rejected"],
      fc.property(hostileBytes, (bytes) => {
        expect(violationBy(decodeAndRecord, bytes)).toBeUndefined();
      }),
      { numRuns: RUNS },
    );
  });

  it("exposes a decoder that throws another error, ignores the CRC, or returns too much", async () => {
    const faultyDecoders: readonly Decode[] = [
      () => {
        throw new RangeError("Invalid array length");
      },
      (bytes) => decodeFrame(repaired(bytes)),
      (bytes) => ({ ...decodeFrame(bytes), slices: [{ dtype: 2, shape: [1e6], payload: new Uint8Array(1e6) }] }),
    ];
    for (const decode of faultyDecoders) {
      const found = (await fc.sample(hostileBytes, RUNS / 10)).some(
        (bytes) => violationBy(decode, bytes) !== undefined,
      );
      expect(found).toBe(true);
    }
  });
});

/** The bytes with a corrected CRC, which disables that check. */
function repaired(bytes: Uint8Array): Uint8Array {
  try {
    decodeFrame(bytes);
    return bytes;
  } catch (error) {
    if (!(error instanceof FrameError) || error.fault !== "bad-crc") return bytes;
    const copy = bytes.slice();
    new DataView(copy.buffer).setUint32(copy.length - 4, Number(error.details.expected), true);
    return copy;
  }
}
