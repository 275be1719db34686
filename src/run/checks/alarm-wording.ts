/** Reports how a log's alarms are counted where their texts tell them apart: by the words alone, or by the numbers too. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { numbersOf, wordsOf } from "../../../models/base/same-words.ts";
import type { TruthInput } from "../truth/evaluation-rules.ts";
import { GroundTruth } from "../truth/ground-truth.ts";
import { textAt } from "../truth/subject-events.ts";

const RULE =
  "The log marks alarms by a severity or a flag, so other words or codes begin another alarm, but other numbers do not. Paraphrases thus count separately, which favours masking. Masking also hides codes, and can miss alarms that differ only in those.";

const DEVICE_RULE =
  "The log marks alarms by a severity or a flag, so other words or codes begin another alarm, and so do other numbers where they name devices (sensor.alarms).";

/**
 * A note if a log has only severities or flags. It is a warning if lines with other numbers were joined, as these may name other devices.
 * Where the texts name the alarms, it warns of lines that their numbers split, as these may be readings.
 */
export function wordingDiagnostics(input: TruthInput): Diagnostic[] {
  const { splitAlarms, ...values } = countAlarmLines(input);
  const marking = input.nodes.find(({ sensor }) => sensor?.subjects?.marking)?.sensor?.subjects?.marking;
  if (!input.nodes.some(({ sensor }) => sensor?.subjects?.isByWording))
    return splitAlarms === 0 ? [] : [splitWarning(values.alarms, splitAlarms)];
  const hasDeviceNumbers = input.nodes.some(({ sensor }) => sensor?.subjects?.hasDeviceNumbers);
  const details = {
    path: "sensor.event",
    values: { ...values, ...marking, ...(hasDeviceNumbers && { hasDeviceNumbers }) },
  };
  const rule = hasDeviceNumbers ? DEVICE_RULE : RULE;
  if (values.joinedLines === 0)
    return [diagnose("alarms-by-wording", `${rule} A column that names incidents replaces that rule.`, details)];
  const [lines, alarms] = [values.joinedLines, values.alarms].map((count) => count.toLocaleString("en"));
  const joined =
    values.joinedLines === 1
      ? "1 alarm line was joined to the alarm before it although its numbers differ"
      : `${lines} alarm lines were joined to the alarm before them although their numbers differ`;
  const text = `The run counts ${alarms} ${values.alarms === 1 ? "alarm" : "alarms"}: ${joined}. Dropping such a line counts as no miss, even if its numbers name another device. If they do, write sensor.alarms: text.`;
  return [diagnose("alarms-by-wording", text, { ...details, level: "warning" })];
}

function splitWarning(alarms: number, splitAlarms: number): Diagnostic {
  const [all, split] = [alarms, splitAlarms].map((count) => count.toLocaleString("en"));
  const text = `The run counts ${all} ${alarms === 1 ? "alarm" : "alarms"}, since each change of text or long pause begins one: ${split} ${splitAlarms === 1 ? "differs" : "differ"} from the alarm before only in numbers. Dropping such a line counts as a miss, even if its numbers are only readings.`;
  return diagnose("alarms-by-wording", text, {
    level: "warning",
    path: "sensor.event",
    values: { alarms, splitAlarms },
  });
}

/**
 * Counts a log's alarms that begin after the warm-up. Lines with other numbers than the line before are `joinedLines` if they continue
 * its alarm, and `splitAlarms` if they have its words and begin an alarm that their text names.
 */
function countAlarmLines({ nodes, durationUs, samplePeriodUs, warmupUs = 0 }: TruthInput) {
  let alarms = 0;
  let joinedLines = 0;
  let splitAlarms = 0;
  for (const node of nodes) {
    const { sensor } = node;
    if (!sensor?.subjects || !sensor.texts || !sensor.log) continue;
    const { subjects } = sensor;
    const { texts } = sensor.texts;
    const first = sensor.countBefore(node.bootUs);
    const end = first + new GroundTruth(node, durationUs, samplePeriodUs).samples;
    let isCounted = false;
    for (let ordinal = first; ordinal < end; ordinal++) {
      const subject = subjects.at(ordinal);
      if (subject === 0) continue;
      const previous = ordinal === first ? 0 : subjects.at(ordinal - 1);
      if (subject !== previous) {
        isCounted = sensor.timeUs(ordinal) >= warmupUs;
        if (isCounted) alarms++;
      }
      if (!isCounted || previous === 0) continue;
      const before = texts[textAt(sensor, ordinal - 1)];
      const text = texts[textAt(sensor, ordinal)];
      if (text === before) continue;
      if (subject === previous) {
        if (subjects.isByWording && numbersOf(text) !== numbersOf(before)) joinedLines++;
      } else if (subjects.nameOf(subject) === text && differOnlyInNumbers(text, before)) splitAlarms++;
    }
  }
  return { alarms, joinedLines, splitAlarms };
}

function differOnlyInNumbers(a: string, b: string): boolean {
  return wordsOf(a) === wordsOf(b) && numbersOf(a) !== numbersOf(b);
}
