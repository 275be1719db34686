/** Drafts `otherSensors` for the further columns that `--value a,b` names. */

import type { LogText } from "../../../../models/data/table/sample.ts";
import { summariseRecordings } from "../../../../models/sensor/reading-summary.ts";
import { LogError } from "../../../input/log/log-error.ts";
import { OTHER_SENSORS_MAX } from "../../../scenario/describe-other-sensors.ts";
import {
  type DetectedLog,
  type DetectedTextLog,
  detectAnyLog,
  type LogHints,
  OpenQuestionsError,
} from "../../importers/api.ts";
import { draftDeadband, usableUnit, withUnit } from "./readings-template.ts";
import { formatTableSettings } from "./scenario-template.ts";
import { formatYamlString } from "./yaml-text.ts";

/** A log's first column, and the further ones. */
interface DetectedColumns {
  readonly first: DetectedLog | DetectedTextLog;
  readonly others: readonly DetectedLog[];
}

/** @throws SettingError if a column is unknown or cannot be replayed */
export function detectColumns(text: LogText, fileName: string, hints: LogHints): DetectedColumns {
  const names = [...new Set(hints.value?.split(",").map((name) => name.trim()))];
  try {
    return { first: detectAnyLog(text, fileName, hints), others: [] };
  } catch (error) {
    // A heading may contain a comma, so the whole is tried first.
    if (!hints.value?.includes(",") || !(error instanceof LogError) || error instanceof OpenQuestionsError) throw error;
  }
  if (names.length > 1 + OTHER_SENSORS_MAX)
    throw new LogError({
      path: "value",
      cause: `--value names ${names.length} columns, and a node has at most ${1 + OTHER_SENSORS_MAX} sensors`,
      cure: "Name fewer",
    });
  const [first, ...others] = names.map((value, at) => {
    // A further column always holds its readings.
    const log = detectAnyLog(text, fileName, { ...hints, value, ...(at > 0 && { betweenRows: "held" }) });
    if (!("texts" in log)) return log;
    throw new LogError({ path: "value", cause: `${value} holds messages, and not readings`, cure: "Leave it out" });
  });
  return { first, others };
}

/** The section, with a line break at its end; "" without further columns. */
export function otherSensorLines(first: DetectedLog, others: readonly DetectedLog[]): string {
  if (others.length === 0) return "";
  const taken = new Set(["value"]);
  const entries = others.map((log) => {
    const deadband = draftDeadband(log, summariseRecordings(log.recordings.nodes.map(({ values }) => values)));
    const format = formatTableSettings(log.format);
    const settings = [
      `name: ${formatYamlString(takeName(log.columns.value, taken))}`,
      `value: ${formatYamlString(log.columns.value)}`,
      `deadband: ${withUnit(deadband, usableUnit(log.unit))}`,
      ...(log.farReadings === undefined ? [] : [`farReadings: ${log.farReadings}`]),
      ...(format === formatTableSettings(first.format) ? [] : [`format: ${format}`]),
    ];
    return `  - { ${settings.join(", ")} }\n`;
  });
  return `# Each message carries all readings. These deadbands cover the log's noise: write the changes that matter to you.
# An entry may also have an alarm, such as alarm: { above: 85 }.
otherSensors:
${entries.join("")}`;
}

/** A name for a column, without its unit, that is not yet taken. */
function takeName(heading: string, taken: Set<string>): string {
  const words = heading.replace(/\s+[([].*$/u, "").match(/[\p{L}\p{N}]+/gu) ?? [];
  const joined = words.join("_").slice(0, 24);
  const stem = /^\p{L}/u.test(joined) ? joined : `c${joined}`;
  let name = stem;
  for (let number = 2; taken.has(name); number++) name = `${stem}_${number}`;
  taken.add(name);
  return name;
}
