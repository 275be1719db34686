/** Cost of one neural network inference, counted from its profiled kernels. */
import type { Work } from "../../../sim/host.ts";
import type { KernelRun } from "./tensorflow.ts";

const BYTES_A_NUMBER = 4;

/** Kernels that only change metadata. */
const FREE = new Set(["Reshape", "ExpandDims", "Squeeze", "Identity", "Shape"]);
/** Kernels that read and write each output element once. */
const COPYING = new Set([
  ...["Cast", "Concat", "GatherNd", "GatherV2", "Pack", "PadV2", "Range", "ScatterNd", "Slice", "SparseToDense"],
  ...["SplitV", "StridedSlice", "Tile", "Transpose", "Unpack"],
]);
/** Per element: maximum, subtraction, exponential, sum, division. */
const OPERATIONS_OF_SOFTMAX = 5;

/**
 * Sums operations and memory traffic over all kernels. A multiply-accumulate counts as two operations; a function such as tan counts as
 * one, although it takes longer. Every input is read from memory and every output written.
 */
export function workOfNetwork(kernels: readonly KernelRun[]): Work {
  let [operations, bytes] = [0, 0];
  for (const kernel of kernels) {
    if (FREE.has(kernel.name)) continue;
    const inputs = kernel.inputShapes.map((shape) => sizeOf(shape ?? []));
    const output = kernel.outputShapes.reduce((sum, shape) => sum + sizeOf(shape), 0);
    if (COPYING.has(kernel.name)) bytes += 2 * output * BYTES_A_NUMBER;
    else {
      operations += operationsOf(kernel, output, Math.max(output, ...inputs));
      bytes += (output + inputs.reduce((sum, size) => sum + size, 0)) * BYTES_A_NUMBER;
    }
  }
  return { operations, bytes, forAccelerator: true };
}

/** @param largest element count of the largest input or output */
function operationsOf({ name, inputShapes }: KernelRun, output: number, largest: number): number {
  if (name === "Softmax") return OPERATIONS_OF_SOFTMAX * largest;
  const [first = [], second = []] = inputShapes.map((shape) => shape ?? []);
  if (name.endsWith("MatMul")) {
    // Derives the inner dimension from the sizes, since either matrix may be transposed.
    const shared = Math.sqrt((sizeOf(first) * sizeOf(second)) / (output * sizeOf(second.slice(0, -2))));
    return 2 * output * shared;
  }
  if (/Conv2D$/.test(name)) return 2 * output * sizeOf(second.slice(0, -1));
  if (/Depthwise/.test(name)) return 2 * output * sizeOf(second.slice(0, 2));
  return largest;
}

function sizeOf(shape: readonly number[]): number {
  return shape.reduce((product, size) => product * size, 1);
}
