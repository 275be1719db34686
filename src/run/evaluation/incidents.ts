/** Groups the events that several nodes report under one name into incidents (`sensor.sharedWithin`). */
import type { SharedEpisode } from "../../../models/sensor/sensor.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { EstimateRecord } from "../recorders/estimate-record.ts";
import type { EventIntervals } from "../truth/detection.ts";
import { isSubscribed } from "../truth/evaluated-subscribers.ts";
import type { TruthInput } from "../truth/evaluation-rules.ts";
import { GroundTruth } from "../truth/ground-truth.ts";
import type { SubjectEvents } from "../truth/subject-events.ts";
import { type DetectionCallback, matchEvents, subscriberView } from "./event-matching.ts";

/** One node's event, as a part of an incident. */
export interface Report extends SharedEpisode {
  readonly node: number;
  /** Its index among the node's events. */
  readonly event: number;
  /** All reports of its incident, earliest first. */
  readonly incident: readonly Report[];
}

/** Incidents by start. Each lasts until its last report ends, so they may overlap. */
export interface Incidents extends EventIntervals {
  readonly reports: readonly (readonly Report[])[];
}

interface NodeReports {
  readonly events: SubjectEvents | undefined;
  readonly reports: Report[];
}

/** Whether the names of a node's events hold across nodes. */
export function reportsIncidents({ sensor }: Pick<NodeSpec, "sensor">): boolean {
  return sensor?.subjects?.sharedWithinUs !== undefined;
}

/** Every node and protocol of a run needs the same grouping. */
const cache = new WeakMap<TruthInput["nodes"], { durationUs: number; byNode: readonly NodeReports[] }>();

/** A node's events, and the incident of each. */
export function reportsOf(input: TruthInput, node: number): NodeReports {
  const { nodes, durationUs } = input;
  if (cache.get(nodes)?.durationUs !== durationUs) cache.set(nodes, { durationUs, byNode: groupReports(input) });
  return cache.get(nodes)!.byNode[node];
}

function groupReports({ nodes, durationUs, samplePeriodUs }: TruthInput): NodeReports[] {
  const byNode = nodes.map((spec): NodeReports => {
    const events = reportsIncidents(spec) ? new GroundTruth(spec, durationUs, samplePeriodUs).windows() : undefined;
    return { events: events as SubjectEvents | undefined, reports: [] };
  });
  const inTimeOrder = byNode
    .flatMap(({ events }, node) => Array.from(events?.startUs ?? [], (startUs, event) => ({ node, event, startUs })))
    .sort((a, b) => a.startUs - b.startUs);
  const latest = new Map<string, { id: string; incident: Report[]; openUntilUs: number }>();
  for (const { node, event, startUs } of inTimeOrder) {
    const { events, reports } = byNode[node];
    const sensor = nodes[node].sensor!;
    const endUs = events!.endUs[event];
    const subject = sensor.subjects!.nameOf(events!.subjects[event]);
    if (startUs > (latest.get(subject)?.openUntilUs ?? -1))
      latest.set(subject, { id: `${node}/${event}`, incident: [], openUntilUs: 0 });
    const open = latest.get(subject)!;
    const lastMessageUs = sensor.timeUs(sensor.countBefore(endUs) - 1);
    open.openUntilUs = Math.max(open.openUntilUs, lastMessageUs + sensor.subjects!.sharedWithinUs!);
    const report = { id: open.id, incident: open.incident, node, event, startUs, endUs };
    open.incident.push(report);
    reports.push(report);
  }
  return byNode;
}

/** The incidents that count under a node: those that it reports first, among the nodes that the subscriber in `slot` wants. */
export function findIncidents(
  evaluated: EstimateRecord["evaluated"],
  input: TruthInput,
  slot: number,
  node: number,
): Incidents {
  const isWanted = (report: Report) => isSubscribed(evaluated, slot, report.node);
  const reports = reportsOf(input, node)
    .reports.filter((report) => report.incident.find(isWanted) === report)
    .map(({ incident }) => incident.filter(isWanted));
  return {
    reports,
    startUs: Float64Array.from(reports, ([first]) => first.startUs),
    endUs: Float64Array.from(reports, (all) => all.reduce((lastUs, { endUs }) => Math.max(lastUs, endUs), 0)),
  };
}

/**
 * Calls back for each incident of which a report was detected, with the first detection and the longest clearing delay.
 * @returns when each report was detected; missed ones are absent
 */
export function matchIncidents(
  { reports, startUs }: Incidents,
  record: EstimateRecord,
  input: TruthInput,
  slot: number,
  onDetected: DetectionCallback,
): ReadonlyMap<Report, { readonly atUs: number }> {
  const detections = new Map<Report, { atUs: number; staleUs: number }>();
  for (const node of new Set(reports.flat().map((report) => report.node))) {
    const { events, reports: own } = reportsOf(input, node);
    const view = subscriberView(record, input, slot, node);
    matchEvents(events, view, input.nodes[node], input.rules, input.durationUs, (event, delayUs, staleUs) =>
      detections.set(own[event], { atUs: own[event].startUs + delayUs, staleUs }),
    );
  }
  for (const [incident, all] of reports.entries()) {
    const detected = all.flatMap((report) => detections.get(report) ?? []);
    const firstUs = detected.reduce((least, { atUs }) => Math.min(least, atUs), Infinity);
    const longestUs = detected.reduce((most, { staleUs }) => Math.max(most, staleUs), 0);
    if (detected.length > 0) onDetected(incident, firstUs - startUs[incident], longestUs);
  }
  return detections;
}
