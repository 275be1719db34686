// An alarm window is a [start, end] period of a log whose samples are anomalous in the ground truth. Files give dates or Unix seconds,
// and results are in µs. `readWindows` takes the text, the file's name and the name of the log.

import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../models/base/random.ts";
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { readWindows } from "../../../../../src/addons/recordings/models/recording/windows-file.ts";
import { thrownBy } from "../../../../input/support.ts";
import { MINUTE } from "../../../../models/sensor/support.ts";
import { samplesOf } from "../../../../support/laws/sensor.ts";
import { csvSensor, minutely } from "../sensor/support.ts";

const read = (content: unknown) => readWindows(JSON.stringify(content), "w.json", "readings.csv");
const day = 86_400_000_000;

describe("an alarm windows file", () => {
  const list = [
    ["1970-01-02 00:00:00.000000", "1970-01-03"],
    [4 * 86_400, "1970-01-06T00:00:00Z"],
  ];
  const windows = [
    [day, 2 * day],
    [4 * day, 5 * day],
  ];

  it.each([
    ["a list", list],
    ["by file name", { "other.csv": [], "readings.csv": list }],
    ["by path", { "realKnownCause/other.csv": [], "realKnownCause/readings.csv": list }],
  ])("is read as %s", (_, content) => {
    expect(read(content)).toEqual(windows);
  });

  it("accepts the log's date format, or any unambiguous one", () => {
    const us = (text: string) => Date.parse(text) * 1000;
    const days = [us("2026-03-04T10:00:00Z"), us("2026-03-05T10:00:00Z")];
    const slashes = JSON.stringify([["03/04/2026 10:00 AM", "3/5/2026 10:00"]]);
    const at = (text: string, time: "month-day-year" | "any", zone?: string[]) =>
      readWindows(text, "w.json", "x.csv", { time, zone });
    expect(at(slashes, "month-day-year")).toEqual([days]);
    expect(() => at(slashes, "any")).toThrow("03/04/2026");
    expect(at(JSON.stringify([["4 Mar 2026 10:00", "05.03.2026 10:00"]]), "any")).toEqual([days]);
    expect(at(JSON.stringify([["2026/03/04 12:00", "2026-03-05T10:00:00Z"]]), "any", ["+02:00"])).toEqual([days]);
    expect(read([["02/13/2026", "02/13/2026"]])[0]![0]).toBe(us("2026-02-13T00:00:00Z"));
  });

  it.each([
    ["in a Markdown fence", '```json\n[["1970-01-02", "1970-01-03"]]\n```\n'],
    ["with comments", '// "ours"\n[ # it\n["1970-01-02", /* , */ "1970-01-03"]]'],
    ["with trailing commas", '[["1970-01-02", "1970-01-03",], ]'],
    ["as a table", "Start;End;What\n02.01.1970 00:00;03.01.1970 00:00;cold\n;;\n"],
    ["as lines", "1970-01-02,1970-01-03\n"],
    ["with decimal commas", '[["86400,0", "1970-01-03T00:00:00,0"]]'],
  ])("may be written by hand: %s", (_, text) => {
    expect(readWindows(text, "w.json", "x.csv")).toEqual([[day, 2 * day]]);
  });

  it("gives a remedy for decimal commas, ambiguous dates and unreadable tables", () => {
    expect(() => readWindows("[[86400,5, 86500,5]]", "w.json", "x.csv")).toThrow("decimal point");
    expect(() => readWindows('[["03/04/2026", "03/05/2026"]]', "w.json", "x.csv")).toThrow("2024-05-01");
    expect(thrownBy(() => readWindows("Start;End\nmonday;tuesday", "w.csv", "x.csv"))).toMatchObject({
      path: "windows",
      expected: expect.stringMatching(/\bstart\b.*\bend\b/),
    });
  });

  it("keeps comment-like text inside strings", () => {
    const text = '{ "a//b,].csv": [["1970-01-02", "1970-01-03"]], "#.csv": [], }';
    expect(readWindows(text, "w.json", "b,].csv")).toEqual([[day, 2 * day]]);
  });

  it.each([
    ["no entry for the log", { "reading.csv": [] }, `Did you mean "reading.csv"?`],
    ["two folders with the file", { "a/readings.csv": [], "b/readings.csv": [] }, "more than one entry"],
    ["an end before the start", [["1970-01-03", "1970-01-02"]], "window 1 of w.json"],
    ["a single timestamp", [["1970-01-02"]], "[start, end]"],
    ["no list", { "readings.csv": 5 }, `"5" in w.json`],
    ["no time", [["monday", "tuesday"]], "ISO 8601"],
    ["null", null, `"null" in w.json`],
  ])("with %s is refused", (_, content, sentence) => {
    expect(() => read(content)).toThrow(SettingError);
    expect(() => read(content)).toThrow(sentence);
  });

  it("with malformed JSON is refused", () => {
    expect(() => readWindows("[[", "w.json", "x.csv")).toThrow(/^windows: found w\.json, .*JSON/);
  });

  it("labels the samples inside windows, bounds included, and merges overlapping windows", () => {
    const w = [
      ["2024-01-01T00:03:00Z", "2024-01-01T00:05:00Z"],
      ["2023-12-31", "2024-01-01T00:00:30Z"],
      ["2024-01-01T00:04:00Z", "2024-01-01T00:06:00Z"],
      ["2024-01-01T00:07:10Z", "2024-01-01T00:07:20Z"],
    ];
    const texts = { "data/readings.csv": minutely([0, 1, 2, 3, 4, 5, 6, 7, 8]), "w.json": JSON.stringify(w) };
    const sensor = csvSensor(texts, { windows: "w.json" });
    const series = sensor.series("a", 0, streamKey("", "sensor"), 0, sensor.durationUs!);
    expect(samplesOf(series).labels).toEqual([1, 0, 0, 1, 1, 1, 1, 0, 0]);
    // Relative to the log's start and half-open, so an inclusive end gains 1 µs. The last window contains no sample.
    expect(series.windows).toEqual([
      [0, MINUTE / 2 + 1],
      [3 * MINUTE, 6 * MINUTE + 1],
      [7 * MINUTE + 10_000_000, 7 * MINUTE + 20_000_001],
    ]);
    expect(sensor.diagnostics).toMatchObject([
      { code: "empty-windows", values: { file: "readings.csv", count: 1, total: 3 } },
    ]);
    expect(() => csvSensor(texts, { windows: "w.json", truth: { change: 1, hold: 0 } })).toThrow(/^truth/);
  });

  it("produces a warning with both time spans if no window overlaps the log", () => {
    const texts = (w: unknown) => ({ "data/readings.csv": minutely([0, 1, 2]), "w.json": JSON.stringify(w) });
    const warningsFor = (w: unknown) => csvSensor(texts(w), { windows: "w.json" }).diagnostics;
    const before = ["2014-12-16T17:25:00Z", "2014-12-17"];
    const after = ["2024-01-01T00:02:01Z", "2024-02-29T01:02:03Z"];
    expect(warningsFor([after, before])).toMatchObject([{ code: "windows-outside-log", values: { file: "w.json" } }]);
    expect(warningsFor([])).toEqual([]);
    expect(warningsFor([before, ["2024-01-01T00:02:00Z", "2024-01-02"]])).toMatchObject([
      { code: "empty-windows", values: { file: "readings.csv", count: 1, total: 2 } },
    ]);
  });
});
