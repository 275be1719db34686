/** Summary of a parsed numeric log, as a JSON object and as one line of text. */

import { type Diagnostic, diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { formatCoarseDuration } from "../../../../models/base/durations.ts";
import { count, duration, formatCountOf } from "../../../../models/base/number-format.ts";
import { capital } from "../../../../models/base/text-format.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import { shortList } from "../../../../models/data/table/name-text.ts";
import { timestampText } from "../../../../models/data/table/timestamp.ts";
import { printable } from "../../../../reports/terminal-text.ts";
import { findGaps, findValueRange, type SummarisedLog, traceWarnings } from "../../recordings/models/api.ts";
import type { DetectedLog } from "./read-readings.ts";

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
  /** Number of readings. */
  readonly rows: number;
  readonly nodes: readonly string[];
  /** Rows that are empty or unreadable. */
  readonly leftOut: number;
  /** Of these, rows explicitly without a value. */
  readonly empty: number;
  /** Median step between readings of a node. */
  readonly periodS: number;
  /** Present if each value holds until the next row. */
  readonly holdsValues?: true;
  /** From the first to the last reading. */
  readonly spanS: number;
  readonly first: LogReading;
  readonly last: LogReading;
  readonly min: number;
  readonly max: number;
  readonly diagnostics: readonly Diagnostic[];
}

/** What a run would say about a log's rows and gaps. */
export function diagnoseRows({ fileName, rows, recordings, betweenRows }: DetectedLog): Diagnostic[] {
  const gaps = findGaps(recordings, recordings.periodUs);
  return traceWarnings({
    fileName,
    rows,
    recordings,
    gaps,
    holdsValues: betweenRows === "held",
    traces: [],
    noun: "reading",
  });
}

export function summarizeLog(
  detected: Omit<DetectedLog, "rows"> & SummarisedLog,
  diagnostics: readonly Diagnostic[] = [],
): LogSummary {
  const { columns, format, rows, recordings, unit, fileName } = detected;
  const { first, last, min, max } = findBounds(detected);
  const { otherValues } = detected;
  const named = rows.nodeNames?.map((name, at) => ({ name, timesUs: recordings.nodes[at].timesUs })) ?? [];
  const holdsValues = detected.betweenRows === "held";
  const notes = [...detected.notes, ...(holdsValues ? [] : describeSilentNodes(named))];
  return {
    ...{ file: fileName, time: columns.timestamp, timeForm: format.time, value: columns.value, unit: unit ?? null },
    ...{ node: columns.node ?? null, zone: format.zone ?? null, metric: format.metric ?? null },
    ...{ otherValues, rows: rows.values.length, nodes: rows.nodeNames ?? [] },
    ...{ leftOut: rows.skipped.count, empty: rows.emptyCount, periodS: recordings.periodUs / 1e6 },
    ...(holdsValues && { holdsValues }),
    ...{ spanS: (last.us - first.us) / 1e6, first: first.reading, last: last.reading, min, max },
    diagnostics: [
      ...notes.map((note) => diagnose("log-reading", `${capital(note)}.`, { values: { file: fileName } })),
      ...diagnostics,
    ],
  };
}

/** The first and last reading (ties broken by line number) and the value range. */
function findBounds({ rows: { nodeNames }, recordings: { nodes, originUs } }: SummarisedLog) {
  const readingsAt = (index: number) =>
    nodes.map(({ timesUs, values, lines }, at) => {
      const us = timesUs.at(index)!;
      const reading = { time: formatInstant(originUs + us), value: values.at(index)!, node: nodeNames?.[at] ?? null };
      return { us, line: lines.at(index)!, reading };
    });
  const [first] = readingsAt(0).sort((a, b) => a.us - b.us || a.line - b.line);
  const [last] = readingsAt(-1).sort((a, b) => b.us - a.us || b.line - a.line);
  return { first, last, ...findValueRange(nodes.map(({ values }) => values)) };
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
    nodes.length === 0 ? "" : ` of ${formatCountOf(nodes.length, "node")}${node === null ? "" : ` (${node})`}`;
  const why = empty === leftOut ? "missing" : "missing or unreadable";
  const missingText = leftOut === 0 ? "" : ` ${formatCountOf(leftOut, "reading")} ${why}.`;
  const steps = `${duration(spanS)}, ${log.holdsValues ? "each held until the next" : `one every ${duration(periodS)}`}`;
  return printable(
    `${file}: ${formatCountOf(rows, "reading")} of ${quantityText}${nodesText} over ${steps}; first ${formatReading(first)}, last ${formatReading(last)}; from ${min} to ${max}.${missingText}`,
  );
}

/** A node counts as silent if it has no readings in this final fraction of the log. Our choice. */
const SILENT_SHARE = 0.1;

/**
 * Returns a note, without full stop, on nodes whose readings end early; empty if there are none.
 * @param nodes with ascending times since the start of the log
 */
export function describeSilentNodes(nodes: readonly { name: string; timesUs: Float64Array }[]): readonly string[] {
  const lasts = nodes.map(({ name, timesUs }) => ({ name, lastUs: timesUs.at(-1) ?? 0 }));
  const endUs = lasts.reduce((latest, { lastUs }) => Math.max(latest, lastUs), 0);
  const silent = lasts.filter(({ lastUs }) => endUs - lastUs > endUs * SILENT_SHARE);
  if (silent.length === 0) return [];
  const labels = silent.map(({ name, lastUs }) => `${name} (${formatCoarseDuration(endUs - lastUs, US_PER_S)})`);
  return [`No readings at the end of the log: ${shortList(labels)}; what happened there is not known`];
}
