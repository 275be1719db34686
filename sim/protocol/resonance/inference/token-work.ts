/** Work and memory of one machine's share of a model for one inference step. */
import type { Work } from "../../../host.ts";
import { cacheBytes, type LanguageModel, layerNeeds, outputNeeds, readBytesOf } from "./language-model.ts";

export interface Share {
  /** Layers that it works on. */
  readonly layers: number;
  /** Its fraction of each of them. */
  readonly part: number;
  /** Its fraction of the output matrix. */
  readonly output: number;
}

export interface Batch {
  /** Conversations. */
  readonly users: number;
  /** New tokens per conversation: the prompt, or one. */
  readonly tokens: number;
  /** Tokens already in each context. */
  readonly before: number;
}

/** Memory of a share, including the KV cache for `contextTokens`. */
export function shareBytes(model: LanguageModel, { layers, part, output }: Share, contextTokens: number): number {
  const layer = layerNeeds(model).heldBytes + contextTokens * cacheBytes(model);
  return layers * part * layer + output * outputNeeds(model).heldBytes;
}

/**
 * Work of a share for one batch.
 * @param contextTokens total KV cache tokens, as in {@link shareBytes}
 */
export function workOf(model: LanguageModel, share: Share, batch: Batch, contextTokens: number): Work {
  const { layers, part, output } = share;
  const { users, tokens, before } = batch;
  const layer = layerNeeds(model);
  const head = outputNeeds(model);
  const read = readBytesOf(model, users * tokens) + users * (before + tokens) * cacheBytes(model);
  return {
    operations: users * (layers * part * tokens * layer.operations + output * head.operations),
    bytes: layers * part * read + output * head.readBytes,
    modelBytes: shareBytes(model, share, contextTokens),
    layers,
    ...(model.isTernary && { forAccelerator: true }),
  };
}
