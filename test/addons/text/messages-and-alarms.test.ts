/** The reader, the filters, the rivals and the ground truth agree on what a log's messages and alarms are. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { run } from "../../../src/run/run.ts";
import { builtInCatalogues } from "../../../src/scenario/built-in-catalogues.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SCENARIO = `
title: messages
nodes: { count: 1, board: raspberry-pi-4, bootSpread: 0 s, samplingPhase: aligned }
topology: line
sensor: { kind: text, file: log.csv, event: event }
audience: { who: sink, grace: 1 min }
reporting: { silence: off }
encoder: letter-grams
protocols:
  exact: { kind: mqtt-deadband, delta: 0 }
  masked: { kind: mqtt-deadband, delta: 0, numbers: false }
  resonance: { threshold: 0.001, payload: text }
`;
const URGENT = "protocols.urgent={ kind: mqtt, only: urgent }";

/** Each row is "event,text". They are ten minutes apart. */
const logOf = (rows: readonly string[]) =>
  ["timestamp,event,text", ...rows.map((row, i) => `${600 * i},${row}`)].join("\n");

function simulate(rows: readonly string[], set: readonly string[] = [], vectors = "") {
  const { result } = run(scenarioOf(SCENARIO, [...set]), (file) => (file === "log.csv" ? logOf(rows) : vectors));
  const each = (metric: string) =>
    Object.fromEntries(Object.entries(result.protocols).map(([name, { metrics }]) => [name, metrics[metric]]));
  const wording = result.diagnostics.find(({ code }) => code === "alarms-by-wording");
  const reading = result.diagnostics.find(({ values }) => "alarmRows" in values);
  return { each, wording, reading, codes: result.diagnostics.map(({ code }) => code) };
}

const tableOf = (rows: readonly string[], eventValues?: readonly string[]) =>
  builtInCatalogues.sensors.text.build(
    { file: "log.csv", timestamp: "timestamp", text: "text", event: "event", eventValues, speedup: 1 },
    { text: () => logOf(rows) },
  ).texts;

describe("an alarm", () => {
  const FAULTS = ["Dryer: belt torn", "Dryer: smoke in the duct", "Dryer: door jammed"];
  const marked = (label: string) => ["ok,Shift begins", ...FAULTS.map((text) => `${label},${text}`), "ok,Shift ends"];
  const COARSE = "protocols.resonance.threshold=0.9";

  it.each([
    ["critical", []],
    ["FATAL", []],
    ["1", []],
    ["B2", ["sensor.eventValues=[B2]"]],
  ])("begins with other words under the severity or flag %s", (label, set) => {
    const { each, codes } = simulate(marked(label), [COARSE, ...set]);
    expect(each("trueEvents").resonance).toBe(3);
    expect(each("missedEvents")).toEqual({ exact: 0, masked: 0, resonance: 2 });
    expect(codes).toContain("alarms-by-wording");
  });

  it("continues through other numbers, case and punctuation, but not through another code", () => {
    const rows = ["Oil at 91 °C", "oil at 95.5 °C!", "Fault E218", "Fault E219"].map((text) => `error,${text}`);
    expect(simulate(rows).each("trueEvents").exact).toBe(3);
  });

  it.each([
    [["error", "warning"], 3, 1],
    [["warning"], 1, 0],
  ])("has its rows counted if the values %j mark them", (eventValues, alarmRows, repeatRows) => {
    const rows = ["info,Door shut", "ERROR,Belt torn", "error,Belt torn", "warning,Oil low", "info,Door open"];
    const { each, reading } = simulate(rows, [`sensor.eventValues=[${eventValues}]`]);
    expect(reading).toMatchObject({ code: "log-reading", values: { column: "event", alarmRows, repeatRows, rows: 5 } });
    expect(each("trueEvents").exact).toBe(alarmRows - repeatRows);
  });

  it("can be missed by masking if only its code differs", () => {
    const { each } = simulate(["error,cam01_init failed", "error,cam02_init failed"]);
    expect(each("missedEvents")).toMatchObject({ exact: 0, masked: 1 });
  });

  const PUMPS = ["Pump 1 failed", "pump 1 failed!", "Pump 2 failed", "Pump 3 failed", "Belt torn"];

  it.each([
    [[], { alarms: 2, joinedLines: 2 }, "warning"],
    [["duration=25 min"], { alarms: 1, joinedLines: 1 }, "warning"],
    [["duration=15 min"], { alarms: 1, joinedLines: 0 }, "note"],
    [["warmup=5 min"], { alarms: 1, joinedLines: 0 }, "note"],
  ])("has its lines with other numbers counted, under %o", (set, values, level) => {
    const { each, wording } = simulate(
      PUMPS.map((text) => `error,${text}`),
      set,
    );
    expect(wording).toMatchObject({ level, values });
    expect(each("trueEvents").masked).toBe(values.alarms);
  });

  it.each([
    ["names", [], undefined],
    ["the texts", ["sensor.event=text"], { alarms: 3, splitAlarms: 2 }],
  ])("is counted for each device by a column of %s", (_, set, values) => {
    const { each, wording } = simulate(
      [1, 2, 3].map((pump) => `P${pump},Pump ${pump} failed`),
      set,
    );
    expect([each("trueEvents").masked, each("missedEvents").masked, wording?.values]).toEqual([3, 2, values]);
  });

  it.each([
    [["Level 5.6", "Level 5.7", "Level 5.7", "Belt torn", "Level 5.8"], { alarms: 4, splitAlarms: 1 }],
    [["Level 5.6", "level 5.6!", "Fault E218", "Fault E219"], undefined],
  ])("that its text names is reported if only numbers split it from the one before: %j", (texts, values) => {
    const { wording } = simulate(
      texts.map((text) => `,${text}`),
      ["sensor.event=text"],
    );
    expect([wording?.values, wording?.level]).toEqual([values, values && "warning"]);
  });

  it.each([
    ["a name", marked("INC-7"), 1],
    ["serial numbers", [...marked("1"), "2,Dryer: fan stopped"], 2],
  ])("keeps its paraphrases in a column of incidents with %s", (_, rows, count) => {
    const { each, codes } = simulate(rows, [COARSE]);
    expect([each("trueEvents").resonance, each("missedEvents").resonance]).toEqual([count, 0]);
    expect(codes).not.toContain("alarms-by-wording");
  });
});

describe("a log's unread part", () => {
  const warningsOf = (lines: readonly string[], settings = {}) =>
    builtInCatalogues.sensors.text
      .build(
        { file: "log", timestamp: "timestamp", text: "text", speedup: 1, ...settings },
        { text: () => lines.join("\n") },
      )
      .diagnostics.filter(({ level }) => level === "warning");
  const fanLog = (cells: readonly string[]) => [
    "timestamp,text,site,change",
    ...cells.map((cell, i) => `${600 * i},Fan stopped,roof,${cell}`),
  ];
  const TOGGLING = fanLog(["came", "went", "went", "came"]);

  it("gets a warning if a column tells equal texts apart", () => {
    expect(warningsOf(TOGGLING)).toMatchObject([{ code: "log-reading", values: { column: "change", count: 2 } }]);
  });

  it.each([
    ["0.0", "1.0"],
    ["10.0.0.1", "10.0.0.2"],
  ])("gets it for a column of %s and %s, which are no quantities", (first, second) => {
    expect(warningsOf(fanLog([first, second, first]))).toMatchObject([{ values: { column: "change" } }]);
  });

  it.each([
    ["is the state", TOGGLING, { event: "change", eventValues: ["came"] }],
    ["names the nodes", TOGGLING, { node: "change" }],
    ["is a measured quantity", fanLog(["21.5", "22", "21.5", "-0.5"]), {}],
    ["is constant", fanLog(["came", "came"]), {}],
    ["numbers the rows", fanLog(Array.from({ length: 20 }, (_, i) => `${i}`)), {}],
  ])("gets none if that column %s", (_, lines, settings) => {
    expect(warningsOf(lines, settings)).toEqual([]);
  });

  it("is counted against all lines, if it has no time", () => {
    const lines = [
      "2026-01-05 06:00:00 Fan started",
      "speed low",
      "speed high",
      "2026-01-05 06:10:00 Fan stopped",
      "idle",
    ];
    const format = { separator: "lines", names: 0, data: 1, time: "year-month-day", decimal: "point" };
    expect(warningsOf(lines, { timestamp: "time", format })).toMatchObject([
      { code: "rows-skipped", values: { count: 3, total: 5 } },
    ]);
  });
});

describe("a message", () => {
  const toggling = (on: string, off: string) => [on, off, on, off].map((state) => `${state},Chiller has no flow`);

  it.each([
    ["raised", "cleared"],
    ["3", "6"],
    ["x", ""],
  ])("in the state %s is not repeated by its all-clear", (on, off) => {
    const { each } = simulate(toggling(on, off), [`sensor.eventValues=["${on}"]`, "encoder.numbers=false", URGENT]);
    expect(each("updates")).toEqual({ exact: 4, masked: 4, resonance: 4, urgent: 4 });
    expect(each("missedEvents")).toEqual({ exact: 0, masked: 0, resonance: 0, urgent: 0 });
  });

  it("keeps its state where only its numbers differ", () => {
    const rows = ["info,Level 3 cm", "info,Level 4 cm", "error,Level 97 cm", "info,Level 5 cm"];
    expect(simulate(rows, ["sensor.eventValues=[error]"]).each("updates").masked).toBe(3);
  });

  it("never carries the label of an incident", () => {
    const rows = toggling("INC-7", "");
    expect(tableOf(rows)).toMatchObject({ texts: ["Chiller has no flow"], urgent: undefined });
    expect(simulate(rows).each("updates")).toEqual({ exact: 1, masked: 1, resonance: 1 });
  });

  it("is sent without a state that its text implies", () => {
    expect(tableOf(["info,Door shut", "error,Door forced"], ["error"]).texts).toEqual(["Door shut", "Door forced"]);
  });

  it("fits in 1,000 bytes with its state", () => {
    const rows = ["info", "error"].map((state) => `${state},${"a".repeat(1000)}`);
    const { texts } = tableOf([...rows, `warns,${"a".repeat(1000)}`], ["error"]);
    expect(Math.max(...texts.map(({ length }) => length))).toBe(1000);
  });

  it("is distinct for each text and state, and urgent only as an alarm or its all-clear", async () => {
    const row = fc.tuple(
      fc.constantFrom("", "info", "error"),
      fc.constantFrom("Hot 1", "Hot 2", "error: Hot 1", "Cold"),
    );
    await fc.assert(
      fc.property(fc.array(row, { minLength: 2 }), (cells) => {
        const rows = cells.map((pair) => pair.join(","));
        const distinct = [...new Set(rows)];
        const { texts, urgent } = tableOf(rows, ["error"]);
        expect(new Set(texts).size).toBe(distinct.length);
        const isAlarm = (line: string) => line.startsWith("error,");
        const wordsOf = (line: string) => line.split(",")[1].replace(/\d/, "");
        const followsItsAlarm = (line: string) =>
          rows.slice(0, rows.lastIndexOf(line)).some((other) => isAlarm(other) && wordsOf(other) === wordsOf(line));
        for (const [text, line] of distinct.entries())
          if (isAlarm(line) || !followsItsAlarm(line)) expect(urgent.has(text), line).toBe(isAlarm(line));
      }),
    );
  });

  it.each([
    ["its text alone", "Chiller has no flow,1,-1", 1],
    ["its state, if there is one", "Chiller has no flow,1,-1\ncleared: Chiller has no flow,-1,1", 4],
  ])("takes a table's vector for %s", (_, vectors, updates) => {
    const set = ["sensor.eventValues=[raised]", "encoder={ kind: table, file: vectors.csv, operations: 1000 }"];
    const { each } = simulate(toggling("raised", "cleared"), set, `text,a,b\n${vectors}\n`);
    expect(each("updates").resonance).toBe(updates);
  });
});

it("alarms of one millisecond each have their own outcome", () => {
  const rows = [
    "1.001,ok,Start",
    "9.003,error,Belt torn",
    "9.003,error,Door jammed",
    "9.003,error,Smoke",
    "20.007,ok,End",
  ];
  const log = ["timestamp,event,text", ...rows].join("\n");
  const { alarms, metrics } = run(scenarioOf(SCENARIO), () => log).result.protocols.exact;
  expect(metrics.events).toBe(3);
  expect(alarms.map(({ startMs }) => startMs)).toEqual([9003, 9004, 9005]);
});

it.each([
  ["their own text", "Power lost", 3],
  ["an incident", "storm-7", 1],
])("rows a week apart are counted as alarms by %s", (_, name, alarms) => {
  const rows = [0, 1, 2].map((week) => `${1_700_000_000 + week * 604_800},${name},Power lost`);
  const log = ["timestamp,event,text", ...rows].join("\n");
  const { events, missedEvents } = run(scenarioOf(SCENARIO), () => log).result.protocols.exact.metrics;
  expect([events, missedEvents]).toEqual([alarms, alarms - 1]);
});
