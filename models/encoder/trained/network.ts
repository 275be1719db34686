/**
 * Inference with a small neural network, and its cost. Every layer is a convolution over time, a ReLU (except in the last layer) and mean
 * pooling; a dense layer is a convolution over one position.
 * Ternary and int8 networks have int8 activations, integer accumulators, and a multiplier and shift to requantise. Source: B. Jacob et al.,
 * "Quantization and training of neural networks for efficient integer-arithmetic-only inference", CVPR 2018.
 */
import { pow } from "../../base/maths.ts";
import { BITS_PER_BYTE } from "../../base/units.ts";
import { BITS_PER_WEIGHT, type WeightFormat, type Work } from "../../base/work.ts";

export const INT8_MAX = 127;
/** The value of 1 in the fixed-point output of an integer network. */
export const OUTPUT_UNIT = 4096;

/** Values in time order, `channels` at each position. */
export interface Extent {
  readonly length: number;
  readonly channels: number;
}

export interface LayerShape {
  /** Input positions that one output position reads, and from one to the next. */
  readonly kernel: number;
  readonly stride: number;
  readonly outputs: number;
  /** Consecutive output positions that are pooled into one. */
  readonly pool: number;
}

export interface NetworkShape {
  readonly input: Extent;
  readonly layers: readonly LayerShape[];
}

export interface FloatLayer extends LayerShape {
  /** One row of `kernel × channels` for each output. Pooling sums, so weights and biases include its divisor. */
  readonly weights: Float32Array;
  readonly biases: Float32Array;
}

export interface IntegerLayer extends LayerShape {
  /** One row of `kernel × channels` for each output. */
  readonly weights: Int8Array;
  readonly biases: Int32Array;
  /** An output is its pooled sum × multiplier ÷ 2^shift, rounded. */
  readonly multipliers: Int32Array;
  readonly shift: number;
}

export type Network =
  | { readonly format: "float"; readonly input: Extent; readonly layers: readonly FloatLayer[] }
  | { readonly format: "ternary" | "int8"; readonly input: Extent; readonly layers: readonly IntegerLayer[] };

/** The extent of a layer's output. Positions that fill no pool are dropped. */
export function outputExtent({ length }: Extent, { kernel, stride, outputs, pool }: LayerShape): Extent {
  return { length: Math.floor((Math.floor((length - kernel) / stride) + 1) / pool), channels: outputs };
}

/** The input of each layer, and then the output of the last. */
export function layerExtents({ input, layers }: NetworkShape): readonly Extent[] {
  const extents = [input];
  for (const layer of layers) extents.push(outputExtent(extents.at(-1)!, layer));
  return extents;
}

const WORD_BYTES = 4;

/**
 * The cost of one inference. Every weight counts as a multiply-accumulate, zeros too: the rates of processors and accelerators were
 * derived that way, and the kernel that skips zeros needs three operations for each of the other two thirds. Weights are read once.
 */
export function networkWork(
  shape: NetworkShape,
  format: WeightFormat,
): Required<Pick<Work, "operations" | "bytes" | "modelBytes" | "forAccelerator" | "weights">> {
  const extents = layerExtents(shape);
  const isFloat = format === "float";
  let operations = 0;
  let modelBytes = 0;
  let activations = 0;
  shape.layers.forEach(({ kernel, outputs, pool }, at) => {
    const input = extents[at];
    const output = extents[at + 1];
    const weights = kernel * input.channels * outputs;
    // At each position the bias, ReLU and pooling; for each output the multiplier, shift and clamp.
    operations += output.length * (pool * (2 * weights + 3 * outputs) + (isFloat ? 0 : 3 * outputs));
    modelBytes +=
      Math.ceil((weights * BITS_PER_WEIGHT[format]) / BITS_PER_BYTE) + (isFloat ? 1 : 2) * WORD_BYTES * outputs;
    activations += input.length * input.channels + output.length * outputs;
  });
  const bytes = modelBytes + activations * (isFloat ? WORD_BYTES : 1);
  return { operations, bytes, modelBytes, forAccelerator: true, weights: format };
}

/** Computes a network's output, which the next call overwrites. An integer network needs integers from −128 to 127. */
export type Inference = (input: ArrayLike<number>) => Float64Array;

/**
 * Allocates the activations of a network, and returns its function.
 * @param isPartial whether these are the first layers of an integer network, whose last then has a ReLU too
 */
export function createInference(network: Network, isPartial = false): Inference {
  const extents = layerExtents(network);
  const sizes = extents.map(({ length, channels }) => length * channels);
  const last = network.layers.length - 1;
  if (network.format === "float") {
    const values = sizes.map((size) => new Float64Array(size));
    return (input) => {
      values[0].set(input);
      for (let at = 0; at <= last; at++)
        floatLayer(network.layers[at], extents[at].channels, values[at], values[at + 1], at < last);
      return values[last + 1];
    };
  }
  const activations = sizes.slice(0, -1).map((size) => new Int8Array(size));
  const sums = sizes.slice(1).map((size) => new Float64Array(size));
  const scales = network.layers.map(({ shift }) => pow(2, -shift));
  return (input) => {
    activations[0].set(input);
    for (let at = 0; at <= last; at++) {
      const { multipliers, outputs } = network.layers[at];
      const pooled = sums[at];
      integerLayer(network.layers[at], extents[at].channels, activations[at], pooled, at < last || isPartial);
      for (let i = 0; i < pooled.length; i++) {
        // Doubles stand in for 64-bit integers: trained networks stay below 2^53, where the product and the shift are exact.
        const value = Math.floor(pooled[i] * multipliers[i % outputs] * scales[at] + 0.5);
        if (at < last) activations[at + 1][i] = Math.min(INT8_MAX, value);
        else pooled[i] = value / OUTPUT_UNIT;
      }
    }
    return sums[last];
  };
}

// The two kernels differ only in their types and arithmetic; a shared one would be polymorphic and slow.

function integerLayer(layer: IntegerLayer, channels: number, input: Int8Array, into: Float64Array, hasRelu: boolean) {
  const { kernel, stride, outputs, pool, weights, biases } = layer;
  const fanIn = kernel * channels;
  into.fill(0);
  for (let position = 0; position < (into.length / outputs) * pool; position++) {
    const from = position * stride * channels;
    const to = Math.floor(position / pool) * outputs;
    for (let output = 0, weight = 0; output < outputs; output++) {
      let sum = biases[output];
      for (let i = 0; i < fanIn; i++) sum = (sum + Math.imul(weights[weight++], input[from + i])) | 0;
      into[to + output] += hasRelu ? sum & ~(sum >> 31) : sum;
    }
  }
}

function floatLayer(layer: FloatLayer, channels: number, input: Float64Array, into: Float64Array, hasRelu: boolean) {
  const { kernel, stride, outputs, pool, weights, biases } = layer;
  const fanIn = kernel * channels;
  into.fill(0);
  for (let position = 0; position < (into.length / outputs) * pool; position++) {
    const from = position * stride * channels;
    const to = Math.floor(position / pool) * outputs;
    for (let output = 0, weight = 0; output < outputs; output++) {
      let sum = biases[output];
      for (let i = 0; i < fanIn; i++) sum += weights[weight++] * input[from + i];
      into[to + output] += hasRelu ? (sum + Math.abs(sum)) / 2 : sum;
    }
  }
}
