/** The cost of a neural network's inference, from the tensor shapes of the TensorFlow.js kernels that it ran. */
import { expect, it } from "vitest";
import { countInferenceOperations } from "../../../../src/addons/text/neural/embedding-network.ts";

/** "3x4" is the shape [3, 4]. */
const shapeOf = (text: string) => text.split("x").map(Number);

// A product of 3x4 and 4x5 takes 60 multiplications and 60 additions.
const PRODUCT = { operations: 120 };

it.each([
  { what: "a matrix product", name: "BatchMatMul", inputs: ["3x4", "4x5"], output: "3x5", ...PRODUCT },
  { what: "a transposed product", name: "_FusedMatMul", inputs: ["3x4", "5x4"], output: "3x5", ...PRODUCT },
  {
    what: "two products",
    name: "BatchMatMul",
    inputs: ["2x3x4", "2x4x5"],
    output: "2x3x5",
    operations: 240,
  },
  { what: "a 1 × 1 convolution", name: "Conv2D", inputs: ["1x3x1x4", "1x1x4x5"], output: "1x3x1x5", ...PRODUCT },
  { what: "a sum of rows", name: "Sum", inputs: ["3x4"], output: "3", operations: 12 },
  { what: "a lookup", name: "GatherV2", inputs: ["8000x256", "3"], output: "3x256", operations: 0 },
  { what: "a reshape", name: "Reshape", inputs: ["3x4"], output: "12", operations: 0 },
])("counts the operations of $what", ({ name, inputs, output, operations }) => {
  const kernel = { name, inputShapes: inputs.map(shapeOf), outputShapes: [shapeOf(output)] };
  expect(countInferenceOperations([kernel])).toBe(operations);
});
