// A sensor that replays a CSV file. `series` takes (node name, node index, RNG key, phase in µs, duration in µs); a label of 1 marks an
// anomalous sample. `minutely` writes a file with one value per minute.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../../models/base/random.ts";
import { SettingError } from "../../../../../../models/base/setting-error.ts";
import { MINUTE, SECOND } from "../../../../../models/sensor/support.ts";
import { valuesOf } from "../../../../../support/diagnostics.ts";
import { samplesOf } from "../../../../../support/laws/sensor.ts";
import { csvSensor, minutely } from "../support.ts";

const key = streamKey("csv", "sensor");
const READINGS = "data/readings.csv";
const sensorOf = (text: string, settings: Parameters<typeof csvSensor>[1] = {}) =>
  csvSensor({ [READINGS]: text }, settings);
const seriesOf = (text: string, settings: Parameters<typeof csvSensor>[1] = {}) => {
  const sensor = sensorOf(text, settings);
  return sensor.series("a", 0, key, 0, sensor.durationUs!);
};
const timesOf = (series: { count: number; timeUs(k: number): number }) =>
  Array.from({ length: series.count }, (_, k) => series.timeUs(k));

describe("a CSV file", () => {
  const rows = ["2024-01-01T00:00:00Z|20.5", "2024-01-01T00:01:00Z|21.25", "2024-01-01T00:02:00Z|-3"];
  const dialect = (separator: string, ending: string, decimalComma = false) => {
    const cells = decimalComma ? rows.map((row) => row.replace(".", ",")) : rows;
    return ["timestamp|value", ...cells].join(ending).replaceAll("|", separator);
  };

  it.each([
    ["commas", dialect(",", "\n")],
    ["semicolons and decimal commas", dialect(";", "\n", true)],
    ["tabs and decimal commas", dialect("\t", "\r\n", true)],
    ["semicolons and points", dialect(";", "\r\n")],
    ["CR line endings", dialect(",", "\r")],
    ["a byte order mark and empty lines", `\ufeff\n${dialect(",", "\n\n")}\n\n`],
    [
      "quotes",
      `"timestamp","value"\n"2024-01-01T00:00:00Z","20.5"\n"2024-01-01T00:01:00Z",21.25\n2024-01-01T00:02:00Z,"-3"`,
    ],
    [
      "padding spaces",
      ` timestamp , value\n2024-01-01T00:00:00Z , 20.5 \n2024-01-01T00:01:00Z,21.25\n2024-01-01T00:02:00Z,-3`,
    ],
    ["other columns", "id;timestamp;x,y;value\n1;1704067200;a,b;20,5\n2;1704067260;;21,25\n3;1704067320;c;-3"],
  ])("with %s is read", (_, text) => {
    const series = seriesOf(text);
    expect(timesOf(series)).toEqual([0, MINUTE, 2 * MINUTE]);
    expect(samplesOf(series)).toEqual({ values: [20.5, 21.25, -3], labels: [0, 0, 0] });
    expect(series.windows).toBeUndefined();
  });

  it("determines the duration, period and early range", () => {
    const sensor = sensorOf(minutely(Array.from({ length: 40 }, (_, k) => (k === 3 ? -7 : k))));
    expect([sensor.durationUs, sensor.periodUs, sensor.nodeNames]).toEqual([40 * MINUTE, MINUTE, undefined]);
    // The early range is that of the first tenth of the samples: 0, 1, 2 and −7.
    expect(sensor.earlyRange).toEqual([-7, 2]);
    expect(sensor.diagnostics).toEqual([]);
  });

  it("is read using the configured column names", () => {
    const text = "when,temp,value\n0,1,9\n60,2,9\n";
    expect(samplesOf(seriesOf(text, { timestamp: "when", value: "temp" })).values).toEqual([1, 2]);
  });

  it("keeps out-of-order rows in file order 1 µs apart, spreads equal timestamps, and reports their lines", () => {
    const text = "timestamp,value\n0,1\n60,2\n120,3\n60,4\n120,5\n180,6\n180,7\n240,8\n";
    const sensor = sensorOf(text);
    const series = sensor.series("a", 0, key, 0, sensor.durationUs!);
    const late = [2 * MINUTE + 1, 2 * MINUTE + 2];
    expect(timesOf(series)).toEqual([0, MINUTE, 2 * MINUTE, ...late, 3 * MINUTE, 3 * MINUTE + SECOND / 2, 4 * MINUTE]);
    expect(samplesOf(series).values).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
    expect(sensor.periodUs).toBe(MINUTE);
    expect(sensor.diagnostics).toHaveLength(2);
    expect(valuesOf(sensor.diagnostics, "rows-out-of-order")).toMatchObject({ count: 2, lines: "lines 5–6" });
    expect(valuesOf(sensor.diagnostics, "repeated-timestamps")).toMatchObject({ count: 1, lines: "line 8" });
    expect(sensor.diagnostics[0].level).toBe("warning");
  });

  it("counts gaps of more than three periods, but not of three", () => {
    // The gap from 120 to 300 is exactly three periods; that from 360 to 541 is one second more.
    const text = "timestamp,value\n0,1\n60,1\n120,1\n300,1\n360,1\n541,1\n601,2\n";
    expect(sensorOf(text).diagnostics).toMatchObject([
      { code: "log-gaps", values: { count: 1, longestUs: 181e6, lines: "line 7" } },
    ]);
    expect(seriesOf(text).count).toBe(7);
  });

  it("produces a warning if all readings are equal", () => {
    const log = (last: string) => sensorOf(`timestamp,value\n0,21.5\n60,21.50\n120,${last}\n`).diagnostics;
    expect(log("21.5")).toMatchObject([{ code: "constant-readings", values: { value: 21.5 } }]);
    expect(log("21.6")).toEqual([]);
  });

  it("skips unreadable rows and reports their lines", () => {
    const text = "timestamp,value\n0,1\n60,NaN\n120,\nyesterday,3\n180\n240,4\n300,5\n360,6\n420,7\n";
    const sensor = sensorOf(text);
    expect(samplesOf(sensor.series("a", 0, key, 0, sensor.durationUs!)).values).toEqual([1, 4, 5, 6, 7]);
    expect(sensor.diagnostics.filter(({ code }) => code === "rows-skipped")).toMatchObject([
      { level: "warning", values: { count: 1, lines: "line 5" } },
      { level: "note", values: { count: 3, lines: "lines 3–4 and 6" } },
    ]);
  });

  it.each([
    ["one reading", (burst) => burst % 2, 1],
    ["changes", (_, row) => row % 2, 0],
  ])("warns of bursts only if they repeat a reading: %s", (_, valueAt, warnings) => {
    const rows = Array.from({ length: 40 }, (_, row) => [Math.floor(row / 4), row]).map(
      ([burst, row]) => `${burst * 40_000 + row},${valueAt(burst, row)}`,
    );
    const { diagnostics } = sensorOf(`timestamp,value\n${rows.join("\n")}`, { betweenRows: "held" });
    expect(diagnostics.filter(({ level }) => level === "warning")).toHaveLength(warnings);
  });

  it("divides time by the speedup", () => {
    const sensor = sensorOf(minutely([1, 2, 3]), { speedup: 60 });
    expect([sensor.periodUs, sensor.durationUs]).toEqual([SECOND, 3 * SECOND]);
    expect(timesOf(sensor.series("a", 0, key, 5, sensor.durationUs!))).toEqual([5, SECOND + 5, 2 * SECOND + 5]);
    expect(() => sensorOf(minutely([1, 2]), { speedup: 1e9 })).toThrow(/^speedup: .* from .* to 60000000/);
    expect(() => sensorOf(minutely([1, 2]), { speedup: 1e-9 })).toThrow(/^speedup/);
  });

  it("is split by a node column, in file order, with separate times per node", () => {
    const text = "timestamp,value,node\n100,1,west\n110,5,east\n160,2,west\n170,6,east\n220,3,west\n";
    const sensor = sensorOf(text, { node: "node" });
    expect(sensor.nodeNames).toEqual(["west", "east"]);
    expect(sensor.durationUs).toBe(3 * MINUTE);
    const west = sensor.series("west", 1, key, 0, sensor.durationUs!);
    const east = sensor.series("east", 0, key, 7, sensor.durationUs!);
    expect([timesOf(west), samplesOf(west).values]).toEqual([
      [0, MINUTE, 2 * MINUTE],
      [1, 2, 3],
    ]);
    expect([timesOf(east), samplesOf(east).values]).toEqual([
      [10 * SECOND + 7, 70 * SECOND + 7],
      [5, 6],
    ]);
    expect(() => sensor.series("wets", 0, key, 0, MINUTE)).toThrow(/^node: .*"west", "east".*Did you mean "west"/);
    expect(sensor.diagnostics).toEqual([]);
  });

  it("ends with its data, and is cut by a shorter run", () => {
    const sensor = sensorOf(minutely([1, 2, 3]));
    expect(sensor.series("a", 0, key, 0, 1e12).count).toBe(3);
    expect(sensor.series("a", 0, key, 0, 2 * MINUTE).count).toBe(2);
    expect(sensor.series("a", 0, key, 0, 2 * MINUTE + 1).count).toBe(3);
  });
});

describe("a CSV file that cannot be used", () => {
  const errorOf = (text: string, settings: Parameters<typeof csvSensor>[1] = {}): SettingError => {
    try {
      sensorOf(text, settings);
    } catch (error) {
      if (error instanceof SettingError) return error;
      throw error;
    }
    throw new Error("It was used.");
  };

  it("because of a missing column gives the available columns and a suggestion", () => {
    const error = errorOf("timestamp;Value;unit\n0;1;Hz\n60;2;Hz\n");
    expect(error.path).toBe("value");
    expect(error.found).toMatch(/"value".*readings\.csv.*"timestamp", "Value", "unit"/);
    expect(error.hint).toContain('"Value"');
    expect(errorOf("time,v\n0,1", { value: "v" }).path).toBe("timestamp");
    expect(errorOf("time,v\n0,1", { timestamp: "time", value: "v", node: "room" }).path).toBe("node");
  });

  it.each([
    // [case, file, setting named in the error, part of its cause]
    ["no content", "", "file", "an empty file"],
    ["only whitespace", " \n\n", "file", "an empty file"],
    ["no rows", "timestamp,value\n", "file", "0 readable rows"],
    ["one row", "timestamp,value\n0,1\n", "file", "1 readable row "],
    ["a single timestamp", "timestamp,value\n5,1\n5,2\n", "file", "2 readable rows"],
    ["NUL bytes", "timestamp,value\n\0\0\0", "file", "NUL bytes"],
    ["the newest row first", "timestamp,value\n9,1\n8,2\n7,3\n6,4\n", "file", "3 rows of readings.csv older"],
    ["a quote that never closes", `timestamp,value\n0,1\n60,"2\n${"x".repeat(70_000)}`, "file", "malformed"],
    ["two columns of one name", "timestamp,value,value\n0,1,1\n", "value", "two columns"],
    [
      "mostly words for values",
      "timestamp,value\n0,hot\n60,cold\n120,3\n",
      "value",
      `2 of 3 rows of readings.csv unreadable (lines 2–3), the first due to its value "hot" on line 2`,
    ],
    [
      "an ambiguous date format",
      "timestamp,value\n12/02/2013 21:15,1\n12/02/2013 21:20,2\n",
      "timestamp",
      "12/02/2013 21:15",
    ],
    ["decimal commas between commas", `timestamp,value\n0,"1,5"\n60,"2,5"\n`, "value", `"1,5"`],
  ])("because of %s gives an error with the setting and the cause", (_, text, path, found) => {
    const error = errorOf(text);
    expect(error.path).toBe(path);
    expect(error.found).toContain(found);
    expect(error.cause).toContain(found);
  });

  it("is distinguished from one with exactly half of its rows unreadable", () => {
    expect(seriesOf("timestamp,value\n0,1\n60,2\n120,x\n180,y\n").count).toBe(2);
  });

  it("throws only SettingError for random input", async () => {
    const noise = fc.oneof(
      fc.string({ unit: "binary" }),
      fc.string().map((s) => `timestamp,value\n${s}`),
    );
    await fc.assert(
      fc.property(noise, (text) => {
        try {
          sensorOf(text);
        } catch (error) {
          expect(error).toBeInstanceOf(SettingError);
          expect([...(error as SettingError).message].every((c) => c >= " ")).toBe(true);
        }
      }),
      { numRuns: 100 },
    );
  });
});
