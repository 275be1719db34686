/** Chart data: one subscriber's estimates of selected nodes, with the ground truth. */

import { US_PER_S } from "../../../sim/base/units.ts";
import type { BeliefRecord } from "./belief-record.ts";
import type { Case } from "./case.ts";
import { type Events, firstMeasured } from "./detection.ts";
import { EventSearch } from "./events.ts";
import type { BeliefRow, BeliefTrace, CourseRow, EventRow } from "./judgement.ts";
import type { Knowledge } from "./knowledge.ts";
import { rulesFor } from "./limits.ts";
import { type Known, knownOf, notice } from "./noticing.ts";
import { Truth } from "./truth.ts";

/**
 * Builds the rows.
 * @param slot the subscriber shown
 * @param maximumEvents per node
 */
export function traceOf(
  record: BeliefRecord,
  subject: Case,
  slot: number,
  nodes: readonly number[],
  maximumEvents: number,
): BeliefTrace {
  const truth: CourseRow[] = [];
  const beliefs: BeliefRow[] = [];
  const events: EventRow[] = [];
  for (const node of nodes) {
    const isOther = slot < record.judged.slots && record.judged.slotOf[node] !== slot;
    const known = isOther ? knownOf(record, subject, slot, node) : undefined;
    // Subject numbers are not readings and are not plotted.
    const isOfSubjects = subject.rules.bySubject === true;
    const found = truthOf(subject, node, isOfSubjects ? [] : truth);
    if (known === undefined) continue;
    if (!isOfSubjects) believe(node, known.beliefs, beliefs);
    for (const row of spread(eventsOf(node, found, known, subject), maximumEvents)) events.push(row);
  }
  return { truth, beliefs, events };
}

/** Keeps at most `most` evenly spaced rows, the same for every protocol. */
function spread<Row>(rows: readonly Row[], most: number): readonly Row[] {
  const step = Math.ceil(rows.length / most);
  return step <= 1 ? rows : rows.filter((_, i) => i % step === 0);
}

/**
 * Appends a row for each change of the ground truth.
 * @returns the node's events
 */
function truthOf({ nodes, durationUs, samplePeriodUs, rules }: Case, node: number, rows: CourseRow[]) {
  const truth = new Truth(nodes[node], durationUs, samplePeriodUs);
  const search = new EventSearch(truth, rulesFor(rules, node).alarm);
  let last: number | undefined;
  truth.eachStep((atUs, value) => {
    if (!Object.is(value, last)) rows.push({ node, atS: atUs / US_PER_S, value });
    last = value;
    search.step(atUs, value);
  });
  return search.events();
}

/** Appends a row for each change of the estimate. */
function believe(node: number, known: Knowledge, rows: BeliefRow[]): void {
  let last: number | undefined;
  for (let i = 0; i < known.length; i++) {
    const value = known.value(i);
    if (!Object.is(value, last)) {
      rows.push({ node, atS: known.atUs(i) / US_PER_S, value, takenS: known.takenUs(i) / US_PER_S });
    }
    last = value;
  }
}

function eventsOf(
  node: number,
  events: Events | undefined,
  known: Known,
  { nodes, rules, durationUs, warmupUs }: Case,
): EventRow[] {
  const delayUs = new Map<number, number>();
  const found = (event: number, delay: number) => void delayUs.set(event, delay);
  const isJudged = notice(events, known, nodes[node], rulesFor(rules, node), durationUs, found) !== undefined;
  if (events === undefined || !isJudged) return [];
  return Array.from(events.startUs, (startUs, event) => ({
    node,
    startS: startUs / US_PER_S,
    endS: events.endUs[event] / US_PER_S,
    isDetected: delayUs.has(event),
    delayS: (delayUs.get(event) ?? Number.NaN) / US_PER_S,
  })).slice(firstMeasured(events, warmupUs));
}
