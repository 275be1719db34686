/** Runs a TensorFlow.js text embedding network. */

import { sumBy } from "../../../../models/base/sums.ts";
import { EncoderError } from "../../../../models/encoder/encoder-model.ts";
import type { Backend } from "../../../../models/encoder/text-encoder.ts";
import type { EncodedText } from "../../../../models/encoder/text-network.ts";
import type { Tokeniser } from "../../../../models/encoder/tokenisers.ts";
import {
  type GraphModel,
  type KernelRun,
  onBackend,
  type Tensor,
  type TensorFlow,
  type TensorPort,
} from "../../../platform/node/tensorflow.ts";
import type { ModelFiles } from "./tfjs-model-files.ts";

// Cost of one neural network inference, counted from its profiled kernels.

/** Kernels that only change metadata, or copy elements. */
const FREE_KERNELS = new Set([
  ...["Reshape", "ExpandDims", "Squeeze", "Identity", "Shape"],
  ...["Cast", "Concat", "GatherNd", "GatherV2", "Pack", "PadV2", "Range", "ScatterNd", "Slice", "SparseToDense"],
  ...["SplitV", "StridedSlice", "Tile", "Transpose", "Unpack"],
]);
/** Per element: maximum, subtraction, exponential, sum, division. */
const SOFTMAX_OPERATIONS = 5;

/** Sums the operations of all kernels. A multiply-accumulate counts as two; a function such as tan counts as one, although it takes longer. */
export function countInferenceOperations(kernels: readonly KernelRun[]): number {
  let operations = 0;
  for (const kernel of kernels) {
    if (FREE_KERNELS.has(kernel.name)) continue;
    const inputs = kernel.inputShapes.map((shape) => elementCount(shape ?? []));
    const output = sumBy(kernel.outputShapes, elementCount);
    operations += countOperations(kernel, output, Math.max(output, ...inputs));
  }
  return operations;
}

/** @param largest element count of the largest input or output */
function countOperations({ name, inputShapes }: KernelRun, output: number, largest: number): number {
  if (name === "Softmax") return SOFTMAX_OPERATIONS * largest;
  const [first = [], second = []] = inputShapes.map((shape) => shape ?? []);
  if (name.endsWith("MatMul")) {
    // Derives the inner dimension from the sizes, since either matrix may be transposed.
    const innerSize = Math.sqrt(
      (elementCount(first) * elementCount(second)) / (output * elementCount(second.slice(0, -2))),
    );
    return 2 * output * innerSize;
  }
  if (/Conv2D$/.test(name)) return 2 * output * elementCount(second.slice(0, -1));
  if (/Depthwise/.test(name)) return 2 * output * elementCount(second.slice(0, 2));
  return largest;
}

function elementCount(shape: readonly number[]): number {
  return shape.reduce((product, size) => product * size, 1);
}

/** Longer texts are truncated. Our choice: attention time grows quadratically with length. */
const MAX_TOKENS = 512;
/** Larger batches take more memory and are no faster. Our choice. */
const BATCH_TOKENS = 2048;

type Inference = Omit<EncodedText, "weightCount">;

/** A neural network that maps each text to one vector. */
export class EmbeddingNetwork {
  readonly dimensions: number;
  readonly #tf: TensorFlow;
  readonly #compute: Computation;
  readonly #tokenise: Tokeniser;
  readonly #operationsByLength = new Map<number, number>();
  /** The same network in WebAssembly. Back ends split a graph into different kernels, and a node's work must not depend on that. */
  #reference: EmbeddingNetwork = this;

  private constructor(tf: TensorFlow, compute: Computation, tokenise: Tokeniser, dimensions: number) {
    this.#tf = tf;
    this.#compute = compute;
    this.#tokenise = tokenise;
    this.dimensions = dimensions;
  }

  /**
   * @param file name for error messages
   * @throws EncoderError if the network cannot run, does not take tokens, or does not return one vector per text
   */
  static async open(backend: Backend, files: ModelFiles, file: string): Promise<EmbeddingNetwork> {
    const network = await onBackend(backend, (tf) => EmbeddingNetwork.#load(tf, files, file));
    if (backend !== "wasm") network.#reference = await EmbeddingNetwork.open("wasm", files, file);
    return network;
  }

  static async #load(tf: TensorFlow, { artifacts, tokenise }: ModelFiles, file: string): Promise<EmbeddingNetwork> {
    const model = await tf
      .loadGraphModel({ load: async () => artifacts })
      .catch((error: Error) => Promise.reject(unusableError(file, error)));
    requireInputs(model.inputs, file);
    if (model.outputs.length !== 1) throw wrongOutputError(file, `${model.outputs.length} outputs`);
    const { compute, output } = await firstRun(tf, model).catch((error: Error) =>
      Promise.reject(unusableError(file, error)),
    );
    const [texts, dimensions] = output.shape;
    output.dispose();
    if (output.shape.length !== 2 || texts !== 1 || !(dimensions > 1))
      throw wrongOutputError(file, `numbers in the shape ${output.shape.join(" × ") || "of one"} for one text`);
    return new EmbeddingNetwork(tf, compute, tokenise, dimensions);
  }

  /** Batches texts of equal length, which is bit-exact in WebAssembly. A text without letters gives a zero vector. */
  async encode(texts: readonly string[]): Promise<readonly Inference[]> {
    const tokens = texts.map((text) => this.#tokenise(text).slice(0, MAX_TOKENS));
    const encoded: Inference[] = new Array(texts.length);
    for (const [length, indices] of Map.groupBy(tokens.keys(), (at) => tokens[at].length)) {
      if (length === 0) for (const at of indices) encoded[at] = this.#zeroVector();
      else await this.#encodeSameLength(length, indices, tokens, encoded);
    }
    return encoded;
  }

  async #encodeSameLength(
    length: number,
    indices: readonly number[],
    tokens: readonly (readonly number[])[],
    encoded: Inference[],
  ): Promise<void> {
    const operations =
      this.#operationsByLength.get(length) ??
      (await onBackend("wasm", () => this.#reference.#profileWork(tokens[indices[0]])));
    this.#operationsByLength.set(length, operations);
    const batchSize = Math.max(1, Math.floor(BATCH_TOKENS / length));
    for (let from = 0; from < indices.length; from += batchSize) {
      const batch = indices.slice(from, from + batchSize);
      const output = await this.#compute(batch.map((at) => tokens[at]));
      const numbers = Float32Array.from(await output.data());
      output.dispose();
      if (!numbers.every(Number.isFinite)) throw nonFiniteError();
      for (const [row, at] of batch.entries())
        encoded[at] = { vector: numbers.slice(row * this.dimensions, (row + 1) * this.dimensions), operations };
    }
  }

  /** Profiles the work for one text of this length. */
  async #profileWork(tokens: readonly number[]): Promise<number> {
    const { result, kernels } = await this.#tf.profile(() => this.#compute([tokens]));
    result.dispose();
    return countInferenceOperations(kernels);
  }

  #zeroVector(): Inference {
    return { vector: new Float32Array(this.dimensions), operations: 0 };
  }
}

/** Inputs of a sparse matrix: each token's (text, position) and its id. */
const SPARSE_INPUTS = ["indices", "values"] as const;

function isSparse(inputs: readonly TensorPort[]): boolean {
  return inputs.length === 2 && SPARSE_INPUTS.every((name) => inputs.some((input) => input.name === name));
}

/** Runs the network on tokenised texts of equal length. */
type Computation = (texts: readonly (readonly number[])[]) => Promise<Tensor>;

/** Finds the execution method that works, by running one token. */
async function firstRun(tf: TensorFlow, model: GraphModel): Promise<{ compute: Computation; output: Tensor }> {
  const [staticGraph, dynamicGraph] = (["execute", "executeAsync"] as const).map((method) =>
    createComputation(tf, model, method),
  );
  try {
    return { compute: staticGraph, output: await staticGraph([[1]]) };
  } catch (error) {
    // Graphs with dynamic shapes fail with an error that names executeAsync.
    if (!/executeAsync/.test((error as Error).message)) throw error;
    return { compute: dynamicGraph, output: await dynamicGraph([[1]]) };
  }
}

function createComputation(tf: TensorFlow, model: GraphModel, method: "execute" | "executeAsync"): Computation {
  return async (texts) => {
    const inputs = isSparse(model.inputs) ? sparseInputs(tf, texts) : denseInput(tf, model.inputs[0], texts);
    try {
      const output = await model[method](inputs);
      return Array.isArray(output) ? (output as readonly Tensor[])[0] : (output as Tensor);
    } finally {
      for (const input of Object.values(inputs)) input.dispose();
    }
  };
}

function sparseInputs(tf: TensorFlow, texts: readonly (readonly number[])[]) {
  const positions = texts.flatMap((tokens, text) => tokens.flatMap((_, position) => [text, position]));
  const numbers = texts.flat();
  return {
    indices: tf.tensor(positions, [numbers.length, 2], "int32"),
    values: tf.tensor(numbers, [numbers.length], "int32"),
  };
}

/** One row per text; truncated or zero-padded if rows have a fixed length. */
function denseInput(tf: TensorFlow, { name, shape, dtype }: TensorPort, texts: readonly (readonly number[])[]) {
  const fixed = shape?.[1] ?? -1;
  const length = fixed > 0 ? fixed : texts[0].length;
  const numbers = texts.flatMap((tokens) => Array.from({ length }, (_, at) => tokens[at] ?? 0));
  return { [name]: tf.tensor(numbers, [texts.length, length], dtype) };
}

function requireInputs(inputs: readonly TensorPort[], file: string): void {
  const [only] = inputs;
  const isDense = inputs.length === 1 && (only.shape?.length ?? 2) === 2 && ["int32", "float32"].includes(only.dtype);
  if (isSparse(inputs) || isDense) return;
  const found = inputs.map(({ name, dtype, shape }) => `${name} (${dtype}${shape ? `, ${shape.join(" × ")}` : ""})`);
  throw new EncoderError(
    `${file} expects ${found.join(", ") || "nothing"}, which is not text input.`,
    [],
    "Use a network with a single input of token IDs, one row per text, or with the inputs indices and values.",
  );
}

function wrongOutputError(file: string, found: string): EncoderError {
  return new EncoderError(
    `${file} outputs ${found}; expected one vector per text.`,
    [],
    "End the network with a layer that pools all tokens into one vector, such as a mean.",
  );
}

function nonFiniteError(): EncoderError {
  return new EncoderError(
    "The network outputs vectors with non-finite components.",
    [],
    "Its weights are corrupt, or it was trained on other texts.",
  );
}

function unusableError(file: string, error: Error): EncoderError {
  if (error instanceof EncoderError) return error;
  return new EncoderError(
    `${file} cannot be run: ${error.message.split("\n")[0]}`,
    [],
    "Its operations must be supported by the TensorFlow.js WebAssembly back end, and its files must be from the same model.",
  );
}
