/** Claims about V-Frames: their size and speed. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { normalFromUniforms } from "../../../../../models/base/maths.ts";
import { setupStream } from "../../../../../models/base/random.ts";
import { type EncodeOptions, encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { Sealer } from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import { decodeFloat16 } from "../../../../../sim/protocol/resonance/v-frames/float16-array.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { think } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { f16Slice, i8Slice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { readRecording } from "../../../../addons/language-models/protocol/latent/recording.ts";
import { bisectFirst } from "../../../../run/statistics/bisect.ts";
import { root } from "../../../project.ts";
import type { Case, Chapter, Claim, Found } from "../claim.ts";
import { arithmetic, SEEDS, typical } from "../trials.ts";
import { decodingMs, encodingMs, loopbackMs } from "./frame-times.ts";
import { SOURCES } from "./published-sources.ts";
import { besideOthers } from "./split-models.ts";

const ELEMENTS = 2048;

/** Bytes of the published frame: a hidden state of one slice [1, 2048]. */
function stateBytes(values: ArrayLike<number>, options: EncodeOptions = {}): number {
  const message = think(f16Slice(values, [1, ELEMENTS]));
  return encodeFrame({ ...message, streamId: 1, frameSeq: 1n, spaceHash32: 0, modality: 0 }, options).length;
}

const frameOfBytes = (values: number): Uint8Array =>
  encodeFrame({ ...think(i8Slice(new Int8Array(values))), streamId: 1, frameSeq: 1n, spaceHash32: 0, modality: 0 });

/** The longest frame that the encoder accepts, found by bisection. */
function longestFrame(): number {
  return frameOfBytes(bisectFirst(0, 2 ** 20, (values) => !isFrame(values)) - 1).length;
}

function isFrame(values: number): boolean {
  try {
    frameOfBytes(values);
    return true;
  } catch (error) {
    if (error instanceof FrameError && error.fault === "too-long") return false;
    throw error;
  }
}

/** A seeded, normally distributed hidden state. */
function randomState(seed: string): Float64Array {
  const next = setupStream(`claims/${seed}`, "node");
  return Float64Array.from({ length: ELEMENTS }, () => normalFromUniforms(next(), next()));
}

/** Quantises a state to `steps` levels on each side of zero, up to three standard deviations. */
const coarse = (state: Float64Array, steps: number): Float64Array =>
  state.map((value) => Math.round((Math.max(-3, Math.min(3, value)) / 3) * steps) / steps);

/** The compressed size of gpt2's states, cut into frames of the published length. */
function recordedBytes(): Found {
  const { f16Bytes } = readRecording(readFileSync(join(root, "scenarios/data/gpt2-layer6.npy"), "latin1"));
  const values = decodeFloat16(f16Bytes);
  const sizes = Array.from({ length: Math.floor(values.length / ELEMENTS) }, (_, i) =>
    stateBytes(values.subarray(i * ELEMENTS, (i + 1) * ELEMENTS), { zstd: "always" }),
  );
  return typical(sizes, `${sizes.length} frames of one recording`);
}

/** Synthetic values are no model's state, so they do not decide the claim. */
const compressed = (when: string, state: (seed: string) => ArrayLike<number>): Case => ({
  when,
  isBeside: true,
  by: "simulation",
  find: () =>
    typical(
      SEEDS.map((seed) => stateBytes(state(seed), { zstd: "always" })),
      `${SEEDS.length} states drawn at random`,
    ),
});

const SEALED = { key: new Uint8Array(32), salt: new Uint8Array(12), direction: "initiator" } as const;

const sizes: readonly Claim[] = [
  {
    number: 27,
    says: "Frames have at most 64 KiB.",
    source: SOURCES.frames,
    conditions: "none",
    trials: [
      {
        what: "bytes of the longest frame",
        unit: "",
        claimed: { is: "at most", printed: "65536" },
        cases: [arithmetic("our encoder writes it", longestFrame)],
      },
    ],
  },
  {
    number: 28,
    says: "A state of 2,048 float16 values takes 4,143 bytes.",
    source: SOURCES.pitch,
    conditions: "one slice [1, 2048], F16",
    trials: [
      {
        what: "bytes of the frame",
        unit: "",
        claimed: { is: "at most", printed: "4143" },
        cases: [arithmetic("our encoder writes it", () => stateBytes(new Float64Array(ELEMENTS)))],
      },
    ],
  },
  {
    number: 29,
    says: "zstd shrinks the state to 847 bytes, 4.9 times less.",
    source: SOURCES.pitch,
    conditions: "the same hidden state; its values are not given, and the published sender sends zeros",
    trials: [
      {
        what: "bytes of the compressed frame",
        unit: "",
        claimed: { is: "at most", printed: "847" },
        cases: [
          arithmetic(
            "all values are zero, as the published sender sends them",
            () => stateBytes(new Float64Array(ELEMENTS), { zstd: "always" }),
            { isBeside: true },
          ),
          compressed("values have 3 levels", (seed) => coarse(randomState(seed), 1)),
          compressed("values have 15 levels", (seed) => coarse(randomState(seed), 7)),
          compressed("values are normally distributed, with all their digits", randomState),
          { when: "values are gpt2's hidden states after layer 6", by: "simulation", find: recordedBytes },
        ],
      },
    ],
  },
  {
    number: 30,
    says: "Encryption adds 16 bytes.",
    source: SOURCES.pitch,
    conditions: "XChaCha20-Poly1305",
    trials: [
      {
        what: "bytes more",
        unit: "",
        claimed: { is: "at most", printed: "16" },
        cases: [
          arithmetic("the nonce follows from the session and the frame's number, and does not travel", () => {
            const state = new Float64Array(ELEMENTS);
            return stateBytes(state, { sealer: new Sealer(SEALED) }) - stateBytes(state);
          }),
        ],
      },
    ],
  },
];

const times: readonly Claim[] = [
  {
    number: 31,
    says: "Encoding takes 0.05 ms, and decoding 0.08 ms.",
    source: SOURCES.pitch,
    conditions: "the same state, in Rust; the machine is not named",
    trials: [
      {
        what: "time to encode",
        unit: "ms",
        claimed: { is: "at most", printed: "0.05" },
        cases: [{ when: "our encoder does it on this machine", by: "measurement", find: encodingMs }],
      },
      {
        what: "time to decode",
        unit: "ms",
        claimed: { is: "at most", printed: "0.08" },
        cases: [{ when: "our decoder does it on this machine", by: "measurement", find: decodingMs }],
      },
    ],
  },
  {
    number: 32,
    says: "A state takes 0.3 ms by UDP, and 0.43 ms with encoding and decoding.",
    source: SOURCES.pitch,
    conditions: "localhost",
    trials: [
      {
        what: "time from a state to its values at the other end, and an answer of one byte",
        unit: "ms",
        claimed: { is: "at most", printed: "0.43" },
        cases: [{ when: "both ends are in one process on this machine", by: "measurement", find: loopbackMs }],
      },
    ],
  },
];

export const frames: Chapter = { title: "V-Frames", claims: [...sizes, ...times, ...besideOthers] };
