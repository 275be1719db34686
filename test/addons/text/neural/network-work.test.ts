import { expect, it } from "vitest";
import { countInferenceWork } from "../../../../src/addons/text/neural/embedding-network.ts";

const kernel = (name: string, inputShapes: number[][], ...outputShapes: number[][]) => ({
  name,
  inputShapes,
  outputShapes,
});

it.each([
  // 3 × 4 by 4 × 5: 60 multiply-accumulates; 12 + 20 + 15 numbers of four bytes
  [
    "a matrix product",
    kernel(
      "BatchMatMul",
      [
        [3, 4],
        [4, 5],
      ],
      [3, 5],
    ),
    120,
    188,
  ],
  [
    "a product with a transposed matrix",
    kernel(
      "_FusedMatMul",
      [
        [3, 4],
        [5, 4],
      ],
      [3, 5],
    ),
    120,
    188,
  ],
  [
    "a batch of two products",
    kernel(
      "BatchMatMul",
      [
        [2, 3, 4],
        [2, 4, 5],
      ],
      [2, 3, 5],
    ),
    240,
    376,
  ],
  [
    "a 1 × 1 convolution",
    kernel(
      "Conv2D",
      [
        [1, 3, 1, 4],
        [1, 1, 4, 5],
      ],
      [1, 3, 1, 5],
    ),
    120,
    188,
  ],
  ["a sum of rows", kernel("Sum", [[3, 4]], [3]), 12, 60],
  ["an embedding lookup", kernel("GatherV2", [[8000, 256], [3]], [3, 256]), 0, 6144],
  ["a reshape", kernel("Reshape", [[3, 4]], [12]), 0, 0],
])("counts the operations and bytes of %s", (_, run, operations, bytes) => {
  expect(countInferenceWork([run])).toEqual({ operations, bytes, forAccelerator: true });
});
