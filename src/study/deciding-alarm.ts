/** Chooses the alarm that a study's answer names. */

import { type SlowestAlarm, slowerAlarm } from "../run/evaluation/slowest-alarm.ts";
import { concernsAlarms } from "../run/metrics/registry.ts";
import { reportsEvents } from "./candidates.ts";
import { type Decision, type DecisionEntry, findStanding } from "./conclusion/index.ts";
import { type Arm, slowestAlarmOf } from "./study.ts";

export type RowAlarm = SlowestAlarm & { readonly arm: Arm };

/** The slowest alarm of the rows that decide a question, or without one of all rows; `undefined` if none was measured. */
export function findDecidingAlarm(decision: Decision): RowAlarm | undefined {
  const { study, isAsked } = decision;
  const alarms = isAsked ? decidingAlarms(decision) : alarmsOfArms(study.arms);
  return alarms.reduce<RowAlarm | undefined>(slowerAlarm, undefined);
}

/** The alarms that rows lose: on the written site, in a test, or under a required condition. */
export function findLostAlarms({ study, groups, isAsked }: Decision): readonly RowAlarm[] {
  const alarms = isAsked ? groups.flatMap(({ entries }) => entries.flatMap(alarmsOfEntry)) : alarmsOfArms(study.arms);
  return alarms.filter(({ delayS }) => delayS === undefined);
}

const alarmsOfArms = (arms: readonly Arm[]): readonly RowAlarm[] =>
  arms.filter(reportsEvents).flatMap((arm) => withArm(slowestAlarmOf(arm), arm));

/** The withheld alarms of the rows that are barred, since a setting mends those; or else the alarms of the rows that the answer names. */
function decidingAlarms({ groups }: Decision): readonly RowAlarm[] {
  const decided = groups.filter(({ entries }) => entries.length > 0);
  const barred = decided.flatMap(({ entries }) => entries.filter(missesOnAlarms));
  const withheld = barred.flatMap(alarmsOfEntry).filter(({ isWithheld }) => isWithheld);
  return withheld.length > 0
    ? withheld
    : decided.flatMap((group) => findStanding(group).subjects.flatMap(alarmsOfEntry));
}

function missesOnAlarms({ limits, target }: DecisionEntry): boolean {
  return (
    target.failure?.failing === "missed" ||
    limits.some((limit) => !limit.isMetByMean && concernsAlarms(limit.decidedBy))
  );
}

/** The slowest alarm of the written site, and that of each required condition. */
function alarmsOfEntry({ quoted, limits }: DecisionEntry): readonly RowAlarm[] {
  const ofConditions = limits.flatMap(({ alarm, condition }) =>
    withArm(alarm && { ...alarm, fault: alarm.fault ?? `with ${condition}` }, quoted),
  );
  return [...withArm(slowestAlarmOf(quoted), quoted), ...ofConditions];
}

const withArm = (alarm: SlowestAlarm | undefined, arm: Arm): readonly RowAlarm[] => (alarm ? [{ ...alarm, arm }] : []);
