/** Result types for comparing text encoders with similarity scores. Shares are from 0 to 1; intervals are 95 % confidence intervals. */
import type { Interval } from "../../../run/statistics/confidence-sequence.ts";

/** Error rates of a semantic filter at one threshold. */
export interface OperatingPoint {
  /** θ, a cosine distance: a text farther from the last one is sent. */
  readonly threshold: number;
  /** Share of different-meaning pairs whose second text is suppressed. */
  readonly changesMissed: number;
  /** Share of same-meaning pairs whose second text is sent. */
  readonly repeatsSent: number;
}

/** The largest threshold that meets the target miss rate. */
export interface TargetOperatingPoint extends OperatingPoint {
  readonly changesMissedInterval: Interval;
  readonly repeatsSentInterval: Interval;
}

/** Result for one encoder and vector format. */
export interface EncoderResult {
  /** Encoder and format: "use-lite, binary". */
  readonly name: string;
  readonly encoder: string;
  /** `wasm` or `native`; neural encoders only. */
  readonly backend?: string;
  readonly packing: string;
  readonly dimensions: number;
  /** Size of a vector in a message. */
  readonly bytes: number;
  /** Mean operations per text; a multiply-accumulate counts as two. */
  readonly operations: number;
  /** Pearson's correlation of vector similarity and score. */
  readonly correlation: number;
  readonly correlationInterval: Interval;
  readonly curve: readonly OperatingPoint[];
  /** The operating point at the target miss rate. */
  readonly wanted: TargetOperatingPoint;
}

/** How well one encoder's vectors match another's after alignment. */
export interface AlignmentResult {
  readonly from: string;
  readonly to: string;
  /** Texts used for the alignment; the others are the test set. */
  readonly anchors: number;
  /** Residual on the test set: 0 is perfect, 1 equals a zero vector's. */
  readonly residual: number;
  /** Test pairs; each encoder encodes one of the two texts. */
  readonly pairs: number;
  readonly correlation: number;
  readonly correlationInterval: Interval;
  /** The same pairs with the second encoder on both sides. */
  readonly correlationWithin: number;
  /** Share of test texts whose aligned vector is nearest to the other encoder's vector of the same text. */
  readonly recognised: number;
  /** Number of test texts. */
  readonly texts: number;
}

/** Leakage and remaining utility of secretly rotated vectors. */
export interface ObserverResult {
  readonly encoder: string;
  /** Which part of the rotated vector is sent. */
  readonly travels: string;
  /** One entry per number of known texts. */
  readonly named: readonly {
    readonly known: number;
    /** Share of the other texts identified correctly. */
    readonly share: number;
    readonly interval: Interval;
    /** Number of other texts. */
    readonly texts: number;
  }[];
  /** Pearson's correlation of the transmitted vectors' similarity and the score. */
  readonly correlation: number;
}

export interface EncodersResult {
  readonly pairs: {
    /** File name or label. */
    readonly source: string;
    /** Source of the scores; `null` (unknown) for a file. */
    readonly labelledBy: "a language model" | null;
    readonly count: number;
    readonly different: number;
    readonly same: number;
    /** Mean UTF-8 length of a text, for comparison with the vector size. */
    readonly textBytes: number;
  };
  /** Target miss rate for changes. */
  readonly mayMiss: number;
  readonly encoders: readonly EncoderResult[];
  /** One per pair of encoders; empty if there are too few texts. */
  readonly alignments: readonly AlignmentResult[];
  /** Present only if requested. */
  readonly observers?: readonly ObserverResult[];
}
