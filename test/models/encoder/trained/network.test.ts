// The small neural networks of trained encoders. A window is a block of consecutive samples; the last argument of `resolveArchitecture`
// is the number of outputs.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { WorkCounter } from "../../../../models/encoder/kernels/counted-kernels.ts";
import { multiplyTernary, TernaryMatrix } from "../../../../models/encoder/kernels/ternary-matrix.ts";
import { featureSet } from "../../../../models/encoder/trained/features.ts";
import { createInference, layerExtents, networkWork, OUTPUT_UNIT } from "../../../../models/encoder/trained/network.ts";
import { denseLayers, resolveArchitecture } from "../../../../models/encoder/trained/settings.ts";
import { randomNetwork } from "../../../support/made-up-models.ts";

/** Reference implementation of an integer network, in BigInt. */
function reference({ input, layers }, values) {
  let rows = Array.from({ length: input.length }, (_, t) =>
    [...values.slice(t * input.channels, (t + 1) * input.channels)].map(BigInt),
  );
  for (const [at, { kernel, stride, pool, weights, biases, multipliers, shift }] of layers.entries()) {
    const isLast = at === layers.length - 1;
    const sums = [];
    for (let t = 0; t + kernel <= rows.length; t += stride) {
      const patch = rows.slice(t, t + kernel).flat();
      const row = [...biases].map((bias, o) =>
        patch.reduce((sum, x, i) => sum + x * BigInt(weights[o * patch.length + i]), BigInt(bias)),
      );
      sums.push(row.map((sum) => (isLast || sum > 0n ? sum : 0n)));
    }
    rows = Array.from({ length: Math.floor(sums.length / pool) }, (_, t) =>
      [...multipliers].map((multiplier, o) => {
        const pooled = sums.slice(t * pool, (t + 1) * pool).reduce((sum, row) => sum + row[o], 0n);
        const value = (pooled * BigInt(multiplier) + (1n << BigInt(shift - 1))) >> BigInt(shift);
        return isLast || value < 127n ? value : 127n;
      }),
    );
  }
  return rows.flat().map(Number);
}

const widths = (minLength) => fc.array(fc.integer({ min: 1, max: 5 }), { minLength, maxLength: 4 });
const shapes = fc
  .record({
    length: fc.integer({ min: 1, max: 150 }),
    channels: fc.integer({ min: 1, max: 3 }),
    filters: widths(1),
    hidden: widths(0),
  })
  .map(({ length, channels, filters, hidden }) =>
    resolveArchitecture(
      { input: "waveform", filters, hidden },
      { length, channels: Array(channels).fill(""), rateHz: 1 },
      3,
    ),
  );

describe("a network", () => {
  it("outputs a single vector for any window length", async () => {
    await fc.assert(
      fc.property(shapes, (shape) => void expect(layerExtents(shape).at(-1)).toEqual({ length: 1, channels: 3 })),
    );
  });

  it.each(["ternary", "int8"])("with %s weights computes exactly what integer arithmetic does", async (format) => {
    await fc.assert(
      fc.property(shapes, fc.int8Array({ minLength: 450, maxLength: 450 }), fc.nat(99), (shape, bytes, seed) => {
        const network = randomNetwork(shape, format, seed);
        const input = bytes.subarray(0, shape.input.length * shape.input.channels);
        expect([...createInference(network)(input)].map((one) => one * OUTPUT_UNIT)).toEqual(reference(network, input));
      }),
    );
  });

  it.each([
    // A waveform needs at least 32 samples at 10 Hz or more.
    [{ rateHz: 25, length: 50 }, "waveform"],
    [{ rateHz: 1, length: 60 }, "features"],
    [{ rateHz: 25, length: 8 }, "features"],
  ])("for %j uses the %s as input", (format, reads) => {
    const settings = { input: "auto", filters: undefined, hidden: [] };
    expect(resolveArchitecture(settings, { ...format, channels: ["x"] }, 2).reads).toBe(reads);
  });

  it.each([
    // [settings, samples per window, setting named in the error]
    [{ input: "features", filters: [4] }, 50, "filters"],
    [{ input: "auto", filters: [1024, 1024] }, 4096, "filters"],
    [{ input: "auto" }, 1e6, "kind"],
  ])("is refused for %j and %d samples", (settings, length, path) => {
    const resolve = () => resolveArchitecture({ hidden: [], ...settings }, { rateHz: 99, length, channels: ["x"] }, 2);
    expect(resolve).toThrow(expect.objectContaining({ path }));
  });
});

describe("the work of a network", () => {
  it("is counted from its layers", () => {
    const layers = [{ kernel: 8, stride: 2, outputs: 24, pool: 22 }, ...denseLayers([32, 16])];
    const shape = { input: { length: 50, channels: 3 }, layers };
    // The convolution has 8 × 3 inputs and 24 outputs at 22 positions; the dense layers are 24 × 32 and 32 × 16.
    const [weights, products, outputs] = [24 * 24 + 24 * 32 + 32 * 16, 22 * 24 * 24 + 24 * 32 + 32 * 16, 24 + 32 + 16];
    expect(networkWork(shape, "float")).toMatchObject({
      // Two per multiply-accumulate, and three (bias, ReLU, pooling) per output and position.
      operations: 2 * products + 3 * (22 * 24 + 48),
      modelBytes: 4 * (weights + outputs),
    });
    // Integer networks store a 4-byte bias and a 4-byte multiplier per output.
    expect(networkWork(shape, "int8").modelBytes).toBe(weights + 8 * outputs);
    expect(networkWork(shape, "ternary").modelBytes).toBe(weights / 4 + 8 * outputs);
  });

  it("is within 5 % of the operations of the ternary kernel", () => {
    const network = randomNetwork({ input: { length: 1, channels: 256 }, layers: denseLayers([64]) }, "ternary");
    const counter = new WorkCounter();
    multiplyTernary(
      new TernaryMatrix(network.layers[0].weights, 64, 256),
      new Int8Array(256),
      new Int32Array(64),
      counter,
    );
    expect(networkWork(network, "ternary").operations / counter.operations).toBeCloseTo(1, 1);
  });
});

describe("the hand-crafted features", () => {
  const featuresOf = (rateHz, sampleAt) => {
    const { count, compute } = featureSet(
      { rateHz, length: 32, channels: ["x", "y"] },
      { statistics: true, segments: 1, bands: [], envelope: [] },
    );
    const features = new Float64Array(count);
    compute(
      Int8Array.from({ length: 64 }, (_, i) => sampleAt(i >> 1, i & 1)),
      features,
    );
    return [...features];
  };

  it("of slow channels are the recent mean and the deviation", () => {
    // Per channel: the mean of the last quarter and the standard deviation. x steps from 0 to 10 halfway; y is constant at 7.
    expect(featuresOf(1, (t, channel) => (channel === 1 ? 7 : t < 16 ? 0 : 10))).toEqual([10, 5, 7, 0]);
  });

  it("of two opposite square waves are their moments and correlation", () => {
    // Per channel: mean, deviation, mean absolute difference, skewness, kurtosis, peak and correlation.
    // Normalised features divide by the deviation plus 1, here 100 instead of 99.
    const shrunk = 99 / 100;
    const expected = (mean) =>
      [mean, 99, (31 * 198) / 32, 0, shrunk ** 4, 99, -(shrunk ** 2)].map((one) => expect.closeTo(one, 9));
    expect(featuresOf(50, (t, channel) => 10 * channel + ((t + channel) % 2 ? 99 : -99))).toEqual([
      ...expected(0),
      ...expected(10),
    ]);
  });
});
