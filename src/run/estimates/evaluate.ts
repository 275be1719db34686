/** Evaluates subscribers' estimates against the ground truth, by the same rules for every protocol. */

import { ESTIMATION_METRICS } from "../metrics/declared/estimation-metrics.ts";
import { computeMetricGroup } from "../metrics/metric-types.ts";
import { type AlarmDetection, AlarmOutcomeCollector } from "./alarm-outcomes.ts";
import { type EventIntervals, firstAfterWarmup } from "./detection.ts";
import { ErrorIntegrator } from "./estimate-error.ts";
import type { EstimateRecord } from "./estimate-record.ts";
import { buildEstimateTrace } from "./estimate-trace.ts";
import type { Evaluation } from "./evaluation-result.ts";
import type { EvaluationInput } from "./evaluation-rules.ts";
import { rulesFor } from "./evaluation-rules.ts";
import { EvaluationTotals } from "./evaluation-totals.ts";
import {
  type DetectionCallback,
  matchAnyDelivery,
  matchEvents,
  type SubscriberView,
  subscriberView,
} from "./event-matching.ts";
import { heartbeatGuarantee } from "./failure-detection.ts";
import { EventFinder, GroundTruth } from "./ground-truth.ts";

/** A subscriber's slot with its updates and estimates of one node. */
interface Pair extends SubscriberView {
  readonly slot: number;
}

/** Evaluates every recorded subscriber's estimates of every other node. Pure. */
export function evaluateEstimates(record: EstimateRecord, input: EvaluationInput): Evaluation {
  const totals = new EvaluationTotals(input.nodes.length, input.rules, input.warmupUs);
  const outcomes = new AlarmOutcomeCollector();
  for (let node = 0; node < input.nodes.length; node++) evaluateNode(record, input, node, totals, outcomes);
  return {
    metrics: computeMetricGroup(ESTIMATION_METRICS, totals),
    events: totals.events,
    missedEvents: totals.missedEvents,
    falseAlarms: totals.falseAlarms,
    alarms: totals.isReadable || totals.isDeliveryOnly ? outcomes.all() : undefined,
    trace: (nodes, maximumEvents) => buildEstimateTrace(record, input, SHOWN_SLOT, nodes, maximumEvents),
  };
}

/** Slots are in node order, so this is the sink or the first subscriber. */
export const SHOWN_SLOT = 0;

function evaluateNode(
  record: EstimateRecord,
  input: EvaluationInput,
  node: number,
  totals: EvaluationTotals,
  outcomes: AlarmOutcomeCollector,
): void {
  const { nodes, durationUs, samplePeriodUs, warmupUs = 0, signsOfLife, diedUs, outages } = input;
  const rules = rulesFor(input.rules, node);
  const truth = new GroundTruth(nodes[node], durationUs, samplePeriodUs);
  if (truth.samples === 0) return;
  const { slots, slotOf } = record.evaluated;
  const others = Array.from({ length: slots }, (_, slot) => slot).filter((slot) => slot !== slotOf[node]);
  const pairs = others.map((slot): Pair => ({ slot, ...subscriberView(record, input, slot, node) }));
  const events = scanTruth(truth, pairs, rules, totals, warmupUs);
  if (events !== undefined) {
    const measured = events.startUs.length - firstAfterWarmup(events, warmupUs);
    totals.events[node] = measured * pairs.length;
    if (pairs.length > 0) totals.trueEvents += measured;
  }
  for (const pair of pairs) {
    const { slot, updates } = pair;
    for (let i = 0; i < updates.length; i++) {
      totals.hasUpdates = true;
      totals.hasValues ||= !Number.isNaN(updates.value(i));
    }
    if (events !== undefined) evaluateEvents(events, pair, input, node, totals, outcomes);
    const subscriber = slotOf.indexOf(slot);
    const heartbeat = heartbeatGuarantee(signsOfLife, samplePeriodUs, nodes[subscriber].isGateway);
    const untilUs = Math.min(diedUs[subscriber], durationUs);
    const statuses = record.statuses(slot, node);
    totals.failures.add(updates, statuses, heartbeat, truth.startUs, diedUs[node], untilUs, outages?.(node));
  }
}

function evaluateEvents(
  events: EventIntervals,
  pair: Pair,
  { nodes, durationUs, warmupUs, rules: allRules }: EvaluationInput,
  node: number,
  totals: EvaluationTotals,
  outcomes: AlarmOutcomeCollector,
): void {
  const rules = rulesFor(allRules, node);
  const detections = pair.slot === SHOWN_SLOT ? new Map<number, AlarmDetection>() : undefined;
  // Warm-up events stay in the list, or their late detection would be a false alarm.
  const first = firstAfterWarmup(events, warmupUs);
  const onDetected: DetectionCallback = (event, delayUs, staleUs) => {
    if (event < first) return;
    totals.recordDetection(node, delayUs, staleUs);
    detections?.set(event - first, { delayUs, staleUs });
  };
  if (totals.isDeliveryOnly) matchAnyDelivery(events, pair, rules, durationUs, onDetected);
  else {
    const falseAlarms = matchEvents(events, pair, nodes[node], rules, durationUs, onDetected, warmupUs);
    if (falseAlarms === undefined) return;
    totals.falseAlarmCounts[node] += falseAlarms;
  }
  const measured = { startUs: events.startUs.subarray(first), endUs: events.endUs.subarray(first) };
  if (detections !== undefined) outcomes.add(nodes[node], measured, detections, rules.alarm);
}

/** One pass over the ground truth, which may be costly, for all subscribers. Returns the node's events, if defined. */
function scanTruth(
  truth: GroundTruth,
  pairs: readonly Pair[],
  rules: EvaluationInput["rules"],
  totals: EvaluationTotals,
  warmupUs: number,
): EventIntervals | undefined {
  const integrators = pairs.map(
    ({ estimates }) => new ErrorIntegrator(estimates, truth.startUs, rules.tolerance, totals.errors, warmupUs),
  );
  const finder = new EventFinder(truth, rules.alarm);
  truth.eachStep((atUs, value) => {
    if (!truth.isOfSubjects && atUs >= warmupUs) totals.observeTruth(value);
    finder.step(atUs, value);
    for (const integrator of integrators) integrator.setTruth(atUs, value);
  });
  for (const integrator of integrators) integrator.end(truth.endUs);
  return finder.events();
}
