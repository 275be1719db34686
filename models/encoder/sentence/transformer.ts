/**
 * The forward pass of BERT and MPNet. The tokens of several texts are stacked as the rows of one matrix, without padding. Only attention
 * combines rows, and it takes one text at a time, so no text affects another's bits.
 * Source: J. Devlin et al., "BERT", NAACL 2019; K. Song et al., "MPNet", NeurIPS 2020; the weights' names are those of Python's transformers.
 */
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
  const { architecture, width, inner, heads, epsilon } = network;
  const names = ATTENTION_NAMES[architecture];
  const positionBiases =
    architecture === "mpnet"
      ? weights.tensor("encoder.relative_attention_bias.weight", [POSITION_BUCKETS, heads])
      : undefined;

  /** Maps with the same input are joined into one product. */
  function loadLinear(maps: readonly string[], inputs: number, outputs: number) {
    const matrices = maps.map((name) => weights.tensor(`${name}.weight`, [outputs, inputs]));
    return linearMap(tf, stack(matrices), stack(maps.map((name) => weights.tensor(`${name}.bias`, [outputs]))));
  }

  function loadNorm(name: string) {
    const [scales, shifts] = [weights.tensor(`${name}.weight`, [width]), weights.tensor(`${name}.bias`, [width])];
    return (rows: Float32Array) => layerNorm(rows, scales, shifts, epsilon);
  }

  function loadLayer(layer: string) {
    const projections = names.projections.map((name) => `${layer}.attention.${name}`);
    const project = loadLinear(projections, width, width);
    const mixHeads = loadLinear([`${layer}.attention.${names.output}`], width, width);
    const normAttention = loadNorm(`${layer}.attention.${names.norm}`);
    const widen = loadLinear([`${layer}.intermediate.dense`], width, inner);
    const narrow = loadLinear([`${layer}.output.dense`], inner, width);
    const normOutput = loadNorm(`${layer}.output.LayerNorm`);
    return (rows: Float32Array, texts: TokenisedTexts) => {
      const byText = unstack(project(rows), 3 * width, texts).map((one) => attend(tf, network, one, positionBiases));
      const attended = normAttention(add(mixHeads(stack(byText)), rows));
      return normOutput(add(narrow(gelu(widen(attended))), attended));
    };
  }

  const normInput = loadNorm("embeddings.LayerNorm");
  const layers: ReturnType<typeof loadLayer>[] = [];
  while (layers.length < network.layers) layers.push(loadLayer(`encoder.layer.${layers.length}`));
  return (texts) => {
    let rows = normInput(embed(network, weights, texts));
    for (const layer of layers) rows = layer(rows, texts);
    return unstack(rows, width, texts);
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
  const whole = new Float32Array(parts.reduce((sum, part) => sum + part.length, 0));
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
