/**
 * Interface of text encoders, whose cosine distances represent differences in meaning.
 * All of a scenario's texts are encoded before its runs start, so encoders may be asynchronous. A run uses only the quantised vectors (see
 * `quantise.ts`), which are identical on every machine.
 */
import type { Work } from "../base/work.ts";

/** TensorFlow.js back ends for neural encoders. Only `wasm` is bit-identical on every machine. */
export const BACKENDS = ["wasm", "native"] as const;

export type Backend = (typeof BACKENDS)[number];

/** A text's vector, and a node's cost of computing it. */
export interface CostedVector {
  readonly vector: Float32Array;
  readonly work: Work;
}

/** A text encoder. Its output is bit-identical on every machine, except with the native back end. */
export interface MeaningEncoder {
  readonly name: string;
  /** Neural encoders only. */
  readonly backend?: Backend | undefined;
  /** Returns one vector per text. Only the direction is meaningful, not the norm. */
  vectorsOf(texts: readonly string[]): Promise<readonly Float32Array[]>;
  /**
   * Returns a node's cost of encoding a text, which must have been encoded already. Excludes the comparison, whose cost depends on the
   * quantisation.
   */
  workOf(text: string): Work;
}
