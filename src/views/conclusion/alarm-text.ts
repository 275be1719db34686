import { ALARM_DELAY } from "../../run/metrics/registry.ts";
import type { Decision } from "../../study/conclusion/index.ts";
import { findDecidingAlarm } from "../../study/deciding-alarm.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { valueText } from "../protocols/metric-column.ts";

/** The wait for a sample is named from this share of the delay on. Our choice. */
const SAMPLING_SHARE = 0.5;

/** A filter sends few messages, so those of an outage can dominate its PDR. */
const TEST_ALARMS_NOTE =
  "The figures, also the PDR, include test alarms that the simulator adds; audience.testAlarms: off leaves them out.";

/** There is none without an alarm that the scenario names. */
export function alarmSentences(decision: Decision): readonly string[] {
  const slowest = slowestAlarmSentences(decision);
  return slowest.length > 0 && decision.study.hasTestAlarms ? [...slowest, TEST_ALARMS_NOTE] : slowest;
}

function slowestAlarmSentences(decision: Decision): readonly string[] {
  const { study, groups } = decision;
  const entries = groups.flatMap((group) => group.entries);
  const alarm = findDecidingAlarm(decision);
  if (alarm === undefined || study.hasTexts) return [];
  const { arm, node, fault, delayS, lastsS, samplingS, isWithheld } = alarm;
  const names = new ArmNames(study);
  const settings = { ...arm.circumstances, ...arm.choices };
  const row = study.arms.length > 1 && names.label({ protocol: arm.protocol, settings });
  const where = `(${[row, node, fault].filter(Boolean).join(", ")})`;
  const cause = isWithheld ? ", because the filter withheld it; reporting.crossings: sent would send it" : "";
  if (delayS === undefined) return [`An alarm that lasts ${timeText(lastsS)} never arrives ${where}${cause}.`];
  const isLimited = entries.some(({ limits }) => limits.some(({ decidedBy }) => decidedBy === ALARM_DELAY));
  const sampling =
    samplingS >= SAMPLING_SHARE * delayS ? `, of which ${timeText(samplingS)} is the wait for a sample` : "";
  const scope = isLimited ? "In this test, which is no bound, the" : "The";
  return [`${scope} slowest alarm takes ${timeText(delayS)} ${where}${cause || sampling}.`];
}

const timeText = (seconds: number): string => valueText(ALARM_DELAY, seconds);
