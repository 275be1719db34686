/** Accumulates evaluation results over all node–subscriber pairs, for the metrics. */

import { sumBy } from "../../../models/base/sums.ts";
import type { SampleSymbols } from "../../../models/base/symbolic-samples.ts";
import { NumberColumn } from "../base/number-column.ts";
import { type EvaluationRules, hasLimit, rulesFor } from "../truth/evaluation-rules.ts";
import { StateTally } from "../truth/state-tally.ts";
import type { AllClearTally } from "./all-clears.ts";
import type { EncoderPairAccuracy } from "./encoder-pairs.ts";
import { ErrorTotals } from "./estimate-error.ts";
import { FailureDetections } from "./failure-detection.ts";
import { ReadingErrors } from "./reading-errors.ts";
import { type SlowestAlarm, slowerAlarm } from "./slowest-alarm.ts";

export class EvaluationTotals {
  private readonly rules: EvaluationRules;
  /** True without an alarm rule: only the delivery of an event's samples is evaluated, not its detection. */
  isDeliveryOnly: boolean;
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
  detectionsUs = new NumberColumn();
  /** How long estimates stayed in alarm after detected events ended. */
  staleUs = new NumberColumn();
  /** Per node, summed over subscribers; NaN if events are undefined. */
  events: Float64Array;
  detected: Float64Array;
  /** Without an alarm rule: events of which any sample arrived. */
  deliveredEvents = 0;
  /** Ground-truth events, each counted once. */
  trueEvents = 0;
  /** Alarms outside every event. */
  falseAlarmCounts: Float64Array;
  /** Whether any update arrived, and whether any carried a value. */
  hasUpdates = false;
  hasValues = false;
  /** Over all pairs: events that had time to be detected, and those of them that were missed or unheard. */
  settledEvents = 0;
  settledMisses = 0;
  slowestAlarm: SlowestAlarm | undefined;
  readonly allClears: AllClearTally = { due: 0, missed: 0 };
  /** The totals of each of `otherSensors`. */
  others: ReadonlyMap<string, EvaluationTotals> | undefined;
  /** Whether a node's missed events are defined. */
  #hasAlarms: (node: number) => boolean;

  constructor(nodes: number, rules: EvaluationRules, warmupUs = 0, { texts, quantities, signal }: SampleSymbols = {}) {
    this.readingErrors = quantities === undefined ? this.errors : new ErrorTotals();
    this.isOfStates = signal !== undefined;
    this.errors.states = signal && new StateTally(signal.states);
    if (texts === undefined && !this.isOfStates) this.readingErrors.readings = new ReadingErrors(quantities);
    this.failures = new FailureDetections(warmupUs);
    this.rules = rules;
    this.#hasAlarms = (node) => rules.bySubject === true || rulesFor(rules, node).alarm !== undefined;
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

  /** Replaces the counts of alarms with the sums over several quantities, which all have an alarm rule. This one may be among them. */
  countAlarmsOf(parts: readonly EvaluationTotals[]): void {
    const byNode = Array.from(this.events, (_, node) =>
      parts.filter((part) => part.#hasAlarms(node) && !Number.isNaN(part.events[node])),
    );
    const sumByNode = (column: "events" | "detected" | "falseAlarmCounts", none: number): Float64Array =>
      Float64Array.from(byNode, (own, node) => (own.length === 0 ? none : sumBy(own, (part) => part[column][node])));
    this.events = sumByNode("events", Number.NaN);
    this.detected = sumByNode("detected", 0);
    this.falseAlarmCounts = sumByNode("falseAlarmCounts", 0);
    for (const count of ["trueEvents", "settledEvents", "settledMisses"] as const)
      this[count] = sumBy(parts, (part) => part[count]);
    for (const times of ["detectionsUs", "staleUs"] as const) {
      const joined = new NumberColumn();
      for (const part of parts) for (const us of part[times].values()) joined.push(us);
      this[times] = joined;
    }
    this.slowestAlarm = parts.flatMap((part) => part.slowestAlarm ?? []).reduce(slowerAlarm<SlowestAlarm>, undefined);
    this.isDeliveryOnly = false;
    this.#hasAlarms = (node) => byNode[node].length > 0;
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
    const isDefined = (node: number) => this.isReadable && this.#hasAlarms(node);
    return this.events.map((events, node) => (isDefined(node) ? events - this.detected[node] : Number.NaN));
  }

  /** Per node, alarms outside every event; NaN if undefined. */
  get falseAlarms(): Float64Array {
    const { missedEvents } = this;
    return this.falseAlarmCounts.map((count, node) => (Number.isNaN(missedEvents[node]) ? Number.NaN : count));
  }
}
