/** Explains why an alarm was missed or how it was detected, using only the causes in a trace. */

import type { World } from "../../../sim/world.ts";
import type { AlarmRule } from "../beliefs/alarm.ts";
import { boundsOf } from "../beliefs/alarm.ts";
import type { Knowledge } from "../beliefs/knowledge.ts";
import { rulesFor } from "../beliefs/limits.ts";
import { knownOf } from "../beliefs/noticing.ts";
import { type Alarm, caseOf, SHOWN } from "./alarms.ts";
import { sensorWords } from "./disturbances.ts";
import { downsOf, downWords, overlaps, restartBefore } from "./downs.ts";
import { droppedBy, fateOf } from "./fates.ts";
import { type Journey, journeysIn } from "./journeys.ts";
import type { FateContext } from "./losses.ts";
import { lasting } from "./times.ts";
import { troubleOf } from "./trouble.ts";
import { waitsOf } from "./waiting.ts";
import type { When } from "./when.ts";
import type { Witness } from "./witness.ts";
import { figure, listed, quantity, times } from "./words.ts";

/** Maximum sentences about lost messages. Our choice. */
const FATES_MAX = 4;
/** Shorter delays are not mentioned. Our choice. */
const NOTICED_US = 1e6;

/** Delays below this share of the time until detection, or its deadline, are not mentioned. Our choice. */
const PART = 0.1;

/** An alarm's explanation, sentence by sentence. */
export interface Story extends Pick<Alarm, "node" | "beginUs"> {
  readonly sentences: readonly string[];
}

/** The run up to the alarm's detection or its deadline. */
interface Told {
  readonly witness: Witness;
  readonly world: World;
  readonly alarm: Alarm;
  readonly untilUs: number;
  readonly when: When;
}

/**
 * Explains an alarm in chronological order.
 * @param untilUs how far the run has progressed
 */
export function storyOf(witness: Witness, world: World, alarm: Alarm, untilUs: number): Story {
  const { grace } = witness.built.audience.rules;
  const decidedUs = Math.min(
    untilUs,
    alarm.heardUs < Number.POSITIVE_INFINITY ? alarm.heardUs + 1 : alarm.endUs + grace,
  );
  const told = { witness, world, alarm, untilUs: decidedUs, when: witness.when.near(alarm.beginUs) };
  const sentences = [
    headline(witness.names[alarm.node]!, alarm, witness.when),
    ...downs(told),
    ...messages(told),
    ...belief(told),
  ];
  return { node: alarm.node, beginUs: alarm.beginUs, sentences };
}

/** "Alarm of node-3 after 21 h 40 min, for 20 s: never heard." */
export function headline(name: string, { beginUs, endUs, heardUs }: Alarm, when: When): string {
  const became = heardUs < Number.POSITIVE_INFINITY ? `heard after ${lasting(heardUs - beginUs)}` : "never heard";
  return `Alarm of ${name} ${when.at(beginUs)}, for ${lasting(endUs - beginUs)}: ${became}.`;
}

/** Outages and sensor faults of the node and the subscribers during the alarm. */
function downs({ witness, world, alarm, untilUs, when }: Told): readonly string[] {
  const concerned = [alarm.node, ...witness.listeners];
  const wrong = { node: alarm.node, fromUs: alarm.beginUs, untilUs };
  const downs = concerned.flatMap((node) =>
    downsOf(world, node)
      .filter((down) => overlaps(down, alarm.beginUs, untilUs))
      .map((down) => downWords(witness.names[node]!, down, untilUs, when)),
  );
  const sensors = sensorWords(world.spec.faults, wrong, when);
  const [told, truth] = sensors.length === 0 ? [] : witness.readingsOf(alarm);
  if (told === undefined || told === truth) return [...downs, ...sensors];
  return [
    ...downs,
    ...sensors,
    `It reported ${quantity(told, witness.built)} where ${quantity(truth!, witness.built)} was the true value.`,
  ];
}

function messages(told: Told): readonly string[] {
  const { witness, alarm, untilUs, when } = told;
  const { trace, listeners } = witness;
  if (trace.stoppedUs !== undefined && trace.stoppedUs <= alarm.beginUs)
    return ["Its messages are not known: the trace was already full."];
  const followed = { node: alarm.node, fromUs: alarm.beginUs, untilUs, listeners };
  const journeys = journeysIn(trace, followed).filter((one) => tellsOf(one, told));
  if (journeys.length === 0) return [silence(told)];
  const arrivals = journeys.filter((one) => arrivalOf(one, listeners) !== undefined);
  const lost = journeys.filter((one) => !arrivals.includes(one));
  const context = contextOf(told);
  const fates = Map.groupBy(
    lost.map((one) => ({ one, ...fateOf(one, context) })),
    ({ alike }) => alike,
  );
  const sentences = Array.from(fates.values(), ([first, ...others]) => {
    const also =
      others.length === 0
        ? ""
        : ` The same happened to ${alsoWords(
            others.map(({ one }) => one),
            when,
          )}.`;
    return `Its message sent ${when.at(first!.one.publishedUs)} ${first!.words}.${also}`;
  });
  const left = sentences.length - FATES_MAX;
  const shown = left > 0 ? [...sentences.slice(0, FATES_MAX), `${left} more ended otherwise.`] : sentences;
  const cut = trace.stoppedUs !== undefined && trace.stoppedUs < untilUs;
  return [
    ...late(told, journeys),
    ...shown,
    ...arrivals.slice(-1).map((one) => arrived(told, one)),
    ...(cut ? [`What happened after ${when.text(trace.stoppedUs!)} is not known: the trace was full.`] : []),
  ];
}

function contextOf(told: Told): FateContext {
  const { witness, world, untilUs } = told;
  const { trace, names, listeners } = witness;
  const hasForgotten = (listener: number, atUs: number) => {
    const restartedUs = restartBefore(world, listener, atUs);
    if (restartedUs === undefined || witness.built.audience.rules.bySubject === true) return false;
    const { beliefs } = believedIn(told);
    const last = lastBefore(beliefs, atUs);
    return last < 0 || beliefs.atUs(last) < restartedUs;
  };
  const { faults, nodes } = world.spec;
  const bootUs = (node: number) => nodes[node]!.bootUs;
  return { trace, names, listeners, medium: world.medium, faults, untilUs, hasForgotten, bootUs };
}

/** The subscribers' updates and estimates of the alarm's node. */
function believedIn({ witness: { built, record }, alarm, untilUs }: Told) {
  return knownOf(record, caseOf(built, untilUs), SHOWN, alarm.node);
}

function alsoWords(journeys: readonly Journey[], when: When): string {
  return journeys.length === 1 ? `the one sent ${when.at(journeys[0]!.publishedUs)}` : `${journeys.length} others`;
}

/** Whether a message has a reading from the alarm, rather than repeating an earlier one. */
function tellsOf({ samples }: Journey, { witness, alarm }: Told): boolean {
  const sensor = witness.built.world.nodes[alarm.node]!.sensor!;
  return samples.some((ordinal) => {
    const takenUs = sensor.timeUs(ordinal);
    return takenUs >= alarm.beginUs && takenUs < alarm.endUs;
  });
}

function arrivalOf({ delivered }: Journey, listeners: ReadonlySet<number>) {
  return [...delivered].find(([node]) => listeners.has(node))?.[1];
}

/** Why the node sent no reading of the alarm. */
function silence(told: Told): string {
  const { witness, alarm, world, untilUs } = told;
  const name = witness.names[alarm.node]!;
  const isDown = downsOf(world, alarm.node).some((down) => overlaps(down, alarm.beginUs, alarm.beginUs + 1));
  if (isDown) return `So ${name} measured nothing when it began.`;
  return `${name} sent no reading of it${reason(told, untilUs)}.`;
}

function reason(told: Told, untilUs: number): string {
  const { witness, alarm } = told;
  const { node, beginUs } = alarm;
  const dropped = droppedBy(witness.trace, node, beginUs, untilUs);
  if (dropped !== undefined) {
    const trouble = troubleOf(node, beginUs, { ...contextOf(told), untilUs });
    return `: ${dropped.why} ${times(dropped.count)}${trouble === undefined ? "" : `, since ${trouble}`}`;
  }
  const comparison = witness.comparisonOf({ node, beginUs });
  if (comparison === undefined) return "; why is not known";
  const { found, limit } = comparison;
  if (found > limit)
    return `, though its first one exceeded the threshold (${figure(found)} > ${figure(limit)}); why is not known`;
  return `: the change was below its threshold (${figure(found)} ≤ ${figure(limit)})`;
}

/** Delays before the first reading was sent, unless they are minor. */
function late(told: Told, [first]: readonly Journey[]): readonly string[] {
  const { witness, alarm, untilUs } = told;
  const measuredUs = witness.measuredUs(alarm);
  const blindUs = measuredUs - alarm.beginUs;
  const waitedUs = first!.publishedUs - measuredUs;
  const leastUs = Math.max(NOTICED_US, (untilUs - alarm.beginUs) * PART);
  return [
    ...(blindUs < leastUs ? [] : [`Its sensor was read ${lasting(blindUs)} after it began.`]),
    ...(waitedUs < leastUs ? [] : [`It sent no reading for ${lasting(waitedUs)}${reason(told, first!.publishedUs)}.`]),
  ];
}

function arrived(told: Told, journey: Journey): string {
  const { witness, alarm, when } = told;
  const { atUs, row } = arrivalOf(journey, witness.listeners)!;
  const tookUs = atUs - journey.publishedUs;
  const said = `Its message sent ${when.at(journey.publishedUs)} arrived ${lasting(tookUs)} later`;
  const why = tookUs < NOTICED_US ? "" : delayWords(told, journey, row);
  const isLate = alarm.heardUs === Number.POSITIVE_INFINITY && atUs > alarm.endUs + witness.built.audience.rules.grace;
  return `${said}${isLate ? ", too late" : ""}${why}.`;
}

/**
 * The main cause of a message's latency.
 * @param row its delivery
 */
function delayWords(told: Told, { publishedUs }: Journey, row: number): string {
  const { witness, alarm } = told;
  const { trace, names, built } = witness;
  const { lateUs, slowest } = waitsOf(trace, row, publishedUs);
  const deliveredUs = trace.row(row).timeUs;
  const tookUs = deliveredUs - publishedUs;
  if (lateUs * 2 >= tookUs) return `, since a fault delayed it for ${lasting(lateUs)}`;
  // Several short waits are retransmission pauses.
  const isOne = slowest !== undefined && slowest.waitedUs * 2 >= tookUs;
  const { node, waitedUs, fromUs, to } = isOne
    ? slowest
    : { node: alarm.node, waitedUs: tookUs, fromUs: publishedUs, to: undefined };
  if (to !== undefined && built.world.nodes[to]!.isLeaf === true)
    return `, since a frame waited ${lasting(waitedUs)} at ${names[node]} until ${names[to]} polled for it`;
  const trouble = troubleOf(node, fromUs, { ...contextOf(told), untilUs: fromUs + waitedUs });
  if (trouble !== undefined) return `, since ${trouble}`;
  return isOne ? `, ${lasting(waitedUs)} of which it spent at ${names[node]}` : "";
}

/** The subscribers' estimate, if it explains a late or missed detection. */
function belief(told: Told): readonly string[] {
  const { witness, alarm, untilUs, when } = told;
  const { built, names, listeners } = witness;
  if (built.audience.rules.bySubject === true) return [];
  const who = listed([...listeners].map((node) => names[node]!));
  const { beliefs } = believedIn(told);
  if (alarm.heardUs < Number.POSITIVE_INFINITY) return noticed(told, who, beliefs);
  const before = lastBefore(beliefs, alarm.beginUs);
  // Updates after the alarm are irrelevant.
  const last = lastBefore(beliefs, Math.min(untilUs, alarm.endUs));
  if (last < 0) return [`So ${who} had no reading of it.`];
  // An estimate that is still in alarm may mask the next one; the detection rule is in `detection.ts`.
  if (before >= 0 && isBeyond(beliefs.value(before), rulesFor(built.audience.rules, alarm.node).alarm)) {
    const value = quantity(beliefs.value(before), built);
    return [
      `${who} was already in alarm, from ${value} received ${when.at(beliefs.atUs(before))}, and detected no new one.`,
    ];
  }
  const value = beliefs.value(last);
  if (Number.isNaN(value)) return [];
  return [`So ${who} still had ${quantity(value, built)}, received ${when.at(beliefs.atUs(last))}.`];
}

/** The reading that triggered detection, if it was taken outside the alarm. */
function noticed({ witness, alarm, when }: Told, who: string, beliefs: Knowledge): readonly string[] {
  const last = lastBefore(beliefs, alarm.heardUs + 1);
  if (last < 0 || Number.isNaN(beliefs.value(last))) return [];
  const takenUs = beliefs.takenUs(last);
  if (takenUs >= alarm.beginUs && takenUs < alarm.endUs) return [];
  const which = takenUs < alarm.beginUs ? "an earlier" : "a later";
  const value = quantity(beliefs.value(last), witness.built);
  return [`${who} detected it from ${which} reading, ${value}, which came ${when.at(beliefs.atUs(last))}.`];
}

/** Index of the last update before a time, or −1. */
function lastBefore({ length, atUs }: Knowledge, untilUs: number): number {
  let last = length - 1;
  while (last >= 0 && atUs(last) >= untilUs) last--;
  return last;
}

/** Whether a reading is alarming by itself. */
function isBeyond(value: number, rule: AlarmRule | undefined): boolean {
  const { low, high } = boundsOf(rule);
  return value < low || value > high;
}
