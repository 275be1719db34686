/** What every encoder does: samples to codewords, and back. */
import type { Diagnostic } from "./diagnostics/diagnostic.ts";
import type { Work } from "./work.ts";

/**
 * An immutable semantic vector. Codewords may be interned, so equal states may be the same object. Ternary and bipolar components are −1, 0
 * or 1.
 */
export interface Codeword {
  readonly components: Int8Array;
  /** With `form: float`: the vector that is compared and sent. The components are then its rounding to 255 steps. */
  readonly floats?: Float32Array;
}

/** A received vector as decoded by an encoder. */
export interface DecodedState {
  readonly state: Codeword;
  /** The sensor value, or NaN if the encoder cannot recover it. */
  readonly value: number;
}

/** An encoder of samples. All methods are pure, and give the same codewords on every node. */
export interface SampleEncoder {
  readonly dimensions: number;
  /** The range of distinguishable values, if bounded; values beyond it are clamped. */
  readonly range?: readonly [number, number];
  /** For text encoders: the only supported language, if specified. */
  readonly language?: string | undefined;
  /** For text encoders: the effective value of the setting `form`. */
  readonly form?: string;
  /** For text encoders: whether components take 255 values, not only −1, 0 and 1. */
  readonly hasSteps?: boolean;
  /** For neural encoders: the TensorFlow.js back end that computed the vectors. */
  readonly backend?: string | undefined;
  /** For a neural text encoder: whether its vectors were computed with weights that were rounded to the nodes' format. */
  readonly hasRoundedWeights?: boolean;
  /** Whether it reads the ground truth, which no real node can. */
  readonly readsTruth?: boolean;
  /** Whether it looks up the vectors of a user's model, and so can encode only the sensor's own samples. */
  readonly isTable?: boolean;
  /** Rows of that table which belong to no sample. */
  readonly surplusRows?: number;
  /** Which of its columns were read as components. */
  readonly columnDiagnostics?: readonly Diagnostic[];
  /** For a distilled encoder: how many of the sensor's texts it was fitted to. */
  readonly trainingOverlap?: Diagnostic;
  /** For a distilled encoder: the share of the sensor's words that it cannot spell. */
  readonly spelling?: Diagnostic;
  /** Cost of encoding one sample and comparing it with the previous one. */
  readonly work: Work;
  /**
   * Encodes a sample.
   * @param label the ground truth; only `oracle-label` may read it
   */
  encode(value: number, label: number): Codeword;
  /** For a trained encoder: encodes any window, given in the form of `windowModel.channels(0)`, without smoothing. */
  encodeSamples?(samples: Int8Array): Codeword;
  /** For an encoder of windows or texts: the codeword for any vector of its space. */
  quantise?(vector: ArrayLike<number>): Codeword;
  /** Cosine distance 1 − a·b/(‖a‖‖b‖) in [0, 2] (two zero vectors 0, one zero vector 1). */
  distance(a: Codeword, b: Codeword): number;
  /** The sensor value of the nearest codeword, or NaN if unknown. */
  decode(components: Int8Array): number;
  /** The nearest interned codeword, or a new one with these components. */
  recognise(components: Int8Array): Codeword;
  /** Only with `form: float`: recognises and decodes a vector without rounding it to integers. */
  readonly recogniseFloats?: ((vector: ArrayLike<number>) => DecodedState) | undefined;
  /** Quantisation step in sensor units, if there is one. */
  readonly levelWidth?: number;
  /** Converts a distance to sensor units (θ = 0.35 ⇒ 21 Hz); NaN if not meaningful. */
  distanceInSensorUnits(distance: number): number;
}
