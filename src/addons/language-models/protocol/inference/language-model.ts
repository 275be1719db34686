/** Cost model of a language model: bytes read, memory used and arithmetic per token. */

import { pow } from "../../../../../models/base/maths.ts";
import { BITS_PER_BYTE } from "../../../../../models/base/units.ts";

/** A transformer: attention and feed-forward layers, then an output matrix. */
export interface ModelShape {
  readonly layers: number;
  /** Hidden state dimension. */
  readonly width: number;
  /** Query dimension; defaults to `width`. */
  readonly queryWidth?: number | undefined;
  /** Key (and value) dimension: KV heads times head size. */
  readonly keyWidth: number;
  /** KV heads, which tensor parallelism divides among machines. */
  readonly keyHeads: number;
  /** Hidden units of the feed-forward network, or of one expert. */
  readonly hidden: number;
  /**
   * Mixture of experts; omitted for dense models. A shared expert counts in both figures. If layers differ, `all` is their mean and may be
   * fractional.
   */
  readonly experts?: { readonly all: number; readonly active: number } | undefined;
  readonly vocabulary: number;
  /** Embedding tables: 2 (the default) for separate input and output, 1 if tied. */
  readonly tables?: number | undefined;
}

/** A model with its quantisation. */
export interface LanguageModel extends ModelShape {
  /** Display name, e.g. "Llama 3 8B". */
  readonly name: string;
  readonly source: string;
  /** Bits per weight, including scales. */
  readonly weightBits: number;
  /** Defaults to `weightBits`. */
  readonly expertBits?: number | undefined;
  /** For the embedding tables; defaults to `weightBits`. */
  readonly outputBits?: number | undefined;
  /** Weights are −1, 0 or 1, so ternary accelerators can run it. */
  readonly isTernary?: true;
}

/** Per-token cost of one layer or of the output matrix. */
export interface LayerCost {
  /** Weights read. */
  readonly readBytes: number;
  /** Weights resident in memory. */
  readonly residentBytes: number;
  /** A multiply-accumulate is two. */
  readonly operations: number;
}

/** The model with all weights at another bit width. */
export function withWeightBits(model: LanguageModel, weightBits: number): LanguageModel {
  const { expertBits: _, outputBits: __, ...others } = model;
  return { ...others, weightBits };
}

/** Keys and values have 16 bits. */
const KV_ELEMENT_BYTES = 2;

/** Per-token cost of one layer. */
export function layerCost(model: LanguageModel): LayerCost {
  const { width, queryWidth = width, keyWidth, weightBits, hidden, experts = { all: 1, active: 1 } } = model;
  const { expertBits = weightBits } = model;
  const attention = 2 * width * queryWidth + 2 * width * keyWidth;
  const feedForward = 3 * width * hidden;
  const bytesWith = (networks: number) =>
    (attention * weightBits + networks * feedForward * expertBits) / BITS_PER_BYTE;
  return {
    readBytes: bytesWith(experts.active),
    residentBytes: bytesWith(experts.all),
    operations: 2 * (attention + experts.active * feedForward),
  };
}

/** Weight bytes that a layer reads for a batch: shared weights once, plus the expected distinct experts under random routing. */
export function batchReadBytes(model: LanguageModel, tokens: number): number {
  const { readBytes, residentBytes } = layerCost(model);
  const { experts } = model;
  if (experts === undefined || tokens === 1) return readBytes;
  const idle = 1 - experts.active / experts.all;
  const expertSets = (1 - pow(idle, tokens)) / (1 - idle);
  const bytesPerExpert = (residentBytes - readBytes) / (experts.all - experts.active);
  return readBytes + (expertSets - 1) * experts.active * bytesPerExpert;
}

/** Per-token cost of the output matrix. Memory includes the input table, which is only looked up. */
export function outputCost(model: LanguageModel): LayerCost {
  const { width, vocabulary, tables = 2, weightBits, outputBits = weightBits } = model;
  const weights = width * vocabulary;
  const readBytes = (weights * outputBits) / BITS_PER_BYTE;
  return { readBytes, residentBytes: tables * readBytes, operations: 2 * weights };
}

/** KV cache bytes per layer and token, read for every later token. */
export function kvCacheBytes({ keyWidth }: ModelShape): number {
  return 2 * keyWidth * KV_ELEMENT_BYTES;
}
