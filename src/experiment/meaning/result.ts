/** How well encoders of texts notice what people notice. Shares are from 0 to 1, intervals hold with 95 %. */
import type { Interval } from "../statistics/interval.ts";

/** What a semantic filter with this threshold does. */
export interface Operation {
  /** θ, a cosine distance: what is farther from the last text is sent. */
  readonly threshold: number;
  /** Share of the pairs with different meanings whose second text stays unsent. */
  readonly changesMissed: number;
  /** Share of the pairs with the same meaning whose second text is sent. */
  readonly repeatsSent: number;
}

/** The largest threshold that misses no more changes than wanted. */
export interface WantedOperation extends Operation {
  readonly changesMissedInterval: Interval;
  readonly repeatsSentInterval: Interval;
}

/** An encoder whose vectors travel in one form. */
export interface EncoderResult {
  /** Encoder and form: "use-lite, binary". */
  readonly name: string;
  readonly encoder: string;
  /** `wasm` or `native`; left out unless the encoder is neural. */
  readonly backend?: string;
  readonly packing: string;
  readonly dimensions: number;
  /** Of a vector in a message. */
  readonly bytes: number;
  /** Mean of what encoding a text costs a node; a multiply-accumulate is two. */
  readonly operations: number;
  /** Pearson's, between the likeness of vectors and the score. */
  readonly correlation: number;
  readonly correlationInterval: Interval;
  readonly curve: readonly Operation[];
  readonly wanted: WantedOperation;
}

/** How much one encoder's vectors tell those who have another one, after both spaces were aligned. */
export interface AlignmentResult {
  readonly from: string;
  readonly to: string;
  /** Texts by which the spaces were aligned; all others judge. */
  readonly anchors: number;
  /** Misfit of the spaces at texts that are no anchors: 0 is perfect, 1 is what a zero vector gives. */
  readonly residual: number;
  /** Pairs that judge: the first text is encoded by one encoder, the second by the other. */
  readonly pairs: number;
  readonly correlation: number;
  readonly correlationInterval: Interval;
  /** The same pairs with the second encoder on both sides. */
  readonly correlationWithin: number;
  /** Share of texts whose aligned vector is nearest to the other encoder's vector of the same text, among all that judge. */
  readonly recognised: number;
  /** How many texts that is out of. */
  readonly texts: number;
}

/** What an observer reads of vectors that were turned by a secret rotation, and what they are still good for. */
export interface ObserverResult {
  readonly encoder: string;
  /** What a device sends of the turned vector. */
  readonly travels: string;
  /** By how many texts he knows. */
  readonly named: readonly {
    readonly known: number;
    /** Of the other texts, those that he names rightly. */
    readonly share: number;
    readonly interval: Interval;
    /** How many others there are. */
    readonly texts: number;
  }[];
  /** Pearson's, between the likeness of two vectors as they travel and the score of their texts. */
  readonly correlation: number;
}

export interface EncodersResult {
  readonly pairs: {
    /** Name of the file, or what stands for it. */
    readonly source: string;
    /** Whether a language model gave the scores. Of a file nobody can tell: `null`. */
    readonly labelledBy: "a language model" | null;
    readonly count: number;
    readonly different: number;
    readonly same: number;
    /** Mean length of a text in UTF-8: what sending it instead of a vector takes. */
    readonly textBytes: number;
  };
  /** The share of changes that may be missed. */
  readonly mayMiss: number;
  readonly encoders: readonly EncoderResult[];
  /** Of each two encoders; none where there are too few texts to align them by. */
  readonly alignments: readonly AlignmentResult[];
  /** Left out: nobody asked. */
  readonly observers?: readonly ObserverResult[];
}
