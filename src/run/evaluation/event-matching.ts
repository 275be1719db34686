/** Determines which of a node's events a subscriber detected, how late, and how long its estimate stayed stale. */

import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { EstimateRecord } from "../recorders/estimate-record.ts";
import { bisectFirst } from "../statistics/bisect.ts";
import { type AlarmIntervals, estimateAlarms } from "../truth/alarm-intervals.ts";
import { detectEvents, type EventIntervals, lastStartedIndex, type UpdateSeries } from "../truth/detection.ts";
import type { EvaluationRules, TruthInput } from "../truth/evaluation-rules.ts";
import { detectStateChanges, stateEstimates } from "../truth/state-changes.ts";
import { detectSubjectEvents, isSubjectEvents, subjectEstimates } from "../truth/subject-events.ts";

/** A subscriber's updates from a node, and the resulting estimate over time. */
export interface SubscriberView {
  readonly updates: UpdateSeries;
  readonly estimates: UpdateSeries;
}

/**
 * Called once per detected event.
 * @param delayUs from the event's start
 * @param staleUs from its end until the estimate cleared; NaN if it outlasts the run
 */
export type DetectionCallback = (event: number, delayUs: number, staleUs: number) => void;

/** The view that the subscriber in a slot has of a node. */
export function subscriberView(record: EstimateRecord, input: TruthInput, slot: number, node: number): SubscriberView {
  const { sensor } = input.nodes[node];
  const quantity = input.rules.quantity?.index;
  const updates = record.updates(slot, node, quantity);
  if (sensor?.signal !== undefined) return { updates, estimates: stateEstimates(updates) };
  const isOfSubjects = sensor !== undefined && isSymbolic(sensor);
  return {
    updates,
    estimates: isOfSubjects ? subjectEstimates(updates, sensor) : record.estimates(slot, node, input, quantity),
  };
}

/**
 * An event of single readings is detected when the estimate enters alarm, and cleared when it leaves. A change of state is detected
 * when the estimate holds it; the next change follows, so nothing is cleared. Other events are detected by a message about them, and cleared
 * by any later sample.
 * @returns the number of false alarms after the warm-up; `undefined` without an alarm rule
 */
export function matchEvents(
  events: EventIntervals | undefined,
  { updates, estimates }: SubscriberView,
  { sensor }: NodeSpec,
  { alarm, grace, tolerance }: EvaluationRules,
  durationUs: number,
  onDetected: DetectionCallback,
  warmupUs = 0,
): number | undefined {
  if (events === undefined) return undefined;
  const { startUs, endUs } = events;
  if (isSubjectEvents(events) && sensor?.signal !== undefined) {
    const onHeld = (event: number, delayUs: number) => onDetected(event, delayUs, Number.NaN);
    return detectStateChanges(events, sensor, estimates, grace, onHeld, warmupUs);
  }
  if (isSubjectEvents(events)) {
    const firstArrivalUs = createArrivalFinder(updates);
    const onMatch = (event: number, delayUs: number) =>
      onDetected(event, delayUs, staleUs(events, event, firstArrivalUs(endUs[event]), durationUs));
    return detectSubjectEvents(events, sensor!, updates, grace, onMatch, warmupUs);
  }
  if (alarm === undefined) return undefined;
  const alarms = estimateAlarms(estimates, alarm, durationUs, sensor?.seams);
  return detectEvents(events, alarms.updates, { grace, tolerance, warmupUs }, (event, delayUs) => {
    const clearedUs = alarmedUntilUs(alarms.intervals, Math.max(endUs[event], startUs[event] + delayUs));
    onDetected(event, delayUs, staleUs(events, event, clearedUs, durationUs));
  });
}

/**
 * For labelled windows without an alarm rule: an event counts as heard if any sample from it arrives within the grace period after its end.
 */
export function matchAnyDelivery(
  events: EventIntervals,
  { updates }: SubscriberView,
  { grace }: EvaluationRules,
  durationUs: number,
  onDetected: DetectionCallback,
): void {
  const firstArrivalUs = createArrivalFinder(updates);
  events.startUs.forEach((startUs, event) => {
    const endUs = events.endUs[event];
    const arrivalUs = firstArrivalUs(startUs, endUs, endUs + grace);
    if (arrivalUs < Infinity)
      onDetected(event, arrivalUs - startUs, staleUs(events, event, firstArrivalUs(endUs), durationUs));
  });
}

/**
 * From an event's end until the estimate clears, the next event starts or the run ends. NaN if the event outlasts the run.
 * @param untilUs when the estimate clears
 */
function staleUs({ startUs, endUs }: EventIntervals, event: number, untilUs: number, durationUs: number): number {
  if (endUs[event] >= durationUs) return Number.NaN;
  return Math.max(0, Math.min(untilUs, startUs[event + 1] ?? durationUs, durationUs) - endUs[event]);
}

/** The end of the alarm active at `atUs`, or `atUs` if there is none. */
function alarmedUntilUs(alarms: AlarmIntervals, atUs: number): number {
  const run = lastStartedIndex(alarms.startUs.values(), atUs);
  return run < 0 ? atUs : Math.max(atUs, alarms.endUs.at(run));
}

/** Finds the first arrival, up to a deadline, of a sample taken in an interval; `Infinity` if there is none. */
type ArrivalFinder = (fromUs: number, untilUs?: number, deadlineUs?: number) => number;

function createArrivalFinder(updates: UpdateSeries): ArrivalFinder {
  // An old sample may follow a newer one, so only the running maximum ascends.
  const newestUs = new Float64Array(updates.length);
  for (let i = 0; i < updates.length; i++) newestUs[i] = Math.max(i > 0 ? newestUs[i - 1] : 0, updates.takenUs(i));
  return (fromUs, untilUs = Infinity, deadlineUs = Infinity) => {
    const first = bisectFirst(-1, updates.length, (at) => newestUs[at] >= fromUs);
    for (let i = first; i < updates.length && updates.atUs(i) <= deadlineUs; i++)
      if (updates.takenUs(i) >= fromUs && updates.takenUs(i) < untilUs) return updates.atUs(i);
    return Infinity;
  };
}
