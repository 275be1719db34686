// What the sensor `windows` makes of imperfect recordings. Unless a test says otherwise, three machines have 12 s each at 32 Hz, and m1 is
// held out.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { normal, streamKey } from "../../../../../../models/base/random.ts";
import { toLogText } from "../../../../../../models/data/table/sample.ts";
import { detectSignal } from "../../../../../../src/addons/importers/log/detect-signal.ts";
import { kinds } from "../../../../../../src/addons/recordings/kinds.ts";
import { SECOND } from "../../../../../models/sensor/support.ts";

const SETTINGS = { file: "rec.csv", channels: ["x"], rate: 32, window: SECOND, group: "machine", state: "state" };
const MACHINES = ["m1", "m2", "m3"];
const KEY = streamKey("1", "sensor");
const noise = (at) => Number(normal(KEY, at).toFixed(4));
const range = (length) => Array.from({ length }, (_, at) => at);
const ROWS = range(3 * 384).map((at) => ({
  machine: MACHINES[Math.floor(at / 384)],
  x: noise(at),
  state: at % 384 < 192 ? "ok" : "worn",
}));
const withX = (xOf) => ROWS.map((row, at) => ({ ...row, x: xOf(at) }));

function sensorOf(rows, changes = {}, labels = "") {
  const text = [Object.keys(rows[0]), ...rows.map(Object.values)].join("\n");
  const settings = { ...SETTINGS, ...changes };
  const detected = detectSignal(toLogText(text), "rec.csv", settings);
  return kinds.sensors.windows.build(
    { ...settings, ...detected },
    { text: (path) => (path === "rec.csv" ? text : labels) },
  );
}

function samplesOf({ signal }, { first, count }) {
  const samples = new Float32Array(signal.length);
  return range(count).flatMap((at) => {
    signal.read(first + at, samples);
    return [...samples];
  });
}
const statesOf = ({ signal, signalLabels }) => range(signal.count).map((at) => signal.states[signalLabels.stateOf(at)]);
const codesOf = ({ diagnostics }) => diagnostics.map(({ code }) => code);
const valuesOf = ({ diagnostics }, code) => diagnostics.find((one) => one.code === code)?.values;
const refusal = (path, detail = "") => expect.objectContaining({ path, message: expect.stringContaining(detail) });
const plain = sensorOf(ROWS);

describe("a single group", () => {
  it("is split so that the sides share states but no sample, whatever the overlap and the rhythm of the states", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(1, 0.5, 0.125), fc.integer({ min: 2, max: 14 }), (everyS, stateS) => {
        const rows = range(72 * 32).map((x) => ({ x, state: `s${Math.floor(x / 32 / stateS) % 3}` }));
        const sensor = sensorOf(rows, { group: undefined, every: everyS * SECOND });
        const { recordings } = sensor.signal;
        const [heldOut, training] = [true, false].map(
          (side) =>
            new Set(recordings.filter((one) => one.isHeldOut === side).flatMap((one) => samplesOf(sensor, one))),
        );
        expect([heldOut.size + training.size, new Set([...heldOut, ...training]).size]).toEqual([
          rows.length,
          rows.length,
        ]);
        expect(recordings.map(({ offset }) => offset)).toEqual(recordings.map((one) => samplesOf(sensor, one)[0]));
        expect(codesOf(sensor)).toEqual(["split-in-time"]);
      }),
      { numRuns: 20 },
    );
  });

  it("has each of its recordings on both sides", () => {
    const sensor = sensorOf(
      ROWS.map((row) => ({ ...row, state: row.machine, site: "a" })),
      { node: "machine", group: "site" },
    );
    expect(codesOf(sensor)).toEqual(["split-in-time"]);
  });

  it("is refused if it has one window", () => {
    expect(() => sensorOf(ROWS.slice(0, 40))).toThrow(refusal("window"));
  });
});

it("holds out a folder of groups", () => {
  const rows = ROWS.map((row) => ({ ...row, machine: row.machine.replace(/m[23]/, "testing/$&") }));
  expect(sensorOf(rows, { heldOut: ["testing/"] }).signal.recordings.map((one) => one.isHeldOut)).toEqual([
    false,
    true,
    true,
  ]);
});

it("replays all windows at a longer period, whereas every skips some", () => {
  expect(sensorOf(ROWS, { period: 6 * SECOND })).toMatchObject({
    signal: { count: 36 },
    periodUs: 6 * SECOND,
    durationUs: 72 * SECOND,
    diagnostics: [],
  });
  expect(sensorOf(ROWS, { every: 6 * SECOND })).toMatchObject({
    signal: { count: 6 },
    diagnostics: [{ code: "samples-skipped" }],
  });
});

describe("labelled intervals", () => {
  const labelled = (text, rows = ROWS) => sensorOf(rows, { state: undefined, labels: "labels.csv" }, text);
  const table = (header, linesOf) => [header, ...[1, 2, 3].map(linesOf)].join("\n");
  const BY_ROWS = table("machine,first,last,state", (n) => `m${n},193,384,worn\nm${n},1,192,ok`);
  const BY_TIMES = table("File;Start (s);End (s);Label", (n) => `m${n};0;6,0;ok\nm${n};6;12;worn`);
  const iso = (s) => new Date(Date.UTC(2026, 2, 14) + 1000 * s).toISOString();
  const dated = ROWS.map((row, at) => ({ time: iso(at / 32), ...row }));
  const renamed = (nameOf) => ROWS.map((row) => ({ ...row, machine: nameOf(row.machine[1]) }));

  it.each([
    ["rows", BY_ROWS, ROWS],
    ["rows, one interval within another", `${BY_ROWS}\nm1,5,9,ok`, ROWS],
    ["seconds", BY_TIMES, ROWS],
    ["seconds into dated recordings", BY_TIMES, dated],
    ["milliseconds", table("run,start_ms,end_ms,class", (n) => `m${n},0,6000,ok\nm${n},6000,12000,worn`), ROWS],
    [
      "dates",
      table(
        "start,end,state",
        (n) => `${iso(12 * n - 12)},${iso(12 * n - 6)},ok\n${iso(12 * n - 6)},${iso(12 * n)},worn`,
      ),
      dated,
    ],
    ["short file names", BY_ROWS, renamed((n) => `data/m${n}.csv`)],
  ])("equal a column of states, by %s", (_, text, rows) => {
    const sensor = labelled(text, rows);
    expect([statesOf(sensor), sensor.diagnostics]).toEqual([statesOf(plain), []]);
  });

  it("need no header in HAPT's form, or for one recording", () => {
    const hapt = labelled(
      table("", (n) => `${n} 7 5 33 64\n${n} 7 4 65 127`),
      renamed((n) => `acc_exp0${n}_user07.txt`),
    );
    expect(statesOf(hapt).slice(0, 4)).toEqual([undefined, "5", "4", undefined]);
    expect(statesOf(labelled("0\t6\tok\n6\t12\tworn", ROWS.slice(0, 384)))).toEqual(statesOf(plain).slice(0, 12));
  });

  it("warn of an unknown recording, an unlabelled one, and rows beyond the end", () => {
    expect(codesOf(labelled(BY_ROWS.replaceAll("m3", "m4")))).toEqual(["unused-labels", "unlabelled-recordings"]);
    expect(valuesOf(labelled(BY_ROWS.replace("384", "768")), "unused-labels")).toMatchObject({ lines: "line 2" });
  });

  it.each([
    ["contradictions", `${BY_ROWS}\nm1,192,192,worn`],
    ["row 0", BY_ROWS.replace(",1,", ",0,")],
    ["a reversed interval", `${BY_ROWS}\nm1,9,5,ok`],
    ["no column of recordings", "first,last,state\n1,192,ok"],
    ["no matching recording", "machine,first,last,state\nq,1,192,ok"],
    ["no content", ""],
  ])("are refused with %s", (_, text) => {
    expect(() => labelled(text)).toThrow(refusal("labels"));
  });

  it.each([{ state: undefined }, { labels: "labels.csv" }, { state: "./labels.csv" }])(
    "are the alternative to state: %o",
    (changes) => {
      expect(() => sensorOf(ROWS, changes)).toThrow(refusal("state", "labels"));
    },
  );
});

describe("rates", () => {
  const tone = (hz) => (s) => Math.sin(2 * Math.PI * hz * s);
  const clock = (hz, seconds = 12) => range(seconds * hz).map((at) => at / hz);
  const logged = (clocks, wave = tone(3), stamp = (s) => s.toFixed(6)) =>
    clocks.flatMap((times, at) =>
      times.map((s) => ({
        "time (s)": stamp(s),
        machine: MACHINES[at],
        x: (at + wave(s)).toFixed(5),
        state: s < 6 ? "ok" : "worn",
      })),
    );
  const beside = (times) => [times, clock(32), clock(32)];
  /** The largest error in m1, away from its ends. */
  const errorOf = (sensor, wave = tone(3)) =>
    Math.max(
      ...samplesOf(sensor, sensor.signal.recordings[0])
        .map((x, at) => Math.abs(x - wave(at / 32)))
        .slice(32, -32),
    );

  it("that differ are resampled by name, keeping waveform and labels", async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.integer({ min: 10, max: 30 }), fc.integer({ min: 35, max: 421 })), (hz) => {
        const sensor = sensorOf(logged(beside(clock(hz))));
        expect(sensor.diagnostics).toMatchObject([{ level: "warning", values: { recordings: ["m1"], lowestHz: hz } }]);
        expect(errorOf(sensor)).toBeLessThan(0.01);
        expect(statesOf(sensor)).toEqual(statesOf(plain));
      }),
      { numRuns: 15 },
    );
    expect(errorOf(sensorOf(logged(beside(clock(40))), { timestamp: "none" }))).toBeGreaterThan(1);
  });

  it.each([
    [12.8, 1],
    [19.2, 0],
    [45, 0],
  ])("pass %d Hz with a gain of %d", (hz, gain) => {
    expect(errorOf(sensorOf(logged(beside(clock(100)), tone(hz))), (s) => gain * tone(hz)(s))).toBeLessThan(0.01);
  });

  it("may change within a recording, even if their mean is right", () => {
    const sensor = sensorOf(logged(beside([...clock(16, 6), ...clock(48, 6).map((s) => s + 6)]), tone(1)));
    expect(codesOf(sensor)).toEqual(["recordings-resampled"]);
    expect(errorOf(sensor, tone(1))).toBeLessThan(0.02);
  });

  it("are measured from times in whole seconds", () => {
    expect(errorOf(sensorOf(logged(beside(clock(100)), tone(3), Math.floor)))).toBeLessThan(0.05);
  });

  it("are evened out on request, across jitter and lost samples", () => {
    const rows = logged(
      beside(
        clock(32)
          .map((s, at) => s + Math.sin(at * at) / 100)
          .filter((_, at) => at % 100 !== 99),
      ),
      tone(2),
    );
    const sensor = sensorOf(rows, { resample: true });
    expect(sensor.diagnostics).toMatchObject([{ level: "note", values: { recordings: ["m1"] } }]);
    expect(errorOf(sensor, tone(2))).toBeLessThan(0.05);
    expect(errorOf(sensorOf(rows), tone(2))).toBeGreaterThan(0.1);
  });

  it.each([25, 100])("of %d Hz lose no window to blocks of time", (hz) => {
    expect(sensorOf(logged([clock(hz).map((s) => s * 1.013)]), { resample: true }).signal.count).toBe(12);
  });

  it("are refused by name if far too low, or if resampling is off", () => {
    expect(() => sensorOf(logged([clock(32), clock(4)]))).toThrow(refusal("rate", '4 Hz in "m2"'));
    expect(() => sensorOf(logged(beside(clock(100))), { resample: false })).toThrow(refusal("rate", '100 Hz in "m1"'));
    expect(() => sensorOf(ROWS, { resample: true })).toThrow(refusal("resample"));
  });
});

describe("wild cells", () => {
  it("are named, alone or in a run, on either side", async () => {
    await fc.assert(
      fc.property(
        fc.nat(1100),
        fc.integer({ min: 1, max: 20 }),
        fc.constantFrom(999999, -9999, 0, 3e38),
        (row, count, value) => {
          const sensor = sensorOf(withX((at) => (at >= row && at < row + count ? value : 1013 + noise(at))));
          expect(valuesOf(sensor, "wild-cells")).toMatchObject({ line: row + 2, count, value });
        },
      ),
      { numRuns: 20 },
    );
  });

  it.each([
    ["a decaying impact", (at) => noise(at) * (1 + 1000 * 0.8 ** (at % 600))],
    ["a switch that is seldom on", (at) => Number(at === 500)],
    ["a rare state", (at) => noise(at) + (at < 20 ? 1000 : 0)],
  ])("are not found in %s", (_, xOf) => {
    expect(codesOf(sensorOf(withX(xOf)))).toEqual([]);
  });
});

describe("copies", () => {
  it("are found at any offset, but only across the split", async () => {
    await fc.assert(
      fc.property(fc.nat(200), fc.nat(200), fc.integer({ min: 32, max: 184 }), (to, from, count) => {
        const rows = withX((at) => noise(at >= to && at < to + count ? 768 + from + at - to : at));
        expect(valuesOf(sensorOf(rows), "copied-recordings")).toMatchObject({
          rows: count,
          heldOut: ["m1"],
          training: ["m3"],
        });
        expect(codesOf(sensorOf(rows, { heldOut: ["m2"] }))).toEqual([]);
      }),
      { numRuns: 25 },
    );
  });

  it("are found between blocks of time", () => {
    expect(
      codesOf(
        sensorOf(
          withX((at) => noise(at % 500)),
          { group: undefined },
        ),
      ),
    ).toContain("copied-recordings");
  });

  it.each([
    ["flat", () => 7],
    ["toggling", (at) => at % 2],
    ["coarse", (at) => Math.round(noise(at) / 2)],
  ])("are not found in %s signals", (_, xOf) => {
    expect(codesOf(sensorOf(withX(xOf)))).toEqual([]);
  });
});

it("shuffles whole recordings on request", () => {
  const rows = ROWS.map((row, at) => ({ ...row, trial: Math.floor(at / 64) }));
  const [usual, listed, shuffled] = [undefined, "listed", "shuffled"].map((order) => {
    const windows = new Float64Array(12);
    sensorOf(rows, { node: "trial", order })
      .series("n", 0, KEY, 0, 12 * SECOND)
      .read(0, 12, windows, new Uint8Array(12));
    return [...windows];
  });
  expect(listed).toEqual(usual);
  expect(shuffled).not.toEqual(listed);
  expect(shuffled.toSorted()).toEqual(listed.toSorted());
  expect(shuffled.every((window, at) => window % 2 === 0 || shuffled.at(at - 1) === window - 1)).toBe(true);
});
