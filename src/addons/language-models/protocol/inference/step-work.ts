/** Work and memory of one machine's share of a model for one inference step. */
import type { Work } from "../../../../../sim/host.ts";
import { batchReadBytes, kvCacheBytes, type LanguageModel, layerCost, outputCost } from "./language-model.ts";

export interface ModelShare {
  /** Layers that it works on. */
  readonly layers: number;
  /** Its fraction of each of them. */
  readonly part: number;
  /** Its fraction of the output matrix. */
  readonly output: number;
}

export interface TokenBatch {
  /** Conversations. */
  readonly users: number;
  /** New tokens per conversation: the prompt, or one. */
  readonly tokens: number;
  /** Tokens already in each context. */
  readonly before: number;
}

/** Memory of a share, including the KV cache for `contextTokens`. */
export function shareBytes(model: LanguageModel, { layers, part, output }: ModelShare, contextTokens: number): number {
  const layer = layerCost(model).residentBytes + contextTokens * kvCacheBytes(model);
  return layers * part * layer + output * outputCost(model).residentBytes;
}

/**
 * Work of a share for one batch.
 * @param contextTokens total KV cache tokens, as in {@link shareBytes}
 */
export function stepWork(model: LanguageModel, share: ModelShare, batch: TokenBatch, contextTokens: number): Work {
  const { layers, part: fraction, output } = share;
  const { users, tokens, before: pastTokens } = batch;
  const layer = layerCost(model);
  const head = outputCost(model);
  const layerBytes = batchReadBytes(model, users * tokens) + users * (pastTokens + tokens) * kvCacheBytes(model);
  return {
    operations: users * (layers * fraction * tokens * layer.operations + output * head.operations),
    bytes: layers * fraction * layerBytes + output * head.readBytes,
    modelBytes: shareBytes(model, share, contextTokens),
    layers,
    ...(model.isTernary && { forAccelerator: true }),
  };
}
