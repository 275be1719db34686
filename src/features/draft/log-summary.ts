/** Summary of a parsed numeric log, as a JSON object and as one line of text. */

import { shortList } from "../../../models/data/table/name-text.ts";
import { timestampText } from "../../../models/data/table/timestamp.ts";
import { count, duration, formatCountWithNoun, formatRoundedDuration } from "../../../reports/number-format.ts";
import { printable } from "../../../reports/terminal-text.ts";
import type { DetectedLog } from "../../input/log/detect-log.ts";
import { capital } from "../../views/protocols/metric-text.ts";
import { findValueRange } from "./suggest-settings.ts";

export interface LogReading {
  /** ISO 8601 in UTC; elapsed time counts from 1970-01-01T00:00:00Z. */
  readonly time: string;
  readonly value: number;
  readonly node: string | null;
}

export interface LogSummary {
  readonly file: string;
  /** The time column; "Date + Time" for two. */
  readonly time: string;
  /** Time format: see the setting `sensor.format.time`. */
  readonly timeForm: string;
  readonly value: string;
  readonly unit: string | null;
  readonly node: string | null;
  /** UTC offsets of local times. */
  readonly zone: readonly string[] | null;
  /** The selected metric, if one column holds several. */
  readonly metric: string | null;
  /** Other numeric columns. */
  readonly otherValues: readonly string[];
  /** Columns that may be separate sensors, of which only one is read. */
  readonly alikeValues: readonly string[];
  /** Number of readings. */
  readonly rows: number;
  readonly nodes: readonly string[];
  /** Rows that are empty or unreadable. */
  readonly leftOut: number;
  /** Of these, rows explicitly without a value. */
  readonly empty: number;
  /** Median step between readings of a node. */
  readonly periodS: number;
  /** From the first to the last reading. */
  readonly spanS: number;
  readonly first: LogReading;
  readonly last: LogReading;
  readonly min: number;
  readonly max: number;
  readonly warnings: readonly string[];
}

export function summarizeLog(detected: DetectedLog, warnings: readonly string[] = []): LogSummary {
  const { columns, format, rows, recordings, unit, fileName } = detected;
  const { first, last, min, max } = findBounds(detected);
  return {
    ...{ file: fileName, time: columns.timestamp, timeForm: format.time, value: columns.value, unit: unit ?? null },
    ...{ node: columns.node ?? null, zone: format.zone ?? null, metric: format.metric ?? null },
    ...{
      otherValues: detected.otherValues,
      alikeValues: detected.alikeValues,
      rows: rows.values.length,
      nodes: rows.nodeNames ?? [],
    },
    ...{ leftOut: rows.skipped.count, empty: rows.emptyCount, periodS: recordings.periodUs / 1e6 },
    ...{ spanS: (last.us - first.us) / 1e6, first: first.reading, last: last.reading, min, max },
    warnings: [
      ...[...detected.notes, ...unreadColumnNotes(detected), ...silentNodeNotes(detected)].map(
        (note) => `${capital(note)}.`,
      ),
      ...warnings,
    ],
  };
}

function unreadColumnNotes({ alikeValues, columns: { value } }: DetectedLog): readonly string[] {
  if (alikeValues.length < 2) return [];
  return [
    `only ${value} is read; if ${shortList(alikeValues)} are sensors of their own, --value all reads each as a node`,
  ];
}

function silentNodeNotes({ rows: { nodeNames }, recordings: { nodes } }: DetectedLog): readonly string[] {
  return nodeNames === undefined
    ? []
    : describeSilentNodes(nodes.map(({ timesUs }, at) => ({ name: nodeNames[at]!, timesUs })));
}

interface TimedReading {
  readonly us: number;
  readonly line: number;
  readonly reading: LogReading;
}

/** The first and last reading (ties broken by line number) and the value range. */
function findBounds({ rows: { nodeNames }, recordings: { nodes, originUs } }: DetectedLog) {
  let first: TimedReading | undefined;
  let last: TimedReading | undefined;
  for (const [at, { timesUs, values, lines }] of nodes.entries()) {
    const read = (k: number): TimedReading => ({
      us: timesUs[k]!,
      line: lines[k]!,
      reading: { time: formatInstant(originUs + timesUs[k]!), value: values[k]!, node: nodeNames?.[at] ?? null },
    });
    const [begin, end] = [read(0), read(values.length - 1)];
    if (first === undefined || begin.us < first.us || (begin.us === first.us && begin.line < first.line)) first = begin;
    if (last === undefined || end.us > last.us || (end.us === last.us && end.line > last.line)) last = end;
  }
  return { first: first!, last: last!, ...findValueRange(nodes.map(({ values }) => values)) };
}

/** Formats a time as ISO 8601, with decimals as needed. */
export function formatInstant(us: number): string {
  const fraction = us - Math.floor(us / 1e6) * 1e6;
  const digits = fraction % 1000 === 0 ? String(fraction / 1000).padStart(3, "0") : String(fraction).padStart(6, "0");
  return fraction === 0 ? timestampText(us) : timestampText(us).replace("Z", `.${digits}Z`);
}

/** Meaning of a log's timestamps: absolute time, time of day, or time since the start. */
export type TimeKind = "instant" | "clock" | "elapsed" | "elapsed-clock";

export function timeKind({ timeForm, last }: Pick<LogSummary, "timeForm" | "last">): TimeKind {
  if (timeForm === "elapsed-min-s") return "elapsed-clock";
  if (timeForm === "clock" || timeForm === "elapsed-clock") return timeForm;
  return timeForm.startsWith("elapsed") || (timeForm === "any" && last.time < "1975") ? "elapsed" : "instant";
}

/** Formats an ISO 8601 time for display. */
export function formatLogTime(time: string, kind: TimeKind): string {
  if (kind === "instant") return time.replace("T", " ");
  const seconds = Date.parse(time) / 1000;
  if (kind === "elapsed-clock") return `${Math.floor(seconds / 3600)}:${time.slice(14, -1)}`;
  return kind === "elapsed" ? `${seconds} s` : `${time.slice(11, -1)} on day ${Math.floor(seconds / 86_400) + 1}`;
}

/** Names the value column; abbreviates a long list of per-node columns. */
export function formatValueColumns({ value, node, nodes }: Pick<LogSummary, "value" | "node" | "nodes">): string {
  const names = node === null && nodes.length > 4 ? value.split(" + ") : [value];
  return names.length > 4 ? `${names.slice(0, 3).join(" + ")} and ${count(names.length - 3)} more` : value;
}

/** Formats a one-line summary that makes a parsing mistake easy to spot. */
export function formatLogSummary(log: LogSummary): string {
  const { file, rows, unit, node, nodes, first, last, min, max, leftOut, empty, spanS, periodS } = log;
  const kind = timeKind(log);
  const formatReading = (reading: LogReading) => {
    const whose = reading.node === null ? "" : ` (${reading.node})`;
    return `${reading.value}${whose} at ${formatLogTime(reading.time, kind)}`;
  };
  const quantityText = [log.metric, formatValueColumns(log), unit === null ? null : `in ${unit}`]
    .filter((word) => word !== null)
    .join(" ");
  const nodesText =
    nodes.length === 0 ? "" : ` of ${formatCountWithNoun(nodes.length, "node")}${node === null ? "" : ` (${node})`}`;
  const missingText =
    leftOut === 0
      ? ""
      : ` ${formatCountWithNoun(leftOut, "reading")} ${empty === leftOut ? "missing" : "missing or unreadable"}.`;
  const steps = `${duration(spanS)}, one every ${duration(periodS)}`;
  return printable(
    `${file}: ${formatCountWithNoun(rows, "reading")} of ${quantityText}${nodesText} over ${steps}; first ${formatReading(first)}, last ${formatReading(last)}; from ${min} to ${max}.${missingText}`,
  );
}

/** A node counts as silent if it has no readings in this final fraction of the log. Our choice. */
const SILENT_SHARE = 0.1;

/** The times of one node's readings since the start of the log, ascending. */
export interface NodeTimes {
  readonly name: string;
  readonly timesUs: Float64Array;
}

/** Returns a note, without full stop, on nodes whose readings end early; empty if there are none. */
export function describeSilentNodes(nodes: readonly NodeTimes[]): readonly string[] {
  const lasts = nodes.map(({ name, timesUs }) => ({ name, lastUs: timesUs.at(-1) ?? 0 }));
  const endUs = lasts.reduce((latest, { lastUs }) => Math.max(latest, lastUs), 0);
  const silent = lasts.filter(({ lastUs }) => endUs - lastUs > endUs * SILENT_SHARE);
  if (silent.length === 0) return [];
  const labels = silent.map(({ name, lastUs }) => `${name} (${formatRoundedDuration((endUs - lastUs) / 1e6)})`);
  return [`No readings at the end of the log: ${shortList(labels)}; what happened there is not known`];
}
