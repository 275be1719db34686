import { expect, it } from "vitest";
import {
  quantiseByDeviation,
  quantiseByQuantile,
  quantiseToBinary,
  quantiseToInt8,
} from "../../../models/encoder/quantise.ts";

const vector = Float32Array.of(0.5, -0.25, 0.01, -0.02, 0);

it("quantises real components to int8, ternary and binary", () => {
  // The largest magnitude, 0.5, is scaled to 127.
  expect([...quantiseToInt8(vector)]).toEqual([127, -63, 3, -5, 0]);
  // Zero below 0.3 standard deviations; then zero for the smallest 80 % of the components.
  expect([...quantiseByDeviation(vector, 0.3)]).toEqual([1, -1, 0, 0, 0]);
  expect([...quantiseByQuantile(vector, 0.8)]).toEqual([1, 0, 0, 0, 0]);
  expect([...quantiseToBinary(vector)]).toEqual([1, -1, 1, -1, -1]);
  expect([...quantiseToInt8(new Float32Array(2))]).toEqual([0, 0]);
});
