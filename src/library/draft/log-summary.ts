/** What there is in a log, as it was understood: for people in a line, for programs as JSON. */
import { count, counted, duration, roundDuration } from "../../../reports/number.ts";
import { capital } from "../../../reports/protocols/words.ts";
import { printable } from "../../../reports/text.ts";
import type { Settled } from "../../files/log/settle.ts";
import { shortList } from "../../files/log/time-column.ts";
import { timestampText } from "../../files/table/timestamp.ts";
import { extremesOf } from "./suggest.ts";

/** One reading. */
export interface LogReading {
  /** ISO 8601 in UTC; elapsed time counts from 1970-01-01T00:00:00Z. */
  readonly time: string;
  readonly value: number;
  readonly node: string | null;
}

/** The facts of a log. */
export interface LogSummary {
  readonly file: string;
  /** Column of the time; "Date + Time" for two. */
  readonly time: string;
  /** How times are written: see the setting `sensor.format.time`. */
  readonly timeForm: string;
  readonly value: string;
  readonly unit: string | null;
  readonly node: string | null;
  /** Offsets from UTC of local times. */
  readonly zone: readonly string[] | null;
  /** The quantity that was read, where one column holds several. */
  readonly metric: string | null;
  /** Further columns of readings. */
  readonly otherValues: readonly string[];
  /** Columns that may each be a sensor of its own, where one of them is read. */
  readonly alikeValues: readonly string[];
  /** Readings. */
  readonly rows: number;
  readonly nodes: readonly string[];
  /** Rows without a reading, or that cannot be read. */
  readonly leftOut: number;
  /** Of these, rows that say that there is none. */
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

export function summaryOf(settled: Settled, warnings: readonly string[] = []): LogSummary {
  const { columns, format, rows, recordings, unit, fileName } = settled;
  const { first, last, min, max } = extremes(settled);
  return {
    ...{ file: fileName, time: columns.timestamp, timeForm: format.time, value: columns.value, unit: unit ?? null },
    ...{ node: columns.node ?? null, zone: format.zone ?? null, metric: format.metric ?? null },
    ...{
      otherValues: settled.otherValues,
      alikeValues: settled.alikeValues,
      rows: rows.values.length,
      nodes: rows.nodeNames ?? [],
    },
    ...{ leftOut: rows.skipped.count, empty: rows.emptyCount, periodS: recordings.periodUs / 1e6 },
    ...{ spanS: (last.us - first.us) / 1e6, first: first.reading, last: last.reading, min, max },
    warnings: [
      ...[...settled.notes, ...aboutColumns(settled), ...aboutSilence(settled)].map((note) => `${capital(note)}.`),
      ...warnings,
    ],
  };
}

/** That other columns may be further sensors. */
function aboutColumns({ alikeValues, columns: { value } }: Settled): readonly string[] {
  if (alikeValues.length < 2) return [];
  return [
    `only ${value} is read; if ${shortList(alikeValues)} are sensors of their own, --value all reads each as a node`,
  ];
}

function aboutSilence({ rows: { nodeNames }, recordings: { nodes } }: Settled): readonly string[] {
  return nodeNames === undefined
    ? []
    : silentWords(nodes.map(({ timesUs }, at) => ({ name: nodeNames[at]!, timesUs })));
}

interface Timed {
  readonly us: number;
  readonly line: number;
  readonly reading: LogReading;
}

/** The first and last reading, by line where times are the same, and the range of values. */
function extremes({ rows: { nodeNames }, recordings: { nodes, originUs } }: Settled) {
  let first: Timed | undefined;
  let last: Timed | undefined;
  for (const [at, { timesUs, values, lines }] of nodes.entries()) {
    const read = (k: number): Timed => ({
      us: timesUs[k]!,
      line: lines[k]!,
      reading: { time: instantText(originUs + timesUs[k]!), value: values[k]!, node: nodeNames?.[at] ?? null },
    });
    const [begin, end] = [read(0), read(values.length - 1)];
    if (first === undefined || begin.us < first.us || (begin.us === first.us && begin.line < first.line)) first = begin;
    if (last === undefined || end.us > last.us || (end.us === last.us && end.line > last.line)) last = end;
  }
  return { first: first!, last: last!, ...extremesOf(nodes.map(({ values }) => values)) };
}

/** ISO 8601 with as many decimals as there are. */
export function instantText(us: number): string {
  const fraction = us - Math.floor(us / 1e6) * 1e6;
  const digits = fraction % 1000 === 0 ? String(fraction / 1000).padStart(3, "0") : String(fraction).padStart(6, "0");
  return fraction === 0 ? timestampText(us) : timestampText(us).replace("Z", `.${digits}Z`);
}

/** What times tell: an instant, a time of day of some day, or how long after the beginning. */
export type TimeKind = "instant" | "clock" | "elapsed" | "elapsed-clock";

export function timeKind({ timeForm, last }: Pick<LogSummary, "timeForm" | "last">): TimeKind {
  if (timeForm === "elapsed-min-s") return "elapsed-clock";
  if (timeForm === "clock" || timeForm === "elapsed-clock") return timeForm;
  return timeForm.startsWith("elapsed") || (timeForm === "any" && last.time < "1975") ? "elapsed" : "instant";
}

/** A moment as people read it. */
export function momentText(time: string, kind: TimeKind): string {
  if (kind === "instant") return time.replace("T", " ");
  const seconds = Date.parse(time) / 1000;
  if (kind === "elapsed-clock") return `${Math.floor(seconds / 3600)}:${time.slice(14, -1)}`;
  return kind === "elapsed" ? `${seconds} s` : `${time.slice(11, -1)} on day ${Math.floor(seconds / 86_400) + 1}`;
}

/** The column of the reading; of many that are nodes' own, the first ones. */
export function valueText({ value, node, nodes }: Pick<LogSummary, "value" | "node" | "nodes">): string {
  const names = node === null && nodes.length > 4 ? value.split(" + ") : [value];
  return names.length > 4 ? `${names.slice(0, 3).join(" + ")} and ${count(names.length - 3)} more` : value;
}

/** One line that exposes a misread at a glance. */
export function summarySentence(log: LogSummary): string {
  const { file, rows, unit, node, nodes, first, last, min, max, leftOut, empty, spanS, periodS } = log;
  const kind = timeKind(log);
  const of = (reading: LogReading) => {
    const whose = reading.node === null ? "" : ` (${reading.node})`;
    return `${reading.value}${whose} at ${momentText(reading.time, kind)}`;
  };
  const what = [log.metric, valueText(log), unit === null ? null : `in ${unit}`]
    .filter((word) => word !== null)
    .join(" ");
  const who = nodes.length === 0 ? "" : ` of ${counted(nodes.length, "node")}${node === null ? "" : ` (${node})`}`;
  const left =
    leftOut === 0 ? "" : ` ${counted(leftOut, "reading")} ${empty === leftOut ? "missing" : "missing or unreadable"}.`;
  const steps = `${duration(spanS)}, one every ${duration(periodS)}`;
  return printable(
    `${file}: ${counted(rows, "reading")} of ${what}${who} over ${steps}; first ${of(first)}, last ${of(last)}; from ${min} to ${max}.${left}`,
  );
}

/** A node counts as silent without readings in this last share of the log. Own choice. */
const SILENT_SHARE = 0.1;

/** The times of one node's readings, µs since the log's beginning, rising. */
export interface NodeTimes {
  readonly name: string;
  readonly timesUs: Float64Array;
}

/** Which nodes fell silent and for how long, without a full stop; none where all of them go on to the end. */
export function silentWords(nodes: readonly NodeTimes[]): readonly string[] {
  const lasts = nodes.map(({ name, timesUs }) => ({ name, lastUs: timesUs.at(-1) ?? 0 }));
  const endUs = lasts.reduce((latest, { lastUs }) => Math.max(latest, lastUs), 0);
  const silent = lasts.filter(({ lastUs }) => endUs - lastUs > endUs * SILENT_SHARE);
  if (silent.length === 0) return [];
  const each = silent.map(({ name, lastUs }) => `${name} (${roundDuration((endUs - lastUs) / 1e6)})`);
  return [`No readings at the end of the log: ${shortList(each)}; what happened there is not known`];
}
