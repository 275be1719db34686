/** Determines which of a node's events a subscriber detected, how late, and how long its estimate stayed stale. */

import { isSymbolic } from "../../../sim/base/symbols.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { firstWhere } from "../statistics/bisect.ts";
import type { AlarmRuns } from "./alarm.ts";
import { alarmsOf } from "./belief-alarms.ts";
import type { BeliefRecord } from "./belief-record.ts";
import type { AudienceRules, Case } from "./case.ts";
import { detect, type Events, lastBegun } from "./detection.ts";
import type { Knowledge } from "./knowledge.ts";
import { hear, isOfSubjects, knownSubjects } from "./subject-events.ts";

/** A subscriber's updates from a node, and the resulting estimate over time. */
export interface Known {
  readonly known: Knowledge;
  readonly beliefs: Knowledge;
}

/**
 * Called once per detected event.
 * @param delayUs from the event's start
 * @param staleUs from its end until the estimate cleared; NaN if it outlasts the run
 */
export type Found = (event: number, delayUs: number, staleUs: number) => void;

/** The view that the subscriber in a slot has of a node. */
export function knownOf(record: BeliefRecord, subject: Case, slot: number, node: number): Known {
  const { sensor } = subject.nodes[node];
  const known = record.knowledge(slot, node);
  const isOfSubjects = sensor !== undefined && isSymbolic(sensor);
  return { known, beliefs: isOfSubjects ? knownSubjects(known, sensor) : record.beliefs(slot, node, subject) };
}

/**
 * An event of single readings is detected when the estimate enters alarm, and cleared when it leaves. Other events are detected by a
 * message about them, and cleared by any later sample.
 * @returns the number of false alarms after the warm-up; `undefined` without an alarm rule
 */
export function notice(
  events: Events | undefined,
  { known, beliefs }: Known,
  { sensor }: NodeSpec,
  { alarm, grace, tolerance }: AudienceRules,
  durationUs: number,
  found: Found,
  warmupUs = 0,
): number | undefined {
  if (events === undefined) return undefined;
  const { startUs, endUs } = events;
  if (isOfSubjects(events)) {
    const heard = (event: number, delayUs: number) =>
      found(event, delayUs, staleUs(events, event, heardSinceUs(known, endUs[event]), durationUs));
    return hear(events, sensor!, known, grace, heard, warmupUs);
  }
  if (alarm === undefined) return undefined;
  const belief = alarmsOf(beliefs, alarm, durationUs);
  return detect(events, belief.news, { grace, tolerance, warmupUs }, (event, delayUs) => {
    const believedUs = alarmedUntilUs(belief.runs, Math.max(endUs[event], startUs[event] + delayUs));
    found(event, delayUs, staleUs(events, event, believedUs, durationUs));
  });
}

/**
 * For labelled windows without an alarm rule: an event counts as heard if any sample from it arrives within the grace period after its end.
 */
export function hearAnything(
  events: Events,
  { known }: Known,
  { grace }: AudienceRules,
  durationUs: number,
  found: Found,
): void {
  events.startUs.forEach((startUs, event) => {
    const endUs = events.endUs[event];
    const first = newsBefore(known, startUs);
    if (first === newsBefore(known, endUs) || known.atUs(first) > endUs + grace) return;
    found(event, known.atUs(first) - startUs, staleUs(events, event, heardSinceUs(known, endUs), durationUs));
  });
}

/**
 * From an event's end until the estimate clears, the next event starts or the run ends. NaN if the event outlasts the run.
 * @param untilUs when the estimate clears
 */
function staleUs({ startUs, endUs }: Events, event: number, untilUs: number, durationUs: number): number {
  if (endUs[event] >= durationUs) return Number.NaN;
  return Math.max(0, Math.min(untilUs, startUs[event + 1] ?? durationUs, durationUs) - endUs[event]);
}

/** The end of the alarm active at `atUs`, or `atUs` if there is none. */
function alarmedUntilUs(belief: AlarmRuns, atUs: number): number {
  const run = lastBegun(belief.startUs.values(), atUs);
  return run < 0 ? atUs : Math.max(atUs, belief.endUs.at(run));
}

/** First arrival of a sample taken at or after `takenUs`; `Infinity` if none. */
function heardSinceUs(known: Knowledge, takenUs: number): number {
  const first = newsBefore(known, takenUs);
  return first < known.length ? known.atUs(first) : Number.POSITIVE_INFINITY;
}

/** The number of updates whose samples were taken before `takenUs`. */
function newsBefore(known: Knowledge, takenUs: number): number {
  return firstWhere(-1, known.length, (at) => known.takenUs(at) >= takenUs);
}
