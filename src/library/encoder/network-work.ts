/** Cost of one neural network inference, counted from its profiled kernels. */
import type { Work } from "../../../sim/host.ts";
import type { KernelRun } from "./tensorflow.ts";

const BYTES_PER_ELEMENT = 4;

/** Kernels that only change metadata. */
const FREE_KERNELS = new Set(["Reshape", "ExpandDims", "Squeeze", "Identity", "Shape"]);
/** Kernels that read and write each output element once. */
const COPY_KERNELS = new Set([
  ...["Cast", "Concat", "GatherNd", "GatherV2", "Pack", "PadV2", "Range", "ScatterNd", "Slice", "SparseToDense"],
  ...["SplitV", "StridedSlice", "Tile", "Transpose", "Unpack"],
]);
/** Per element: maximum, subtraction, exponential, sum, division. */
const SOFTMAX_OPERATIONS = 5;

/**
 * Sums operations and memory traffic over all kernels. A multiply-accumulate counts as two operations; a function such as tan counts as
 * one, although it takes longer. Every input is read from memory and every output written.
 */
export function countInferenceWork(kernels: readonly KernelRun[]): Work {
  let [operations, bytes] = [0, 0];
  for (const kernel of kernels) {
    if (FREE_KERNELS.has(kernel.name)) continue;
    const inputs = kernel.inputShapes.map((shape) => elementCount(shape ?? []));
    const output = kernel.outputShapes.reduce((sum, shape) => sum + elementCount(shape), 0);
    if (COPY_KERNELS.has(kernel.name)) bytes += 2 * output * BYTES_PER_ELEMENT;
    else {
      operations += countOperations(kernel, output, Math.max(output, ...inputs));
      bytes += (output + inputs.reduce((sum, size) => sum + size, 0)) * BYTES_PER_ELEMENT;
    }
  }
  return { operations, bytes, forAccelerator: true };
}

/** @param largest element count of the largest input or output */
function countOperations({ name, inputShapes }: KernelRun, output: number, largest: number): number {
  if (name === "Softmax") return SOFTMAX_OPERATIONS * largest;
  const [first = [], second = []] = inputShapes.map((shape) => shape ?? []);
  if (name.endsWith("MatMul")) {
    // Derives the inner dimension from the sizes, since either matrix may be transposed.
    const innerSize = Math.sqrt((elementCount(first) * elementCount(second)) / (output * elementCount(second.slice(0, -2))));
    return 2 * output * innerSize;
  }
  if (/Conv2D$/.test(name)) return 2 * output * elementCount(second.slice(0, -1));
  if (/Depthwise/.test(name)) return 2 * output * elementCount(second.slice(0, 2));
  return largest;
}

function elementCount(shape: readonly number[]): number {
  return shape.reduce((product, size) => product * size, 1);
}
