/** Runs a TensorFlow.js text embedding network. */
import { type EncodedText, EncoderError } from "../../../models/encoder/encoder-model.ts";
import type { Backend } from "../../../models/encoder/text/backend.ts";
import type { Cut } from "../../../models/encoder/text/word-pieces.ts";
import type { Work } from "../../../sim/host.ts";
import type { ModelFiles } from "./model-files.ts";
import { workOfNetwork } from "./network-work.ts";
import { type GraphModel, onBackend, type Port, type Tensor, type TensorFlow } from "./tensorflow.ts";

/** Longer texts are truncated. Our choice: attention time grows quadratically with length. */
const MOST_PIECES = 512;
/** Larger batches take more memory and are no faster. Our choice. */
const PIECES_AT_ONCE = 2048;

/** A neural network that maps each text to one vector. */
export class Network {
  readonly dimensions: number;
  readonly #tf: TensorFlow;
  readonly #compute: Computation;
  readonly #cut: Cut;
  readonly #works = new Map<number, Work>();
  /** The same network in WebAssembly. Back ends split a graph into different kernels, and a node's work must not depend on that. */
  #reference: Network = this;

  private constructor(tf: TensorFlow, compute: Computation, cut: Cut, dimensions: number) {
    this.#tf = tf;
    this.#compute = compute;
    this.#cut = cut;
    this.dimensions = dimensions;
  }

  /**
   * @param file name for error messages
   * @throws EncoderError if the network cannot run, does not take tokens, or does not return one vector per text
   */
  static async open(backend: Backend, files: ModelFiles, file: string): Promise<Network> {
    const network = await onBackend(backend, (tf) => Network.#load(tf, files, file));
    if (backend !== "wasm") network.#reference = await Network.open("wasm", files, file);
    return network;
  }

  static async #load(tf: TensorFlow, { artifacts, cut }: ModelFiles, file: string): Promise<Network> {
    const model = await tf
      .loadGraphModel({ load: async () => artifacts })
      .catch((error: Error) => Promise.reject(unusable(file, error)));
    requireInputs(model.inputs, file);
    if (model.outputs.length !== 1) throw wrongOutput(file, `${model.outputs.length} outputs`);
    const { compute, output } = await firstRun(tf, model).catch((error: Error) =>
      Promise.reject(unusable(file, error)),
    );
    const [texts, dimensions] = output.shape;
    output.dispose();
    if (output.shape.length !== 2 || texts !== 1 || !(dimensions! > 1))
      throw wrongOutput(file, `numbers in the shape ${output.shape.join(" × ") || "of one"} for one text`);
    return new Network(tf, compute, cut, dimensions!);
  }

  /** Batches texts of equal length, which is bit-exact in WebAssembly. A text without letters gives a zero vector. */
  async encode(texts: readonly string[]): Promise<readonly EncodedText[]> {
    const pieces = texts.map((text) => this.#cut(text).slice(0, MOST_PIECES));
    const encoded: EncodedText[] = new Array(texts.length);
    for (const [length, all] of Map.groupBy(pieces.keys(), (at) => pieces[at]!.length)) {
      if (length === 0) for (const at of all) encoded[at] = this.#nothing();
      else await this.#encodeAlike(length, all, pieces, encoded);
    }
    return encoded;
  }

  async #encodeAlike(
    length: number,
    all: readonly number[],
    pieces: readonly (readonly number[])[],
    encoded: EncodedText[],
  ): Promise<void> {
    const work = this.#works.get(length) ?? (await onBackend("wasm", () => this.#reference.#count(pieces[all[0]!]!)));
    this.#works.set(length, work);
    const atOnce = Math.max(1, Math.floor(PIECES_AT_ONCE / length));
    for (let from = 0; from < all.length; from += atOnce) {
      const some = all.slice(from, from + atOnce);
      const output = await this.#compute(some.map((at) => pieces[at]!));
      const numbers = Float32Array.from(await output.data());
      output.dispose();
      if (!numbers.every(Number.isFinite)) throw withoutNumbers();
      for (const [row, at] of some.entries())
        encoded[at] = { vector: numbers.slice(row * this.dimensions, (row + 1) * this.dimensions), work };
    }
  }

  /** Profiles the work for one text of this length. */
  async #count(pieces: readonly number[]): Promise<Work> {
    const { result, kernels } = await this.#tf.profile(() => this.#compute([pieces]));
    result.dispose();
    return workOfNetwork(kernels);
  }

  #nothing(): EncodedText {
    return { vector: new Float32Array(this.dimensions), work: { operations: 0, bytes: 0, forAccelerator: true } };
  }
}

/** Inputs of a sparse matrix: each token's (text, position) and its id. */
const SPARSE = ["indices", "values"] as const;

function isSparse(inputs: readonly Port[]): boolean {
  return inputs.length === 2 && SPARSE.every((name) => inputs.some((input) => input.name === name));
}

/** Runs the network on tokenised texts of equal length. */
type Computation = (texts: readonly (readonly number[])[]) => Promise<Tensor>;

/** Finds the execution method that works, by running one token. */
async function firstRun(tf: TensorFlow, model: GraphModel): Promise<{ compute: Computation; output: Tensor }> {
  const [known, unknown] = (["execute", "executeAsync"] as const).map((method) => computation(tf, model, method));
  try {
    return { compute: known!, output: await known!([[1]]) };
  } catch (error) {
    // Graphs with dynamic shapes fail with an error that names executeAsync.
    if (!/executeAsync/.test((error as Error).message)) throw error;
    return { compute: unknown!, output: await unknown!([[1]]) };
  }
}

function computation(tf: TensorFlow, model: GraphModel, method: "execute" | "executeAsync"): Computation {
  return async (texts) => {
    const inputs = isSparse(model.inputs) ? sparse(tf, texts) : dense(tf, model.inputs[0]!, texts);
    try {
      const output = await model[method](inputs);
      return Array.isArray(output) ? (output as readonly Tensor[])[0]! : (output as Tensor);
    } finally {
      for (const input of Object.values(inputs)) input.dispose();
    }
  };
}

function sparse(tf: TensorFlow, texts: readonly (readonly number[])[]) {
  const places = texts.flatMap((pieces, text) => pieces.flatMap((_, position) => [text, position]));
  const numbers = texts.flat();
  return {
    indices: tf.tensor(places, [numbers.length, 2], "int32"),
    values: tf.tensor(numbers, [numbers.length], "int32"),
  };
}

/** One row per text; truncated or zero-padded if rows have a fixed length. */
function dense(tf: TensorFlow, { name, shape, dtype }: Port, texts: readonly (readonly number[])[]) {
  const fixed = shape?.[1] ?? -1;
  const length = fixed > 0 ? fixed : texts[0]!.length;
  const numbers = texts.flatMap((pieces) => Array.from({ length }, (_, at) => pieces[at] ?? 0));
  return { [name]: tf.tensor(numbers, [texts.length, length], dtype) };
}

function requireInputs(inputs: readonly Port[], file: string): void {
  const [only] = inputs;
  const isTable = inputs.length === 1 && (only!.shape?.length ?? 2) === 2 && ["int32", "float32"].includes(only!.dtype);
  if (isSparse(inputs) || isTable) return;
  const found = inputs.map(({ name, dtype, shape }) => `${name} (${dtype}${shape ? `, ${shape.join(" × ")}` : ""})`);
  throw new EncoderError(
    `${file} asks for ${found.join(", ") || "nothing"}, which texts are not.`,
    [],
    "Give a network with one input of numbers of words, one row a text, or with the inputs indices and values.",
  );
}

function wrongOutput(file: string, found: string): EncoderError {
  return new EncoderError(
    `${file} gives ${found}, where one vector a text is expected.`,
    [],
    "Let the network end with a layer that joins all words into one vector, such as a mean.",
  );
}

function withoutNumbers(): EncoderError {
  return new EncoderError(
    "The network gives vectors with components that are no finite numbers.",
    [],
    "Its weights are damaged, or it was trained for other texts.",
  );
}

function unusable(file: string, error: Error): EncoderError {
  if (error instanceof EncoderError) return error;
  return new EncoderError(
    `${file} cannot be run: ${error.message.split("\n")[0]}`,
    [],
    "Its computations must be known to the WebAssembly back end of TensorFlow.js, and its files must belong together.",
  );
}
