/** Trains a node's local classifier from the gateway's answers. */
import { fromHalves } from "../vframe/half-array.ts";
import { critique, type Message, type MessageView } from "../vframe/message.ts";
import { f16Slice, sliceValues } from "../vframe/tensor.ts";
import { LearntModel, unit } from "./learnt-model.ts";

export interface Learning {
  /**
   * `labels`: answers only. `critiques`: also the question's offset from its class centroid. `model`: one class centroid per answer, until
   * all have arrived.
   */
  readonly from: "labels" | "critiques" | "model";
  /** Answers needed to finish training; for `model`, the number of classes. */
  readonly answers: number;
  /** Model capacity, in weights. */
  readonly weights: number;
}

/** A training example in float16. */
type Kept = { readonly halves: Uint8Array; readonly class: number };

export type LearnerState = { readonly answers: number; readonly examples: readonly Kept[] };

export class Learner {
  readonly #learning: Learning;
  #answers: number;
  #examples: readonly Kept[];

  constructor(learning: Learning, state?: LearnerState) {
    this.#learning = learning;
    this.#answers = state?.answers ?? 0;
    this.#examples = state?.examples ?? [];
  }

  /** Whether training is complete. */
  get isReady(): boolean {
    const { from, answers } = this.#learning;
    return (from === "model" ? this.#examples.length : this.#answers) >= answers && this.#examples.length > 0;
  }

  hearAnswer(vector: ArrayLike<number>, answer: number): void {
    if (this.isReady) return;
    this.#answers++;
    if (this.#learning.from === "labels") this.#learn(unit(Float64Array.from(vector)), answer);
  }

  /** Learns a class centroid from the correction to a question's vector. */
  hearCritique(
    vector: ArrayLike<number>,
    { divergence, explanation }: MessageView & { readonly kind: "critique" },
  ): void {
    const by = sliceValues(divergence.slice);
    const own = unit(Float64Array.from(vector));
    const answer = Number(explanation?.answer);
    // Earlier critiques of this class gave the same centroid.
    this.#examples = this.#examples.filter((one) => one.class !== answer);
    this.#learn(
      own.map((component, i) => component + by[i]),
      answer,
    );
  }

  answerTo(vector: ArrayLike<number>): number {
    const examples = this.#examples.map((one) => ({ vector: fromHalves(one.halves), class: one.class }));
    return new LearntModel(examples, { weights: this.#learning.weights, part: 0 }).classOf(vector);
  }

  snapshot(): LearnerState {
    return { answers: this.#answers, examples: this.#examples };
  }

  #learn(vector: Float64Array, answer: number): void {
    this.#examples = [...this.#examples, { halves: f16Slice(vector).payload, class: answer }];
  }
}

/** Builds a critique: the offset from a question's vector to a class centroid. */
export function critiqueOf(vector: ArrayLike<number>, middle: ArrayLike<number>, answer: number): Message {
  const own = unit(Float64Array.from(vector));
  return critique(f16Slice(own.map((component, i) => middle[i] - component)), undefined, { answer });
}
