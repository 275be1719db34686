/**
 * Windows of a multichannel signal. A sample with value n ≥ 0 stands for window n. What a receiver makes of a message is a state, such as
 * "walking", and is delivered as a negative value; so no receiver can look up a window or its label.
 */

/** Consecutive windows of one recording. */
export interface Recording {
  readonly name: string;
  /** Training and test data are split by group: a person, a machine, a day. */
  readonly group: string;
  /** Whether nodes replay it. Models are trained on the others. */
  readonly isHeldOut: boolean;
  /** Its windows are [first, first + count). */
  readonly first: number;
  readonly count: number;
  /** Samples that precede its first window in the recording of this name, after a gap or in a later block of time. Default: 0. */
  readonly offset?: number;
}

/** All windows of a sensor, without their labels. */
export interface SignalWindows {
  readonly channels: readonly string[];
  readonly rateHz: number;
  /** Samples of each channel in a window, and from the start of one window to that of the next. */
  readonly length: number;
  readonly hop: number;
  /** Sampling periods between two windows at a node. Default: `hop`. */
  readonly periodSamples?: number;
  readonly count: number;
  /** In the order of their windows. */
  readonly recordings: readonly Recording[];
  /** The names of the states, sorted. */
  readonly states: readonly string[];
  /** Writes a window's `length × channels` finite values, sample by sample, from index 0. Pure. */
  read(window: number, into: Float32Array): void;
}

/** The ground truth of a sensor's windows, for training and evaluation only. */
export interface WindowLabels {
  /** The state at the window's last sample, as an index into `states`; −1 if it is not labelled. */
  stateOf(window: number): number;
}

/** The value that is delivered for a state. */
export function stateValue(state: number): number {
  return -1 - state;
}

/** The state that a delivered value stands for; −1 if it stands for none. */
export function stateOfValue(value: number): number {
  return value < 0 ? -1 - value : -1;
}
