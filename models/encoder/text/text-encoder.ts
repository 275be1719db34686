/**
 * The encoder of texts: vectors whose cosine distance stands for a difference in meaning.
 *
 * All of a scenario's texts are encoded before its runs begin, so that an encoder may take its time and wait for files. What
 * enters a run is the vector's quantised form (see `quantise.ts`): small integers, the same on every machine.
 */
import type { Work } from "../../../sim/host.ts";
import type { Backend } from "./backend.ts";

/** An encoder of texts. The same text has the same vector, to the last bit, on every machine, unless the back end is native. */
export interface MeaningEncoder {
  readonly name: string;
  /** Of neural encoders only. */
  readonly backend?: Backend | undefined;
  /** Components of each vector. */
  readonly dimensions: number;
  /** A vector for each text, in their order. Its length has no meaning: compare directions. */
  vectorsOf(texts: readonly string[]): Promise<readonly Float32Array[]>;
  /**
   * What encoding this text costs a node, once its vector has been asked for. Comparing it with another comes on top, and depends on
   * the vector's form.
   */
  workOf(text: string): Work;
}
