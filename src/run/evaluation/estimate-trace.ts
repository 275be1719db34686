/** Chart data: one subscriber's estimates of selected nodes, with the ground truth. */

import { US_PER_S } from "../../../models/base/units.ts";
import type { EstimateRecord } from "../recorders/estimate-record.ts";
import { type EventIntervals, firstAfterWarmup, type UpdateSeries } from "../truth/detection.ts";
import { isSubscribed } from "../truth/evaluated-subscribers.ts";
import { hasLimit, rulesFor, type TruthInput } from "../truth/evaluation-rules.ts";
import { EventFinder, GroundTruth } from "../truth/ground-truth.ts";
import { quantityViews, withEvents } from "../truth/quantity-views.ts";
import type { EstimateRow, EstimateTrace, Evaluation, EventRow, StepRow } from "./evaluation-result.ts";
import { matchAnyDelivery, matchEvents, type SubscriberView, subscriberView } from "./event-matching.ts";
import { findIncidents, matchIncidents, reportsIncidents } from "./incidents.ts";

/**
 * Returns {@link Evaluation.trace}. A quantity whose events are not counted shows none.
 * @param slot the subscriber shown
 */
export function createTracer(record: EstimateRecord, input: TruthInput, slot: number): Evaluation["trace"] {
  const views = quantityViews(input);
  const counted = withEvents(views);
  return (nodes, maximumEvents, quantity = 0) => {
    const trace = buildEstimateTrace(record, views[quantity], slot, nodes, maximumEvents);
    return counted.includes(views[quantity]) ? trace : { ...trace, events: [] };
  };
}

function buildEstimateTrace(
  record: EstimateRecord,
  input: TruthInput,
  slot: number,
  nodes: readonly number[],
  maximumEvents: number,
): EstimateTrace {
  const truth: StepRow[] = [];
  const beliefs: EstimateRow[] = [];
  const events: EventRow[] = [];
  for (const node of nodes) {
    if (input.nodes[node].sensor?.traffic !== undefined) continue;
    const view = isSubscribed(record.evaluated, slot, node) ? subscriberView(record, input, slot, node) : undefined;
    // Subject numbers are not readings and are not plotted.
    const isOfSubjects = input.rules.bySubject === true;
    const nodeEvents = appendTruth(input, node, isOfSubjects ? [] : truth);
    if (view === undefined) continue;
    if (!isOfSubjects) appendEstimates(node, view.estimates, beliefs);
    const rows = reportsIncidents(input.nodes[node])
      ? incidentRows(record, input, slot, node)
      : eventRows(node, nodeEvents, view, input);
    for (const row of thinEvenly(rows, maximumEvents)) events.push(row);
  }
  return { truth, beliefs, events };
}

/** Keeps at most `maxRows` evenly spaced rows, the same for every protocol. */
function thinEvenly<Row>(rows: readonly Row[], maxRows: number): readonly Row[] {
  const step = Math.ceil(rows.length / maxRows);
  return step <= 1 ? rows : rows.filter((_, i) => i % step === 0);
}

/**
 * Appends a row for each change of the ground truth.
 * @returns the node's events
 */
function appendTruth({ nodes, durationUs, samplePeriodUs, rules }: TruthInput, node: number, rows: StepRow[]) {
  const truth = new GroundTruth(nodes[node], durationUs, samplePeriodUs);
  const finder = new EventFinder(truth, rulesFor(rules, node).alarm);
  let last: number | undefined;
  truth.eachStep((atUs, value) => {
    if (!Object.is(value, last)) rows.push({ node, atS: atUs / US_PER_S, value });
    last = value;
    finder.step(atUs, value);
  });
  if (truth.samples > 0 && truth.endUs < durationUs)
    rows.push({ node, atS: truth.endUs / US_PER_S, value: Number.NaN });
  return finder.events();
}

/** Appends a row for each change of the estimate. */
function appendEstimates(node: number, updates: UpdateSeries, rows: EstimateRow[]): void {
  let last: number | undefined;
  for (let i = 0; i < updates.length; i++) {
    const value = updates.value(i);
    if (!Object.is(value, last)) {
      rows.push({ node, atS: updates.atUs(i) / US_PER_S, value, takenS: updates.takenUs(i) / US_PER_S });
    }
    last = value;
  }
}

function eventRows(
  node: number,
  events: EventIntervals | undefined,
  view: SubscriberView,
  { nodes, rules, durationUs, warmupUs }: TruthInput,
): EventRow[] {
  if (events === undefined) return [];
  const delayUs = new Map<number, number>();
  const onDetected = (event: number, delay: number) => void delayUs.set(event, delay);
  const own = rulesFor(rules, node);
  // As in the metrics: without any alarm rule, a labelled event is detected by any of its readings.
  if (rules.bySubject !== true && !hasLimit(rules, "alarm"))
    matchAnyDelivery(events, view, own, durationUs, onDetected);
  else if (matchEvents(events, view, nodes[node], own, durationUs, onDetected) === undefined) return [];
  return toRows(node, events, delayUs, warmupUs);
}

function incidentRows(record: EstimateRecord, input: TruthInput, slot: number, node: number): EventRow[] {
  const incidents = findIncidents(record.evaluated, input, slot, node);
  const delayUs = new Map<number, number>();
  matchIncidents(incidents, record, input, slot, (incident, delay) => delayUs.set(incident, delay));
  return toRows(node, incidents, delayUs, input.warmupUs);
}

function toRows(
  node: number,
  events: EventIntervals,
  delayUs: ReadonlyMap<number, number>,
  warmupUs?: number,
): EventRow[] {
  return Array.from(events.startUs, (startUs, event) => ({
    node,
    startS: startUs / US_PER_S,
    endS: events.endUs[event] / US_PER_S,
    isDetected: delayUs.has(event),
    delayS: (delayUs.get(event) ?? Number.NaN) / US_PER_S,
  })).slice(firstAfterWarmup(events, warmupUs));
}
