import { expect, it } from "vitest";
import { erfc } from "../../../../models/base/maths.ts";
import { gelu, softmax } from "../../../../models/encoder/sentence/activations.ts";

/** They lie between the tables' entries, on their ends and beyond them. */
const INPUTS = Float32Array.of(-24, -6, 6, 24, 1e4, -1e4, ...Array.from({ length: 2000 }, (_, at) => at * 0.0301 - 30));

it("computes GELU as precisely as a float32 allows", () => {
  const errors = gelu(INPUTS.slice()).map((y, at) => Math.abs(y / INPUTS[at] - erfc(-INPUTS[at] / Math.SQRT2) / 2));
  expect(Math.max(...errors)).toBeLessThan(2 ** -23);
});

it("computes softmax as precisely as a float32 allows", () => {
  const errors = INPUTS.map((x) => Math.abs(softmax(Float32Array.of(x, 0), 2)[0] - 1 / (1 + Math.exp(-x))));
  expect(Math.max(...errors)).toBeLessThan(2 ** -23);
});
