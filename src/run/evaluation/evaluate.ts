/** Evaluates subscribers' estimates against the ground truth, by the same rules for every protocol. */

import { sharedSymbols } from "../../../models/base/symbolic-samples.ts";
import type { EstimateRecord } from "../recorders/estimate-record.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import { bisectFirst } from "../statistics/bisect.ts";
import { type EventIntervals, firstAfterWarmup } from "../truth/detection.ts";
import { subscribedSlots } from "../truth/evaluated-subscribers.ts";
import { type EvaluationInput, rulesFor } from "../truth/evaluation-rules.ts";
import { EventFinder, GroundTruth, type TruthStep } from "../truth/ground-truth.ts";
import { type AlarmDetection, AlarmOutcomeCollector } from "./alarm-outcomes.ts";
import { countMissedAllClears, listAllClears } from "./all-clears.ts";
import { EncoderPairAccuracy } from "./encoder-pairs.ts";
import { assessFirstEstimates, errorInHalf } from "./error-settling.ts";
import { ErrorIntegrator, type ErrorTotals } from "./estimate-error.ts";
import { createTracer } from "./estimate-trace.ts";
import type { Evaluation } from "./evaluation-result.ts";
import { EvaluationTotals } from "./evaluation-totals.ts";
import {
  type DetectionCallback,
  matchAnyDelivery,
  matchEvents,
  type SubscriberView,
  subscriberView,
} from "./event-matching.ts";
import { heartbeatGuarantee, promisedHeartbeats } from "./failure-detection.ts";
import { findIncidents, matchIncidents, reportsIncidents } from "./incidents.ts";
import { sharesEvents } from "./sampled-episodes.ts";
import { SharedEvents } from "./shared-events.ts";
import { findSlowerAlarm, samplingWaitUs } from "./slowest-alarm.ts";
import { addTrafficAges } from "./traffic-age.ts";

/**
 * Evaluates every recorded subscriber's estimates of the nodes that it subscribes to. Pure.
 * @param traffic the messages of a run that has generated traffic instead of sensors
 */
export function evaluateEstimates(record: EstimateRecord, input: EvaluationInput, traffic?: RunRecord): Evaluation {
  const totals = new EvaluationTotals(input.nodes.length, input.rules, input.warmupUs, sharedSymbols(input.nodes));
  for (const errors of [totals.errors, totals.readingErrors])
    errors.midpointUs = ((input.warmupUs ?? 0) + input.durationUs) / 2;
  totals.evaluatedShare = record.evaluated.slots / record.evaluated.members;
  totals.byEncoders = input.encoderOfNode && new EncoderPairAccuracy(input.encoderOfNode);
  const outcomes = new AlarmOutcomeCollector();
  const shared = new SharedEvents(input);
  const { slotOf, slots } = record.evaluated;
  const nodeOfSlot = new Int32Array(slots);
  for (let node = slotOf.length - 1; node >= 0; node--) if (slotOf[node] >= 0) nodeOfSlot[slotOf[node]] = node;
  for (let node = 0; node < input.nodes.length; node++)
    evaluateNode(record, input, node, nodeOfSlot, totals, outcomes, shared);
  shared.addTo(totals);
  // Without a test, only a lost alarm proves anything.
  if (input.rules.isUntested && totals.slowestAlarm?.delayS !== undefined) totals.slowestAlarm = undefined;
  if (traffic !== undefined) addTrafficAges(totals.errors.aoiUs, traffic, input);
  return {
    totals,
    slowestAlarm: totals.slowestAlarm,
    allClears: totals.allClears,
    stateScores: totals.isCompared ? totals.errors.states?.scores() : undefined,
    halfErrors: [errorInHalf(totals, 0), errorInHalf(totals, 1)],
    firstEstimates: assessFirstEstimates(totals, input, record.lastAfterMiss),
    events: totals.events,
    missedEvents: totals.missedEvents,
    falseAlarms: totals.falseAlarms,
    alarms: totals.isReadable || totals.isDeliveryOnly ? outcomes.all() : undefined,
    trace: createTracer(record, input, SHOWN_SLOT),
  };
}

/** Slots are in node order, so this is the sink or the first subscriber. */
export const SHOWN_SLOT = 0;

function evaluateNode(
  record: EstimateRecord,
  input: EvaluationInput,
  node: number,
  nodeOfSlot: Int32Array,
  totals: EvaluationTotals,
  outcomes: AlarmOutcomeCollector,
  shared: SharedEvents,
): void {
  const { nodes, durationUs, samplePeriodUs, warmupUs = 0, diedUs, outages } = input;
  const heartbeats = promisedHeartbeats(input.heartbeats, nodes[node].sensor);
  const rules = rulesFor(input.rules, node);
  const truth = new GroundTruth(nodes[node], durationUs, samplePeriodUs);
  if (truth.samples === 0) return;
  const pairs = subscribedSlots(record.evaluated, node).map((slot) => ({
    slot,
    ...subscriberView(record, input, slot, node),
  }));
  // One pass over the ground truth, which may be costly, serves all subscribers.
  const integrators = pairs.map(
    ({ estimates }) =>
      new ErrorIntegrator(
        estimates,
        truth.startUs,
        rules.tolerance,
        totals.errors,
        warmupUs,
        truth.isOfSubjects ? undefined : truth.seams,
      ),
  );
  const finder = new EventFinder(truth, rules.alarm);
  const onStep: TruthStep = (atUs, value) => {
    if (!truth.isOfSubjects && atUs >= warmupUs) totals.errors.readings?.observeTruth(value, truth.eventLimits);
    finder.step(atUs, value);
    for (const integrator of integrators) integrator.setTruth(atUs, value);
  };
  const { states } = totals.errors;
  if (states === undefined) truth.eachStep(onStep);
  else
    truth.eachState(onStep, (group) => {
      states.group = group;
    });
  for (const integrator of integrators) integrator.end(truth.endUs);
  for (const [i, { slot }] of pairs.entries()) totals.byEncoders?.add(node, nodeOfSlot[slot], integrators[i]);
  if (totals.readingErrors !== totals.errors) integrateQuantities(truth, pairs, totals.readingErrors, warmupUs);
  for (const { slot, updates } of pairs) {
    for (let i = 0; i < updates.length; i++) {
      totals.hasUpdates = true;
      totals.hasValues ||= !Number.isNaN(updates.value(i));
    }
    const subscriber = nodeOfSlot[slot];
    const heartbeat = heartbeatGuarantee(heartbeats, samplePeriodUs, nodes[subscriber].isGateway, nodes[node].sensor);
    const untilUs = Math.min(diedUs[subscriber], durationUs);
    const statuses = record.statuses(slot, node);
    totals.failures.add(updates, statuses, heartbeat, truth.startUs, diedUs[node], untilUs, outages?.(node));
  }

  const allClears = listAllClears(nodes[node], truth.endUs).filter(
    ({ startUs, endUs }) =>
      startUs >= warmupUs && (endUs + rules.grace < durationUs || startUs <= durationUs - (input.settlingUs ?? 0)),
  );
  for (const { updates } of pairs) {
    totals.allClears.due += allClears.length;
    totals.allClears.missed += countMissedAllClears(allClears, updates, rules.grace);
  }

  const events = finder.events();
  if (events === undefined) return;
  // A labelled event need not begin with its alarm.
  const alarms = finder.alarms() ?? events;
  // A change of state is no alarm.
  const hasAlarms = rules.alarm !== undefined || (rules.bySubject && nodes[node].sensor!.signal === undefined);
  for (const pair of hasAlarms && alarms.startUs.length > 0 ? pairs : []) {
    const subscriber = nodeOfSlot[pair.slot];
    // Any gateway stands for the sink.
    if (!nodes[subscriber].isGateway && diedUs[subscriber] < durationUs) continue;
    totals.slowestAlarm = findSlowerAlarm(totals.slowestAlarm, { node, alarms, view: pair }, record, input);
  }
  /** Returns false if the node has no alarm rule where others have one. */
  const match = (pair: SubscriberView, onDetected: DetectionCallback): boolean => {
    if (totals.isDeliveryOnly) {
      matchAnyDelivery(events, pair, rules, durationUs, onDetected);
      return true;
    }
    const falseAlarms = matchEvents(events, pair, nodes[node], rules, durationUs, onDetected, warmupUs);
    totals.falseAlarmCounts[node] += falseAlarms ?? 0;
    return falseAlarms !== undefined;
  };
  if (sharesEvents(nodes[node])) {
    totals.events[node] = 0;
    for (const pair of pairs) {
      const detections = new Map<number, AlarmDetection>();
      if (match(pair, (event, delayUs, staleUs) => detections.set(event, { delayUs, staleUs })))
        shared.add(node, pair.slot, events, detections);
    }
    if (reportsIncidents(nodes[node])) collectIncidents(record, input, node, outcomes);
    return;
  }
  // Warm-up events stay in the list, or their late detection would be a false alarm.
  const first = firstAfterWarmup(events, warmupUs);
  const measured = { startUs: events.startUs.subarray(first), endUs: events.endUs.subarray(first) };
  totals.events[node] = measured.startUs.length * pairs.length;
  if (pairs.length > 0) totals.trueEvents += measured.startUs.length;
  const settled = countSettledEvents(measured, input, node);
  totals.settledEvents += settled * pairs.length;
  // As in `missedEvents`, a node without an alarm rule misses nothing where others have one.
  if (totals.isDeliveryOnly || rules.bySubject || rules.alarm) totals.settledMisses += settled * pairs.length;
  for (const pair of pairs) {
    const detections = pair.slot === SHOWN_SLOT ? new Map<number, AlarmDetection>() : undefined;
    const onDetected: DetectionCallback = (event, delayUs, clearingUs) => {
      if (event < first) return;
      const endUs = events.endUs[event];
      const staleUs = truth.isInterrupted(endUs, endUs + clearingUs) ? Number.NaN : clearingUs;
      totals.recordDetection(node, delayUs, staleUs);
      if (event - first < settled) totals.settledMisses--;
      // As the alarm delay does. A labelled event begins before its first sample already.
      const waitUs =
        events === alarms && rules.alarm
          ? samplingWaitUs(nodes[node].sensor!, events.startUs[event], samplePeriodUs)
          : 0;
      detections?.set(event - first, { delayUs: waitUs + delayUs, staleUs });
    };
    if (match(pair, onDetected) && detections !== undefined)
      outcomes.add(nodes[node], measured, detections, rules.alarm);
  }
}

/** Lists the outcomes of the incidents that a node reports first, after the warm-up. */
function collectIncidents(
  record: EstimateRecord,
  input: EvaluationInput,
  node: number,
  outcomes: AlarmOutcomeCollector,
): void {
  const incidents = findIncidents(record.evaluated, input, SHOWN_SLOT, node);
  const first = firstAfterWarmup(incidents, input.warmupUs);
  const detections = new Map<number, AlarmDetection>();
  matchIncidents(incidents, record, input, SHOWN_SLOT, (incident, delayUs, staleUs) =>
    detections.set(incident - first, { delayUs, staleUs }),
  );
  const measured = { startUs: incidents.startUs.subarray(first), endUs: incidents.endUs.subarray(first) };
  outcomes.add(input.nodes[node], measured, detections, undefined);
}

/** Integrates the error of a node's several quantities, which travel packed into one value. */
function integrateQuantities(
  truth: GroundTruth,
  pairs: readonly SubscriberView[],
  errors: ErrorTotals,
  warmupUs: number,
): void {
  const integrators = pairs.map(
    ({ updates }) => new ErrorIntegrator(updates, truth.startUs, undefined, errors, warmupUs, truth.seams),
  );
  truth.eachStep((atUs, value) => {
    if (atUs >= warmupUs) errors.readings!.observeTruth(value, truth.eventLimits);
    for (const integrator of integrators) integrator.setTruth(atUs, value);
  }, false);
  for (const integrator of integrators) integrator.end(truth.endUs);
}

/** The number of leading events whose outcome is known: their time for detection is over, or their first sample had time to arrive. */
function countSettledEvents({ startUs, endUs }: EventIntervals, input: EvaluationInput, node: number): number {
  const { durationUs, settlingUs = 0, rules } = input;
  const sensor = input.nodes[node].sensor!;
  const isYoung = (event: number) => sensor.timeUs(sensor.countBefore(startUs[event])) > durationUs - settlingUs;
  return bisectFirst(-1, startUs.length, (event) => endUs[event] + rules.grace >= durationUs && isYoung(event));
}
