/** `crossings: sent`: a reading that starts or ends an alarm passes every filter. As in firmware, nodes are configured with the limits. */

import { type JointSamples, jointOf } from "../../../models/base/joint-samples.ts";
import { type AlarmLimits, isInAlarm, type LevelLimits } from "../../../models/base/limit-alarm.ts";
import type { Protocol, Work } from "../../host.ts";
import type { ProtocolContext } from "../framework/protocol-model.ts";

export type AlarmContext = {
  readonly [Key in "reportTimes" | "alarmOf" | "quantities"]?: ProtocolContext[Key] | undefined;
};

/** The alarm on one of a node's quantities. */
export interface WatchedAlarm {
  readonly quantity: number;
  readonly limits: AlarmLimits;
  /** Present if the node has several quantities. */
  readonly joint?: JointSamples | undefined;
}

/** The alarms on a node's sensor and on its other sensors. */
export function watchedAlarms(context: Omit<AlarmContext, "reportTimes">, node: string): WatchedAlarm[] {
  const joint = jointOf(context);
  const all = [context.alarmOf?.(node), ...(joint?.all.slice(1).map(({ alarm }) => alarm) ?? [])];
  return all.flatMap((limits, quantity) => (limits === undefined ? [] : { quantity, limits, joint }));
}

/** How many of a node's quantities can have an alarm. */
export function countAlarms(context: Omit<AlarmContext, "reportTimes">): number {
  const others = jointOf(context)?.all.filter(({ alarm }) => alarm !== undefined) ?? [];
  return Number(context.alarmOf !== undefined) + others.length;
}

/** The limits whose crossings a node sends; `undefined` if it sends none. An alarm on a rate has no such limits. */
export function crossedLimitsOf({ reportTimes, alarmOf }: AlarmContext, node: string): LevelLimits | undefined {
  const limits = reportTimes?.sendsCrossings ? alarmOf?.(node) : undefined;
  return limits === undefined || "change" in limits ? undefined : limits;
}

/** Whether a reading would start or end an alarm on a level. */
export function crossesLimit(value: number, limits: AlarmLimits | undefined, wasInAlarm: boolean): boolean {
  if (limits === undefined || "change" in limits) return false;
  return Number.isFinite(value) && isInAlarm(value, limits, wasInAlarm) !== wasInAlarm;
}

/** A reading is compared with a low and a high limit, two doubles. */
const LIMITS_WORK: Work = { operations: 2, bytes: 16 };

/** Adds the cost of comparing a reading with the alarm limits, if there are any and the node needs to. */
export function withAlarmCheckWork(work: Work, isNeeded: boolean, context: AlarmContext): Work {
  const count = isNeeded ? countAlarms(context) : 0;
  if (count === 0) return work;
  const { operations, bytes } = LIMITS_WORK;
  return { ...work, operations: work.operations + count * operations, bytes: work.bytes + count * bytes };
}

/** Charges a protocol that selects its readings for comparing each with the limits. */
export function withCrossingWork(protocol: Protocol, context: AlarmContext): Protocol {
  if (!context.reportTimes?.sendsCrossings) return protocol;
  const { sampleWork, sampleWorkOf } = protocol;
  return {
    ...protocol,
    sampleWork: withAlarmCheckWork(sampleWork, true, context),
    ...(sampleWorkOf && { sampleWorkOf: (node) => withAlarmCheckWork(sampleWorkOf(node), true, context) }),
  };
}
