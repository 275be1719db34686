/** A text encoder backed by a neural network, which is loaded on the first cache miss. */
import type { EncodedText } from "../../../../models/encoder/encoder-model.ts";
import type { Backend, MeaningEncoder } from "../../../../models/encoder/text-encoder.ts";
import type { Work } from "../../../../sim/host.ts";
import { onBackend } from "../../../platform/node/tensorflow.ts";
import type { EmbeddingNetwork } from "./embedding-network.ts";
import type { VectorCache } from "./vector-cache.ts";

export interface NeuralEncoderSource {
  readonly name: string;
  readonly dimensions: number;
  readonly backend: Backend;
  readonly open: () => Promise<EmbeddingNetwork>;
  /** Memory for the weight matrices. If omitted, loading them is not modelled. */
  readonly modelBytes?: number;
}

export class NeuralEncoder implements MeaningEncoder {
  readonly name: string;
  readonly dimensions: number;
  readonly backend: Backend;
  readonly #source: NeuralEncoderSource;
  readonly #cache: VectorCache;
  readonly #byText = new Map<string, EncodedText>();
  #network: Promise<EmbeddingNetwork> | undefined;

  readonly #onEncode: ((texts: number) => void) | undefined;

  /** @param onEncode called with the number of uncached texts before they are encoded */
  constructor(source: NeuralEncoderSource, cache: VectorCache, onEncode?: (texts: number) => void) {
    this.#onEncode = onEncode;
    this.name = source.name;
    this.dimensions = source.dimensions;
    this.backend = source.backend;
    this.#source = source;
    this.#cache = cache;
  }

  /** @throws EncoderError if the network cannot be loaded */
  async vectorsOf(texts: readonly string[]): Promise<readonly Float32Array[]> {
    if (this.#missing(texts).length > 0) {
      // The previous lock holder has often encoded the same texts.
      await this.#cache.withLock(async () => {
        const missing = this.#missing(texts);
        if (missing.length > 0) await this.#encode(missing);
      });
    }
    return texts.map((text) => this.#byText.get(text)!.vector);
  }

  /** Loads cached vectors and returns the distinct texts that remain. */
  #missing(texts: readonly string[]): readonly string[] {
    const uncached = [...new Set(texts)].filter((text) => !this.#byText.has(text));
    for (const [text, encoded] of this.#cache.load(uncached)) this.#byText.set(text, encoded);
    return uncached.filter((text) => !this.#byText.has(text));
  }

  /** @throws RangeError if the text has not been encoded */
  workOf(text: string): Work {
    const encoded = this.#byText.get(text);
    if (encoded === undefined)
      throw new RangeError(`The work for ${JSON.stringify(text)} is known once it is encoded.`);
    const { work } = encoded;
    // A text without letters does not need the network.
    return work.operations === 0 ? work : { ...work, modelBytes: Math.min(this.#source.modelBytes ?? 0, work.bytes) };
  }

  async #encode(texts: readonly string[]): Promise<void> {
    const encoded = await onBackend(this.backend, async () => {
      this.#network ??= this.#source.open();
      const network = await this.#network;
      this.#onEncode?.(texts.length);
      return network.encode(texts);
    });
    const entries = new Map(texts.map((text, at) => [text, encoded[at]!]));
    for (const [text, one] of entries) this.#byText.set(text, one);
    // A write failure is ignored: the texts are simply encoded again next time.
    await this.#cache.store(entries);
  }
}
