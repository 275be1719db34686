/** Turns fitted layers into the network that a node runs. */
import type { WeightFormat } from "../../../models/base/work.ts";
import {
  createInference,
  type Extent,
  type FloatLayer,
  INT8_MAX,
  type IntegerLayer,
  type LayerShape,
  type Network,
  OUTPUT_UNIT,
} from "../../../models/encoder/trained/network.ts";

/** A layer as it is trained: real weights, one row for each output, and pooling by the mean. */
export interface RealLayer extends LayerShape {
  readonly weights: Float32Array;
  readonly biases: Float32Array;
}

/**
 * Integer weights, and the value of one step for each output. Ternary weights round at half the mean magnitude (S. Ma et al., arXiv
 * 2402.17764, 2024); int8 weights span the largest.
 */
export function quantiseWeights({ weights, outputs }: RealLayer, format: "ternary" | "int8") {
  const fanIn = weights.length / outputs;
  const limit = format === "ternary" ? 1 : INT8_MAX;
  const integers = new Int8Array(weights.length);
  const scales = new Float64Array(outputs);
  for (let output = 0; output < outputs; output++) {
    const from = output * fanIn;
    const to = (output + 1) * fanIn;
    let sum = 0;
    let largest = 0;
    for (let i = from; i < to; i++) {
      sum += Math.abs(weights[i]);
      largest = Math.max(largest, Math.abs(weights[i]));
    }
    const scale = (format === "ternary" ? sum / fanIn : largest / INT8_MAX) || 1;
    for (let i = from; i < to; i++) integers[i] = Math.max(-limit, Math.min(limit, Math.round(weights[i] / scale)));
    scales[output] = scale;
  }
  return { integers, scales };
}

/** Multipliers have 16 bits where the shift allows it. */
const MULTIPLIER_BITS = 16;
const MAX_SHIFT = 62;
/** A bias leaves half of an accumulator's range to the products. */
const MAX_BIAS = 2 ** 30;

/**
 * Builds the network for inputs that are `unit` times those of the training.
 * @param examples such inputs; each layer's activations are scaled so that their largest just fits a byte
 */
export function toNetwork(
  layers: readonly RealLayer[],
  input: Extent,
  format: WeightFormat,
  unit: number,
  examples: readonly Int8Array[],
): Network {
  if (format === "float")
    return { format, input, layers: layers.map((layer, at) => toFloatLayer(layer, at === 0 ? unit : 1)) };
  const done: IntegerLayer[] = [];
  let inputUnit = unit;
  for (const [at, layer] of layers.entries()) {
    const { integers: weights, scales } = quantiseWeights(layer, format);
    const biases = Int32Array.from(layer.biases, (bias, i) =>
      Math.max(-MAX_BIAS, Math.min(MAX_BIAS, Math.round((bias * inputUnit) / scales[i]))),
    );
    const withUnit = (outputUnit: number): IntegerLayer => {
      const factors = scales.map((scale) => (scale * outputUnit) / inputUnit / layer.pool);
      const shift = Math.max(0, Math.min(MAX_SHIFT, MULTIPLIER_BITS - 1 - Math.floor(Math.log2(Math.max(...factors)))));
      return {
        ...layer,
        weights,
        biases,
        multipliers: Int32Array.from(factors, (factor) => Math.round(factor * 2 ** shift)),
        shift,
      };
    };
    if (at === layers.length - 1) done.push(withUnit(OUTPUT_UNIT));
    else {
      const infer = createInference({ format, input, layers: [...done, withUnit(OUTPUT_UNIT)] }, true);
      const largest = examples.reduce((most, example) => infer(example).reduce((a, b) => Math.max(a, b), most), 0);
      const outputUnit = INT8_MAX / (largest || 1);
      done.push(withUnit(outputUnit));
      inputUnit = outputUnit;
    }
  }
  return { format, input, layers: done };
}

function toFloatLayer(layer: RealLayer, unit: number): FloatLayer {
  const { weights, biases, pool } = layer;
  return {
    ...layer,
    weights: weights.map((weight) => weight / unit / pool),
    biases: biases.map((bias) => bias / pool),
  };
}
