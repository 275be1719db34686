/** Explains why an alarm was missed or how it was detected, using only the causes in a trace. */

import { formatRoundedDuration } from "../../../models/base/durations.ts";
import { formatCountOf } from "../../../models/base/number-format.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { quotedText } from "../../../models/base/text-table.ts";
import { quoted } from "../../../models/data/table/name-text.ts";
import type { World } from "../../../sim/world.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { BuiltWorld } from "../../run/plan/built-world.ts";
import type { TimePhrases } from "../../run/text/run-dates.ts";
import { formatFigure, formatReading, formatTimes } from "../../run/text/text-format.ts";
import { type AlarmRule, alarmBounds } from "../../run/truth/alarm-intervals.ts";
import type { UpdateSeries } from "../../run/truth/detection.ts";
import { rulesFor } from "../../run/truth/evaluation-rules.ts";
import { ordinalAt, textAt } from "../../run/truth/subject-events.ts";
import { describeSensorFaults } from "./active-faults.ts";
import { type Alarm, alarmViews, SINK_SLOT } from "./alarms.ts";
import { type Cause, embedCause, explainStall } from "./frame-losses.ts";
import { type Journey, traceJourneys } from "./message-journeys.ts";
import { findWaits } from "./message-waits.ts";
import { describeOutagesIn, overlaps } from "./node-outages.ts";
import { lastBefore, type RunRecorder } from "./run-recorder.ts";
import { countDroppedReadings, describeFailures } from "./undelivered-messages.ts";

/** Shorter delays are not mentioned. Our choice. */
const MIN_DELAY_US = 1e6;

/** Delays below this share of the time until detection, or its deadline, are not mentioned. Our choice. */
const MIN_DELAY_SHARE = 0.1;

/** An alarm's explanation, sentence by sentence. */
export interface AlarmExplanation extends Pick<Alarm, "node" | "beginUs"> {
  readonly sentences: readonly string[];
}

/** The run up to the alarm's detection or its deadline. */
interface AlarmContext {
  readonly recorder: RunRecorder;
  readonly world: World;
  readonly alarm: Alarm;
  /** That of the alarm's quantity. */
  readonly view: BuiltWorld;
  readonly untilUs: number;
  readonly when: TimePhrases;
}

/**
 * Explains an alarm in chronological order.
 * @param untilUs how far the run has progressed
 */
export function explainAlarm(
  recorder: RunRecorder,
  world: World,
  alarm: Alarm,
  untilUs: number,
): AlarmExplanation & Pick<Cause, "fullQueues"> {
  if (alarm.reports !== undefined && alarm.reports.length > 1) {
    // These are the reports that could have been the first to arrive.
    const parts = alarm.reports
      .filter(({ beginUs }) => beginUs <= alarm.heardUs)
      .map((report) => explainAlarm(recorder, world, report, untilUs));
    return {
      node: alarm.node,
      beginUs: alarm.beginUs,
      sentences: [
        headline(recorder.built.world.nodes[alarm.node], alarm, recorder.timePhrases),
        ...parts.flatMap(({ sentences }) => sentences),
      ],
      fullQueues: parts.flatMap(({ fullQueues = [] }) => fullQueues),
    };
  }
  const { grace } = recorder.built.audience.rules;
  const decidedUs = Math.min(untilUs, Number.isFinite(alarm.heardUs) ? alarm.heardUs + 1 : alarm.endUs + grace);
  const view = alarmViews(recorder.built).find(
    ({ audience }) => audience.rules.quantity?.index === alarm.quantity?.index,
  )!;
  const context = { recorder, world, alarm, view, untilUs: decidedUs, when: recorder.timePhrases.near(alarm.beginUs) };
  const causes = describeMessages(context);
  const sentences = [
    headline(recorder.built.world.nodes[alarm.node], alarm, recorder.timePhrases),
    ...describeOutages(context),
    ...causes.map(({ text }) => text),
    ...describeEstimate(context),
  ];
  const fullQueues = causes.flatMap(({ fullQueues = [] }) => fullQueues);
  return { node: alarm.node, beginUs: alarm.beginUs, sentences, fullQueues };
}

/** "Alarm of node-3 after 21 h 40 min, for 20 s: missed." */
export function headline(
  { name, sensor }: NodeSpec,
  { beginUs, endUs, heardUs, state, quantity, reports = [] }: Alarm,
  when: TimePhrases,
): string {
  const outcome =
    heardUs < Number.POSITIVE_INFINITY ? `detected after ${formatRoundedDuration(heardUs - beginUs)}` : "missed";
  const others = new Set(reports.map(({ node }) => node)).size - 1;
  const alarm = others > 0 ? `Incident at ${name} and ${formatCountOf(others, "other node")}` : `Alarm of ${name}`;
  const what = state === undefined ? alarm : `Change of ${name} to ${quoted(state)}`;
  return `${what}${quantity ? ` (${quantity.name})` : ""}${quoteTextAt(sensor, beginUs)} ${when.at(beginUs)}, for ${formatRoundedDuration(endUs - beginUs)}: ${outcome}.`;
}

/** The text that a sensor wrote at an instant, in brackets; "" unless it wrote exactly one. */
function quoteTextAt(sensor: NodeSpec["sensor"], atUs: number): string {
  if (sensor?.texts === undefined || sensor.texts.lessons !== undefined) return "";
  const ordinal = ordinalAt(sensor, atUs);
  return ordinal === sensor.countBefore(atUs) ? ` (${quotedText(sensor.texts.textOf(textAt(sensor, ordinal)))})` : "";
}

/** Outages and sensor faults of the node and the subscribers during the alarm. */
function describeOutages({ recorder, world, alarm, untilUs, when }: AlarmContext): readonly string[] {
  const outages = describeOutagesIn(world, [alarm.node, ...recorder.sinks], [alarm.beginUs, untilUs], when);
  // A sensor's faults affect only the first quantity.
  if (alarm.quantity !== undefined) return outages;
  const sensors = describeSensorFaults(world.spec.faults, { node: alarm.node, fromUs: alarm.beginUs, untilUs }, when);
  const [reported, truth] = sensors.length === 0 ? [] : recorder.readingsOf(alarm);
  if (reported === undefined || reported === truth) return [...outages, ...sensors];
  const [measured, actual] = [reported, truth].map((value) => formatReading(value, recorder.built));
  return [...outages, ...sensors, `It reported ${measured} when the true value was ${actual}.`];
}

function describeMessages(context: AlarmContext): readonly Cause[] {
  const { recorder, alarm, untilUs, when } = context;
  const { trace, sinks } = recorder;
  if (trace.stoppedUs !== undefined && trace.stoppedUs <= alarm.beginUs)
    return [{ text: "Its messages were not recorded: the trace was already full." }];
  const query = { node: alarm.node, fromUs: alarm.beginUs, untilUs, sinks };
  const journeys = traceJourneys(trace, query).filter((journey) => carriesAlarmReading(journey, context));
  if (journeys.length === 0) return [describeSuppression(context)];
  const arrivals = journeys.filter((journey) => firstArrival(journey, sinks) !== undefined);
  const lost = journeys.filter((journey) => !arrivals.includes(journey));
  return [
    ...describeLateSending(context, journeys[0]),
    ...describeFailures(lost, recorder.lossContext(context.world, alarm.node, untilUs), when),
    ...arrivals.slice(-1).map((arrival) => describeArrival(context, arrival)),
    ...recorder.describeGap(untilUs),
  ];
}

/** Whether a message has a reading from the alarm, rather than repeating an earlier one. */
function carriesAlarmReading({ samples }: Journey, { recorder, alarm }: AlarmContext): boolean {
  const sensor = recorder.built.world.nodes[alarm.node].sensor!;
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
  const name = recorder.names[alarm.node];
  const isDown = world.power.outagesOf(alarm.node).some((down) => overlaps(down, alarm.beginUs, alarm.beginUs + 1));
  if (isDown) return { text: `So ${name} measured nothing when it began.` };
  return embedCause(`${name} sent no reading of it`, suppressionReason(context, untilUs), ".");
}

function suppressionReason(context: AlarmContext, untilUs: number): Cause {
  const { recorder, alarm } = context;
  const { node, beginUs } = alarm;
  const dropped = countDroppedReadings(recorder.trace, node, beginUs, untilUs);
  if (dropped !== undefined) {
    const stall = explainStall(node, beginUs, recorder.lossContext(context.world, node, untilUs));
    return {
      text: `: ${dropped.text} ${formatTimes(dropped.count)}${stall === undefined ? "" : `, since ${stall.text}`}`,
      fullQueues: [dropped, stall].flatMap((cause) => cause?.fullQueues ?? []),
    };
  }
  const sensor = recorder.built.world.nodes[node].sensor!;
  const encodedUs = sensor.texts && context.world.sampling.finishUs(node, sensor.countBefore(beginUs));
  if (encodedUs !== undefined && encodedUs >= untilUs) {
    const time = formatRoundedDuration(encodedUs - recorder.measuredUs(alarm));
    return { text: `: its encoder finished the first text only after ${time}` };
  }
  const comparison = recorder.comparisonOf({ node, beginUs });
  if (comparison === undefined) return { text: "; why is not known" };
  const { found, limit } = comparison;
  if (alarm.quantity !== undefined)
    return { text: found > limit ? "; why is not known" : ": no quantity had changed by more than its deadband" };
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
  const samplingDelayUs = measuredUs - alarm.beginUs;
  const waitedUs = publishedUs - measuredUs;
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
  const waits = findWaits(trace, row, publishedUs);
  const faultDelayUs = waits.reduce((sum, { kind, waitedUs }) => (kind === "fault" ? sum + waitedUs : sum), 0);
  const latencyUs = trace.row(row).timeUs - publishedUs;
  if (faultDelayUs * 2 >= latencyUs)
    return { text: `, since a fault delayed it for ${formatRoundedDuration(faultDelayUs)}` };
  // Several short waits are retransmission pauses.
  const single = waits.findLast(({ waitedUs }) => waitedUs * 2 >= latencyUs);
  const { node, waitedUs, fromUs, to } = single ?? { node: alarm.node, waitedUs: latencyUs, fromUs: publishedUs };
  if (to !== undefined && built.world.nodes[to].isLeaf === true)
    return {
      text: `, since a frame waited ${formatRoundedDuration(waitedUs)} at ${names[node]} until ${names[to]} polled for it`,
    };
  const stall = explainStall(node, fromUs, recorder.lossContext(context.world, alarm.node, fromUs + waitedUs));
  if (stall !== undefined) return embedCause(", since ", stall);
  return { text: single ? `, ${formatRoundedDuration(waitedUs)} of which it spent at ${names[node]}` : "" };
}

/** The subscribers' estimate, if it explains a late or missed detection. */
function describeEstimate(context: AlarmContext): readonly string[] {
  const { recorder, alarm, untilUs, when } = context;
  const { names } = recorder;
  const built = context.view;
  if (built.audience.rules.bySubject === true && alarm.state === undefined) return describeMisreading(context);
  const sinks = formatNameList([...recorder.sinks].map((node) => names[node]));
  const estimates = recorder.sinkEstimates(alarm.node, untilUs, built);
  if (alarm.state !== undefined) return describeHeldState(context, sinks, estimates);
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

/** The first of an alarm's texts that arrived, but was taken for another. */
function describeMisreading({ recorder, alarm, untilUs }: AlarmContext): string[] {
  const sensor = recorder.built.world.nodes[alarm.node].sensor!;
  if (sensor.texts === undefined || sensor.texts.lessons !== undefined) return [];
  const updates = recorder.record.updates(SINK_SLOT, alarm.node);
  const subjects = recorder.sinkEstimates(alarm.node, untilUs);
  for (let i = 0; i < updates.length && updates.atUs(i) <= untilUs; i++) {
    const takenUs = updates.takenUs(i);
    if (takenUs < alarm.beginUs || takenUs >= alarm.endUs || !Number.isNaN(subjects.value(i))) continue;
    const sinks = formatNameList([...recorder.sinks].map((node) => recorder.names[node]));
    const written = quotedText(sensor.texts.textOf(textAt(sensor, ordinalAt(sensor, takenUs))));
    const read = sensor.texts.texts[updates.value(i)];
    return [
      `${sinks} read ${read ? quotedText(read) : "no known text"} in place of ${written}, which is no detection.`,
    ];
  }
  return [];
}

/** The state that the subscribers held when a change was detected or missed. */
function describeHeldState(
  { recorder, alarm, untilUs, when }: AlarmContext,
  sinks: string,
  estimates: UpdateSeries,
): string[] {
  const last = lastBefore(estimates, untilUs);
  if (last < 0 || Number.isNaN(estimates.value(last))) return [`So ${sinks} had no estimate of its state.`];
  const state = quoted(recorder.built.world.nodes[alarm.node].sensor!.subjects!.nameOf(estimates.value(last)));
  const held = `${state}, received ${when.at(estimates.atUs(last))}`;
  if (alarm.heardUs === alarm.beginUs) return [`${sinks} already held ${held}.`];
  if (estimates.takenUs(last) < alarm.beginUs) return [`So ${sinks} held ${held} from an earlier window.`];
  if (alarm.heardUs === Number.POSITIVE_INFINITY) return [`${sinks} wrongly held ${held}.`];
  const wrong = last - 1 - lastBefore(estimates, alarm.beginUs);
  const earlier = wrong > 0 ? `, after ${formatCountOf(wrong, "message")} that it took for another state` : "";
  return [`${sinks} held ${held}${earlier}.`];
}

/** The reading that triggered detection, if it was taken outside the alarm. */
function describeDetection({ view, alarm, when }: AlarmContext, sinks: string, estimates: UpdateSeries): string[] {
  const last = lastBefore(estimates, alarm.heardUs + 1);
  if (last < 0 || Number.isNaN(estimates.value(last))) return [];
  const takenUs = estimates.takenUs(last);
  if (takenUs >= alarm.beginUs && takenUs < alarm.endUs) return [];
  const which = takenUs < alarm.beginUs ? "an earlier" : "a later";
  const value = formatReading(estimates.value(last), view);
  return [`${sinks} detected it from ${which} reading, ${value}, received ${when.at(estimates.atUs(last))}.`];
}

/** Whether a reading is alarming by itself. */
function isBeyond(value: number, rule: AlarmRule | undefined): boolean {
  const { low, high } = alarmBounds(rule);
  return value < low || value > high;
}
