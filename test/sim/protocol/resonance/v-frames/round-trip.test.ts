import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { Opener, Sealer } from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import { frames } from "../../../../../src/tools/bench/arbitrary-frames.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const session = { key: new Uint8Array(32).fill(9), salt: new Uint8Array(12).fill(2), direction: "responder" } as const;
const forms = fc.record({
  zstd: fc.constantFrom("never", "when-smaller", "always") as fc.Arbitrary<"never" | "when-smaller" | "always">,
  isSealed: fc.boolean(),
});

test("every frame round-trips with any compression, encryption and buffer offset", async () => {
  await assertProperty(
    ["the frame is both compressed and encrypted", "several slices lie at an odd offset"],
    fc.property(frames, forms, fc.nat(7), (frame, { zstd, isSealed }, offset) => {
      const bytes = encodeFrame(frame, { zstd, ...(isSealed && { sealer: new Sealer(session) }) });
      const within = new Uint8Array(bytes.length + offset + 3);
      within.set(bytes, offset);
      const { header, warnings, ...read } = decodeFrame(within.subarray(offset, offset + bytes.length), {
        opener: new Opener(session),
      });
      reach("the frame is both compressed and encrypted", (header.flags & 3) === 3);
      reach("several slices lie at an odd offset", frame.slices.length > 1 && offset % 2 === 1);
      expect(read).toEqual(frame);
      expect(warnings).toEqual([]);
      // 1 is ZSTD, 2 XCHACHA (encrypted), and 4 STRONG_TAIL.
      const flags =
        (zstd === "always" && frame.slices.length > 0 ? 1 : 0) | (isSealed ? 2 : 0) | (frame.strongTail ? 4 : 0);
      if (zstd !== "when-smaller") expect(header.flags).toBe(flags);
    }),
    { numRuns: 300 },
  );
});

test("compression is skipped if it does not shrink the frame", () => {
  const slice = { dtype: 2, shape: [64], payload: new Uint8Array(64) } as const;
  const plain = { type: 0, streamId: 1, frameSeq: 1n, spaceHash32: 0, modality: 0 } as const;
  const zeros = { ...plain, slices: [slice] };
  const noise = {
    ...plain,
    slices: [{ ...slice, payload: Uint8Array.from({ length: 64 }, (_, i) => (i * 167) ^ (i >> 2)) }],
  };
  // Flag 1 is ZSTD.
  expect(decodeFrame(encodeFrame(zeros, { zstd: "when-smaller" })).header.flags).toBe(1);
  expect(decodeFrame(encodeFrame(noise, { zstd: "when-smaller" })).header.flags).toBe(0);
});
