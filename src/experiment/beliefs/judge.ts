/** Evaluates subscribers' estimates against the ground truth, by the same rules for every protocol. */

import { computed } from "../metrics/declaration.ts";
import { BELIEFS } from "../metrics/declared/beliefs.ts";
import { AlarmFates, type Noticed } from "./alarm-fates.ts";
import type { BeliefRecord } from "./belief-record.ts";
import type { Case } from "./case.ts";
import { vigilOf } from "./death-notice.ts";
import { type Events, firstMeasured } from "./detection.ts";
import { EventSearch } from "./events.ts";
import type { Judgement } from "./judgement.ts";
import { rulesFor } from "./limits.ts";
import { type Found, hearAnything, type Known, knownOf, notice } from "./noticing.ts";
import { PairWalk } from "./pair-walk.ts";
import { Tally } from "./tally.ts";
import { traceOf } from "./trace.ts";
import { Truth } from "./truth.ts";

/** A subscriber's slot with its updates and estimates of one node. */
interface Pair extends Known {
  readonly slot: number;
}

/** Evaluates every recorded subscriber's estimates of every other node. Pure. */
export function judge(record: BeliefRecord, subject: Case): Judgement {
  const tally = new Tally(subject.nodes.length, subject.rules, subject.warmupUs);
  const fates = new AlarmFates();
  for (let node = 0; node < subject.nodes.length; node++) judgeNode(record, subject, node, tally, fates);
  return {
    metrics: computed(BELIEFS, tally),
    events: tally.events,
    missedEvents: tally.missedEvents,
    falseAlarms: tally.falseAlarms,
    alarms: tally.isReadable || tally.isOnlyHeard ? fates.all() : undefined,
    trace: (nodes, maximumEvents) => traceOf(record, subject, SHOWN, nodes, maximumEvents),
  };
}

/** Slots are in node order, so this is the sink or the first subscriber. */
const SHOWN = 0;

function judgeNode(record: BeliefRecord, subject: Case, node: number, tally: Tally, fates: AlarmFates): void {
  const { nodes, durationUs, samplePeriodUs, warmupUs = 0 } = subject;
  const rules = rulesFor(subject.rules, node);
  const truth = new Truth(nodes[node], durationUs, samplePeriodUs);
  if (truth.samples === 0) return;
  const pairs = pairsOf(record, subject, node);
  const events = walkTruth(truth, pairs, rules, tally, warmupUs);
  if (events !== undefined) {
    const measured = events.startUs.length - firstMeasured(events, warmupUs);
    tally.events[node] = measured * pairs.length;
    if (pairs.length > 0) tally.trueEvents += measured;
  }
  for (const pair of pairs) {
    const { known } = pair;
    for (let i = 0; i < known.length; i++) {
      tally.hasNews = true;
      tally.hasValues ||= !Number.isNaN(known.value(i));
    }
    if (events !== undefined) judgeEvents(events, pair, subject, node, tally, fates);
  }
  awaitSigns(record, subject, node, truth.startUs, pairs, tally);
}

function judgeEvents(
  events: Events,
  pair: Pair,
  { nodes, durationUs, warmupUs, rules: all }: Case,
  node: number,
  tally: Tally,
  fates: AlarmFates,
): void {
  const rules = rulesFor(all, node);
  const noticed = pair.slot === SHOWN ? new Map<number, Noticed>() : undefined;
  // Warm-up events stay in the list, or their late detection would be a false alarm.
  const first = firstMeasured(events, warmupUs);
  const found: Found = (event, delayUs, staleUs) => {
    if (event < first) return;
    tally.found(node, delayUs, staleUs);
    noticed?.set(event - first, { delayUs, staleUs });
  };
  if (tally.isOnlyHeard) hearAnything(events, pair, rules, durationUs, found);
  else {
    const falseAlarms = notice(events, pair, nodes[node], rules, durationUs, found, warmupUs);
    if (falseAlarms === undefined) return;
    tally.raised[node] += falseAlarms;
  }
  const measured = { startUs: events.startUs.subarray(first), endUs: events.endUs.subarray(first) };
  if (noticed !== undefined) fates.add(nodes[node], measured, noticed, rules.alarm);
}

function pairsOf(record: BeliefRecord, subject: Case, node: number): Pair[] {
  const { slots, slotOf } = record.judged;
  const others = Array.from({ length: slots }, (_, slot) => slot).filter((slot) => slot !== slotOf[node]);
  return others.map((slot) => ({ slot, ...knownOf(record, subject, slot, node) }));
}

/** One pass over the ground truth, which may be costly, for all subscribers. Returns the node's events, if defined. */
function walkTruth(
  truth: Truth,
  pairs: readonly Pair[],
  rules: Case["rules"],
  tally: Tally,
  warmupUs: number,
): Events | undefined {
  const walks = pairs.map(
    ({ beliefs }) => new PairWalk(beliefs, truth.startUs, rules.tolerance, tally.deviation, warmupUs),
  );
  const search = new EventSearch(truth, rules.alarm);
  truth.eachStep((atUs, value) => {
    if (!truth.isOfSubjects && atUs >= warmupUs) tally.saw(value);
    search.step(atUs, value);
    for (const walk of walks) walk.truth(atUs, value);
  });
  for (const walk of walks) walk.end(truth.endUs);
  return search.events();
}

function awaitSigns(
  record: BeliefRecord,
  { nodes, durationUs, samplePeriodUs, signsOfLife, diedUs, outages }: Case,
  node: number,
  startUs: number,
  pairs: readonly Pair[],
  tally: Tally,
): void {
  for (const { slot, known } of pairs) {
    const member = record.judged.slotOf.indexOf(slot);
    const vigil = vigilOf(signsOfLife, samplePeriodUs, nodes[member].isGateway);
    const until = Math.min(diedUs[member], durationUs);
    const learnt = { known, statuses: record.statuses(slot, node) };
    tally.notices.add(learnt, vigil, startUs, diedUs[node], until, outages?.(node));
  }
}
