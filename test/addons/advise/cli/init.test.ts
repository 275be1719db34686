/** `resonance init` drafts a scenario from a CSV log: it asks for the columns, suggests a deadband, and invents no alarm. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { parseAlarm } from "../../../../src/addons/advise/draft/alarm-option.ts";
import { type DraftOptions, draftScenario } from "../../../../src/addons/advise/draft/draft-scenario.ts";
import { parseScenario } from "../../../../src/loader/load.ts";
import { called } from "../../../cli/call.ts";

const DEFAULTS: DraftOptions = { unit: undefined, folder: "/logs" };

/** The settings of the scenario that is written for a log. */
function drafted(text: string, options: Partial<DraftOptions> = {}) {
  const { text: scenario } = draftScenario("/logs/my log.csv", text, { ...DEFAULTS, ...options });
  const loaded = parseScenario(scenario, { file: "/logs/scenario.yaml", read: () => ({ text }) });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return { ...loaded.scenario, scenario };
}

const minutes = (count: number) =>
  Array.from(
    { length: count },
    (_, i) => `2026-03-01 ${String(Math.floor(i / 60)).padStart(2, "0")}:${String(i % 60).padStart(2, "0")}`,
  );
const log = (header: string, row: (time: string, i: number) => string, rows = 60) =>
  [header, ...minutes(rows).map(row)].join("\n");

/** The error with which a log is rejected. */
function rejection(text: string): SettingError {
  try {
    draftScenario("my.csv", text, DEFAULTS);
  } catch (error) {
    if (error instanceof SettingError) return error;
    throw error;
  }
  throw new Error("The log was accepted.");
}

describe("the scenario drafted for a log", () => {
  it("rejects a numeric alarm limit for a text log", () => {
    const text = log("time,message", (time, i) => `${time},the valve leaks ${i % 5}`);
    expect(() => drafted(text, { alarm: parseAlarm(">62 °C")! })).toThrow(/my log\.csv.*--event/);
    expect(draftScenario("my.csv", text, DEFAULTS).isTextLog).toBe(true);
  });

  it("is valid for any readings", async () => {
    const number = fc.double({ min: -1e9, max: 1e9, noNaN: true });
    await fc.assert(
      fc.property(fc.array(number, { minLength: 2, maxLength: 60 }), (values) => {
        const { settings } = drafted(
          log("time,value", (time, i) => `${time},${values[i]}`, values.length),
          { hints: { farReadings: "events" } },
        );
        expect(settings.sensor).toMatchObject({ kind: "csv", file: "my log.csv", timestamp: "time" });
        expect(Object.keys(settings.protocols)).toContain("resonance-tree");
      }),
      { numRuns: 60 },
    );
  });

  it.each([
    [">22", "sent"],
    ["<21 or >23", "sent"],
    ["3 in 2 min", "filtered"],
    [undefined, "filtered"],
  ])("sends crossings only if the alarm has a limit: %s", (rule, crossings) => {
    const text = log("time,value", (time, i) => `${time},${20 + (i % 5)}`);
    expect(drafted(text, { alarm: rule && parseAlarm(rule) }).settings.reporting.crossings).toBe(crossings);
  });

  it("has the alarm that was given, in the unit of the log", () => {
    const text = log("time,temperature (°C)", (time, i) => `${time},${20 + (i % 5)}`);
    const alarm = parseAlarm(">22 °C")!;
    const { settings, scenario } = drafted(text, { alarm });
    expect(settings.audience).toMatchObject({ alarm: { above: 22 } });
    expect(scenario).toContain("alarm: { above: 22 °C }");
    expect(() => drafted(text, { alarm: parseAlarm(">72 °F")! })).toThrow(
      expect.objectContaining({ sentences: expect.arrayContaining([expect.stringMatching(/--alarm.*°F.*°C/)]) }),
    );
    expect(drafted(text, { alarm: parseAlarm("3 °C in 2 min")! }).scenario).toContain(
      "rate: { change: 3 °C, within: 2 min }",
    );
  });

  it.each([
    // Each row: description, log, and the expected timestamp, value and node columns.
    ["commas", log("time,value", (time, i) => `${time},${20 + (i % 5)}.5`), "time", "value", undefined],
    [
      "decimal commas",
      log("Zeit;Temperatur", (time, i) => `${time};${20 + (i % 5)},5`),
      "Zeit",
      "Temperatur",
      undefined,
    ],
    ["tabs", log("when\tlevel", (time, i) => `${time}\t${i % 5}`), "when", "level", undefined],
    ["a row number", log("id,ts,temp", (time, i) => `${i},${time},${i % 7}`), "ts", "temp", undefined],
    ["epoch seconds", log("ts,temp", (_, i) => `${1772323200 + 60 * i},${i % 7}`), "ts", "temp", undefined],
    [
      "dates with points",
      log("Datum,Wert", (_, i) => `${1 + (i % 28)}.0${1 + Math.floor(i / 28)}.2026,${i % 7}`),
      "Datum",
      "Wert",
      undefined,
    ],
    ["nodes", log("time,node,value", (time, i) => `${time},pump ${i % 3},${i % 7}`), "time", "value", "node"],
    [
      "holes",
      log("time,value", (time, i) => (i % 9 === 4 ? `${time},` : `${time},${i % 7}`)),
      "time",
      "value",
      undefined,
    ],
  ])("finds the columns of a file with %s", (_, text, timestamp, value, node) => {
    const { settings } = drafted(text);
    expect(settings.sensor).toMatchObject({ timestamp, value });
    expect((settings.sensor as { node?: string }).node).toBe(node);
  });

  it("uses the given column and unit", () => {
    const text = log("time,a,b", (time, i) => `${time},${i % 5},${100 + (i % 7)}`);
    const { settings, sensorUnit } = drafted(text, { hints: { value: "b", node: "none" }, unit: "°C" });
    expect(settings.sensor).toMatchObject({ value: "b" });
    expect(sensorUnit).toBe("°C");
  });

  it.each([
    ["days that may be months", log("date,value", (_, i) => `03/0${1 + (i % 9)}/2026,${i}`), "--date-order"],
    ["several columns", log("time,a,b", (time, i) => `${time},${i % 5}.5,${i % 7}.5`), "--value"],
    ["no time", log("place,value", (_, i) => `hall,${i % 7}`), "--timestamp"],
    ["several quantities", log("time,metric,value", (time, i) => `${time},${i % 2 ? "rh" : "t"},${i % 7}`), "--metric"],
  ])("names the option that resolves a file with %s", (_, text, option) => {
    const [cause, remedy] = rejection(text).sentences;
    expect(cause).toContain("my.csv");
    expect(remedy).toContain(option);
  });

  it.each([
    ["nothing in it", "", "an empty file (my.csv)"],
    ["only a byte order mark", "\uFEFF\n", "an empty file (my.csv)"],
    ["zero bytes", "\0\x01\0time,value", "NUL bytes"],
    ["no rows", "time,value\n", "my.csv holds a single line"],
    ["a single reading", "2026-03-14 13:00:00,21.4\n", "my.csv holds a single line"],
  ])("reports a file with %s as a file error, without suggesting an option", (_, text, found) => {
    const error = rejection(text);
    expect(error.path).toBe("file");
    expect(error.found).toContain(found);
    expect(error.message).not.toContain("--");
  });

  it("treats numbers in the first row as column names if the row has no timestamp", () => {
    const { settings } = drafted(
      log("time,40001,40002", (time, i) => `${time},${i % 7},${i % 5}.5`),
      { hints: { value: "40001" } },
    );
    expect(settings.sensor).toMatchObject({ timestamp: "time", value: "40001" });
  });
});

describe("a draft", () => {
  // It drifts, since a signal with few levels has no noise.
  const failing = log(
    "time,value",
    (time, i) => `${time},${50 + Math.floor(i / 100) + (i % 2) + (i % 500 >= 450 ? 40 : 0)}`,
    1000,
  );

  it("has no alarm unless one is given", () => {
    expect(drafted(failing).scenario).not.toMatch(/alarm/);
  });

  it("has a deadband and a tolerance of 1.5 typical steps", () => {
    // Nearly all steps are 1.
    expect(parse(drafted(failing).scenario)).toMatchObject({
      compare: { deadband: 1.5 },
      audience: { tolerance: 1.5 },
    });
  });

  it("leaves out what is derived", () => {
    const { scenario } = drafted(failing, { alarm: parseAlarm(">70")! });
    expect(scenario).not.toMatch(/hysteresis|grace|encoder|warmup|pollInterval|payload|gateways/);
  });
});

it("prints a command that drafts the log once its placeholders are answered", async () => {
  const words = ["init", "scenarios/data/pump-vibration-sample.csv", "--alarm", ">7.1"];
  const { code, stdout, stderr } = await called(...words);
  expect([code, stdout]).toEqual([2, ""]);
  expect(stderr).toMatch(/^ {2}--value pump-2 +"2\.9"$/m);
  expect(stderr.trimEnd()).toMatch(/ init scenarios\/data\/pump-vibration-sample.csv --alarm ">7.1" --value COLUMN$/);
  expect((await called(...words, "--value", "pump-3")).code).toBe(0);
});

it("warns if the selected column never reaches the alarm limit", async () => {
  const init = (...flags: string[]) =>
    called("init", "scenarios/data/pump-vibration-sample.csv", "--alarm", ">7.1", ...flags);
  const { code, stderr } = await init("--value", "pump-1");
  expect(code).toBe(0);
  // This column peaks at 6.9; another column exceeds 7.1.
  expect(stderr).toMatch(/^Warning: .*limit.* 6\.9\b/m);
  expect(await init("--value", "all")).toMatchObject({
    code: 0,
    stderr: expect.not.stringMatching(/^Warning: .*limit/m),
  });
});

it("prints the scenario and its notes as one JSON document", async () => {
  const words = ["init", "scenarios/data/pump-vibration-sample.csv", "--value", "all"];
  const [plain, json] = [await called(...words), await called(...words, "--json")];
  expect(JSON.parse(json.stdout)).toEqual({
    scenario: plain.stdout,
    file: null,
    notes: plain.stderr.trimEnd().split("\n"),
  });
});
