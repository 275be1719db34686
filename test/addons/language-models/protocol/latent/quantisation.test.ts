/**
 * A model's hidden state is sent with 16 ("f16"), 8 ("i8") or 4 ("q4") bits per element. The tests cover the rounding error, the bytes
 * saved, and the adaptive choice of precision, whose `level` is an index into PRECISIONS.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { encodeFloat16 } from "../../../../../sim/protocol/resonance/v-frames/float16-array.ts";
import { MODALITY } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import {
  chunkElements,
  headExtensions,
  reassembleState,
  splitState,
} from "../../../../../src/addons/language-models/protocol/latent/latent-state.ts";
import {
  PRECISIONS,
  type Precision,
  relativeError,
} from "../../../../../src/addons/language-models/protocol/latent/quantisation.ts";
import {
  type AdaptivePrecisionState,
  INITIAL_ADAPTIVE_PRECISION,
  recordOffer,
  recordTransfer,
} from "../../../../../src/addons/language-models/protocol/latent/session-sender.ts";
import { runText } from "../../../../support/scenarios.ts";

const elements = fc.array(fc.double({ min: -100, max: 100, noNaN: true }), { minLength: 2, maxLength: 700 });
const kinds = fc.constantFrom("think" as const, "cache" as const);

/** The state after encoding and decoding, and the length of its longest frame. */
function roundTrip(f16Bytes: Uint8Array, kind: "think" | "cache", precision: Precision) {
  const latent = { origin: "node-1", timestampMs: 5, hops: 0, f16Bytes };
  const plan = { frameBytes: 640, kind, parity: undefined, seal: false };
  const common = { streamId: 1, frameSeq: 1n, spaceHash32: 0, modality: MODALITY.mixed };
  const wires = splitState(latent, kind, chunkElements(plan, precision), precision).map((message) =>
    encodeFrame({ ...message, ...common }),
  );
  const arrived = reassembleState(
    headExtensions(latent),
    wires.map((wire) => decodeFrame(wire)),
  )!;
  return { f16Bytes: arrived.f16Bytes, longest: Math.max(...wires.map(({ length }) => length)) };
}

describe("elements", () => {
  it("are exact in float16 and within half a quantisation step otherwise, and no frame is too long", async () => {
    await fc.assert(
      fc.property(elements, kinds, (values, kind) => {
        const original = encodeFloat16(values);
        const largest = values.reduce((most, value) => Math.max(most, Math.abs(value)), 0);
        // Signed 8-bit values reach 127, and 4-bit values 7.
        const steps = { f16: 0, i8: largest / 127, q4: largest / 7 };
        for (const precision of PRECISIONS) {
          const { f16Bytes, longest } = roundTrip(original, kind, precision);
          expect(longest).toBeLessThanOrEqual(640);
          expect(f16Bytes.length).toBe(original.length);
          // Half a step, plus the rounding to float16.
          const boundPerElement = 0.51 * steps[precision] + largest / 1000;
          const bound = precision === "f16" ? 0 : Math.sqrt(values.length) * boundPerElement + 1e-6;
          const errorNorm = relativeError(f16Bytes, original) * Math.hypot(...values);
          expect(errorNorm).toBeLessThanOrEqual(bound);
        }
      }),
      { numRuns: 100 },
    );
  });

  it("are not reassembled if the quantisation step is invalid", () => {
    expect(reassembleState({ "x-origin": "a", "x-time": 1, "x-hops": 0, "x-step": "wide" }, [])).toBeUndefined();
  });
});

describe("an adaptive node", () => {
  /** Offers `count` states, one per second from `fromS`. A transfer takes `msPerBit` times the bits per element. */
  const afterStates = (initial: AdaptivePrecisionState, { count, msPerBit, fromS = 0 }) => {
    const bits = { f16: 16, i8: 8.5, q4: 4.5 };
    let state = initial;
    for (let n = 1; n <= count; n++) {
      state = recordOffer(state, (fromS + n) * 1e6);
      state = recordTransfer(state, 1000 * msPerBit * bits[PRECISIONS[state.level]]);
    }
    return state;
  };

  it("uses the highest precision that the link sustains, and raises it again when the link improves", () => {
    // A state must take under 1 s. That holds for f16 at 30 ms per bit, for i8 at 100 ms, and only for q4 at 200 ms.
    const good = afterStates(INITIAL_ADAPTIVE_PRECISION, { count: 50, msPerBit: 30 });
    expect(PRECISIONS[good.level]).toBe("f16");
    const poor = afterStates(good, { count: 100, msPerBit: 100, fromS: 1000 });
    expect(PRECISIONS[poor.level]).toBe("i8");
    const bad = afterStates(poor, { count: 100, msPerBit: 200, fromS: 2000 });
    expect(PRECISIONS[bad.level]).toBe("q4");
    expect(PRECISIONS[afterStates(bad, { count: 100, msPerBit: 30, fromS: 3000 }).level]).toBe("f16");
  });

  it("does not oscillate if the higher precision would barely fit", () => {
    const between = afterStates(INITIAL_ADAPTIVE_PRECISION, { count: 100, msPerBit: 70 });
    expect(PRECISIONS[between.level]).toBe("i8");
    // 16 bits would take 0.8 s of each second, but an upgrade needs at most 0.7 s.
    for (let n = 0; n < 50; n++)
      expect(PRECISIONS[afterStates(between, { count: n, msPerBit: 50, fromS: 100 }).level]).toBe("i8");
  });
});

it("lower precision saves bytes and latency, at the reported rounding error", () => {
  const { protocols } = runText(`
title: Fewer bits
seed: bits
duration: 2 min
nodes: { count: 2, gateways: 1 }
topology: { kind: line, gateway: first, link: { kind: lossy } }
sensor: { kind: vibration, every: 2 s }
audience: sink
protocols:
  f16: { kind: latent-stream, tokens: 1 }
  i8: { kind: latent-stream, tokens: 1, precision: i8 }
  q4: { kind: latent-stream, tokens: 1, precision: q4 }
`);
  const [f16, i8, q4] = ["f16", "i8", "q4"].map((name) => protocols[name].metrics);
  expect(f16.roundingError).toBeNull();
  // The largest of 32 Gaussian magnitudes is about 2.4 σ, so the step is 2.4/127 σ and the RMS error is 1/√12 of a step.
  expect(i8.roundingError!.mean).toBeCloseTo(2.4 / 127 / Math.sqrt(12), 3);
  expect(q4.roundingError!.mean).toBeGreaterThan(5 * i8.roundingError!.mean);
  expect(q4.roundingError!.max).toBeLessThan(0.15);
  expect(i8.bytesOnAir / f16.bytesOnAir).toBeLessThan(0.75);
  expect(q4.bytesOnAir).toBeLessThan(i8.bytesOnAir);
  expect(i8.latencyS!.p50).toBeLessThan(f16.latencyS!.p50);
});
