// The sensor has six recordings, a to f, of 90 windows of 2 s each. Recordings a and d are held out.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { selectProcessor, workDurationUs } from "../../../../models/accelerator/processor.ts";
import { TextTable } from "../../../../models/base/text-table.ts";
import { repeatWork } from "../../../../models/base/work.ts";
import { tableWork } from "../../../../models/encoder/table/settings.ts";
import { table } from "../../../../models/encoder/table/table.ts";
import { openWindowTable } from "../../../../models/encoder/table/window-vectors.ts";
import { buildEncoder, madeUpSensor } from "../../../support/made-up-models.ts";

const SETTINGS = { file: "vectors.csv", operations: 1000, weights: "int8" };
const { signal } = madeUpSensor();
const VECTORS = Array.from({ length: signal.count }, (_, window) => [127, window % 90, Math.floor(window / 90)]);
const ROWS = VECTORS.map((vector) => ["abcdef"[vector[2]], 2 * vector[1], ...vector]);
const csv = (rows, header = "machine,start (s),u,v,w") => [header, ...rows].join("\n");
const open = (text, changes = {}, windows = signal) =>
  openWindowTable({ ...SETTINGS, ...changes }, windows, { text: () => text }).table;
const read = (text, windows = signal) => open(text, {}, windows).vectors.map((vector) => [...vector]);
const at = (path) => expect.objectContaining({ path });

describe("a table of windows", () => {
  it("gives each window its row in any order, and is refused without any one", async () => {
    await fc.assert(
      fc.property(fc.shuffledSubarray(ROWS, { minLength: ROWS.length }), (rows) => {
        expect(read(csv(rows))).toEqual(VECTORS);
        expect(() => read(csv(rows.slice(1)))).toThrow(at("file"));
      }),
      { numRuns: 10 },
    );
  });

  it.each([
    ["surplus and repeated rows", csv([...ROWS, ROWS[0], ["z", 0, 1, 2, 3]])],
    [
      "semicolons and decimal commas",
      csv(
        ROWS.map((row) => `${row.join(";")},0`),
        "Machine;Start;u;v;w",
      ),
    ],
    [
      "row numbers and a numeric state",
      csv(
        ROWS.map((row, n) => [n, ...row, 1]),
        ",machine,start,u,v,w,state",
      ),
    ],
    [
      "lists",
      csv(
        ROWS.map(([name, s, ...vector]) => [name, s, s + 2, `"[${vector}]"`]),
        "name,start,end,vector",
      ),
    ],
  ])("reads %s", (_, text) => expect(read(text)).toEqual(VECTORS));

  it.each([
    ["an empty file", ""],
    ["a binary file", "\0\0TFL3"],
    ["no start", csv(ROWS, "machine,time,u,v,w")],
    ["samples for components", csv(ROWS, "machine,start,x[0],v,w")],
    [
      "one component",
      csv(
        ROWS.map((row) => row.slice(0, 3)),
        "machine,start,u",
      ),
    ],
    ["a short row", csv(ROWS.with(0, ["a", 0, 1, 2]))],
    ["a contradiction", csv([...ROWS, ["a", 0, 1, 2, 3]])],
    [
      "longer windows",
      csv(
        ROWS.map((row) => row.toSpliced(2, 0, row[1] + 4)),
        "name,start,end,u,v,w",
      ),
    ],
    ...["", "nan", "1e300"].map((cell) => [`the cell "${cell}"`, csv(ROWS.with(0, ["a", 0, 1, cell, 3]))]),
  ])("refuses %s", (_, text) => expect(() => read(text)).toThrow(at("file")));

  it("skips row numbers before named keys, and otherwise names them in its refusal", () => {
    const grouped = ROWS.map((row, n) => [n, row[0], ...row]);
    expect(read(csv(grouped, "id,group,recording,start,u,v,w"))).toEqual(VECTORS);
    const text = csv(
      ROWS.map((row, n) => [n, ...row]),
      "id,machine,start,u,v,w",
    );
    expect(() => read(text)).toThrow(expect.objectContaining({ hint: expect.stringContaining('"id"') }));
    expect(open(text, { ignore: ["id"] }).vectors.map((vector) => [...vector])).toEqual(VECTORS);
  });

  it("tells recordings of one name apart by their groups or their offsets", () => {
    const renamed = (step) => ({
      ...signal,
      recordings: signal.recordings.map((one, n) => ({ ...one, name: "run", offset: n * step })),
    });
    const byGroup = csv(
      ROWS.map((row) => row.toSpliced(1, 0, "run")),
      "group,recording,start,u,v,w",
    );
    const byTime = csv(VECTORS.map((vector, window) => ["run", 2 * window, ...vector]));
    expect(read(byGroup, renamed(0))).toEqual(VECTORS);
    expect(read(byTime, renamed(90 * 32))).toEqual(VECTORS);
    expect(() => read(byTime, renamed(0))).toThrow(at("file"));
  });

  it.each([
    [{ operations: undefined }, "operations"],
    [{ time: 5 }, "operations"],
    [{ energy: 1 }, "energy"],
    [{ form: "steps" }, "form"],
  ])("refuses the settings %o", (changes, path) => expect(() => open(csv(ROWS), changes)).toThrow(at(path)));
});

describe("a table of texts", () => {
  const texts = new TextTable(['-5 °C, "cold"', "two\nlines"]);
  const TEXT = 'text,u,v\n"two\nlines",0,-2\n"-5 °C, ""cold""",2,1\n';
  const build = (text, changes = {}) => table.build({ ...SETTINGS, ...changes }, { texts, text: () => text });

  it("gives each text its row, in the chosen form", () => {
    expect([...build(TEXT, { form: "steps" }).encode(0).components]).toEqual([127, 64]);
    expect([...build(TEXT).encode(1).components]).toEqual([0, -1]);
  });

  it("refuses a missing text, and settings for training", () => {
    expect(() => build(TEXT.replace("cold", "warm"))).toThrow(at("file"));
    expect(() => build(TEXT, { steps: 5 })).toThrow(at("steps"));
  });
});

describe("a measured cost", () => {
  it("takes its time and energy, while the rest of the call draws the processor's current", async () => {
    const accelerator = { wakeUs: 500, operationsPerS: 1e6, bytesPerS: 1e9, activeA: 0.01, sleepA: 0 };
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 1e6 }), fc.integer({ min: 1, max: 1e4 }), (timeUs, energyUj) => {
        const work = { ...tableWork({ time: timeUs, energy: energyUj / 1e6 }), operations: 100 };
        const processor = selectProcessor(work, { board: { supplyV: 2 }, accelerator });
        const callUs = workDurationUs(work, processor);
        expect(Math.abs(callUs - (600 + timeUs))).toBeLessThanOrEqual(1);
        expect(2 * processor.activeA * callUs).toBeCloseTo(energyUj + 2 * 0.01 * 600, 1);
        expect(workDurationUs(repeatWork(work, 3), processor)).toBe(workDurationUs(work, processor, 3));
      }),
    );
  });
});

it("is the remedy for a model file of another framework", () => {
  const remedy = expect.objectContaining({ path: "model", hint: expect.stringContaining("kind: table") });
  expect(() => buildEncoder(madeUpSensor(), "\0TFL3", { model: "own.tflite" })).toThrow(remedy);
});
