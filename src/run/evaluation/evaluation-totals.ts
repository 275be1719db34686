/** Accumulates evaluation results over all node–subscriber pairs, for the metrics. */

import type { SampleSymbols } from "../../../models/base/symbolic-samples.ts";
import { NumberColumn } from "../base/number-column.ts";
import { type EvaluationRules, hasLimit, rulesFor } from "../truth/evaluation-rules.ts";
import { StateTally } from "../truth/state-tally.ts";
import type { AllClearTally } from "./all-clears.ts";
import type { EncoderPairAccuracy } from "./encoder-pairs.ts";
import { ErrorTotals } from "./estimate-error.ts";
import { FailureDetections } from "./failure-detection.ts";
import { ReadingErrors } from "./reading-errors.ts";
import type { SlowestAlarm } from "./slowest-alarm.ts";

export class EvaluationTotals {
  private readonly rules: EvaluationRules;
  /** True without an alarm rule: only the delivery of an event's samples is evaluated, not its detection. */
  readonly isDeliveryOnly: boolean;
  /** Whether estimates are states of a signal. */
  readonly isOfStates: boolean;
  /** The share of the subscribers that are evaluated. */
  evaluatedShare = 1;
  readonly errors = new ErrorTotals();
  /** The same as `errors`, unless samples hold several quantities: `errors` then compares their subjects, and this their readings. */
  readonly readingErrors: ErrorTotals;
  /** Set if nodes have different encoders. */
  byEncoders: EncoderPairAccuracy | undefined;
  readonly failures: FailureDetections;
  readonly detectionsUs = new NumberColumn();
  /** How long estimates stayed in alarm after detected events ended. */
  readonly staleUs = new NumberColumn();
  /** Per node, summed over subscribers; NaN if events are undefined. */
  readonly events: Float64Array;
  readonly detected: Float64Array;
  /** Without an alarm rule: events of which any sample arrived. */
  deliveredEvents = 0;
  /** Ground-truth events, each counted once. */
  trueEvents = 0;
  /** Alarms outside every event. */
  readonly falseAlarmCounts: Float64Array;
  /** Whether any update arrived, and whether any carried a value. */
  hasUpdates = false;
  hasValues = false;
  /** Over all pairs: events that had time to be detected, and those of them that were missed or unheard. */
  settledEvents = 0;
  settledMisses = 0;
  slowestAlarm: SlowestAlarm | undefined;
  readonly allClears: AllClearTally = { due: 0, missed: 0 };

  constructor(nodes: number, rules: EvaluationRules, warmupUs = 0, { texts, quantities, signal }: SampleSymbols = {}) {
    this.readingErrors = quantities === undefined ? this.errors : new ErrorTotals();
    this.isOfStates = signal !== undefined;
    this.errors.states = signal && new StateTally(signal.states);
    if (texts === undefined && !this.isOfStates) this.readingErrors.readings = new ReadingErrors(quantities);
    this.failures = new FailureDetections(warmupUs);
    this.rules = rules;
    this.isDeliveryOnly = rules.bySubject !== true && !hasLimit(rules, "alarm");
    this.events = new Float64Array(nodes).fill(Number.NaN);
    this.detected = new Float64Array(nodes);
    this.falseAlarmCounts = new Float64Array(nodes);
  }

  /**
   * Counts an event as detected or, without an alarm rule, as delivered.
   * @param staleUs NaN if the event outlasts the run
   */
  recordDetection(node: number, delayUs: number, staleUs: number): void {
    if (this.isDeliveryOnly) {
      this.deliveredEvents++;
      return;
    }
    this.detected[node]++;
    this.detectionsUs.push(delayUs);
    if (!Number.isNaN(staleUs)) this.staleUs.push(staleUs);
  }

  /** False if updates arrived but none carried a value. */
  get isReadable(): boolean {
    return this.hasValues || !this.hasUpdates;
  }

  /** Whether estimates are compared with a tolerance. */
  get isCompared(): boolean {
    return hasLimit(this.rules, "tolerance") && this.isReadable && this.errors.evaluatedUs > 0;
  }

  /** Per node, summed over subscribers; NaN if undefined. */
  get missedEvents(): Float64Array {
    const isDefined = (node: number) =>
      this.isReadable && (this.rules.bySubject === true || rulesFor(this.rules, node).alarm !== undefined);
    return this.events.map((events, node) => (isDefined(node) ? events - this.detected[node] : Number.NaN));
  }

  /** Per node, alarms outside every event; NaN if undefined. */
  get falseAlarms(): Float64Array {
    const { missedEvents } = this;
    return this.falseAlarmCounts.map((count, node) => (Number.isNaN(missedEvents[node]) ? Number.NaN : count));
  }
}
