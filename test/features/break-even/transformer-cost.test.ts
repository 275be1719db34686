// Counts the operations of a transformer by running its dot products, and compares them with the cost formula.
import { expect, it } from "vitest";
import { dotProduct, WorkCounter } from "../../../models/encoder/kernels/counted-kernels.ts";
import { transformerOperations, transformerWeights } from "../../../models/encoder/sentence/transformer-cost.ts";

it("the cost of a small transformer equals the operations that it performs", () => {
  const [layers, width, inner, tokens] = [2, 6, 10, 3];
  const counter = new WorkCounter();
  const multiplyMatrix = (outputs: number, inputs: number) => {
    for (let i = 0; i < outputs; i++) dotProduct(new Int8Array(inputs), new Int8Array(inputs), counter);
  };
  for (let token = 0; token < layers * tokens; token++) {
    multiplyMatrix(4 * width, width); // queries, keys, values, output
    multiplyMatrix(inner, width);
    multiplyMatrix(width, inner);
    multiplyMatrix(tokens, width); // attention scores
    multiplyMatrix(width, tokens); // weighted sum of the values
  }
  expect(transformerOperations({ layers, width, inner }, tokens)).toBe(counter.operations);
  // Each of the two layers has four attention matrices of 36 weights, and two feed-forward matrices of 60.
  expect(transformerWeights({ layers, width, inner })).toBe(528);
});
