/** Reports how a log or mesh file is parsed, for `resonance inspect`. */

import { baseName } from "../../../models/data/recording/windows-file.ts";
import type { LogText } from "../../../models/data/table/sample.ts";
import { findGaps, traceWarnings } from "../../../models/sensor/csv/csv-warnings.ts";
import { ABSENT_PERIODS } from "../../../models/sensor/csv/log-sensor.ts";
import { count } from "../../../reports/number-format.ts";
import { printable } from "../../../reports/terminal-text.ts";
import { type DetectedLog, detectLog } from "../../input/log/detect-log.ts";
import { detectTextLog } from "../../input/log/detect-text-log.ts";
import type { LogHints } from "../../input/log/log-hints.ts";
import { openLog } from "../../platform/node/open-log.ts";
import { formatMeshSummary, readMeshFile, summarizeMesh } from "../mesh/mesh-file.ts";
import {
  formatLogSummary,
  formatLogTime,
  formatValueColumns,
  type LogSummary,
  summarizeLog,
  timeKind,
} from "./log-summary.ts";
import { formatTextLogInspection, inspectTextLog, type TextLogInspection } from "./text-log-summary.ts";

export interface Inspection<Summary = LogSummary | TextLogInspection> {
  /** What `--json` prints. */
  readonly summary: Summary;
  readonly text: string;
  readonly warnings: readonly string[];
}

/**
 * Summarises a numeric or text log.
 * @throws {SettingError} if the log is unreadable or ambiguous
 */
export function inspectLogText(log: LogText, fileName: string, hints: LogHints): Inspection {
  const texts = detectTextLog(log, fileName, hints);
  if (texts !== undefined) {
    const summary = inspectTextLog(texts);
    return { summary, text: formatTextLogInspection(summary), warnings: [] };
  }
  const summary = inspectReadings(detectLog(log, fileName, hints));
  return { summary, text: formatLogInspection(summary), warnings: summary.warnings };
}

/**
 * Summarises a log or mesh file.
 * @throws {SettingError} if it is unreadable or ambiguous
 */
export function inspectFile(file: string, hints: LogHints): Inspection<unknown> {
  const mesh = readMeshFile(file);
  if (mesh === undefined) return inspectLogText(openLog(file), baseName(file), hints);
  const summary = summarizeMesh(mesh, baseName(file));
  return { summary, text: formatMeshSummary(summary), warnings: [] };
}

function inspectReadings(detected: DetectedLog): LogSummary {
  const { fileName, rows, recordings } = detected;
  const gaps = findGaps(recordings, ABSENT_PERIODS * recordings.periodUs);
  const warnings = traceWarnings({ fileName, rows, recordings, gaps, listed: undefined, traces: [], noun: "reading" });
  return summarizeLog(detected, warnings);
}

/** Formats the summary line, followed by the columns it is based on. */
function formatLogInspection(log: LogSummary): string {
  const { time, timeForm, zone, unit, node, nodes, otherValues, first, last } = log;
  const kind = timeKind(log);
  const formatReading = (one: typeof first) =>
    `${one.value} at ${formatLogTime(one.time, kind)}${one.node === null ? "" : ` (${one.node})`}`;
  const lines = [
    ["time", `${time} (${timeForm}${kind !== "instant" ? "" : `; ${zone === null ? "UTC" : zone.join(", ")}`})`],
    [
      "reading",
      `${formatValueColumns(log)}${unit === null ? "" : ` in ${unit}`}${log.metric === null ? "" : ` of ${log.metric}`}`,
    ],
    ...(otherValues.length === 0 ? [] : [["or", `${otherValues.slice(0, 12).join(", ")} (--value)`]]),
    [
      "nodes",
      nodes.length === 0
        ? "not distinguished"
        : `${count(nodes.length)} by ${node ?? "column"}: ${nodes.slice(0, 8).join(", ")}${nodes.length > 8 ? " …" : ""}`,
    ],
    ["first", formatReading(first)],
    ["last", formatReading(last)],
  ];
  return `${formatLogSummary(log)}\n${lines.map(([name, text]) => `  ${name!.padEnd(8)} ${printable(text!)}\n`).join("")}`;
}
