/** Real hidden states have outliers: the first token of SmolLM2 reaches over 10,000 times the median magnitude. */
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { blockI8, blockQ4 } from "../../../../../sim/protocol/resonance/v-frames/block-scales.ts";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { decodeFloat16, encodeFloat16 } from "../../../../../sim/protocol/resonance/v-frames/float16-array.ts";
import {
  ask,
  type Message,
  readMessage,
  type Tensor,
  tensorValues,
} from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import {
  chunkElements,
  headExtensions,
  reassembleState,
  splitState,
} from "../../../../../src/addons/language-models/protocol/latent/latent-state.ts";
import { relativeError } from "../../../../../src/addons/language-models/protocol/latent/quantisation.ts";
import { checkProperty } from "../../../../support/properties.ts";

type Kind = "think" | "cache";
type Codec = (values: Float32Array, kind: Kind, frameBytes: number) => Float32Array;
const largestOf = (values: Float32Array) => Math.max(...values.map(Math.abs));

function tensorsOf(message: Message): Float32Array[] {
  const { kind: _, ...tensors } = readMessage(message);
  return Object.values(tensors).map((tensor) => tensorValues(tensor as Tensor));
}

const states = fc
  .record({
    ordinary: fc.array(fc.integer({ min: -1000, max: 1000 }), { minLength: 1, maxLength: 1500 }),
    unit: fc.constantFrom(1e-7, 1e-5, 1e-3, 6e-3),
    outliers: fc.array(fc.tuple(fc.nat(), fc.constantFrom(-10_000, 10_000)), { minLength: 1, maxLength: 3 }),
  })
  .map(({ ordinary, unit, outliers }) => {
    const values = Float32Array.from(ordinary, (value) => value * unit);
    const median = values.map(Math.abs).sort()[values.length >> 1];
    for (const [at, factor] of outliers) values[at % values.length] = factor * median;
    return decodeFloat16(encodeFloat16(values));
  });

describe.each([
  { precision: "i8", stepsMax: 127, block: blockI8 },
  { precision: "q4", stepsMax: 7, block: blockQ4 },
] as const)("$precision", ({ precision, stepsMax, block }) => {
  const streamed: Codec = (values, kind, frameBytes) => {
    const state = { origin: "a", timestampMs: 1, hops: 0, f16Bytes: encodeFloat16(values) };
    const elements = chunkElements({ frameBytes, kind, parity: undefined, seal: false }, precision);
    const frames = splitState(state, kind, elements, precision).map((message) => {
      const wire = encodeFrame({ ...message, streamId: 1, frameSeq: 1n, spaceHash32: 0, modality: 0 });
      expect(wire.length).toBeLessThanOrEqual(frameBytes);
      return decodeFrame(wire);
    });
    return decodeFloat16(reassembleState(headExtensions(state), frames)!.f16Bytes);
  };

  /** Each value errs by half a step of the largest within 31 places, plus the roundings to float16. */
  const confinesOutliers = (codec: Codec) =>
    fc.property(
      states,
      fc.constantFrom<Kind>("think", "cache"),
      fc.integer({ min: 640, max: 1300 }),
      (values, kind, frameBytes) => {
        const arrived = codec(values, kind, frameBytes);
        const bound = (i: number) =>
          largestOf(values.subarray(Math.max(0, i - 31), i + 32)) * (0.5 / stepsMax + 2 ** -10) + 2 ** -24;
        return arrived.length === values.length && values.every((value, i) => Math.abs(arrived[i] - value) <= bound(i));
      },
    );

  it("confines outliers of 10,000 times the median to their blocks, at any length", async () => {
    await fc.assert(confinesOutliers(streamed), { numRuns: 60 });
  });

  it("would fail that with one scale for the state", async () => {
    const oneScale: Codec = (values) => {
      const step = largestOf(values) / stepsMax || 1;
      return values.map((value) => Math.round(value / step) * step);
    };
    expect((await checkProperty(confinesOutliers(oneScale), { endOnFailure: true })).failed).toBe(true);
  });

  it.each([65_504, 2 ** -24, 0])("carries %d in a cache of three values", (value) => {
    const values = Float32Array.of(value, 0 - value, value);
    expect(streamed(values, "cache", 640)).toEqual(values);
  });

  it("keeps a query's scales apart from its context", () => {
    const query = Float32Array.of(2 * stepsMax, -2);
    expect(tensorsOf(ask(block(query)))).toEqual([query]);
    expect(tensorsOf(ask(block(query), block(query)))).toEqual([query, query]);
  });

  it.each([Number.NaN, Number.POSITIVE_INFINITY, 1e9])("refuses %d", (value) => {
    expect(() => block([1, value])).toThrow(expect.objectContaining({ fault: "out-of-range" }));
  });
});

it("the rounding error counts an erased token beside a huge one, and no padding", () => {
  expect(relativeError(encodeFloat16([10_000, 0, 0, 0, 0, 0]), encodeFloat16([10_000, 0, 1, -1, 0, 0]), 2)).toBe(0.5);
});

describe("frames of 0.12.0 keep their values:", () => {
  const { streams, messages } = JSON.parse(readFileSync(new URL("released-frames.json", import.meta.url), "utf8"));
  const frameOf = (hex: string) => decodeFrame(Buffer.from(hex, "hex"));
  const hexOf = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");
  for (const { name, head, frames, state } of streams)
    it(name, () => expect(hexOf(reassembleState(head, frames.map(frameOf))!.f16Bytes)).toBe(state));
  for (const { name, frame, tensors } of messages)
    it(name, () => expect(tensorsOf(frameOf(frame)).map(encodeFloat16).map(hexOf)).toEqual(tensors));
});
