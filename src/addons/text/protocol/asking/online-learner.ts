/** Trains a node's local classifier from the gateway's answers. */
import { decodeFloat16 } from "../../../../../sim/protocol/resonance/v-frames/float16-array.ts";
import { type CritiqueView, critique, type Message } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { f16Slice, sliceValues } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { CentroidClassifier, normalise } from "./centroid-classifier.ts";

export interface LearningSettings {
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
type StoredExample = { readonly f16Bytes: Uint8Array; readonly class: number };

export type LearnerState = { readonly answers: number; readonly examples: readonly StoredExample[] };

export class OnlineLearner {
  readonly #learning: LearningSettings;
  #answers: number;
  #examples: readonly StoredExample[];

  constructor(learning: LearningSettings, state?: LearnerState) {
    this.#learning = learning;
    this.#answers = state?.answers ?? 0;
    this.#examples = state?.examples ?? [];
  }

  /** Whether training is complete. */
  get isReady(): boolean {
    const { from, answers } = this.#learning;
    return (from === "model" ? this.#examples.length : this.#answers) >= answers && this.#examples.length > 0;
  }

  onAnswer(vector: ArrayLike<number>, answer: number): void {
    if (this.isReady) return;
    this.#answers++;
    if (this.#learning.from === "labels") this.#learn(normalise(Float64Array.from(vector)), answer);
  }

  /** Learns a class centroid from the correction to a question's vector. */
  onCritique(vector: ArrayLike<number>, { divergence, explanation }: CritiqueView): void {
    const delta = sliceValues(divergence.slice);
    const unit = normalise(Float64Array.from(vector));
    const answer = Number(explanation?.answer);
    // Earlier critiques of this class gave the same centroid.
    this.#examples = this.#examples.filter((example) => example.class !== answer);
    const centroid = unit.map((component, i) => component + delta[i]);
    this.#learn(centroid, answer);
  }

  classify(vector: ArrayLike<number>): number {
    const examples = this.#examples.map((example) => ({
      vector: decodeFloat16(example.f16Bytes),
      class: example.class,
    }));
    return new CentroidClassifier(examples, { weights: this.#learning.weights, subsetIndex: 0 }).classify(vector);
  }

  snapshot(): LearnerState {
    return { answers: this.#answers, examples: this.#examples };
  }

  #learn(vector: Float64Array, answer: number): void {
    this.#examples = [...this.#examples, { f16Bytes: f16Slice(vector).payload, class: answer }];
  }
}

/** Builds a critique: the offset from a question's vector to a class centroid. */
export function buildCritique(vector: ArrayLike<number>, centroid: ArrayLike<number>, answer: number): Message {
  const unit = normalise(Float64Array.from(vector));
  return critique(f16Slice(unit.map((component, i) => centroid[i] - component)), undefined, { answer });
}
