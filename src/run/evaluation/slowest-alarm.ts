/** Finds a run's slowest alarm. Unlike the detection delay, its delay has the wait for a sample, and leaves out no lost alarm. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { levelWidthOf } from "../../../models/base/encoder.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { ABSENT_PERIODS, type SensorSeries } from "../../../models/sensor/sensor.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { EstimateRecord } from "../recorders/estimate-record.ts";
import { bisectFirst } from "../statistics/bisect.ts";
import { type AlarmRule, alarmBounds, estimateAlarms } from "../truth/alarm-intervals.ts";
import type { EventIntervals, UpdateSeries } from "../truth/detection.ts";
import { type EvaluationInput, type EvaluationRules, rulesFor } from "../truth/evaluation-rules.ts";
import { matchEvents, type SubscriberView } from "./event-matching.ts";

export type SlowestAlarm = {
  readonly node: string;
  /** Present if it is the alarm of one of `otherSensors`. */
  readonly quantity?: string;
  /** When its first reading was taken. */
  readonly atS: number;
  /** Absent if it never arrived. */
  readonly delayS?: number;
  /** How long it lasted. */
  readonly lastsS: number;
  /** The part of the delay before its first reading. */
  readonly samplingS: number;
  /** Whether the node's filter withheld that reading, or rounded it back across the limit. */
  readonly isWithheld: boolean;
  /** Present if the simulator raised it as a test. */
  readonly isTest?: true;
  /** The fault that began with it, if it is a test alarm. */
  readonly fault?: string;
};

/** The slower of two alarms. Of equally slow ones, a withheld one counts, since a setting mends it. */
export function slowerAlarm<Alarm extends SlowestAlarm>(a: Alarm | undefined, b: Alarm): Alarm {
  if (a === undefined) return b;
  const [first, second] = [a, b].map(({ delayS = Infinity }) => delayS);
  return second > first || (second === first && b.isWithheld && !a.isWithheld) ? b : a;
}

/** When a subscriber learnt of each alarm: `Infinity` if it did not. */
type Arrivals = (alarm: number) => number;

/** An alarm without a rule, such as a log's message, arrives when it is detected, however late. */
function findArrivals(
  alarms: EventIntervals,
  view: SubscriberView,
  node: NodeSpec,
  rules: EvaluationRules,
  durationUs: number,
): Arrivals {
  if (rules.alarm !== undefined) return arrivalsByRule(alarms, view.estimates, rules.alarm, durationUs, node);
  const delaysUs = new Map<number, number>();
  matchEvents(alarms, view, node, { ...rules, grace: Infinity }, durationUs, (at, us) => delaysUs.set(at, us));
  return (alarm) => alarms.startUs[alarm] + (delaysUs.get(alarm) ?? Infinity);
}

/** A subscriber learns of an alarm once its estimate is in alarm, unless the reading of a later alarm puts it there. */
function arrivalsByRule(
  alarms: EventIntervals,
  estimates: UpdateSeries,
  rule: AlarmRule,
  durationUs: number,
  { sensor }: NodeSpec,
): Arrivals {
  const raised = estimateAlarms(estimates, rule, durationUs, sensor?.seams).intervals;
  return (alarm) => {
    const startUs = alarms.startUs[alarm];
    const next = bisectFirst(-1, raised.endUs.length, (at) => raised.endUs.at(at) > startUs);
    if (next === raised.endUs.length) return Infinity;
    const atUs = raised.startUs.at(next);
    if (atUs <= startUs) return startUs;
    const update = bisectFirst(-1, estimates.length, (at) => estimates.atUs(at) >= atUs);
    return estimates.takenUs(update) < (alarms.startUs[alarm + 1] ?? Infinity) ? atUs : Infinity;
  };
}

/**
 * From a node's last reading before an alarm until its first in alarm. A message or a logged change is not sampled, and a gap in a log is
 * the logger's absence.
 */
export function samplingWaitUs(sensor: SensorSeries, startUs: number, periodUs: number): number {
  const first = sensor.countBefore(startUs);
  if (first === 0 || sensor.texts !== undefined || (sensor.log !== undefined && sensor.hasRandomGaps)) return 0;
  const sinceUs = startUs - sensor.timeUs(first - 1);
  return sinceUs > ABSENT_PERIODS * periodUs && !sensor.hasRandomGaps ? periodUs : sinceUs;
}

/** Returns the slowest of a node's alarms at one subscriber, unless `slowest` is slower. Test alarms count in the warm-up too. */
export function findSlowerAlarm(
  slowest: SlowestAlarm | undefined,
  { node, alarms, view }: { readonly node: number; readonly alarms: EventIntervals; readonly view: SubscriberView },
  record: EstimateRecord,
  input: EvaluationInput,
): SlowestAlarm | undefined {
  const { nodes, durationUs, warmupUs = 0, settlingUs = 0, samplePeriodUs, diedUs, outages } = input;
  const { name, sensor } = nodes[node];
  const firstUs = Math.min(warmupUs, sensor!.tests?.[0].fromUs ?? Infinity);
  const rules = rulesFor(input.rules, node);
  const arrivals = findArrivals(alarms, view, nodes[node], rules, durationUs);
  const mayWithhold = rules.alarm !== undefined && rules.alarm.rate === undefined && input.filtersCrossings?.(node);
  // A value further away was misread, as between encoders that are not aligned.
  const isNearLimit = (value: number): boolean => {
    const { low, high } = alarmBounds(rules.alarm);
    return (
      Math.min(Math.abs(value - low), Math.abs(value - high)) <=
      (levelWidthOf(input.encoder, input.rules.quantity?.index ?? 0) ?? 0)
    );
  };
  let found = slowest;
  for (const [alarm, startUs] of alarms.startUs.entries()) {
    const first = sensor!.countBefore(startUs);
    // An alarm from the first reading on has no start, and nor has one from a log's seam on.
    if (startUs < firstUs || first === 0 || sensor!.seams?.some(({ atUs }) => atUs === startUs)) continue;
    const arrivalUs = arrivals(alarm);
    // One that may still arrive counts until the end of the run.
    const isLost = arrivalUs === Infinity && alarms.endUs[alarm] + settlingUs < durationUs;
    const samplingUs = samplingWaitUs(sensor!, startUs, samplePeriodUs);
    const delayS = isLost ? Infinity : (samplingUs + Math.min(arrivalUs, durationUs) - startUs) / US_PER_S;
    if (found !== undefined && delayS < (found.delayS ?? Infinity)) continue;
    const isDown = diedUs[node] <= startUs || outages?.(node).some((down) => isDuring(startUs, down.fromUs, down.toUs));
    const test = sensor!.tests?.find(({ fromUs, untilUs }) => isDuring(startUs, fromUs, untilUs));
    found = slowerAlarm(found, {
      node: name,
      ...(input.rules.quantity && { quantity: input.rules.quantity.name }),
      atS: startUs / US_PER_S,
      ...(!isLost && { delayS }),
      lastsS: (alarms.endUs[alarm] - startUs) / US_PER_S,
      samplingS: samplingUs / US_PER_S,
      isWithheld:
        mayWithhold === true &&
        arrivalUs > startUs &&
        !isDown &&
        (!record.wasPublished(node, startUs) || arrivesRounded(view.updates, startUs, arrivalUs, isNearLimit)),
      ...(test && { isTest: true }),
      ...(test?.fault && { fault: test.fault }),
    });
  }
  return found;
}

/** Whether the reading that was taken at this time arrived before the alarm did, rounded back across the limit. */
function arrivesRounded(
  updates: UpdateSeries,
  takenUs: number,
  arrivalUs: number,
  isNearLimit: (value: number) => boolean,
): boolean {
  const first = bisectFirst(-1, updates.length, (at) => updates.atUs(at) >= takenUs);
  for (let i = first; i < updates.length && updates.atUs(i) < arrivalUs; i++)
    if (updates.takenUs(i) === takenUs) return isNearLimit(updates.value(i));
  return false;
}

const isDuring = (atUs: number, fromUs: number, untilUs: number): boolean => fromUs <= atUs && atUs < untilUs;

/** Names the alarm, since a metric holds only its figure. */
export function slowestAlarmNotes(slowest: SlowestAlarm | undefined): Diagnostic[] {
  if (slowest === undefined) return [];
  const path = slowest.isWithheld && { path: "reporting.crossings" };
  return [
    diagnose(
      "slowest-alarm",
      `${slowest.node} has the slowest alarm${slowest.quantity ? `, of ${slowest.quantity}` : ""}.`,
      { ...path, values: slowest },
    ),
  ];
}
