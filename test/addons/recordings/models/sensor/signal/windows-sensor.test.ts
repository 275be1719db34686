// The `windows` sensor cuts recordings into windows of `window` duration, one per `every` (the hop), and its sample values are window
// indices. Groups (here people) are used for training or held out. With SETTINGS a window has 4 rows and the hop is 2, so each of the
// four recordings has 4 windows.

import { createHash } from "node:crypto";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveKey, streamKey } from "../../../../../../models/base/random.ts";
import { SettingError } from "../../../../../../models/base/setting-error.ts";
import { toLogText } from "../../../../../../models/data/table/sample.ts";
import { detectSignal } from "../../../../../../src/addons/importers/log/detect-signal.ts";
import { kinds } from "../../../../../../src/addons/recordings/kinds.ts";
import { loadScenario } from "../../../../../../src/platform/node/load-scenario.ts";
import { buildSensor } from "../../../../../../src/run/site/sensor.ts";
import { SECOND } from "../../../../../models/sensor/support.ts";
import { obeysSensorLaws } from "../../../../../support/laws/sensor.ts";

const SETTINGS = {
  file: "rec.csv",
  channels: ["x", "y"],
  rate: 2,
  window: 2 * SECOND,
  every: SECOND,
  node: "run",
  group: "who",
  state: "state",
};

/** Builds the sensor as a scenario does, with a detected format. */
function sensorOf(text, changes = {}) {
  const settings = { ...SETTINGS, ...changes };
  return kinds.sensors.windows.build(
    { ...settings, ...detectSignal(toLogText(text), "rec.csv", settings) },
    { text: () => text },
  );
}

/** Four people with ten rows each, at 2 Hz. x counts the rows; row r is on line r + 2. */
const ROWS = [10, 2, 1, 3].flatMap((who, run) =>
  Array.from({ length: 10 }, (_, i) => ({
    run: `r${run}`,
    who: `p${who}`,
    x: 10 * run + i,
    y: -i / 4,
    state: i < 5 ? "sit" : "walk",
  })),
);
const csv = (rows, separator = ",") =>
  [Object.keys(rows[0]), ...rows.map(Object.values)].map((row) => row.join(separator)).join("\n");
const edited = (edit, rows = ROWS) => csv(rows.map((row, at) => ({ ...row, ...edit(row, at) })));
const timed = (timeOf, name = "time") => ROWS.map((row, at) => ({ [name]: timeOf(at), ...row }));

/** Each window's values of x, and its state. */
function windowsOf({ signal, signalLabels }) {
  return Array.from({ length: signal.count }, (_, window) => {
    const samples = new Float32Array(2 * signal.length);
    signal.read(window, samples);
    return { x: [...samples.filter((_, i) => i % 2 === 0)], state: signal.states[signalLabels.stateOf(window)] };
  });
}
const startsOf = (sensor) => windowsOf(sensor).map(({ x }) => x[0]);

function errorOf(text, changes = {}) {
  try {
    sensorOf(text, changes);
  } catch (error) {
    if (error instanceof SettingError) return error;
    throw error;
  }
  throw new Error("The file was accepted.");
}

const plain = sensorOf(csv(ROWS));

describe("the windows sensor", () => {
  it("cuts each recording into windows, labelled by their last sample", () => {
    expect(plain.signal).toMatchObject({ length: 4, hop: 2, count: 16, states: ["sit", "walk"] });
    expect(windowsOf(plain).slice(0, 2)).toEqual([
      { x: [0, 1, 2, 3], state: "sit" },
      { x: [2, 3, 4, 5], state: "walk" },
    ]);
    const samples = new Float32Array(8);
    plain.signal.read(4, samples);
    expect([...samples]).toEqual([10, 0, 11, -0.25, 12, -0.5, 13, -0.75]);
    expect(plain.diagnostics).toEqual([]);
    expect(startsOf(sensorOf(csv(ROWS), { every: 3 * SECOND })).slice(0, 3)).toEqual([0, 6, 10]);
  });

  it("holds out every third group in natural order, or those listed", () => {
    const heldOut = ({ signal }) => signal.recordings.filter((one) => one.isHeldOut).map(({ group }) => group);
    // The first and fourth of p1, p2, p3, p10, listed in file order.
    expect(heldOut(plain)).toEqual(["p10", "p1"]);
    expect(heldOut(sensorOf(csv(ROWS), { group: undefined }))).toEqual(["r0", "r3"]);
    expect(
      heldOut(
        sensorOf(
          edited(({ who }) => ({ who: who.slice(1) })),
          { node: undefined, heldOut: [2] },
        ),
      ),
    ).toEqual(["2"]);
  });

  it("replays only held-out windows, each once per loop, from a start that depends on node and seed", () => {
    const replay = (seed, node) => {
      const series = plain.series(node, 0, deriveKey(streamKey(seed, "sensor"), node), 0, 2 * plain.durationUs);
      const values = new Float64Array(series.count);
      series.read(0, series.count, values, new Uint8Array(series.count));
      expect([...values].map((_, k) => series.subjects.at(k) - 1)).toEqual([...values].map(plain.signalLabels.stateOf));
      return [...values];
    };
    const values = replay("1", "a");
    expect(values.slice(8)).toEqual(values.slice(0, 8));
    // The windows of p10 and p1, the first and third recordings.
    expect(values.slice(8).sort((a, b) => a - b)).toEqual([0, 1, 2, 3, 8, 9, 10, 11]);
    const names = Array.from({ length: 60 }, (_, i) => String(i));
    expect(new Set(names.map((node) => replay("1", node)[0])).size).toBe(8);
    expect(new Set(names.map((seed) => replay(seed, "a")[0])).size).toBe(8);
    const make = (node) => () => plain.series(node, 0, deriveKey(streamKey("", "sensor"), node), 300, 30 * SECOND);
    obeysSensorLaws(make("a"), make("b"), 30 * SECOND, [[0.2, 0.7]]);
  });

  it("never lets a window span a missing cell, a jump in time, two recordings or two groups", async () => {
    const defects = fc.array(fc.tuple(fc.nat(39), fc.constantFrom("cell", "jump", "group")), { maxLength: 3 });
    await fc.assert(
      fc.property(defects, (defects) => {
        const upTo = (row, kind) => defects.filter(([at, one]) => one === kind && at <= row).length;
        const isMissing = (row) => defects.some(([at, one]) => one === "cell" && at === row);
        const rows = timed((at) => at / 2 + upTo(at, "jump"), "time (s)");
        const text = edited(
          (row, at) => ({ y: isMissing(at) ? "" : row.y, who: `${row.who}-${upTo(at, "group")}` }),
          rows,
        );
        const part = (row) => `${ROWS[row]?.run} ${upTo(row, "jump")} ${upTo(row, "group")}`;
        const expected = ROWS.map((_, at) => [at, at + 1]).filter(
          ([a, b]) => part(a) === part(b) && !isMissing(a) && !isMissing(b),
        );
        const [[row]] = expected;
        const sensor = sensorOf(text, {
          window: SECOND,
          every: SECOND / 2,
          heldOut: [`${ROWS[row].who}-${upTo(row, "group")}`],
        });
        expect(windowsOf(sensor).map(({ x }) => x)).toEqual(expected);
      }),
      { numRuns: 60 },
    );
  });

  const iso = (at) => new Date(Date.UTC(2026, 2, 14) + 500 * at).toISOString();
  it.each([
    ["semicolons and decimal commas", csv(ROWS, ";").replaceAll(".", ",")],
    ["a title, CRLF and empty rows", `Trial 7\n\n${csv(ROWS)}\n,,,,\n`.replaceAll("\n", "\r\n")],
    ["JSON lines", ROWS.map((row) => JSON.stringify(row)).join("\n")],
    ["recordings in alternate rows", csv(ROWS.toSorted((a, b) => (a.x % 10) - (b.x % 10)))],
    ["ISO times", csv(timed(iso))],
    ["times rounded to seconds", csv(timed((at) => iso(at).slice(0, 19)))],
    ["jittered milliseconds without a unit", csv(timed((at) => 500 * at + 40 * (at % 3)))],
    ["times that restart with each recording", csv(timed((at) => (at % 10) / 2))],
  ])("reads the same windows from a file with %s", (_, text) => {
    const sensor = sensorOf(text);
    expect(windowsOf(sensor)).toEqual(windowsOf(plain));
    expect(sensor.diagnostics).toEqual([]);
  });

  it("reads a file with the newest row first", () => {
    const sensor = sensorOf(csv(timed(iso).reverse()));
    expect(windowsOf(sensor).sort((a, b) => a.x[0] - b.x[0])).toEqual(windowsOf(plain));
  });

  it.each([
    ["a missing cell", edited((_, at) => at === 14 && { x: "n/a" }), /line 16\b/],
    ["a number beyond float32", edited((_, at) => at === 14 && { x: 1e60 }), /line 16\b/],
    ["a gap", csv(timed((at) => iso(at < 14 ? at : at + 1))), /line 16\b/],
    ["a state in held-out groups only", edited((_, at) => at === 3 && { state: "run" }), /"run" \(line 5\)/],
    ["a state in training groups only", edited((_, at) => at === 13 && { state: "run" }), /"run" \(line 15\)/],
    ["states that differ by case", edited((_, at) => at % 10 === 3 && at < 20 && { state: "Sit" }), /"Sit" \(line 5\)/],
    ["groups that differ by case", edited(({ who }) => who === "p3" && { who: "P2" }), /"P2" \(line 32\)/],
  ])("warns of %s, with its line", (_, text, place) => {
    expect(sensorOf(text).diagnostics).toMatchObject([{ level: "warning", text: expect.stringMatching(place) }]);
  });

  it("leaves empty and placeholder states unlabelled, but not a state named fault", () => {
    const sensor = sensorOf(edited((_, at) => ({ state: { 3: "", 5: "NaN", 7: "fault" }[at % 10] ?? "none" })));
    expect(
      windowsOf(sensor)
        .slice(0, 4)
        .map(({ state }) => state),
    ).toEqual([undefined, undefined, "fault", "none"]);
  });

  it.each([
    // [case, file, changed settings, setting named in the error, part of its message]
    ["a wrong rate", csv(timed(iso)), { rate: 4 }, "rate", "rate: 2 Hz"],
    ["a wrong rate with unitless times", csv(timed((at) => 500 * at)), { rate: 1 }, "rate", "rate: 2 Hz"],
    ["an unknown group", csv(ROWS), { heldOut: ["p11"] }, "heldOut", '"p11"'],
    ["no training group", csv(ROWS), { heldOut: ["p1", "p2", "p3", "p10"] }, "heldOut", ""],
    ["unlabelled held-out groups", edited(({ who }) => who.startsWith("p1") && { state: "" }), {}, "heldOut", ""],
    ["one state", edited(() => ({ state: "sit" })), {}, "state", '"sit"'],
    [
      "a column of readings as state",
      edited((_, at) => ({ state: at }), Array(10).fill(ROWS).flat()),
      {},
      "state",
      "line 257",
    ],
    ["a window of 4.5 samples", csv(ROWS), { window: 2.25 * SECOND }, "window", "2 s or 2.5 s"],
    ["a hop below one sample", csv(ROWS), { every: 1000 }, "every", "0.5 s"],
    ["a window longer than any recording", csv(ROWS), { window: 6 * SECOND }, "window", "10"],
    ["a misspelt column", csv(ROWS), { state: "State" }, "state", '"state"?'],
    ["a misspelt time column", csv(timed(iso)), { timestamp: "tme" }, "timestamp", '"time"?'],
    ["a channel of words", edited(() => ({ y: "high" })), {}, "channels", "line 2"],
    ["the state as a channel", csv(ROWS), { channels: ["x", "state"] }, "channels", '"state"'],
    ["a header only", "run,who,x,y,state\n", {}, "file", ""],
  ])("refuses %s", (_, text, changes, path, detail) => {
    expect(errorOf(text, changes)).toMatchObject({ path, message: expect.stringContaining(detail) });
  });

  it("ignores timestamps with timestamp: none", () => {
    expect(sensorOf(csv(timed((at) => at)), { timestamp: "none" }).signal.count).toBe(16);
  });

  it("refuses far too many rows by the file's size, without reading it", () => {
    const block = `${csv(ROWS)}\n`.repeat(2000);
    const huge = { length: 1e10, slice: (from, to) => block.slice(0, to - from), pieces: () => [block] };
    expect(() => detectSignal(huge, "rec.csv", SETTINGS)).toThrow(/about \d+ million rows/);
  });

  it("is built once from a file that is read in chunks, until its content changes", () => {
    const filesOf = (text) => {
      const sha256 = createHash("sha256").update(text).digest("hex");
      return Object.assign(() => "", { long: () => Object.assign([text.slice(0, 100), text.slice(100)], { sha256 }) });
    };
    const settings = { kind: "windows", ...SETTINGS };
    const first = buildSensor(settings, filesOf(csv(ROWS)));
    expect(windowsOf(first)).toEqual(windowsOf(plain));
    expect(buildSensor(settings, filesOf(csv(ROWS)))).toBe(first);
    expect(buildSensor(settings, filesOf(csv(ROWS.slice(0, 30)))).signal.count).toBe(12);
  });
});

const folder = process.env.RESONANCE_DATA;

describe.skipIf(folder === undefined)("public recordings (in windows/ under RESONANCE_DATA)", () => {
  it.each([
    // [file, channels and other settings, expected windows, expected states, expected held-out groups]
    ["hapt", "[x, y, z], rate: 25 Hz, window: 2 s, every: 1 s", 22_364, 6, "1,4,7,10,13,16,19,22,25,28"],
    ["skab", "[current, voltage], rate: 1 Hz, window: 16 s, every: 2 s", 18_453, 4, "0,3,6,9,12,15,18,21,24,27,30,33"],
    ["room", "[s5_co2], rate: 0.03333 Hz, window: 4 min, every: 30 s", 10_080, 4, "2017-12-22,2017-12-25,2018-01-11"],
  ])("%s is read without a false alarm", (name, settings, windows, states, heldOut) => {
    const sensor = `{ kind: windows, file: ${name}.csv.gz, channels: ${settings}, node: run, group: group, state: state }`;
    const source = { text: `title: t\ntopology: line\nsensor: ${sensor}\nprotocols: { send-all: }` };
    const { scenario, text } = loadScenario(source, { directory: join(folder, "windows") });
    const { signal, diagnostics } = buildSensor(scenario.settings.sensor, text);
    const groups = new Set(signal.recordings.filter((one) => one.isHeldOut).map(({ group }) => group));
    expect([signal.count, signal.states.length, [...groups].join(), diagnostics]).toMatchObject([
      windows,
      states,
      heldOut,
      // Two of SKAB's published files overlap by two minutes.
      name === "skab" ? [{ code: "copied-recordings", values: { rows: 120, heldOut: ["21"], training: ["22"] } }] : [],
    ]);
  });
});
