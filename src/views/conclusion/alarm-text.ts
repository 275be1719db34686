/** Says whether a scenario's alarms arrive, and how late. */

import { formatShare } from "../../../models/base/number-format.ts";
import { capital } from "../../../models/base/text-format.ts";
import { ALARM_DELAY } from "../../run/metrics/registry.ts";
import { type Decision, findRejectedEntries, sumReliability } from "../../study/conclusion/index.ts";
import { findDecidingAlarm, findLostAlarms, type RowAlarm } from "../../study/deciding-alarm.ts";
import { missStatistics } from "../../study/missed-alarms.ts";
import { type Arm, parametersOf, type Study } from "../../study/study.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { valueText } from "../protocols/metric-column.ts";
import { missedAlarmSentences, otherLosersSentences, testLosersSentences } from "./missed-text.ts";

/** The wait for a sample is named from this share of the delay on. Our choice. */
const SAMPLING_SHARE = 0.5;

const CROSSINGS_REMEDY = "reporting.crossings: sent would send it";

/** The count of missed alarms, and then the slowest alarm. Without an alarm that the scenario names, only misses are stated. */
export function alarmSentences(decision: Decision): readonly string[] {
  const { study, groups, isAsked } = decision;
  const alarm = findDecidingAlarm(decision);
  if (study.hasTexts) return [];
  const rejected = new Set(findRejectedEntries(decision));
  const rows = isAsked
    ? groups.flatMap(({ entries }) => entries.flatMap((entry) => (rejected.has(entry) ? [] : entry.quoted)))
    : study.arms;
  const names = new ArmNames(study);
  const nameOf = (arm: Arm): string =>
    names.name({ protocol: arm.protocol, settings: names.distinguishing(parametersOf(arm)) });
  const counts = missedAlarmSentences(rows, nameOf).map((sentence) => sentence + uncountedText(study));
  // A change of state is no alarm.
  const isMissed = (arm: Arm): boolean => (missStatistics(arm)?.missed ?? 0) > 0 && !sumReliability(arm).holdsStates;
  if (alarm === undefined) return rows.some(isMissed) ? counts : [];
  const others = rows.filter((arm) => arm !== alarm.arm);
  const isLostUncounted = alarm.delayS === undefined && !isCounted(alarm);
  const lost = findLostAlarms(decision);
  // Their delay is "never", although the count may have no miss of theirs.
  const tested = others.filter((arm) => lost.some((loss) => loss.arm === arm && loss.isTest) && !isMissed(arm));
  const sentences = [
    // The count cannot speak for a row whose values are unreadable.
    ...(isLostUncounted && missStatistics(alarm.arm) === undefined && !alarm.isTest ? [] : counts),
    ...slowestAlarmSentences(decision),
    ...(isLostUncounted
      ? otherLosersSentences(others, new Set(lost.map(({ arm }) => arm)), nameOf)
      : testLosersSentences(tested, nameOf)),
  ];
  return [sentences.join(" ")];
}

/** The sentence on the episodes that no count has, after a space; otherwise "". */
function uncountedText({ diagnostics }: Study): string {
  const found = diagnostics.filter(({ code }) => code === "episodes-between-samples").map(({ values }) => values);
  if (found.length === 0) return "";
  const shares = found.map(({ missedShare }) => Number(missedShare));
  // A merged diagnostic has the figure of one run.
  if (found.some(({ isExample, swept }) => isExample || swept))
    return ` In one of the cells, another ${formatShare(Math.max(...shares))} of the episodes fall between samples.`;
  const most = `${Math.min(...shares) < Math.max(...shares) ? "Up to" : "On average, another"} ${formatShare(Math.max(...shares))}`;
  return ` ${most} of the episodes fall between samples.`;
}

/** Whether the count of missed alarms has a lost one. It has neither test alarms nor those under a condition. */
const isCounted = ({ arm, isTest, fault }: RowAlarm): boolean =>
  !isTest && fault === undefined && (missStatistics(arm)?.missed ?? 0) > 0;

/** Follows a count of the missed alarms. Of an alarm in that count, it states only a cause that a setting removes. */
export function slowestAlarmSentences(decision: Decision): readonly string[] {
  const { study, groups } = decision;
  const entries = groups.flatMap((group) => group.entries);
  const alarm = findDecidingAlarm(decision);
  if (alarm === undefined || study.hasTexts) return [];
  const { arm, node, quantity, fault, delayS, lastsS, samplingS, isWithheld, isTest } = alarm;
  const names = new ArmNames(study);
  const row = study.arms.length > 1 && names.label({ protocol: arm.protocol, settings: parametersOf(arm) });
  const place = [node, quantity, fault].filter(Boolean);
  const where = `(${[row || [], place].flat().join(", ")})`;
  const cause = isWithheld ? `, because the filter withheld it; ${CROSSINGS_REMEDY}` : "";
  if (delayS === undefined) {
    if (isCounted(alarm))
      return isWithheld ? [`The filter withheld a missed alarm ${where}; ${CROSSINGS_REMEDY}.`] : [];
    return [`${isTest ? "A test" : "An"} alarm that lasts ${timeText(lastsS)} never arrives ${where}${cause}.`];
  }
  const isLimited = entries.some(({ limits }) => limits.some(({ decidedBy }) => decidedBy === ALARM_DELAY));
  // A comparison without a question has many other sentences, and must fit a screen.
  const isExplained = (decision.isAsked || !row) && samplingS >= SAMPLING_SHARE * delayS;
  const sampling = isExplained ? `, of which ${timeText(samplingS)} is the wait for a sample` : "";
  // With a question, it is the slowest only among the rows that decide it.
  const owner = decision.isAsked && row;
  const subject = `the slowest ${isTest ? "test " : ""}alarm${owner ? ` of ${owner}` : ""}`;
  const scope = isLimited ? `In this test, which is no bound, ${subject}` : capital(subject);
  return [`${scope} takes ${timeText(delayS)} ${owner ? `(${place.join(", ")})` : where}${cause || sampling}.`];
}

const timeText = (seconds: number): string => valueText(ALARM_DELAY, seconds);
