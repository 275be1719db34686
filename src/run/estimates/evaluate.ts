/** Evaluates subscribers' estimates against the ground truth, by the same rules for every protocol. */

import { ESTIMATION_METRICS } from "../metrics/declared/estimation-metrics.ts";
import { computeMetricGroup } from "../metrics/metric-declaration.ts";
import { type AlarmDetection, AlarmOutcomeCollector } from "./alarm-outcomes.ts";
import { type EventIntervals, firstAfterWarmup } from "./detection.ts";
import { ErrorIntegrator } from "./estimate-error.ts";
import type { EstimateRecord } from "./estimate-record.ts";
import { buildEstimateTrace } from "./estimate-trace.ts";
import type { EvaluationInput } from "./evaluation-input.ts";
import type { Evaluation } from "./evaluation-result.ts";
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
export function evaluateEstimates(record: EstimateRecord, subject: EvaluationInput): Evaluation {
  const tally = new EvaluationTotals(subject.nodes.length, subject.rules, subject.warmupUs);
  const fates = new AlarmOutcomeCollector();
  for (let node = 0; node < subject.nodes.length; node++) evaluateNode(record, subject, node, tally, fates);
  return {
    metrics: computeMetricGroup(ESTIMATION_METRICS, tally),
    events: tally.events,
    missedEvents: tally.missedEvents,
    falseAlarms: tally.falseAlarms,
    alarms: tally.isReadable || tally.isOnlyHeard ? fates.all() : undefined,
    trace: (nodes, maximumEvents) => buildEstimateTrace(record, subject, SHOWN_SLOT, nodes, maximumEvents),
  };
}

/** Slots are in node order, so this is the sink or the first subscriber. */
const SHOWN_SLOT = 0;

function evaluateNode(
  record: EstimateRecord,
  subject: EvaluationInput,
  node: number,
  tally: EvaluationTotals,
  fates: AlarmOutcomeCollector,
): void {
  const { nodes, durationUs, samplePeriodUs, warmupUs = 0 } = subject;
  const rules = rulesFor(subject.rules, node);
  const truth = new GroundTruth(nodes[node], durationUs, samplePeriodUs);
  if (truth.samples === 0) return;
  const pairs = subscriberPairs(record, subject, node);
  const events = walkTruth(truth, pairs, rules, tally, warmupUs);
  if (events !== undefined) {
    const measured = events.startUs.length - firstAfterWarmup(events, warmupUs);
    tally.events[node] = measured * pairs.length;
    if (pairs.length > 0) tally.trueEvents += measured;
  }
  for (const pair of pairs) {
    const { known } = pair;
    for (let i = 0; i < known.length; i++) {
      tally.hasNews = true;
      tally.hasValues ||= !Number.isNaN(known.value(i));
    }
    if (events !== undefined) evaluateEvents(events, pair, subject, node, tally, fates);
  }
  evaluateFailureDetection(record, subject, node, truth.startUs, pairs, tally);
}

function evaluateEvents(
  events: EventIntervals,
  pair: Pair,
  { nodes, durationUs, warmupUs, rules: all }: EvaluationInput,
  node: number,
  tally: EvaluationTotals,
  fates: AlarmOutcomeCollector,
): void {
  const rules = rulesFor(all, node);
  const noticed = pair.slot === SHOWN_SLOT ? new Map<number, AlarmDetection>() : undefined;
  // Warm-up events stay in the list, or their late detection would be a false alarm.
  const first = firstAfterWarmup(events, warmupUs);
  const found: DetectionCallback = (event, delayUs, staleUs) => {
    if (event < first) return;
    tally.recordDetection(node, delayUs, staleUs);
    noticed?.set(event - first, { delayUs, staleUs });
  };
  if (tally.isOnlyHeard) matchAnyDelivery(events, pair, rules, durationUs, found);
  else {
    const falseAlarms = matchEvents(events, pair, nodes[node], rules, durationUs, found, warmupUs);
    if (falseAlarms === undefined) return;
    tally.raised[node] += falseAlarms;
  }
  const measured = { startUs: events.startUs.subarray(first), endUs: events.endUs.subarray(first) };
  if (noticed !== undefined) fates.add(nodes[node], measured, noticed, rules.alarm);
}

function subscriberPairs(record: EstimateRecord, subject: EvaluationInput, node: number): Pair[] {
  const { slots, slotOf } = record.judged;
  const others = Array.from({ length: slots }, (_, slot) => slot).filter((slot) => slot !== slotOf[node]);
  return others.map((slot) => ({ slot, ...subscriberView(record, subject, slot, node) }));
}

/** One pass over the ground truth, which may be costly, for all subscribers. Returns the node's events, if defined. */
function walkTruth(
  truth: GroundTruth,
  pairs: readonly Pair[],
  rules: EvaluationInput["rules"],
  tally: EvaluationTotals,
  warmupUs: number,
): EventIntervals | undefined {
  const walks = pairs.map(
    ({ beliefs }) => new ErrorIntegrator(beliefs, truth.startUs, rules.tolerance, tally.deviation, warmupUs),
  );
  const search = new EventFinder(truth, rules.alarm);
  truth.eachStep((atUs, value) => {
    if (!truth.isOfSubjects && atUs >= warmupUs) tally.observeTruth(value);
    search.step(atUs, value);
    for (const walk of walks) walk.truth(atUs, value);
  });
  for (const walk of walks) walk.end(truth.endUs);
  return search.events();
}

function evaluateFailureDetection(
  record: EstimateRecord,
  { nodes, durationUs, samplePeriodUs, signsOfLife, diedUs, outages }: EvaluationInput,
  node: number,
  startUs: number,
  pairs: readonly Pair[],
  tally: EvaluationTotals,
): void {
  for (const { slot, known } of pairs) {
    const member = record.judged.slotOf.indexOf(slot);
    const vigil = heartbeatGuarantee(signsOfLife, samplePeriodUs, nodes[member].isGateway);
    const until = Math.min(diedUs[member], durationUs);
    const learnt = { known, statuses: record.statuses(slot, node) };
    tally.notices.add(learnt, vigil, startUs, diedUs[node], until, outages?.(node));
  }
}
