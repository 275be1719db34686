/** The answer's sentence on alarms: which one was slowest, and why. */

import { type SlowestAlarm, slowerAlarm } from "../../run/estimates/slowest-alarm.ts";
import { ALARM_DELAY, concernsAlarms } from "../../run/metrics/registry.ts";
import { type Decision, type DecisionEntry, findStanding } from "../../study/conclusion/index.ts";
import { type Arm, slowestAlarmOf } from "../../study/study.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { valueText } from "../protocols/metric-column.ts";

/** The wait for a sample is named from this share of the delay on. Our choice. */
const SAMPLING_SHARE = 0.5;

type RowAlarm = SlowestAlarm & { readonly arm: Arm };

/** There is none without an alarm that the scenario names. */
export function alarmSentences(decision: Decision): readonly string[] {
  const { study, groups, isAsked } = decision;
  const entries = groups.flatMap((group) => group.entries);
  const alarms = isAsked ? decidingAlarms(decision) : study.arms.flatMap((arm) => withArm(slowestAlarmOf(arm), arm));
  if (alarms.length === 0 || study.hasTexts) return [];
  const { arm, node, fault, delayS, lastsS, samplingS, isWithheld } = alarms.reduce(slowerAlarm);
  const names = new ArmNames(study);
  const settings = { ...arm.circumstances, ...arm.choices };
  const row = study.arms.length > 1 && names.label({ protocol: arm.protocol, settings });
  const where = `(${[row, node, fault].filter(Boolean).join(", ")})`;
  const cause = isWithheld ? ", because the filter withheld it; reporting.crossings: sent would send it" : "";
  if (delayS === undefined) return [`An alarm of ${timeText(lastsS)} never arrives ${where}${cause}.`];
  const isLimited = entries.some(({ limits }) => limits.some(({ decidedBy }) => decidedBy === ALARM_DELAY));
  const sampling =
    samplingS >= SAMPLING_SHARE * delayS ? `, of which ${timeText(samplingS)} is the wait for a sample` : "";
  const scope = isLimited ? "In this test, which is no bound, the" : "The";
  return [`${scope} slowest alarm takes ${timeText(delayS)} ${where}${cause || sampling}.`];
}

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

const timeText = (seconds: number): string => valueText(ALARM_DELAY, seconds);
