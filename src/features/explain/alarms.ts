/** Finds the alarms of a run and when the sink detected each. */

import { matchAnyDelivery, matchEvents, subscriberView } from "../../run/evaluation/event-matching.ts";
import { findIncidents, matchIncidents, reportsIncidents } from "../../run/evaluation/incidents.ts";
import type { BuiltWorld } from "../../run/plan/built-world.ts";
import { EstimateRecord } from "../../run/recorders/estimate-record.ts";
import type { EventIntervals } from "../../run/truth/detection.ts";
import { isSubscribed } from "../../run/truth/evaluated-subscribers.ts";
import { type EvaluationInput, hasLimit, type OtherQuantity, rulesFor } from "../../run/truth/evaluation-rules.ts";
import { EventFinder, GroundTruth } from "../../run/truth/ground-truth.ts";
import { quantityViews, withEvents } from "../../run/truth/quantity-views.ts";
import { isSubjectEvents } from "../../run/truth/subject-events.ts";

/** Slot of the subscriber that is evaluated: the sink, or the first subscriber. */
export const SINK_SLOT = 0;

/** Times are simulation time, µs. */
export interface Alarm {
  readonly node: number;
  readonly beginUs: number;
  readonly endUs: number;
  /** Detection time; `Infinity` if missed. */
  readonly heardUs: number;
  /** Present if it is the alarm of one of `otherSensors`. */
  readonly quantity?: OtherQuantity;
  /** The new state, if the alarm is a change of state. */
  readonly state?: string;
  /** If it is an incident, which `node` reported first: the events of all nodes that make it up. */
  readonly reports?: readonly Alarm[];
}

const NO_EVENTS: EventIntervals = { startUs: new Float64Array(), endUs: new Float64Array() };

/** The world as each quantity with alarms sees it. The other functions here take one of these. */
export function alarmViews(built: BuiltWorld): BuiltWorld[] {
  const { world, audience, context } = built;
  return withEvents(quantityViews({ nodes: world.nodes, rules: audience.rules })).map(({ nodes, rules }) => {
    const { quantity } = rules;
    if (quantity === undefined) return built;
    const { sensorUnit: _first, ...common } = context;
    const own = { ...common, ...(quantity.unit && { sensorUnit: quantity.unit }) };
    return { ...built, world: { ...world, nodes }, audience: { ...audience, rules }, context: own };
  });
}

/** Finds the ground-truth alarms that a node must report to another, independent of the protocol. */
export function findAlarmEvents(built: BuiltWorld, node: number): EventIntervals {
  const { world, audience } = built;
  const { evaluated: judged, rules, samplePeriodUs } = audience;
  const spec = world.nodes[node];
  if (spec.sensor === undefined || !isSubscribed(judged, SINK_SLOT, node)) return NO_EVENTS;
  if (reportsIncidents(spec)) return incidentsOf(built, node);
  const truth = new GroundTruth(spec, world.durationUs, samplePeriodUs);
  const finder = new EventFinder(truth, rulesFor(rules, node).alarm);
  truth.eachStep((atUs, value) => finder.step(atUs, value));
  return finder.events() ?? NO_EVENTS;
}

function quantityField({ audience: { rules } }: BuiltWorld): Pick<Alarm, "quantity"> {
  return rules.quantity === undefined ? {} : { quantity: rules.quantity };
}

function incidentsOf(built: BuiltWorld, node: number) {
  return findIncidents(built.audience.evaluated, buildEvaluationCase(built, built.world.durationUs), SINK_SLOT, node);
}

function evaluateIncidents(built: BuiltWorld, record: EstimateRecord, node: number): Alarm[] {
  const incidents = incidentsOf(built, node);
  const input = buildEvaluationCase(built, built.world.durationUs);
  const delaysUs = new Map<number, number>();
  const detections = matchIncidents(incidents, record, input, SINK_SLOT, (i, delayUs) => delaysUs.set(i, delayUs));
  return Array.from(incidents.startUs, (beginUs, i) => ({
    node,
    beginUs,
    endUs: incidents.endUs[i],
    heardUs: beginUs + (delaysUs.get(i) ?? Infinity),
    ...quantityField(built),
    reports: incidents.reports[i].map((report) => ({
      node: report.node,
      beginUs: report.startUs,
      endUs: report.endUs,
      heardUs: detections.get(report)?.atUs ?? Infinity,
      ...quantityField(built),
    })),
  }));
}

/** For each of a node's alarms, the onsets that its explanation needs: its own, or those of all reports of its incident. */
export function findOnsets(
  built: BuiltWorld,
  node: number,
  events: EventIntervals,
): Pick<Alarm, "node" | "beginUs">[][] {
  if (!reportsIncidents(built.world.nodes[node])) return Array.from(events.startUs, (beginUs) => [{ node, beginUs }]);
  return incidentsOf(built, node).reports.map((all) =>
    all.map((report) => ({ node: report.node, beginUs: report.startUs })),
  );
}

/** Creates the observer that records the subscribers' estimates. */
export function createEstimateRecord({ world, audience }: BuiltWorld): EstimateRecord {
  return new EstimateRecord(
    world.nodes.map(({ name }) => name),
    audience.evaluated,
  );
}

/** Returns the nodes that must receive alarms. */
export function findSinkNodes({ world, audience }: BuiltWorld): ReadonlySet<number> {
  return new Set(world.nodes.flatMap((_, node) => (audience.evaluated.slotOf[node] === SINK_SLOT ? [node] : [])));
}

/**
 * Builds the evaluation input, with the same rules as for the run's results.
 * @param untilUs current simulation time
 */
export function buildEvaluationCase({ world, audience }: BuiltWorld, untilUs: number): EvaluationInput {
  return { ...audience, nodes: world.nodes, durationUs: untilUs, heartbeats: [], diedUs: new Float64Array() };
}

/** Returns a node's alarms with their detection times, as of `untilUs`. */
export function evaluateAlarms(
  built: BuiltWorld,
  record: EstimateRecord,
  node: number,
  events: EventIntervals,
  untilUs: number,
) {
  const { audience, world } = built;
  if (reportsIncidents(world.nodes[node])) return evaluateIncidents(built, record, node);
  const view = subscriberView(record, buildEvaluationCase(built, untilUs), SINK_SLOT, node);
  const rules = rulesFor(audience.rules, node);
  const heardUs = new Float64Array(events.startUs.length).fill(Number.POSITIVE_INFINITY);
  const onDetected = (event: number, delayUs: number) => {
    heardUs[event] = events.startUs[event] + delayUs;
  };
  if (audience.rules.bySubject === true || hasLimit(audience.rules, "alarm"))
    matchEvents(events, view, world.nodes[node], rules, untilUs, onDetected);
  else matchAnyDelivery(events, view, rules, untilUs, onDetected);
  const { signal, subjects } = world.nodes[node].sensor ?? {};
  return Array.from(events.startUs, (beginUs, i): Alarm => {
    const state = signal && isSubjectEvents(events) ? subjects!.nameOf(events.subjects[i]) : undefined;
    return {
      node,
      beginUs,
      endUs: events.endUs[i],
      heardUs: heardUs[i],
      ...quantityField(built),
      ...(state !== undefined && { state }),
    };
  });
}
