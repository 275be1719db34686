/** What protocols may use of the models that were trained on a sensor's windows. All methods are pure, and cache their results. */
import type { SampleEncoder } from "./sample-encoder.ts";
import type { Work } from "./work.ts";

/** One way to describe a window in a message, with the receiver's classifier for it. */
export interface WindowView {
  /** Components of a description, each of one byte. */
  readonly length: number;
  /** The value of one standard deviation of the training data; components are centred on its mean. */
  readonly unit: number;
  /** A node's cost of describing one window. */
  readonly work: Work;
  /** The result must not be modified. */
  describe(window: number): Int8Array;
  /** The most likely of all states, by a classifier fitted on the training groups. It accepts any components. */
  classify(components: Int8Array): number;
}

/** The classifier on a node. */
export interface NodeClassifier {
  /** A node's cost of classifying one window, from its samples on. */
  readonly work: Work;
  /** The probability of each state; 0 for those that the node does not know. The result must not be modified. */
  probabilities(window: number): Float32Array;
}

/**
 * `smoothing` is the weight of the past in an exponential average over the windows of a recording, from 0 (none) to below 1.
 * States are indices into the sensor's `states`.
 */
export interface WindowModel {
  /** The samples themselves, sample by sample. Here the average runs over the samples of each channel. */
  channels(smoothing: number): WindowView;
  /** Hand-made features of each channel. */
  features(smoothing: number): WindowView;
  classifier(smoothing: number): NodeClassifier;
  /** A classifier that reads the features, and so needs no encoder; `undefined` if the model file has none. */
  featureClassifier(smoothing: number): NodeClassifier | undefined;
  /** Its `encode` takes a window, and its `decode` gives a state's value. @param isTernary whether components are −1, 0 or 1 */
  encoder(smoothing: number, isTernary: boolean): SampleEncoder;
}
