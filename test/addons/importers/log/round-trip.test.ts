/** A table written in any combination of forms is read back to the same readings. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { detectLog } from "../../../../src/addons/importers/log/detect-log.ts";
import type { LogHints } from "../../../../src/input/log/log-hints.ts";
import { decodeText } from "../../../../src/platform/node/file-text.ts";
import { checkProperty } from "../../../support/properties.ts";

const two = (number: number) => String(number).padStart(2, "0");
const calendar = (date: Date) => [date.getUTCFullYear(), two(date.getUTCMonth() + 1), two(date.getUTCDate())] as const;
const clock = (date: Date) => date.toISOString().slice(11, 19);
const pm = (date: Date) => {
  const hour = date.getUTCHours();
  return `${hour % 12 || 12}:${clock(date).slice(3)} ${hour < 12 ? "AM" : "PM"}`;
};
const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/** Timestamp formats; "|" separates columns. */
const TIMES: { readonly [name: string]: (date: Date) => string } = {
  iso: (date) => date.toISOString(),
  isoWithBlank: (date) => date.toISOString().slice(0, 19).replace("T", " "),
  withZone: (date) => `${new Date(date.getTime() + 5_400_000).toISOString().slice(0, 19)}+01:30`,
  points: (date) => `${calendar(date).toReversed().join(".")} ${clock(date)}`,
  twoDigitYear: (date) =>
    `${calendar(date)
      .toReversed()
      .join(".")
      .replace(/20(?=..$)/, "")} ${clock(date)}`,
  daySlashes: (date) => `${calendar(date).toReversed().join("/")} ${clock(date)}`,
  monthSlashes: (date) => `${date.getUTCMonth() + 1}/${date.getUTCDate()}/${date.getUTCFullYear()} ${pm(date)}`,
  yearSlashes: (date) => `${calendar(date).join("/")} ${Number(clock(date).slice(0, 2))}${clock(date).slice(2)}`,
  monthName: (date) => `${date.getUTCDate()} ${MONTHS[date.getUTCMonth()]} ${date.getUTCFullYear()} ${clock(date)}`,
  twoColumns: (date) => `${calendar(date).join("-")}|${clock(date)}`,
  compact: (date) => date.toISOString().slice(0, 19).replace(/\D/g, ""),
  unixS: (date) => String(date.getTime() / 1000),
  unixMs: (date) => String(date.getTime()),
  unixNs: (date) => `${date.getTime()}000000`,
  // Spreadsheets count days, and 1970-01-01 is day 25,569.
  spreadsheet: (date) => (date.getTime() / 86_400_000 + 25_569).toFixed(8),
};

// The lines above the data. NAMES and UNITS stand for the rows of column names and of units.
const HEADS: { readonly [name: string]: readonly string[] } = {
  names: ["NAMES"],
  title: ["Cold room", "", "NAMES"],
  comments: ["# station: ridge", "# every now and then", "NAMES"],
  report: ["Serial|42", "Description||Cold room", "", "NAMES"],
  units: ["NAMES", "UNITS"],
};

const ENCODINGS: { readonly [name: string]: (text: string) => Buffer } = {
  utf8: (text) => Buffer.from(text),
  mark: (text) => Buffer.from(`\ufeff${text}`),
  utf16: (text) => Buffer.from(`\ufeff${text}`, "utf16le"),
  utf16BigEndian: (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
  latin1: (text) => Buffer.from(text, "latin1"),
};

const written = fc.record({
  time: fc.constantFrom(...Object.keys(TIMES)),
  separator: fc.constantFrom(",", ";", "\t", "|"),
  decimal: fc.constantFrom(".", ","),
  head: fc.constantFrom(...Object.keys(HEADS)),
  encoding: fc.constantFrom(...Object.keys(ENCODINGS)),
  ending: fc.constantFrom("\n", "\r\n", "\r"),
  isQuoted: fc.boolean(),
  hasRowNumbers: fc.boolean(),
  isNewestFirst: fc.boolean(),
});

/** Readings in whole-second steps, starting on a day above 12 so that the date order is unambiguous. */
const readings = fc
  .record({
    day: fc.integer({ min: 13, max: 27 }),
    month: fc.integer({ min: 0, max: 11 }),
    year: fc.integer({ min: 2001, max: 2034 }),
    second: fc.nat(80_000),
    stepS: fc.constantFrom(1, 10, 60, 300, 900),
    values: fc.array(fc.integer({ min: -5000, max: 15_000 }), { minLength: 3, maxLength: 30 }),
  })
  .map(({ day, month, year, second, stepS, values }) =>
    values.map((value, i) => ({
      date: new Date(Date.UTC(year, month, day, 0, 0, second + i * stepS)),
      value: value / 100,
    })),
  );

type Form = typeof written extends fc.Arbitrary<infer F> ? F : never;

interface Written {
  readonly date: Date;
  readonly value: number;
}

function tableText(form: Form, rows: readonly Written[]): string {
  const { separator, decimal } = form;
  const time = TIMES[form.time]!;
  const cell = (text: string) => (form.isQuoted || text.includes(separator) ? `"${text}"` : text);
  const line = (cells: readonly string[]) => cells.map(cell).join(separator);
  const number = (i: number) => (form.hasRowNumbers ? [String(i + 1)] : []);
  const body = rows.map(({ date, value }, i) =>
    line([...number(i), ...time(date).split("|"), value.toFixed(2).replace(".", decimal), "gut"]),
  );
  const times = form.time === "twoColumns" ? ["Date", "Time"] : ["Time"];
  const names = line([...(form.hasRowNumbers ? ["No"] : []), ...times, "T (°C)", "Quality"]);
  const units = line([...(form.hasRowNumbers ? [""] : []), ...times.map(() => ""), "°C", ""]);
  const head = HEADS[form.head]!.map((one) =>
    one === "NAMES" ? names : one === "UNITS" ? units : one.replaceAll("|", separator),
  );
  return [...head, ...(form.isNewestFirst ? body.reverse() : body), ""].join(form.ending);
}

/** Asserts that the table parses back to the rows it was written from. */
function expectRoundTrip(form: Form, rows: readonly Written[], hints: LogHints = {}): void {
  const text = decodeText(ENCODINGS[form.encoding]!(tableText(form, rows)));
  const heading = form.encoding === "latin1" ? "T (\ufffdC)" : "T (°C)";
  const { recordings, rows: read, columns } = detectLog(toLogText(text), "my.csv", { ...hints, value: heading });
  const [node] = recordings.nodes;
  const times = Array.from(node!.timesUs, (us) => (us + recordings.originUs) / 1000);
  expect(times).toEqual(rows.map(({ date }) => date.getTime()));
  expect(Array.from(node!.values)).toEqual(rows.map(({ value }) => value));
  expect([columns.value, columns.node, read.skipped.count]).toEqual([heading, undefined, 0]);
}

describe("a table of readings", () => {
  it("round-trips in every combination of formats", async () => {
    await fc.assert(
      fc.property(written, readings, (form, rows) => expectRoundTrip(form, rows)),
      { numRuns: 400 },
    );
  });

  it("fails to round-trip with a deliberately wrong date order", async () => {
    const wrong = fc.property(written, readings, (form, rows) =>
      expectRoundTrip(form, rows, { dateOrder: "month-day-year" }),
    );
    expect((await checkProperty(wrong)).failed).toBe(true);
  });
});
