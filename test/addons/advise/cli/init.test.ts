/** `resonance init` drafts a scenario from a CSV log: it finds the columns, and suggests an alarm limit and a tolerance. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { parseAlarm } from "../../../../src/addons/advise/draft/alarm-option.ts";
import { type DraftOptions, draftScenario } from "../../../../src/addons/advise/draft/draft-scenario.ts";
import { suggestSettings } from "../../../../src/addons/advise/draft/suggest-settings.ts";
import { parseScenario } from "../../../../src/scenario/load.ts";
import { called } from "../../../cli/call.ts";

const DEFAULTS: DraftOptions = { unit: undefined, folder: "/logs" };

/** The settings of the scenario that is written for a log. */
function drafted(text: string, options: Partial<DraftOptions> = {}) {
  const { text: scenario } = draftScenario("/logs/my log.csv", text, { ...DEFAULTS, ...options });
  const loaded = parseScenario(scenario, { file: "/logs/scenario.yaml" });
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

  it("is valid for any readings", () => {
    const number = fc.double({ min: -1e9, max: 1e9, noNaN: true });
    fc.assert(
      fc.property(fc.array(number, { minLength: 2, maxLength: 60 }), (values) => {
        const { settings } = drafted(log("time,value", (time, i) => `${time},${values[i]}`, values.length));
        expect(settings.sensor).toMatchObject({ kind: "csv", file: "my log.csv", timestamp: "time" });
        expect(Object.keys(settings.protocols)).toContain("resonance-tree");
      }),
      { numRuns: 60 },
    );
  });

  it("has the alarm that was given, in the unit of the log", () => {
    const text = log("time,temperature (°C)", (time, i) => `${time},${20 + (i % 5)}`);
    const alarm = parseAlarm(">22 °C")!;
    const { settings, scenario } = drafted(text, { alarm });
    expect(settings.audience).toMatchObject({ alarm: { above: 22 } });
    expect(scenario).toContain("alarm: { above: 22 °C, hysteresis: ");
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
    ["nodes", log("time,device,temp", (time, i) => `${time},pump ${i % 3},${i % 7}`), "time", "temp", "device"],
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
    const { settings, sensorUnit, scenario } = drafted(text, { hints: { value: "b" }, unit: "°C" });
    expect(settings.sensor).toMatchObject({ value: "b" });
    expect(sensorUnit).toBe("°C");
    expect(scenario).toContain("# or: a");
  });

  it.each([
    ["days that may be months", log("date,value", (_, i) => `03/0${1 + (i % 9)}/2026,${i}`), "--date-order"],
    ["no number", log("time,state", (time) => `${time},high`), "--value"],
    ["no time", log("place,value", (_, i) => `hall,${i % 7}`), "--timestamp"],
    ["several quantities", log("time,metric,value", (time, i) => `${time},${i % 2 ? "rh" : "t"},${i % 7}`), "--metric"],
  ])("names the option that resolves a file with %s", (_, text, option) => {
    const [cause, remedy] = rejection(text).message.split(/(?<=\.) (?=[A-Z])/);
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
    const { settings } = drafted(log("time,40001,40002", (time, i) => `${time},${i % 7},${i % 5}.5`));
    expect(settings.sensor).toMatchObject({ timestamp: "time", value: "40001" });
  });
});

describe("settings suggested for a log", () => {
  const series = fc.array(fc.double({ min: -1e6, max: 1e6, noNaN: true }), { minLength: 1, maxLength: 400 });

  it("include an alarm limit that the log exceeds unless it is only noise, within the encoder's range", () => {
    fc.assert(
      fc.property(fc.array(series, { minLength: 1, maxLength: 4 }), (lists) => {
        const recordings = lists.map((one) => Float64Array.from(one));
        const { common, perNode, range, tolerance, deadband } = suggestSettings(recordings);
        const judged =
          common === undefined
            ? recordings.map((values, node) => ({ values, limits: perNode![node]! }))
            : [{ values: Float64Array.from(lists.flat()), limits: common }];
        for (const { values, limits } of judged) {
          const [low, high] = [Math.min(...values), Math.max(...values)];
          const isReached = high > limits.above;
          expect(isReached).toBe(limits.events > 0);
          if (!isReached) expect(high - low).toBeLessThanOrEqual(2 * limits.tolerance);
          expect(limits.detected).toBeLessThanOrEqual(limits.events);
          expect(range[0]).toBeLessThan(low);
          expect(range[1]).toBeGreaterThan(Math.max(high, limits.above));
          expect(limits.tolerance).toBeGreaterThanOrEqual(tolerance);
        }
        expect(deadband).toBeGreaterThanOrEqual(Math.max(tolerance, (range[1] - range[0]) / 308));
      }),
    );
  });

  it("match a hand calculation for a noisy level with two failures", () => {
    const values = Float64Array.from({ length: 1000 }, (_, i) => 50 + (i % 2) + (i % 500 >= 490 ? 40 : 0));
    const { common, range, tolerance, deadband } = suggestSettings([values]);
    // All steps but four are 1. 2 % of the readings are 90 or more, and 51 is a round limit below them.
    expect(common).toEqual({ tolerance: 1.5, above: 51, hysteresis: 0, share: 0.98, events: 2, detected: 2 });
    expect({ range, tolerance, deadband }).toEqual({ range: [45, 96], tolerance: 1.5, deadband: 1.5 });
  });

  it("raise no alarm for a constant reading with quantisation noise", () => {
    const resting = Float64Array.from({ length: 60 }, (_, i) => (i % 3 === 0 ? 20.6 : 20.5));
    const { common } = suggestSettings([resting]);
    expect(common).toEqual({ tolerance: 0.15, above: 20.75, hysteresis: 0, share: 1, events: 0, detected: 0 });
  });

  it("are computed per node, not from the pooled readings of a freezer and a boiler", () => {
    const text = log("time,sensor,temp", (time, i) => {
      const rises = (i % 20) / 10;
      return `${time},freezer,${(-18 + rises).toFixed(1)}\n${time},boiler,${(60 + 2 * rises).toFixed(1)}`;
    });
    const { settings, scenario } = drafted(text, { unit: "°C" });
    const { alarm, tolerance, perNode } = settings.audience;
    expect({ alarm, tolerance }).toEqual({ alarm: undefined, tolerance: 0.15 });
    expect(perNode!.map(({ node, tolerance }) => [node, tolerance])).toEqual([
      ["freezer", 0.15],
      ["boiler", 0.3],
    ]);
    // Each limit lies in the upper half of its node's readings: −18 to −16.1 °C, and 60 to 63.8 °C.
    const [freezer, boiler] = perNode!.map(({ alarm }) => alarm!.above!);
    expect(freezer).toBeGreaterThan(-17);
    expect(freezer).toBeLessThan(-16.1);
    expect(boiler).toBeGreaterThan(62);
    expect(boiler).toBeLessThan(63.8);
    expect(scenario).toMatch(/above .* 3 times/);
  });
});

it("warns if the selected column never reaches the alarm limit", async () => {
  const init = (...flags: string[]) =>
    called("init", "scenarios/data/pump-vibration-sample.csv", "--alarm", ">7.1", ...flags);
  const { code, stderr } = await init();
  expect([code, stderr]).toEqual([0, expect.stringContaining("--value all")]);
  // The default column peaks at 6.9; another column exceeds 7.1.
  expect(stderr).toMatch(/^Warning: .*limit.* 6\.9\b/m);
  expect(await init("--value", "all")).toMatchObject({
    code: 0,
    stderr: expect.not.stringMatching(/^Warning: .*limit/m),
  });
});

it("prints the scenario and its notes as one JSON document", async () => {
  const words = ["init", "scenarios/data/pump-vibration-sample.csv"];
  const [plain, json] = [await called(...words), await called(...words, "--json")];
  expect(JSON.parse(json.stdout)).toEqual({
    scenario: plain.stdout,
    file: null,
    notes: plain.stderr.trimEnd().split("\n"),
  });
});
