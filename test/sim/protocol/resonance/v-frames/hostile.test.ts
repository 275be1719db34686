// Any input decodes to a V-Frame or throws a FrameError, and the decoded size is bounded by the input.
// `hostileBytes` generates random bytes and damaged frames; `violationBy` describes how a decoder breaks that rule, if it does.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { type Decode, hostileBytes, verdict as violationBy } from "../../../../../src/tools/bench/hostile-frames.ts";

const RUNS = 3000;

describe("malformed input", () => {
  it("decodes to a bounded frame with a valid CRC, or throws a FrameError", () => {
    fc.assert(
      fc.property(hostileBytes, (bytes) => {
        expect(violationBy(decodeFrame, bytes)).toBeUndefined();
      }),
      { numRuns: RUNS },
    );
  });

  it("exposes a decoder that throws another error, ignores the CRC, or returns too much", () => {
    const faultyDecoders: readonly Decode[] = [
      () => {
        throw new RangeError("Invalid array length");
      },
      (bytes) => decodeFrame(repaired(bytes)),
      (bytes) => ({ ...decodeFrame(bytes), slices: [{ dtype: 2, shape: [1e6], payload: new Uint8Array(1e6) }] }),
    ];
    for (const decode of faultyDecoders) {
      const found = fc.sample(hostileBytes, RUNS / 10).some((bytes) => violationBy(decode, bytes) !== undefined);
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
