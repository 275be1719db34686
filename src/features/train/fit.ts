/** Fits the layers of a network by stochastic gradient descent, with its weights quantised in the loop. */
import { normalFromUniforms } from "../../../models/base/maths.ts";
import type { WeightFormat } from "../../../models/base/work.ts";
import { type LayerShape, layerExtents, type NetworkShape } from "../../../models/encoder/trained/network.ts";
import type { TensorFlow } from "../../platform/node/tensorflow.ts";
import { lossAndGradients, type TrainingNetwork } from "./gradients.ts";
import { quantiseWeights, type RealLayer } from "./quantise.ts";

/** A network to fit, and its examples. */
export interface FitTask {
  readonly shape: NetworkShape;
  readonly format: WeightFormat;
  /** Float layers on the normalised output, which serve only to train it. */
  readonly head?: readonly LayerShape[];
  readonly steps: number;
  readonly batch: number;
  readonly loss: TrainingNetwork["loss"];
  /** Draws a random example into two arrays of zeros. */
  draw(input: Float32Array, target: Float32Array): void;
}

/** Our choices, on the training groups of HAPT. The rate falls linearly in the second half; at a higher one, ternary weights keep flipping. */
const LEARNING_RATES = { ternary: 0.004, int8: 0.01, float: 0.01 } as const;
const WEIGHT_DECAY = 0.02;
const BETA_1 = 0.9;
const BETA_2 = 0.99;
/** Wider layers than this learn at a lower rate, which keeps the change of their outputs in a step the same. */
const FULL_RATE_FAN_IN = 64;

/**
 * Fits a network by AdamW (I. Loshchilov, F. Hutter, ICLR 2019). Each step computes with the quantised weights, and applies their gradient
 * to the real ones (the straight-through estimator).
 * @param onStep awaited before each step and after the last, with the fraction that is done
 */
export async function fitLayers(
  tf: TensorFlow,
  task: FitTask,
  random: () => number,
  onStep: (done: number) => Promise<void>,
): Promise<readonly RealLayer[]> {
  const { shape, format, head = [], steps, batch } = task;
  const kept = shape.layers.length;
  const shapes = [...shape.layers, ...head];
  const extents = layerExtents({ input: shape.input, layers: shapes });
  const layers = shapes.map((layer, at): RealLayer => {
    const fanIn = layer.kernel * extents[at].channels;
    // K. He et al., ICCV 2015.
    const initial = () => normalFromUniforms(random(), random()) * Math.sqrt(2 / fanIn);
    return {
      ...layer,
      weights: Float32Array.from({ length: layer.outputs * fanIn }, initial),
      biases: new Float32Array(layer.outputs),
    };
  });
  const updates = layers.flatMap(({ weights, biases }) => {
    const share = Math.min(1, Math.sqrt((FULL_RATE_FAN_IN * biases.length) / weights.length));
    return [adamW(weights, share), adamW(biases, share)];
  });
  const [inputs, outputs] = [extents[0], extents.at(-1)!].map(({ length, channels }) => length * channels);
  for (let step = 1; step <= steps; step++) {
    await onStep((step - 1) / steps);
    const x = new Float32Array(batch * inputs);
    const y = new Float32Array(batch * outputs);
    for (let i = 0; i < batch; i++)
      task.draw(x.subarray(i * inputs, (i + 1) * inputs), y.subarray(i * outputs, (i + 1) * outputs));
    const quantised = layers.map((layer, at) => ({
      ...layer,
      weights: effectiveWeights(layer, at < kept ? format : "float"),
    }));
    const network = { input: shape.input, layers: quantised, kept, loss: task.loss };
    const rate = LEARNING_RATES[format] * Math.min(1, 2 * (1 - step / steps) + 0.01);
    lossAndGradients(tf, network, { size: batch, inputs: x, targets: y }).gradients.forEach(
      ({ weights, biases }, at) => {
        updates[2 * at](weights, rate, step);
        updates[2 * at + 1](biases, rate, step);
      },
    );
  }
  await onStep(1);
  return layers.slice(0, kept);
}

function effectiveWeights(layer: RealLayer, format: WeightFormat): Float32Array {
  if (format === "float") return layer.weights;
  const { integers, scales } = quantiseWeights(layer, format);
  const fanIn = integers.length / layer.outputs;
  const weights = new Float32Array(integers.length);
  for (let i = 0; i < weights.length; i++) weights[i] = integers[i] * scales[Math.floor(i / fanIn)];
  return weights;
}

/** The update of one array of parameters, in place. */
function adamW(values: Float32Array, rateShare: number): (gradient: Float32Array, rate: number, step: number) => void {
  const mean = new Float64Array(values.length);
  const square = new Float64Array(values.length);
  return (gradient, rate, step) => {
    const meanBias = 1 - BETA_1 ** step;
    const squareBias = 1 - BETA_2 ** step;
    for (let i = 0; i < values.length; i++) {
      mean[i] = BETA_1 * mean[i] + (1 - BETA_1) * gradient[i];
      square[i] = BETA_2 * square[i] + (1 - BETA_2) * gradient[i] * gradient[i];
      values[i] -=
        rate * rateShare * (mean[i] / meanBias / (Math.sqrt(square[i] / squareBias) + 1e-8) + WEIGHT_DECAY * values[i]);
    }
  };
}
