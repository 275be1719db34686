/**
 * The forward pass of BERT and MPNet. The tokens of several texts are stacked as the rows of one matrix, without padding. Only attention
 * combines rows, and it takes one text at a time, so no text affects another's bits.
 * Source: J. Devlin et al., "BERT", NAACL 2019; K. Song et al., "MPNet", NeurIPS 2020; the weights' names are those of Python's transformers.
 */

import { sumBy } from "../../base/sums.ts";
import { add, gelu, layerNorm } from "./activations.ts";
import { attend, POSITION_BUCKETS } from "./attention.ts";
import { MPNET_PADDING, type NetworkSettings } from "./model-settings.ts";
import { linearMap, type TensorOps } from "./products.ts";

/** A model's named tensors. Each call returns a new array, and throws an `EncoderError` if the tensor is missing or has another shape. */
export interface Weights {
  tensor(name: string, shape: readonly number[]): Float32Array;
  /** Reads some rows of a matrix. The table of tokens can be most of a model, and so never enters memory. */
  rows(name: string, width: number, indices: readonly number[]): Float32Array;
}

/** The token ids of each text. */
export type TokenisedTexts = readonly (readonly number[])[];

/** The tensors of a linear map or a normalisation. */
interface AffineWeights {
  readonly weight: Float32Array;
  readonly bias: Float32Array;
}

const INPUT_NORM = "embeddings.LayerNorm";
const ATTENTION_NAMES = {
  bert: { projections: ["self.query", "self.key", "self.value"], output: "output.dense", norm: "output.LayerNorm" },
  mpnet: { projections: ["attn.q", "attn.k", "attn.v"], output: "attn.o", norm: "LayerNorm" },
};

/**
 * Loads the layers, and returns the function that gives each text a matrix with a row for each token.
 * @throws EncoderError
 */
export function loadTransformer(
  tf: TensorOps,
  network: NetworkSettings,
  weights: Weights,
): (texts: TokenisedTexts) => Float32Array[] {
  const { width, epsilon } = network;
  const positionBiases = readPositionBiases(network, weights);
  const loadLinear = ({ weight, bias }: AffineWeights) => linearMap(tf, weight, bias);
  const loadNorm =
    ({ weight, bias }: AffineWeights) =>
    (rows: Float32Array) =>
      layerNorm(rows, weight, bias, epsilon);

  function loadLayer(layer: ReturnType<typeof readLayer>) {
    const [project, mixHeads, widen, narrow] = layer.maps.map(loadLinear);
    const [normAttention, normOutput] = layer.norms.map(loadNorm);
    return (rows: Float32Array, texts: TokenisedTexts) => {
      const byText = unstack(project(rows), 3 * width, texts).map((projection) =>
        attend(tf, network, projection, positionBiases),
      );
      const attended = normAttention(add(mixHeads(stack(byText)), rows));
      return normOutput(add(narrow(gelu(widen(attended))), attended));
    };
  }

  const normInput = loadNorm(readAffineWeights(weights, [INPUT_NORM], [width]));
  const layers: ReturnType<typeof loadLayer>[] = [];
  while (layers.length < network.layers) layers.push(loadLayer(readLayer(network, weights, layers.length)));
  return (texts) => {
    let rows = normInput(embed(network, weights, texts));
    for (const layer of layers) rows = layer(rows, texts);
    return unstack(rows, width, texts);
  };
}

/**
 * Asks for every tensor that the forward pass needs, and computes nothing.
 * @throws EncoderError
 */
export function checkWeights(network: NetworkSettings, weights: Weights): void {
  embed(network, weights, []);
  readPositionBiases(network, weights);
  readAffineWeights(weights, [INPUT_NORM], [network.width]);
  for (let index = 0; index < network.layers; index++) readLayer(network, weights, index);
}

function readPositionBiases({ architecture, heads }: NetworkSettings, weights: Weights): Float32Array | undefined {
  if (architecture !== "mpnet") return undefined;
  return weights.tensor("encoder.relative_attention_bias.weight", [POSITION_BUCKETS, heads]);
}

/** Returns a layer's linear maps and normalisations, each in the order of their use. */
function readLayer(
  { architecture, width, inner }: NetworkSettings,
  weights: Weights,
  index: number,
): { maps: AffineWeights[]; norms: AffineWeights[] } {
  const { projections, output, norm } = ATTENTION_NAMES[architecture];
  const read = (parts: readonly string[], shape: readonly number[]) =>
    readAffineWeights(
      weights,
      parts.map((part) => `encoder.layer.${index}.${part}`),
      shape,
    );
  return {
    maps: [
      read(
        projections.map((name) => `attention.${name}`),
        [width, width],
      ),
      read([`attention.${output}`], [width, width]),
      read(["intermediate.dense"], [inner, width]),
      read(["output.dense"], [width, inner]),
    ],
    norms: [read([`attention.${norm}`], [width]), read(["output.LayerNorm"], [width])],
  };
}

/** Several parts are stacked, so that maps with the same input become one product. */
function readAffineWeights(weights: Weights, parts: readonly string[], shape: readonly number[]): AffineWeights {
  return {
    weight: stack(parts.map((part) => weights.tensor(`${part}.weight`, shape))),
    bias: stack(parts.map((part) => weights.tensor(`${part}.bias`, [shape[0]]))),
  };
}

function embed({ architecture, width }: NetworkSettings, weights: Weights, texts: TokenisedTexts): Float32Array {
  const lookUp = (table: string, indices: readonly number[]) =>
    weights.rows(`embeddings.${table}_embeddings.weight`, width, indices);
  const words = lookUp("word", texts.flat());
  if (architecture === "mpnet") return add(words, lookUp("position", texts.flatMap(mpnetPositions)));
  const positions = texts.flatMap((ids) => [...ids.keys()]);
  const segments = positions.map(() => 0);
  return add(add(words, lookUp("token_type", segments)), lookUp("position", positions));
}

/** A text may spell out the padding token, which is not counted. */
function mpnetPositions(ids: readonly number[]): number[] {
  let position = MPNET_PADDING;
  return ids.map((id) => (id === MPNET_PADDING ? MPNET_PADDING : ++position));
}

function stack(parts: readonly Float32Array[]): Float32Array {
  if (parts.length === 1) return parts[0];
  const whole = new Float32Array(sumBy(parts, (part) => part.length));
  let start = 0;
  for (const part of parts) {
    whole.set(part, start);
    start += part.length;
  }
  return whole;
}

function unstack(rows: Float32Array, width: number, texts: TokenisedTexts): Float32Array[] {
  let end = 0;
  return texts.map(({ length }) => {
    end += length * width;
    return rows.subarray(end - length * width, end);
  });
}
