// The V-Frames of the published sender (ryssroad/resonant.layer-chan.tun, python/send_think.py, for stream 77), rebuilt with our encoder.
// Each is compared by its length and by the CRC-32 that the published program computed.
import { expect, it } from "vitest";
import { decodeFrame, UNCOMPRESSED_WARNING } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";

import { readMessage } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice, f16Slice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { frameOf } from "./support.ts";

const PUBLISHED_SPACE = 2_451_163_210;
const text = (words: string) => byteSlice(new TextEncoder().encode(words));
const common = { streamId: 77, spaceHash32: PUBLISHED_SPACE };
const hidden = f16Slice(new Float32Array(2048), [1, 2048]);

it.each([
  {
    kind: "ping",
    type: 3,
    frameSeq: 0n,
    slices: [text('{"method": "ping", "ts": 1730616000}')],
    length: 79,
    crc32: 0x9a58a00d,
  },
  {
    kind: "critique",
    type: 4,
    frameSeq: 2n,
    slices: [f16Slice(new Float32Array(16)), text('{"note": "divergence at dims [3, 17]", "magnitude": 0.042}')],
    length: 143,
    crc32: 0x9e9de1b0,
  },
] as const)(
  "the published $kind frame is reproduced byte for byte",
  ({ kind, type, frameSeq, slices, length, crc32 }) => {
    const bytes = encodeFrame(frameOf({ ...common, type, frameSeq, slices }));
    expect(bytes).toHaveLength(length);
    const decoded = decodeFrame(bytes);
    expect(decoded.header.crc32).toBe(crc32);
    expect(readMessage(decoded).kind).toBe(kind === "ping" ? "sync" : "critique");
  },
);

it("the published Think frame, uncompressed despite its ZSTD flag, is accepted with a warning", () => {
  const bytes = encodeFrame(frameOf({ ...common, frameSeq: 1n, slices: [hidden] }));
  // Only the flag and the CRC differ from a plain frame.
  bytes[2] = 1;
  new DataView(bytes.buffer).setUint32(bytes.length - 4, 0x00911624, true);
  expect(decodeFrame(bytes)).toMatchObject({ warnings: [UNCOMPRESSED_WARNING], header: { flags: 1 } });
  expect(bytes).toHaveLength(4143);
});
