/** Which events of a node a member of the audience noticed. */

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

/** What a member learnt of a node, and what it believed of it at any time. */
export interface Known {
  readonly known: Knowledge;
  readonly beliefs: Knowledge;
}

/**
 * Called once for each event noticed.
 * @param delayUs from its begin
 * @param staleUs from its end until the member no longer believed in it; NaN: it has no end in the run
 */
export type Found = (event: number, delayUs: number, staleUs: number) => void;

/** What the member in a slot of the record knows of a node. */
export function knownOf(record: BeliefRecord, subject: Case, slot: number, node: number): Known {
  const { sensor } = subject.nodes[node];
  const known = record.knowledge(slot, node);
  const isOfSubjects = sensor !== undefined && isSymbolic(sensor);
  return { known, beliefs: isOfSubjects ? knownSubjects(known, sensor) : record.beliefs(slot, node, subject) };
}

/**
 * Events of single readings are noticed by beliefs that enter alarm, and believed in until these leave it. All others are noticed by
 * a message about them, and believed in until anything is heard that was taken after their end.
 * @returns the number of false alarms after the warm-up; `undefined` where nothing says what an alarm is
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
 * Where windows are labelled and nothing says which readings are alarms, all that can be told is whether a member heard anything of
 * them: a message with a sample from the window, whatever it says, no later than the grace after its end.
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
 * From an event's end until the member no longer believes in it, the next event begins, or the run ends, µs. NaN: the event goes
 * on at the end of the run.
 * @param untilUs until when the member believes in it
 */
function staleUs({ startUs, endUs }: Events, event: number, untilUs: number, durationUs: number): number {
  if (endUs[event] >= durationUs) return Number.NaN;
  return Math.max(0, Math.min(untilUs, startUs[event + 1] ?? durationUs, durationUs) - endUs[event]);
}

/** Until when a belief that is in alarm at an instant stays so, µs; the instant itself where it is not in alarm. */
function alarmedUntilUs(belief: AlarmRuns, atUs: number): number {
  const run = lastBegun(belief.startUs.values(), atUs);
  return run < 0 ? atUs : Math.max(atUs, belief.endUs.at(run));
}

/** When a member first heard of anything that its node took at an instant or later, µs; `Infinity`: never. */
function heardSinceUs(known: Knowledge, takenUs: number): number {
  const first = newsBefore(known, takenUs);
  return first < known.length ? known.atUs(first) : Number.POSITIVE_INFINITY;
}

/** How many of the news tell of samples that were taken before an instant. */
function newsBefore(known: Knowledge, takenUs: number): number {
  return firstWhere(-1, known.length, (at) => known.takenUs(at) >= takenUs);
}
