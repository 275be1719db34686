/** The result of evaluating subscribers' estimates against the ground truth. */

import type { StateScores } from "../truth/state-tally.ts";
import type { AlarmOutcome } from "./alarm-outcomes.ts";
import type { AllClearTally } from "./all-clears.ts";
import type { FirstEstimates } from "./error-settling.ts";
import type { EvaluationTotals } from "./evaluation-totals.ts";
import type { SlowestAlarm } from "./slowest-alarm.ts";

/** One step of a piecewise constant series; the value holds until the node's next row. */
export interface StepRow {
  readonly node: number;
  readonly atS: number;
  /** NaN: no value from here on. */
  readonly value: number;
}

/** One step of an estimate. */
export interface EstimateRow extends StepRow {
  /** When the underlying sample was taken. */
  readonly takenS: number;
}

/** A ground-truth event and its outcome at the sink or first subscriber. */
export interface EventRow {
  readonly node: number;
  readonly startS: number;
  readonly endS: number;
  readonly isDetected: boolean;
  /** Detection delay; NaN if missed. */
  readonly delayS: number;
}

/** Ground truth, estimates and events of selected nodes, for charts; by node, in time order. */
export interface EstimateTrace {
  readonly truth: readonly StepRow[];
  readonly beliefs: readonly EstimateRow[];
  /** Empty without an alarm rule. */
  readonly events: readonly EventRow[];
}

/** Accuracy of the subscribers' estimates. */
export interface Evaluation {
  /** The input of the metrics of estimates. */
  readonly totals: EvaluationTotals;
  readonly slowestAlarm: SlowestAlarm | undefined;
  readonly allClears: AllClearTally;
  readonly stateScores: StateScores;
  /** The error in each half of the measured time. */
  readonly halfErrors: readonly [number | null, number | null];
  readonly firstEstimates: FirstEstimates | undefined;
  /** Per node, summed over evaluated subscribers; NaN if undefined. Their totals are the metrics of the same names. */
  readonly events: Float64Array;
  readonly missedEvents: Float64Array;
  readonly falseAlarms: Float64Array;
  /** Outcome of each logged alarm; see {@link ProtocolResult.alarms}. */
  readonly alarms: readonly AlarmOutcome[] | undefined;
  /**
   * The sink's or first subscriber's estimates of these nodes, with the ground truth.
   * @param maximumEvents per node; more are thinned evenly, alike for every protocol
   * @param quantity its index; default: the first
   */
  trace(nodes: readonly number[], maximumEvents: number, quantity?: number): EstimateTrace;
}
