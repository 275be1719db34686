// Format detection for CSV-like logs. `understood` detects the format and returns a summary. `lines` writes one row for each of 12
// readings, 600 s apart from 2026-03-14 13:00, with values from 21.4 to 21.1 (`comma`: the same with a decimal comma; `i`: the index).

import { describe, expect, it } from "vitest";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { formatLogSummary } from "../../../../src/addons/importers/log/log-summary.ts";
import { thrownBy } from "../../../input/support.ts";
import { textsOf } from "../../../support/diagnostics.ts";
import { choicesOf, lines, understood } from "./support.ts";

/** Drops leading zeros, as simple loggers do: "13:0:0". */
const unpadded = (clock: string) => clock.split(":").map(Number).join(":");

describe("a log", () => {
  /** Each holds the same twelve readings. */
  it.each([
    ["with month names", `Time,Temp\n${lines((r) => `"Mar 14, 2026 ${r.pm}",${r.value}`)}`],
    ["with timestamps in date(1) format", `time,temp\n${lines((r) => `Sat Mar 14 ${r.clock} UTC 2026,${r.value}`)}`],
    ["with e-mail timestamps", `date,temp\n${lines((r) => `"Sat, 14 Mar 2026 ${r.clock} +0000",${r.value}`)}`],
    ["with web server timestamps", `when,temp\n${lines((r) => `14/Mar/2026:${r.clock} +0000,${r.value}`)}`],
    ["without a header, with row numbers", lines((r) => `${r.i + 1},14/03/2026 ${r.clock},${r.value}`)],
    ["without leading zeros", `DateTime,Temp\n${lines((r) => `2026/3/14 ${unpadded(r.clock)},${r.value}`)}`],
    [
      "with separate date and time columns, without leading zeros",
      `Date,Time,Temp\n${lines((r) => `14/3/2026,${unpadded(r.clock)},${r.value}`)}`,
    ],
    [
      "with separate date and time columns",
      `Datum;Uhrzeit;T [°C]\n${lines((r) => `14.03.2026;${r.clock};${r.comma}`)}`,
    ],
    [
      "with times as 13.10",
      `Date;Time;CO;RH;;\n${lines((r) => `14/03/2026;${r.clock.replaceAll(":", ".")};${r.comma};48,9;;`)}`,
    ],
    [
      "with separate year, month and day columns",
      `Year,Month,Day,Hour,Minute,T\n${lines((r) => `2026,3,14,${r.date.getUTCHours()},${r.date.getUTCMinutes()},${r.value}`)}`,
    ],
    [
      "with 12-hour times and narrow no-break spaces",
      `Time,T\n${lines((r) => `"3/14/2026, ${r.pm.replace(" ", "\u202f")}",${r.value}`)}`,
    ],
    ["with French hours", `Date;T\n${lines((r) => `14/03/2026 ${r.clock.slice(0, 5).replace(":", "h")};${r.comma}`)}`],
    ["with a weekday", `Zeit;T\n${lines((r) => `Sa, 14.03.2026 ${r.clock};${r.comma}`)}`],
    ["with a weekday in full", `Data;T\n${lines((r) => `sábado, 14/03/2026 ${r.clock};${r.comma}`)}`],
    ["with a weekday after the date", `Time,T\n${lines((r) => `2026-03-14 (Sat) ${r.clock},${r.value}`)}`],
    ["with a German date in words", `Zeit;T\n${lines((r) => `Samstag, 14. März 2026 um ${r.clock};${r.comma}`)}`],
    ["with a Spanish date in words", `Fecha;T\n${lines((r) => `14 de marzo de 2026, ${r.clock};${r.comma}`)}`],
    [
      "with a second time column that is empty in the first row",
      `gps time,time,T\n${lines((r) => `${r.i === 0 ? "" : r.iso},${r.iso},${r.value}`)}`,
    ],
    ["with an unnamed index column", `,time,temp\n${lines((r) => `${r.i},${r.iso},${r.value}`)}`],
    [
      "with Unix seconds that have a decimal point",
      `ts,temp\n${lines((r) => `${r.date.getTime() / 1000}.0,${r.value}`)}`,
    ],
    ["with Unix microseconds", `t,temp\n${lines((r) => `${r.date.getTime()}000,${r.value}`)}`],
    [
      "with a local time beside a Unix time",
      `Timestamp;"Timezone : Europe/Berlin";T\n${lines((r) => `${r.date.getTime() / 1000};"2026/03/14 ${r.clock}";${r.value}`)}`,
    ],
    [
      "with a time zone in the header",
      `#,"Date Time, GMT-01:00",T\n${lines((r) => `${r.i + 1},03/14/26 ${new Date(r.date.getTime() - 3_600_000).toISOString().slice(11, 19)},${r.value}`)}`,
    ],
    ["with a millisecond column of zeros", `date,time,ms,T\n${lines((r) => `2026-03-14,${r.clock},0,${r.value}`)}`],
    ["with pipe separators", `time|temp\n${lines((r) => `${r.iso}|${r.value}`)}`],
    ["with space separators", `date time temp\n${lines((r) => `2026-03-14 ${r.clock}   ${r.value}`)}`],
    [
      "with one header for the date and time columns",
      `timestamp temp\n${lines((r) => `2026-03-14 ${r.clock} ${r.value}`)}`,
    ],
    [
      "with an unnamed row number column",
      `"time" "temp"\n${lines((r) => `"${r.i + 1}" "2026-03-14 ${r.clock}" ${r.value}`)}`,
    ],
    ["with quotes around its lines", `"time,temp"\n${lines((r) => `"${r.iso},${r.value}"`)}`],
    ["with a separator at the end of rows", `time,temp\n${lines((r) => `${r.iso},${r.value},`)}`],
    ["with a row of units below the header", `Time,Channel A\n(date),(V)\n\n${lines((r) => `${r.iso},${r.value}`)}`],
    [
      "with a preamble",
      `Part: DS1922L\nMission Start: Sat Mar 14 13:00:00 UTC 2026\n\nDate/Time,Unit,Value\n${lines((r) => `14/03/2026 ${r.clock},C,${r.value}`)}`,
    ],
    ["with units in its cells", `Time,T\n${lines((r) => `2026/3/14 ${r.clock},${r.value}℃`)}`],
    [
      "with a repeated header block",
      [0, 6]
        .map(
          (from) =>
            `#unit,°C\ntime,temp\n${lines((r) => (r.i >= from && r.i < from + 6 ? `${r.iso},${r.value}` : ""))}`,
        )
        .join(""),
    ],
    ["with the header repeated at the end", `time,temp\n${lines((r) => `${r.iso},${r.value}`)}time,temp\n`],
    [
      "newest row first",
      `time,temp\n${lines((r) => `${r.iso},${r.value}`)
        .trim()
        .split("\n")
        .reverse()
        .join("\n")}`,
    ],
  ])("%s is read", (_, text) => {
    const log = understood(text);
    expect([log.rows, log.periodS, log.node]).toEqual([12, 600, null]);
    expect(log.first).toEqual({ time: "2026-03-14T13:00:00Z", value: 21.4, node: null });
    expect(log.last).toEqual({ time: "2026-03-14T14:50:00Z", value: 21.1, node: null });
    expect(textsOf(log)).toEqual([]);
  });

  it.each([
    // [header, seconds per unit]
    ["Time (s)", 1],
    ["t/s", 1],
    ["uptime_ms", 0.001],
    ["Run 1: Time (min)", 60],
    ["Seconds", 1],
    ["X_Value", 1],
  ])("reads the column %s as elapsed time", (name, unitS) => {
    const log = understood(`${name};U\n${lines((r) => `${500 + r.i * 50};${r.comma}`)}`);
    expect(log.spanS).toBeCloseTo(11 * 50 * unitS, 9);
    expect([log.first.value, log.last.value]).toEqual([21.4, 21.1]);
  });

  it("from a network server has a device EUI that can be named as the node", () => {
    const rows = lines((r) => `${r.iso}Z,a84041000181,${r.i + 5},2,-101,${r.value}`);
    const log = understood(`time,dev_eui,f_cnt,f_port,rssi,temperature\n${rows}`, {
      value: "temperature",
      node: "dev_eui",
    });
    expect(log).toMatchObject({
      rows: 12,
      periodS: 600,
      value: "temperature",
      nodes: ["a84041000181"],
      diagnostics: [],
    });
  });

  it("asks for the unit of small numbers as timestamps, even if their column is named", () => {
    const text = `time,temp\n${lines((r) => `${r.i},${r.value}`)}`;
    expect(choicesOf(text).timestamp).toEqual(expect.arrayContaining(["time (s)", "time (ms)", "time (min)"]));
    expect(understood(text, { timestamp: "time (min)" }).spanS).toBe(660);
    expect(choicesOf(text, { timestamp: "time" })).toEqual(choicesOf(text));
  });

  it("accepts times of day without a date, across midnight", () => {
    const log = understood("Time,T\n22:00,1\n23:00,2\n0:00,3\n1:00,4\n");
    expect([log.spanS, log.last.value]).toEqual([3 * 3600, 4]);
    expect(textsOf(log).join()).toContain("no date");
  });

  it("accepts times of day without a date, newest first and across midnight", () => {
    const log = understood("Time,T\n01:00,4\n0:00,3\n23:00,2\n22:00,1\n");
    expect([log.spanS, log.periodS, log.first.value, log.last.value]).toEqual([3 * 3600, 3600, 1, 4]);
    expect(formatLogSummary(log)).toContain("first 1 at 22:00:00 on day 1, last 4 at 01:00:00 on day 2");
  });

  const twoDigits = (number: number) => String(number).padStart(2, "0");
  it.each([
    ["more than 24 hours", (h: number) => `${h}:00:30`],
    ["more than 24 hours and fractional seconds", (h: number) => `${twoDigits(h)}:00:30,000`],
    ["hours without leading zeros", (h: number) => `${h}:0:30`],
    ["days and a point", (h: number) => `${h < 24 ? "" : `${Math.floor(h / 24)}.`}${twoDigits(h % 24)}:00:30`],
    ["days in words", (h: number) => `${h < 24 ? "" : `${Math.floor(h / 24)} day, `}${h % 24}:00:30`],
    ["days in each row", (h: number) => `${Math.floor(h / 24)} days ${twoDigits(h % 24)}:00:30`],
  ])("accepts elapsed time with %s", (_, formatElapsed) => {
    const log = understood(`time;temp\n${lines((r) => `${formatElapsed(7 * r.i)};${r.value}`)}`);
    expect([log.rows, log.spanS, log.periodS, textsOf(log)]).toEqual([12, 77 * 3600, 7 * 3600, []]);
    expect(formatLogSummary(log)).toContain("first 21.4 at 0:00:30, last 21.1 at 77:00:30");
  });

  it("reads mm:ss if the header specifies it, and otherwise hh:mm with a warning", () => {
    const rows = lines((r) => `${5 * r.i}:30;${r.value}`);
    expect(understood(`Elapsed (mm:ss);temp\n${rows}`)).toMatchObject({ rows: 12, spanS: 55 * 60, diagnostics: [] });
    expect(
      understood(`Elapsed (mm:ss);temp\n${lines((r) => `${twoDigits(r.i)}:${10 + r.i}.50;${r.value}`)}`).periodS,
    ).toBe(61);
    const hours = understood(`time;temp\n${rows}`);
    expect([hours.spanS, textsOf(hours)]).toEqual([55 * 3600, [expect.stringContaining('--timestamp "time (mm:ss)"')]]);
    const minutes = understood(`time;temp\n${rows}`, { timestamp: "time (mm:ss)" });
    expect([minutes.time, minutes.spanS, textsOf(minutes)]).toEqual(["time", 55 * 60, []]);
  });

  it("does not mistake a duration column for the time of day", () => {
    const log = understood(
      `date;ran for;time;temp\n${lines((r) => `2026-03-14;${90 + r.i}:10:00;${r.clock};${r.value}`)}`,
    );
    expect([log.time, log.last.time]).toEqual(["date + time", "2026-03-14T14:50:00Z"]);
  });

  it.each([
    // [headers, the timestamp without its last digit of seconds, units of the last column per millisecond]
    ["date,time,ms", "2026-03-14,13:00:0", 1],
    ["timestamp,Milliseconds", "2026-03-14T13:00:0", 1],
    ["secs,nsecs", "177349320", 1e6],
    ["Year,Month,Day,Hour,Minute,Second,ms", "2026,3,14,13,0,", 1],
  ])("joins %s, whose last column holds fractional seconds", (names, toTenSeconds, unit) => {
    const rows = [1007, 1250, 2000, 2900].map((ms) => {
      return `${toTenSeconds}${Math.floor(ms / 1000)},${(ms % 1000) * unit},${20 + ms / 1e4}`;
    });
    const text = `${names},temp\n${rows.join("\n")}\n`;
    for (const hints of [{}, { timestamp: names.replaceAll(",", " + ") }]) {
      const log = understood(text, hints);
      expect([log.value, textsOf(log)]).toEqual(["temp", []]);
      expect([log.first.time, log.last.time]).toEqual(["2026-03-14T13:00:01.007Z", "2026-03-14T13:00:02.900Z"]);
    }
    expect(understood(text, { value: names.split(",").at(-1)! }).last.value).toBe(900 * unit); // used as the value column on request
  });

  it("skips rows whose value is empty or a placeholder", () => {
    const cells = ["-999", "NaN", "unavailable", "", "n/a", "?"];
    const log = understood(`time,temp\n${lines((r) => `${r.iso},${cells[r.i - 3] ?? r.value}`)}`, {
      betweenRows: "missing",
    });
    expect([log.rows, log.leftOut, log.min, log.first.value, log.last.value]).toEqual([6, 6, 21.1, 21.4, 21.1]);
  });

  it("treats node names with composed and decomposed accents as equal", () => {
    const names = ["caf\u00e9", "cafe\u0301", "loft"];
    const log = understood(`time,room,temp\n${lines((r) => `${r.iso},${names[r.i % 3]},${r.value}`)}`, {
      node: "room",
      betweenRows: "missing",
    });
    expect(log.nodes).toEqual(["caf\u00e9", "loft"]);
  });

  it("converts SI prefixes of its unit", () => {
    const log = understood(`time,P\n${lines((r) => `${r.iso},${r.i < 6 ? "980 W" : "1.02 kW"}`)}`);
    expect([log.unit, log.first.value, log.last.value]).toEqual(["W", 980, 1020]);
  });
});

describe("long lines", () => {
  it("are read, with a node for each of thousands of columns", () => {
    const names = Array.from({ length: 6000 }, (_, k) => `sensor ${k}`);
    const text = `time,${names.join()}\n${lines((r) => `${r.iso}${`,${r.value}`.repeat(names.length)}`)}`;
    const log = understood(text.repeat(2), { value: "all" }); // longer than the detection sample
    expect([log.nodes.length, log.min, log.max]).toEqual([6000, 21.1, 23.1]);
    expect(formatLogSummary(log)).toContain("sensor 0 + sensor 1 + sensor 2 and 5,997 more of 6,000 nodes");
  });

  it("are rejected beyond the length limit", () => {
    const text = `time,temp,note\n${lines((r) => `${r.iso},${r.value},${r.i === 0 ? "x".repeat(1_000_001) : ""}`)}`;
    expect(thrownBy(() => understood(text)).found).toMatch(/ 1000000 .*my\.csv/);
  });
});

describe("thousands separators", () => {
  const log = (cells: readonly string[], separator = ";") =>
    understood(`Zeit${separator}P\n${lines((r) => `${r.iso}${separator}${cells[r.i % cells.length]}`)}`);

  it.each([
    // [case, cells, [expected minimum, expected maximum]]
    ["980 beside 1.004", ["980", "1.004"], [980, 1004]],
    ["1.004,5", ["1.004,5", "2.000"], [1004.5, 2000]],
    ["1'004.5", ["1'004.5", "12.25"], [12.25, 1004.5]],
    ["1 004", ["1 004", "980"], [980, 1004]],
    ["exactly three decimal places", ["1.004", "1.25"], [1.004, 1.25]],
  ])("are distinguished from decimal separators: %s", (_, cells, [min, max]) => {
    expect(log(cells)).toMatchObject({ min, max, diagnostics: [] });
  });

  it("are not assumed if --decimal point contradicts the data, which is an error", () => {
    const text = `Zeit;T\n${lines((r) => `${r.iso};${r.comma}`)}`;
    expect(() => understood(text, { decimal: "point" })).toThrow(/"21,4".*Omit --decimal/);
    expect(understood(text, { decimal: "comma" }).first.value).toBe(21.4);
  });

  it("produce a warning if they are ambiguous", () => {
    const ambiguous = log(["1.004", "1.230"]);
    expect([ambiguous.max, textsOf(ambiguous).join()]).toEqual([1.23, expect.stringContaining("--decimal comma")]);
    expect(textsOf(log(["1.004", "1.230"], ","))).toEqual([]); // a column separator is not a decimal comma
  });
});

describe("a log that cannot be read", () => {
  it.each([
    ["decimal commas between commas", `time,temp\n${lines((r) => `${r.iso},${r.comma}`)}`, /more cells .* semicolons/],
    ["JSON of another kind", `{"channel":{"id":4},"feeds":[{"time":"2026-03-14T13:00:00Z","value":1}]}`, /is JSON/],
    ["a spreadsheet", "PK\u0003\u0004\u0014\0", /spreadsheet/],
    ["an HTML page", "<!DOCTYPE html><p>", /HTML/],
    ["an ambiguous day and month order", "Date,T\n03/04/2026,1\n04/05/2026,2\n03/06/2026,3\n", /--date-order/],
    ["a lack of values", `time,state\n${lines((r) => `${r.iso},${r.iso}`)}`, /--value/],
  ])("because of %s gives an error with the cause or remedy and at most three quoted cells", (_, text, pattern) => {
    let message = "";
    try {
      understood(text);
    } catch (error) {
      expect(error).toBeInstanceOf(SettingError);
      message = (error as SettingError).message;
    }
    expect(message).toMatch(pattern);
    expect(message).toContain("my.csv");
    expect(message.match(/"[^"]*"/g)?.length ?? 0).toBeLessThanOrEqual(3);
  });
});

it("quotes the cells that keep a named column from being one of times", () => {
  const rows = Array.from({ length: 20 }, (_, i) => `${i < 8 ? 1000 * i : "RTC_ERR"},${400 + i}`);
  expect(() => understood(`uptime,co2\n${rows.join("\n")}`, { timestamp: "uptime (ms)" })).toThrow(/RTC_ERR/);
});
