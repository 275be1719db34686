/**
 * The loss of a network on a batch, and its gradients by backpropagation. TensorFlow.js computes the matrix products, which are nearly all
 * of the arithmetic. A convolution is such a product with the patches of its input (im2col). Its automatic differentiation is not used:
 * the core package omits it in Node, and the JavaScript back end is slow at convolutions, transposes and broadcasts.
 */

import { sumBy } from "../../../models/base/sums.ts";
import { type Extent, type LayerShape, layerExtents } from "../../../models/encoder/trained/network.ts";
import type { TensorFlow } from "../../platform/node/tensorflow.ts";
import type { RealLayer } from "./quantise.ts";

/** A network as it is trained. */
export interface TrainingNetwork {
  readonly input: Extent;
  readonly layers: readonly RealLayer[];
  /** The layers that are kept. Any others are a head, which reads their output scaled to a root mean square of 1. */
  readonly kept: number;
  /** Cross-entropy with one-hot targets, or Huber's loss. */
  readonly loss: "softmax" | "huber";
}

/** Inputs and targets, one row for each example. */
export interface Batch {
  readonly size: number;
  readonly inputs: Float32Array;
  readonly targets: Float32Array;
}

/** The result of an operation, and the function from the gradient of the result to that of the input. */
type Step = readonly [values: Float32Array, back: (gradient: Float32Array) => Float32Array];

/** The mean loss of a batch, and its gradient for each layer. */
export function lossAndGradients(tf: TensorFlow, network: TrainingNetwork, { size, inputs, targets }: Batch) {
  const { layers, kept } = network;
  const extents = layerExtents(network);
  const gradients: Pick<RealLayer, "weights" | "biases">[] = [];
  const backs: Step[1][] = [];
  let values = inputs;
  const apply = (step: Step) => {
    values = step[0];
    backs.push(step[1]);
  };
  for (const [at, layer] of layers.entries()) {
    if (at === kept) apply(normalise(values, size));
    const { outputs, weights } = layer;
    const positions = extents[at + 1].length * layer.pool;
    const rows = size * positions;
    const [patches, fromPatches] = toPatches(values, extents[at], layer, positions, rows);
    // Holds the sums, then their slopes, then their gradient.
    const sums = multiply(tf, patches, rows, weights, outputs, false, true);
    apply([
      activateAndPool(sums, layer, at !== kept - 1 && at !== layers.length - 1),
      (outer) => {
        const biases = unpool(sums, layer, outer);
        gradients[at] = { weights: multiply(tf, sums, rows, patches, rows, true, false), biases };
        return at === 0 ? sums : fromPatches(multiply(tf, sums, rows, weights, outputs, false, false));
      },
    ]);
  }
  const { loss, gradient } = (network.loss === "softmax" ? crossEntropy : huber)(values, targets, size);
  backs.reduceRight<Float32Array>((outer, back) => back(outer), gradient);
  return { loss, gradients };
}

function multiply(
  tf: TensorFlow,
  a: Float32Array,
  aRows: number,
  b: Float32Array,
  bRows: number,
  transposeA: boolean,
  transposeB: boolean,
) {
  // WebAssembly has its fast product (XNNPACK) only for operands that it need not transpose.
  const isEager = tf.getBackend() === "wasm";
  const matrix = (values: Float32Array, rows: number, isTransposed: boolean) => {
    const tensor = tf.tensor(values, [rows, values.length / rows], "float32");
    return isEager && isTransposed ? tf.transpose(tensor) : tensor;
  };
  const product = tf.tidy(() =>
    tf.matMul(
      matrix(a, aRows, transposeA),
      matrix(b, bRows, transposeB),
      transposeA && !isEager,
      transposeB && !isEager,
    ),
  );
  const values = product.dataSync();
  product.dispose();
  return values;
}

/** One row of `kernel × channels` for each position of each example. */
function toPatches(
  values: Float32Array,
  { length, channels }: Extent,
  layer: LayerShape,
  positions: number,
  rows: number,
): Step {
  if (length === 1) return [values, (gradient) => gradient];
  const width = layer.kernel * channels;
  const starts = new Int32Array(rows);
  for (let row = 0, first = 0; row < rows; first += length)
    for (let position = 0; position < positions; position++)
      starts[row++] = (first + position * layer.stride) * channels;
  return [gather(values, starts, width), (outer) => scatter(outer, starts, width, values.length)];
}

// The inner loops have functions of their own: V8 reloads and checks a variable at every use if a closure shares it.

function gather(values: Float32Array, starts: Int32Array, width: number): Float32Array {
  const patches = new Float32Array(starts.length * width);
  for (let row = 0, at = 0; row < starts.length; row++)
    for (let i = starts[row], end = i + width; i < end; i++) patches[at++] = values[i];
  return patches;
}

function scatter(patches: Float32Array, starts: Int32Array, width: number, length: number): Float32Array {
  const sums = new Float32Array(length);
  for (let row = 0, at = 0; row < starts.length; row++)
    for (let i = starts[row], end = i + width; i < end; i++) sums[i] += patches[at++];
  return sums;
}

/** Adds the biases, applies ReLU, and takes the mean of every `pool` rows. Each of `sums` is replaced by the result's slope for it. */
function activateAndPool(sums: Float32Array, { outputs, pool, biases }: RealLayer, hasRelu: boolean): Float32Array {
  const pooled = new Float32Array(sums.length / pool);
  const share = Math.fround(1 / pool);
  const threshold = hasRelu ? 0 : Number.NEGATIVE_INFINITY;
  for (let to = 0; to < pooled.length; to += outputs)
    for (let i = 0, end = (to + outputs) * pool; i < outputs; i++) {
      const bias = biases[i];
      let mean = 0;
      for (let at = to * pool + i; at < end; at += outputs) {
        const sum = sums[at] + bias;
        const slope = +(sum > threshold) * share;
        sums[at] = slope;
        mean = Math.fround(mean + slope * sum);
      }
      pooled[to + i] = mean;
    }
  return pooled;
}

/** The way back through {@link activateAndPool}: turns `slopes` into the gradient of the sums, and returns that of the biases. */
function unpool(slopes: Float32Array, { outputs, pool }: RealLayer, outer: Float32Array): Float32Array {
  const biases = new Float32Array(outputs);
  for (let to = 0, at = 0; to < outer.length; to += outputs)
    for (let row = 0; row < pool; row++)
      for (let i = 0; i < outputs; i++, at++) {
        const gradient = Math.fround(slopes[at] * outer[to + i]);
        slopes[at] = gradient;
        biases[i] += gradient;
      }
  return biases;
}

/** Keeps a zero vector from dividing by zero. */
const EPSILON = 1e-8;

function normalise(values: Float32Array, rows: number): Step {
  const width = values.length / rows;
  const rowMeans = (a: Float32Array, b: Float32Array) => {
    const means = new Float64Array(rows);
    for (let i = 0; i < a.length; i++) means[Math.floor(i / width)] += (a[i] * b[i]) / width;
    return means;
  };
  const norms = rowMeans(values, values).map((square) => Math.sqrt(square + EPSILON));
  const unit = values.map((value, i) => value / norms[Math.floor(i / width)]);
  const back = (outer: Float32Array) => {
    const along = rowMeans(outer, unit);
    return outer.map(
      (gradient, i) => (gradient - unit[i] * along[Math.floor(i / width)]) / norms[Math.floor(i / width)],
    );
  };
  return [unit, back];
}

function crossEntropy(logits: Float32Array, targets: Float32Array, rows: number) {
  const width = logits.length / rows;
  const gradient = new Float32Array(logits.length);
  let loss = 0;
  for (let from = 0; from < logits.length; from += width) {
    const row = logits.subarray(from, from + width);
    const largest = Math.max(...row);
    const logSum = largest + Math.log(sumBy(row, (logit) => Math.exp(logit - largest)));
    for (let i = from; i < from + width; i++) {
      gradient[i] = (Math.exp(logits[i] - logSum) - targets[i]) / rows;
      loss += (targets[i] * (logSum - logits[i])) / rows;
    }
  }
  return { loss, gradient };
}

function huber(values: Float32Array, targets: Float32Array) {
  let loss = 0;
  const gradient = values.map((value, i) => {
    const error = value - targets[i];
    const slope = Math.max(-1, Math.min(1, error));
    loss += (slope * (error - slope / 2)) / values.length;
    return slope / values.length;
  });
  return { loss, gradient };
}
