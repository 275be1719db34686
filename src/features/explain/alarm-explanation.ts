/** Explains why an alarm was missed or how it was detected, using only the causes in a trace. */

import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { NO_ROW, type Trace } from "../../../sim/trace/trace.ts";
import type { World } from "../../../sim/world.ts";
import { type AlarmRule, alarmBounds } from "../../run/estimates/alarm-intervals.ts";
import type { UpdateSeries } from "../../run/estimates/estimate-record.ts";
import { rulesFor } from "../../run/estimates/evaluation-rules.ts";
import { subscriberView } from "../../run/estimates/event-matching.ts";
import type { TimePhrases } from "../../run/text/run-dates.ts";
import { formatFigure, formatNameList, formatReading, formatTimes } from "../../run/text/text-format.ts";
import { formatRoundedDuration } from "../../run/text/time-format.ts";
import { describeSensorFaults } from "./active-faults.ts";
import { type Alarm, buildEvaluationCase, SINK_SLOT } from "./alarms.ts";
import { type Cause, embedCause, explainStall, type LossContext, type Queue } from "./frame-losses.ts";
import { BROADCAST, type Journey, traceJourneys } from "./message-journeys.ts";
import { describeOutage, findOutages, lastColdRestartUs, overlaps } from "./node-outages.ts";
import type { RunRecorder } from "./run-recorder.ts";
import { countDroppedReadings, explainDeliveryFailure } from "./undelivered-messages.ts";

/** Maximum sentences about lost messages. Our choice. */
const MAX_MESSAGE_OUTCOMES = 4;
/** Shorter delays are not mentioned. Our choice. */
const MIN_DELAY_US = 1e6;

/** Delays below this share of the time until detection, or its deadline, are not mentioned. Our choice. */
const MIN_DELAY_SHARE = 0.1;

/** An alarm's explanation, sentence by sentence. */
export interface AlarmExplanation extends Pick<Alarm, "node" | "beginUs"> {
  readonly sentences: readonly string[];
}

/** An explanation with the queues whose overflow it reports. */
export interface AlarmDiagnosis extends AlarmExplanation {
  readonly fullQueues: readonly Queue[];
}

/** The run up to the alarm's detection or its deadline. */
interface AlarmContext {
  readonly recorder: RunRecorder;
  readonly world: World;
  readonly alarm: Alarm;
  readonly untilUs: number;
  readonly when: TimePhrases;
}

/**
 * Explains an alarm in chronological order.
 * @param untilUs how far the run has progressed
 */
export function explainAlarm(recorder: RunRecorder, world: World, alarm: Alarm, untilUs: number): AlarmDiagnosis {
  const { grace } = recorder.built.audience.rules;
  const decidedUs = Math.min(
    untilUs,
    alarm.heardUs < Number.POSITIVE_INFINITY ? alarm.heardUs + 1 : alarm.endUs + grace,
  );
  const context = { recorder, world, alarm, untilUs: decidedUs, when: recorder.timePhrases.near(alarm.beginUs) };
  const causes = describeMessages(context);
  const sentences = [
    headline(recorder.names[alarm.node]!, alarm, recorder.timePhrases),
    ...describeOutages(context),
    ...causes.map(({ text }) => text),
    ...describeEstimate(context),
  ];
  const fullQueues = causes.flatMap(({ fullQueues = [] }) => fullQueues);
  return { node: alarm.node, beginUs: alarm.beginUs, sentences, fullQueues };
}

/** "Alarm of node-3 after 21 h 40 min, for 20 s: missed." */
export function headline(name: string, { beginUs, endUs, heardUs }: Alarm, when: TimePhrases): string {
  const outcome =
    heardUs < Number.POSITIVE_INFINITY ? `detected after ${formatRoundedDuration(heardUs - beginUs)}` : "missed";
  return `Alarm of ${name} ${when.at(beginUs)}, for ${formatRoundedDuration(endUs - beginUs)}: ${outcome}.`;
}

/** Outages and sensor faults of the node and the subscribers during the alarm. */
function describeOutages({ recorder, world, alarm, untilUs, when }: AlarmContext): readonly string[] {
  const nodes = [alarm.node, ...recorder.sinks];
  const scope = { node: alarm.node, fromUs: alarm.beginUs, untilUs };
  const outages = nodes.flatMap((node) =>
    findOutages(world, node)
      .filter((down) => overlaps(down, alarm.beginUs, untilUs))
      .map((down) => describeOutage(recorder.names[node]!, down, untilUs, when)),
  );
  const sensors = describeSensorFaults(world.spec.faults, scope, when);
  const [reported, truth] = sensors.length === 0 ? [] : recorder.readingsOf(alarm);
  if (reported === undefined || reported === truth) return [...outages, ...sensors];
  return [
    ...outages,
    ...sensors,
    `It reported ${formatReading(reported, recorder.built)} when the true value was ${formatReading(truth!, recorder.built)}.`,
  ];
}

function describeMessages(context: AlarmContext): readonly Cause[] {
  const { recorder, alarm, untilUs, when } = context;
  const { trace, sinks } = recorder;
  if (trace.stoppedUs !== undefined && trace.stoppedUs <= alarm.beginUs)
    return [{ text: "Its messages were not recorded: the trace was already full." }];
  const query = { node: alarm.node, fromUs: alarm.beginUs, untilUs, sinks };
  const journeys = traceJourneys(trace, query).filter((one) => carriesAlarmReading(one, context));
  if (journeys.length === 0) return [describeSuppression(context)];
  const arrivals = journeys.filter((one) => firstArrival(one, sinks) !== undefined);
  const lost = journeys.filter((one) => !arrivals.includes(one));
  const lossContext = toLossContext(context);
  const byOutcome = Map.groupBy(
    lost.map((journey) => ({
      sent: `sent ${when.at(journey.publishedUs)}`,
      ...explainDeliveryFailure(journey, lossContext),
    })),
    ({ groupKey }) => groupKey,
  );
  const sentences = Array.from(byOutcome.values(), ([first, ...others]) => {
    const othersText = others.length === 1 ? `the one ${others[0]!.sent}` : `${others.length} others`;
    const also = others.length === 0 ? "" : ` The same happened to ${othersText}.`;
    return embedCause(`Its message ${first!.sent} `, first!, `.${also}`);
  });
  const hiddenCount = sentences.length - MAX_MESSAGE_OUTCOMES;
  const isTruncated = trace.stoppedUs !== undefined && trace.stoppedUs < untilUs;
  return [
    ...describeLateSending(context, journeys[0]!),
    ...sentences.slice(0, MAX_MESSAGE_OUTCOMES),
    ...(hiddenCount > 0 ? [{ text: `${hiddenCount} more had other outcomes.` }] : []),
    ...arrivals.slice(-1).map((one) => describeArrival(context, one)),
    ...(isTruncated
      ? [{ text: `What happened after ${when.text(trace.stoppedUs!)} is not known: the trace was full.` }]
      : []),
  ];
}

function toLossContext(context: AlarmContext): LossContext {
  const { recorder, world, untilUs } = context;
  const { trace, names, sinks } = recorder;
  const hasLostState = (sink: number, atUs: number) => {
    const restartedUs = lastColdRestartUs(world, sink, atUs);
    if (restartedUs === undefined || recorder.built.audience.rules.bySubject === true) return false;
    const { estimates } = sinkView(context);
    const last = lastBefore(estimates, atUs);
    return last < 0 || estimates.atUs(last) < restartedUs;
  };
  const { faults, nodes } = world.spec;
  const bootUs = (node: number) => nodes[node]!.bootUs;
  return { trace, names, sinks, medium: world.medium, faults, untilUs, hasLostState, bootUs };
}

/** The subscribers' updates and estimates of the alarm's node. */
function sinkView({ recorder: { built, record }, alarm, untilUs }: AlarmContext) {
  return subscriberView(record, buildEvaluationCase(built, untilUs), SINK_SLOT, alarm.node);
}

/** Whether a message has a reading from the alarm, rather than repeating an earlier one. */
function carriesAlarmReading({ samples }: Journey, { recorder, alarm }: AlarmContext): boolean {
  const sensor = recorder.built.world.nodes[alarm.node]!.sensor!;
  return samples.some((ordinal) => {
    const takenUs = sensor.timeUs(ordinal);
    return takenUs >= alarm.beginUs && takenUs < alarm.endUs;
  });
}

function firstArrival({ deliveries }: Journey, sinks: ReadonlySet<number>) {
  return [...deliveries].find(([node]) => sinks.has(node))?.[1];
}

/** Why the node sent no reading of the alarm. */
function describeSuppression(context: AlarmContext): Cause {
  const { recorder, alarm, world, untilUs } = context;
  const name = recorder.names[alarm.node]!;
  const isDown = findOutages(world, alarm.node).some((down) => overlaps(down, alarm.beginUs, alarm.beginUs + 1));
  if (isDown) return { text: `So ${name} measured nothing when it began.` };
  return embedCause(`${name} sent no reading of it`, suppressionReason(context, untilUs), ".");
}

function suppressionReason(context: AlarmContext, untilUs: number): Cause {
  const { recorder, alarm } = context;
  const { node, beginUs } = alarm;
  const dropped = countDroppedReadings(recorder.trace, node, beginUs, untilUs);
  if (dropped !== undefined) {
    const stall = explainStall(node, beginUs, { ...toLossContext(context), untilUs });
    return {
      text: `: ${dropped.text} ${formatTimes(dropped.count)}${stall === undefined ? "" : `, since ${stall.text}`}`,
      fullQueues: [dropped, stall].flatMap((cause) => cause?.fullQueues ?? []),
    };
  }
  const comparison = recorder.comparisonOf({ node, beginUs });
  if (comparison === undefined) return { text: "; why is not known" };
  const { found, limit } = comparison;
  if (found > limit)
    return {
      text: `, though its first one exceeded the threshold (${formatFigure(found)} > ${formatFigure(limit)}); why is not known`,
    };
  return { text: `: the change was below its threshold (${formatFigure(found)} ≤ ${formatFigure(limit)})` };
}

/** Delays before the first reading was sent, unless they are minor. */
function describeLateSending(context: AlarmContext, { publishedUs }: Journey): readonly Cause[] {
  const { recorder, alarm, untilUs } = context;
  const measuredUs = recorder.measuredUs(alarm);
  const [samplingDelayUs, waitedUs] = [measuredUs - alarm.beginUs, publishedUs - measuredUs];
  const minUs = Math.max(MIN_DELAY_US, (untilUs - alarm.beginUs) * MIN_DELAY_SHARE);
  const causes: Cause[] = [];
  if (samplingDelayUs >= minUs)
    causes.push({ text: `Its sensor was read ${formatRoundedDuration(samplingDelayUs)} after the onset.` });
  if (waitedUs >= minUs) {
    const reason = suppressionReason(context, publishedUs);
    causes.push(embedCause(`It sent no reading for ${formatRoundedDuration(waitedUs)}`, reason, "."));
  }
  return causes;
}

function describeArrival(context: AlarmContext, journey: Journey): Cause {
  const { recorder, alarm, when } = context;
  const { atUs, row } = firstArrival(journey, recorder.sinks)!;
  const latencyUs = atUs - journey.publishedUs;
  const arrival = `Its message sent ${when.at(journey.publishedUs)} arrived ${formatRoundedDuration(latencyUs)} later`;
  const why = latencyUs < MIN_DELAY_US ? { text: "" } : describeDelay(context, journey, row);
  const isLate = alarm.heardUs === Number.POSITIVE_INFINITY && atUs > alarm.endUs + recorder.built.audience.rules.grace;
  return embedCause(`${arrival}${isLate ? ", too late" : ""}`, why, ".");
}

/**
 * The main cause of a message's latency.
 * @param row its delivery
 */
function describeDelay(context: AlarmContext, { publishedUs }: Journey, row: number): Cause {
  const { recorder, alarm } = context;
  const { trace, names, built } = recorder;
  const { faultDelayUs, slowest } = analyzeDelays(trace, row, publishedUs);
  const deliveredUs = trace.row(row).timeUs;
  const latencyUs = deliveredUs - publishedUs;
  if (faultDelayUs * 2 >= latencyUs)
    return { text: `, since a fault delayed it for ${formatRoundedDuration(faultDelayUs)}` };
  // Several short waits are retransmission pauses.
  const isSingleWait = slowest !== undefined && slowest.waitedUs * 2 >= latencyUs;
  const { node, waitedUs, fromUs, to } = isSingleWait
    ? slowest
    : { node: alarm.node, waitedUs: latencyUs, fromUs: publishedUs, to: undefined };
  if (to !== undefined && built.world.nodes[to]!.isLeaf === true)
    return {
      text: `, since a frame waited ${formatRoundedDuration(waitedUs)} at ${names[node]} until ${names[to]} polled for it`,
    };
  const stall = explainStall(node, fromUs, { ...toLossContext(context), untilUs: fromUs + waitedUs });
  if (stall !== undefined) return embedCause(", since ", stall);
  return { text: isSingleWait ? `, ${formatRoundedDuration(waitedUs)} of which it spent at ${names[node]}` : "" };
}

/** Time that a message spent at one node. */
interface Wait {
  readonly node: number;
  readonly fromUs: number;
  readonly waitedUs: number;
  /** Destination of the frame, if it waited in the transmit queue. */
  readonly to: number | undefined;
}

/** Walks back from a delivery to its publication, and returns the longest wait and the total delay added by faults. */
function analyzeDelays(trace: Trace, deliveryRow: number, publishedUs: number) {
  let slowest: Wait | undefined;
  let faultDelayUs = 0;
  let effect = trace.row(deliveryRow);
  while (effect.cause !== NO_ROW && effect.timeUs > publishedUs) {
    const cause = trace.row(effect.cause);
    const fromUs = Math.max(cause.timeUs, publishedUs);
    const waitedUs = effect.timeUs - fromUs;
    const [causeKind, effectKind] = [trace.kinds[cause.kind]!.name, trace.kinds[effect.kind]!.name];
    if (effectKind === "late frame") faultDelayUs += waitedUs;
    if (waitedUs > (slowest?.waitedUs ?? 0)) {
      const wasQueued =
        causeKind === FRAME_KINDS.queued && effectKind === FRAME_KINDS.onAir && cause.about !== BROADCAST;
      slowest = { node: cause.node, fromUs, waitedUs, to: wasQueued ? cause.about : undefined };
    }
    effect = cause;
  }
  return { slowest, faultDelayUs };
}

/** The subscribers' estimate, if it explains a late or missed detection. */
function describeEstimate(context: AlarmContext): readonly string[] {
  const { recorder, alarm, untilUs, when } = context;
  const { built, names } = recorder;
  if (built.audience.rules.bySubject === true) return [];
  const sinks = formatNameList([...recorder.sinks].map((node) => names[node]!));
  const { estimates } = sinkView(context);
  if (alarm.heardUs < Number.POSITIVE_INFINITY) return describeDetection(context, sinks, estimates);
  const before = lastBefore(estimates, alarm.beginUs);
  // Updates after the alarm are irrelevant.
  const last = lastBefore(estimates, Math.min(untilUs, alarm.endUs));
  if (last < 0) return [`So ${sinks} had no reading of it.`];
  // An estimate that is still in alarm may mask the next one; the detection rule is in `detection.ts`.
  if (before >= 0 && isBeyond(estimates.value(before), rulesFor(built.audience.rules, alarm.node).alarm)) {
    const value = formatReading(estimates.value(before), built);
    return [
      `${sinks} was already in alarm, from ${value} received ${when.at(estimates.atUs(before))}, and detected no new one.`,
    ];
  }
  const value = estimates.value(last);
  if (Number.isNaN(value)) return [];
  return [`So ${sinks} still had ${formatReading(value, built)}, received ${when.at(estimates.atUs(last))}.`];
}

/** The reading that triggered detection, if it was taken outside the alarm. */
function describeDetection(
  { recorder, alarm, when }: AlarmContext,
  sinks: string,
  estimates: UpdateSeries,
): readonly string[] {
  const last = lastBefore(estimates, alarm.heardUs + 1);
  if (last < 0 || Number.isNaN(estimates.value(last))) return [];
  const takenUs = estimates.takenUs(last);
  if (takenUs >= alarm.beginUs && takenUs < alarm.endUs) return [];
  const which = takenUs < alarm.beginUs ? "an earlier" : "a later";
  const value = formatReading(estimates.value(last), recorder.built);
  return [`${sinks} detected it from ${which} reading, ${value}, received ${when.at(estimates.atUs(last))}.`];
}

/** Index of the last update before a time, or −1. */
function lastBefore({ length, atUs }: UpdateSeries, untilUs: number): number {
  let last = length - 1;
  while (last >= 0 && atUs(last) >= untilUs) last--;
  return last;
}

/** Whether a reading is alarming by itself. */
function isBeyond(value: number, rule: AlarmRule | undefined): boolean {
  const { low, high } = alarmBounds(rule);
  return value < low || value > high;
}
