/** Settings that fully specify a table's format. */
import { describe, type Values } from "../../../../../models/base/parameters.ts";
import type { Separator } from "../../../../../models/data/table/records.ts";
import { FRACTIONS, TIME_FORMS } from "../../../../../models/data/table/time-format.ts";

/** Separators by their names in scenarios. */
export const SEPARATORS = {
  comma: ",",
  semicolon: ";",
  tab: "\t",
  bar: "|",
  spaces: " ",
  json: "{",
  lines: "<",
  cooja: ">",
} as const satisfies {
  readonly [name: string]: Separator;
};

export type SeparatorName = keyof typeof SEPARATORS;

/** Whether a format is that of log lines, whose columns are `LOG_COLUMNS`. */
export const isLineFormat = (separator: SeparatorName | undefined): boolean =>
  separator === "lines" || separator === "cooja";

const DEFAULT_SOURCE = "own definition: a plain CSV file as per RFC 4180, with a header line";

export const formatParameters = describe({
  separator: {
    type: "choice",
    options: Object.keys(SEPARATORS) as SeparatorName[],
    default: "comma",
    source: DEFAULT_SOURCE,
    doc: "Column separator; spaces: any number of blanks or tabs; json: rows are objects, and columns their keys; lines: those of syslog and other logs, with the columns time, host, severity and text; cooja: Cooja's mote output or the log of its test script, with the same columns, and the mote's ID as the host.",
  },
  names: {
    type: "integer",
    minimum: 0,
    default: 1,
    source: DEFAULT_SOURCE,
    doc: 'Header line number. 0: no header, and the columns are called "column 1", "column 2" …',
  },
  data: { type: "integer", minimum: 1, default: 2, source: DEFAULT_SOURCE, doc: "Line of the first reading." },
  time: {
    type: "choice",
    options: TIME_FORMS,
    default: "any",
    source: DEFAULT_SOURCE,
    doc: "Timestamp format. any: a date with an unambiguous order of day and month, or Unix time in s or ms; compact: 20260314, 2026031413 and so on; log: a date as in log lines, such as Mar 14 13:00:00 or 260314 130000, in 2024 if it has no year.",
  },
  fraction: {
    type: "choice",
    options: FRACTIONS,
    optional: true,
    doc: "Unit of the last timestamp column, if it holds fractional seconds: ms in Date + Time + ms.",
  },
  zone: {
    type: "list",
    of: { type: "text", doc: 'An offset, "+01:00", or one with its beginning, "+02:00 from 2026-03-29T01:00:00Z".' },
    optional: true,
    doc: "UTC offsets of local times, in chronological order. Default: times without a zone are UTC.",
  },
  decimal: {
    type: "choice",
    options: ["point", "comma"],
    default: "point",
    source: DEFAULT_SOURCE,
    doc: "Decimal separator of the readings.",
  },
  grouped: {
    type: "boolean",
    default: false,
    source: DEFAULT_SOURCE,
    doc: "Whether thousands separators are used: 1.004 for 1004 with a decimal comma.",
  },
  unit: { type: "text", optional: true, doc: "Unit suffix of the readings in their cells." },
  gaps: {
    type: "list",
    of: { type: "number", doc: "A missing-value marker." },
    optional: true,
    doc: "Missing-value markers, such as -999.",
  },
  states: {
    type: "list",
    of: { type: "text", doc: "A word for a reading." },
    optional: true,
    doc: "State names for the values 0, 1 and so on: [closed, open].",
  },
  order: {
    type: "choice",
    options: ["oldest-first", "newest-first"],
    default: "oldest-first",
    source: DEFAULT_SOURCE,
    doc: "Order of the rows.",
  },
  metricColumn: {
    type: "text",
    optional: true,
    doc: "Column with the metric name of each row, in a long-format table.",
  },
  metric: { type: "text", optional: true, doc: "The metric to read from metricColumn." },
  quality: {
    type: "text",
    optional: true,
    doc: "Quality flag column: Good or Bad, true or false, or OPC's codes. Bad readings count as missing.",
  },
});

/** A table's format; applies to all rows. */
export type TableFormat = Values<typeof formatParameters>;
