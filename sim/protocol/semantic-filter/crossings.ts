/** `crossings: sent`: a reading that starts or ends an alarm passes every filter. As in firmware, nodes are configured with the limits. */

import { isInAlarm, type LevelLimits } from "../../../models/base/limit-alarm.ts";
import type { Protocol, Work } from "../../host.ts";
import type { ProtocolContext } from "../framework/protocol-model.ts";

export type AlarmContext = Pick<ProtocolContext, "reportTimes" | "alarmOf">;

/** The limits whose crossings a node sends; `undefined` if it sends none. An alarm on a rate has no such limits. */
export function crossedLimitsOf({ reportTimes, alarmOf }: AlarmContext, node: string): LevelLimits | undefined {
  const limits = reportTimes?.sendsCrossings ? alarmOf?.(node) : undefined;
  return limits === undefined || "change" in limits ? undefined : limits;
}

/** Whether a reading would start or end an alarm. */
export function crossesLimit(value: number, limits: LevelLimits | undefined, wasInAlarm: boolean): boolean {
  return limits !== undefined && Number.isFinite(value) && isInAlarm(value, limits, wasInAlarm) !== wasInAlarm;
}

/** A reading is compared with a low and a high limit, two doubles. */
const LIMITS_WORK: Work = { operations: 2, bytes: 16 };

/** Adds the cost of comparing a reading with the alarm limits, if there are any and the node needs to. */
export function withAlarmCheckWork(work: Work, isNeeded: boolean, { alarmOf }: AlarmContext): Work {
  if (!isNeeded || alarmOf === undefined) return work;
  const { operations, bytes } = LIMITS_WORK;
  return { ...work, operations: work.operations + operations, bytes: work.bytes + bytes };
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
