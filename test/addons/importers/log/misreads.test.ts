/** Logs that can be read wrongly without anything looking amiss, and questions that nobody could mean. */
import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { detectSensorFormat } from "../../../../src/addons/importers/log/sensor-format.ts";
import { inspectTextLog } from "../../../../src/addons/importers/log/text-log-summary.ts";
import { remainingChoices, toAnswer } from "../../../../src/input/log/column-question.ts";
import { assertProperty, reach } from "../../../support/properties.ts";
import { logOf, minute, wave } from "../../../support/reading-logs.ts";
import { choicesOf, messagesOf, questionsOf, understood } from "./support.ts";

describe("commas between both columns and decimals", () => {
  const hints = { value: "temp", node: "none" };
  const split = wave(60, 25).map((value) => String(value).replace(".", ","));
  const whole = wave(60, 25).map(Math.round);

  it.each([
    ["in two columns", split.map((cell) => `${cell},1003,5,,`)],
    ["in some rows", split.map((cell) => `${cell},1003,,`)],
    ["in every row", whole.map((cell) => `${cell},25,1003,,`)],
    ["before a column of texts", whole.map((cell) => `${cell},25,1003,4,door shut`)],
  ])("are asked about %s, and then refused", (_, rows) => {
    const log = logOf(rows, "time,temp,pressure,lat,lon");
    expect(choicesOf(log, hints)).toEqual({ decimal: ["comma", "point"] });
    const read = () => understood(log, { ...hints, decimal: "comma" });
    expect(read).toThrow(expect.objectContaining({ path: "format.decimal" }));
  });

  it("are not left to the default format of a scenario", () => {
    const log = toLogText(
      logOf(
        split.map((cell) => `${cell},,`),
        "timestamp,value,lat,lon",
      ),
    );
    const sensor = { kind: "csv", file: "a.csv", timestamp: "timestamp", value: "value" };
    expect(() => detectSensorFormat(sensor, () => ({ log }))).toThrow(/decimal commas.*sensor\.format/s);
  });

  it("never cut a number off without a question, with or without headings", async () => {
    const tables = fc.record({
      decimals: fc.array(fc.nat(3), { minLength: 1, maxLength: 3 }).filter((counts) => counts.some(Boolean)),
      dropsZeros: fc.boolean(),
      hasHeadings: fc.boolean(),
      end: fc.constantFrom("", ",", ",,", ",ok"),
    });
    const property = fc.property(tables, ({ decimals, dropsZeros, hasHeadings, end }) => {
      reach(hasHeadings ? "with headings" : "without headings");
      const cellsOf = (value) => decimals.map((count) => (dropsZeros ? +value.toFixed(count) : value.toFixed(count)));
      const names = [...decimals, ...end.split(",").slice(1)].map((_, at) => `column ${at + 2}`);
      const rows = wave(60, 25).map((value, i) => `${minute(i)},${cellsOf(value)}${end}`);
      const clean = [...(hasHeadings ? [`time,${names}`] : []), ...rows].join("\n");
      const asks = (log) => choicesOf(log, { value: "column 2", node: "none" }).decimal !== undefined;
      expect(asks(clean)).toBe(false);
      try {
        expect(asks(clean.replaceAll(".", ","))).toBe(true);
      } catch (error) {
        expect(error.message).toContain("decimal separators too");
      }
    });
    await assertProperty(["with headings", "without headings"], property, { numRuns: 60 });
  });

  it.each([
    ["whole numbers", whole.map((cell) => `${cell},1003,7,`), {}],
    ["decimal points", whole.map((cell) => `${cell},1003,4.5,`), {}],
    ["an empty column, once the user has said so", whole.map((cell) => `${cell},1003,,`), { decimal: "point" }],
  ])("are not seen in a trailing separator after %s", (_, rows, more) => {
    expect(understood(logOf(rows, "time,temp,pressure,lat"), { ...hints, ...more }).first.value).toBe(25);
  });
});

it.each([0, 1, 2])("leaves out the row in whose cell %d a power cut left NULs", (at) => {
  const rows = wave(60, 25).map((value, i) => ["ab"[i % 2], minute(i), value]);
  const damaged = rows.with(40, rows[40].with(at, `${"\0".repeat(512)}${rows[40][at]}`));
  const read = (some) => understood(["node,time,value", ...some].join("\n"));
  expect(read(damaged)).toMatchObject({ rows: 59, nodes: ["a", "b"], leftOut: 1, empty: 0 });
});

it("asks for the unit of the first column of a table without headings, together with the rest", () => {
  const log = wave(60, 25).map((value, i) => `${1405 + i * 1_800_000},${value},${value + 20.5}`);
  expect(Object.keys(choicesOf(log.join("\n")))).toEqual(["timestamp", "value"]);
});

it("asks for the unit of bare times in a named column, and gives the span of messages", () => {
  const text = Array.from({ length: 31 }, (_, i) => `${6e6 + i * 60e6}\tID:${i % 3}\tSent reading ${i}`).join("\n");
  const roles = { value: "column 3", node: "column 2", event: "none" };
  expect(choicesOf(text, { ...roles, timestamp: "column 1" })).toEqual({
    timestamp: ["s", "ms", "us", "ns", "min", "h", "d"].map((unit) => `column 1 (${unit})`),
  });
  expect(inspectTextLog(messagesOf(text, { ...roles, timestamp: "column 1 (us)" })).spanS).toBe(1800);
});

it("reads a scenario's messages in the unit of their heading, and asks without one, unless the scenario is stored", () => {
  const detect = (timestamp, isStored) => {
    const log = toLogText(`${timestamp},text\n0,Started\n1500,Door open\n4000,Door shut\n`);
    return detectSensorFormat({ kind: "text", file: "a.csv", timestamp, text: "text" }, () => ({ log }), isStored);
  };
  expect(detect("time (ms)", false).format.time).toBe("elapsed-ms");
  expect(() => detect("time", false)).toThrow(expect.objectContaining({ path: "timestamp" }));
  expect([detect("time (ms)", true), detect("time", true)]).toEqual([undefined, undefined]);
});

it("reads the early rows of a log without headings that later gains columns", () => {
  const rows = wave(100, 20).map((value, i) => `${minute(i)},${value}${i < 30 ? "" : `,${value + 30.5}`}\n`);
  const rowCounts = ["column 2", "column 3"].map((value) => understood(rows.join(""), { value }).rows);
  expect(rowCounts).toEqual([100, 70]);
});

it("takes no lone letter for a unit", () => {
  const names = [..."abcfglmvw"].map((letter) => `freezer_${letter}`);
  const log = logOf(
    wave(30, -19).map((value) => names.map(() => value).join()),
    `time,${names.join()}`,
  );
  expect(understood(log, { value: "all" })).toMatchObject({ unit: null, nodes: names });
});

describe("the questions", () => {
  const co2 = (i) => 600 + Math.round(40 * Math.sin(i / 30)) + ((i * 7) % 3);
  const rowsOf = (cells) => Array.from({ length: 600 }, (_, i) => cells(i));

  it("are one for a table of device and humidity", () => {
    const log = logOf(
      rowsOf((i) => `${["attic", "cellar"][i % 2]},${40 + (i % 7)}`),
      "time,device,humidity",
    );
    expect(choicesOf(log)).toEqual({ node: ["device", "none"] });
  });

  it.each([
    ["wanders", "time,temp,co2", (i) => `${20 + (i % 9) / 10},${co2(i)}`, undefined],
    ["is a running total", "time,temp,x", (i) => `${20 + (i % 9) / 10},${27 * Math.floor(i / 7)}`, undefined],
    ["has a unit", "time,temp,CO2 (ppm)", (i) => `${20 + (i % 9) / 10},${600 + ((i * 7) % 23)}`, undefined],
    [
      "wanders within each room",
      "time,temp,co2,where",
      (i) => `20.${i % 9},${co2(i >> 1) + 300 * (i % 2)},${"ab"[i % 2]}`,
      ["where", "none"],
    ],
  ])("do not offer a number that %s as the nodes' names", (_, headings, cells, nodes) => {
    expect(choicesOf(logOf(rowsOf(cells), headings), { value: "temp" }).node).toEqual(nodes);
  });

  it("offer numbered nodes under any heading, in turn or at random", async () => {
    const ids = fc
      .integer({ min: 2, max: 60 })
      .chain((count) =>
        fc.record({ count: fc.constant(count), isInTurn: fc.boolean(), seed: fc.integer({ min: 1, max: 2 ** 30 }) }),
      );
    const property = fc.property(ids, ({ count, isInTurn, seed }) => {
      reach(isInTurn ? "in turn" : "at random");
      const draw = (i) => createHash("sha256").update(`${seed} ${i}`).digest().readUInt32LE() % count;
      const rows = rowsOf((i) => `20.${i % 9},${isInTurn ? i % count : draw(i)}`).slice(0, 300);
      expect(choicesOf(logOf(rows, "time,temp,x"), { value: "temp" }).node).toEqual(["x", "none"]);
    });
    await assertProperty(["in turn", "at random"], property, { numRuns: 30 });
  });

  it("offer numbered nodes whose rows stand in blocks", () => {
    const rows = rowsOf((i) => `${minute(i % 50)},20.${i % 9},${Math.floor(i / 50)}`);
    expect(choicesOf(["time,temp,x", ...rows].join("\n"), { value: "temp" }).node).toEqual(["x", "none"]);
  });

  it("that remain in a form are those that the reader asks after the same answers", () => {
    const rows = rowsOf(
      (i) => `${minute(i)},${"ab"[i % 2]},${["open", "shut", "stuck"][i % 3]} door,${i % 5},20.${i % 9}`,
    );
    const log = ["time,unit,state,grade,temp", ...rows.slice(0, 60)].join("\n");
    const [first, ...later] = questionsOf(log);
    expect(later.map(({ flag }) => flag)).toEqual(["node", "metric", "event"]);
    for (const choice of first.choices) {
      const left = later.map((question) => [
        question.flag,
        remainingChoices(question, [choice], {}).map(({ name }) => name),
      ]);
      const asked = choicesOf(log, { value: toAnswer("value", choice, []) });
      expect(Object.fromEntries(left.filter(([, names]) => names.length > 0)), choice.name).toEqual(asked);
    }
  });
});

describe("row numbers without a heading, as R writes them", () => {
  const values = wave(60, 25);
  const tableOf = (from, headings, cellsOf) =>
    [headings, ...values.map((value, i) => `"${from + i}",${cellsOf(value, i)}`)].join("\n");
  const hints = { value: "temp", node: "none" };

  it.each([1, 2, 140, 99_990])("shift no heading if they start at %i", (from) => {
    const log = understood(
      tableOf(from, "date,temp,open", (value, i) => `"${minute(i)}",${value},${i % 2}`),
      hints,
    );
    expect([log.rows, log.min, log.max]).toEqual([60, Math.min(...values), Math.max(...values)]);
  });

  it.each([
    [1, ","],
    [1, ""],
    [140, ","],
    [140, ""],
  ])("shift no heading if they start at %i, rows end in a separator, and the header in %j", (from, end) => {
    const log = tableOf(from, `date,light,temp${end}`, (value, i) => `${minute(i)},${500 + i / 4},${value},`);
    expect(understood(log, hints).max).toBe(Math.max(...values));
  });

  it("are not seen in an uptime before a date", () => {
    const logWith = (end) =>
      ["time_ms,rtc,temp", ...values.map((value, i) => `${2000 + 60_000 * i},${minute(i)},${value},${end}`)].join("\n");
    expect(understood(logWith(""), hints).max).toBe(Math.max(...values));
    expect(() => understood(logWith("3"), hints)).toThrow(/a name is missing/);
  });

  it("are not offered as readings", () => {
    const log = tableOf(140, "date,temp,open", (value, i) => `${minute(i)},${value},${i % 2}`);
    expect(choicesOf(log).value).toEqual(["temp", "open", "all"]);
  });

  it("hide no decimal comma", () => {
    const log = tableOf(140, "time,local,temp", (value, i) => `${minute(i)},${value.toFixed(1).replace(".", ",")}`);
    expect(choicesOf(log, hints).decimal).toEqual(["comma", "point"]);
  });

  it("are refused for a missing name if nothing shows which one it is", () => {
    const log = tableOf(140, "id,date,temp", (value, i) => `${minute(i)},${value},${i % 2}`);
    expect(() => understood(log, hints)).toThrow(/cells \(4\) than column names \(3\).*a name is missing/);
  });
});
