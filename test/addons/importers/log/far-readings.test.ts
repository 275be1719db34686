import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { findFarLimits, isFar } from "../../../../models/sensor/far-readings.ts";
import { remainingChoices } from "../../../../src/input/log/column-question.ts";
import { assertProperty, checkProperty, reach } from "../../../support/properties.ts";
import { logOf, wave } from "../../../support/reading-logs.ts";
import { choicesOf, questionsOf, understood } from "./support.ts";

const farOf = (values, find = findFarLimits) => {
  const limits = find([Float64Array.from(values)]);
  return limits === undefined ? [] : values.filter((value) => isFar(value, limits));
};

describe("the rule for far readings", () => {
  const glitchy = fc.record({
    length: fc.integer({ min: 12, max: 600 }),
    level: fc.integer({ min: -500, max: 30_000 }),
    share: fc.constantFrom(0, 0.02, 0.045),
    start: fc.nat(),
    stride: fc.constantFrom(1, 5),
    size: fc.constantFrom(-3000, 500, 1e9),
  });
  const findsGlitches = (find) =>
    fc.property(glitchy, ({ length, level, share, start, stride, size }) => {
      const values = wave(length, level);
      expect(farOf(values, find)).toEqual([]);
      const count = Math.max(2, Math.floor(share * length));
      for (let i = 0; i < count; i++) values[(start + i * stride) % length] = level + size + i;
      reach(length < 200 ? "a short log" : share > 0.01 ? "over 1 % of glitches" : "few glitches");
      expect(farOf(values, find)).toEqual(values.filter((value) => Math.abs(value - level) > 100));
    });
  const situations = ["a short log", "over 1 % of glitches", "few glitches"];

  it("finds all glitches and nothing else, alone or in a row", async () => {
    await assertProperty(situations, findsGlitches(findFarLimits));
  });

  it("would miss some with the central 98 % alone", async () => {
    const plain = ([values]) => {
      const sorted = values.toSorted();
      const tail = Math.floor(sorted.length / 100);
      const margin = 5 * (sorted.at(-1 - tail) - sorted[tail]);
      return { low: sorted[tail] - margin, high: sorted.at(-1 - tail) + margin };
    };
    expect((await checkProperty(findsGlitches(plain))).failed).toBe(true);
  });

  it.each([
    ["a switch that is seldom on", [...Array(500).fill(0), 1, 1]],
    ["a sensor at rest that moves a few digits", [...Array(500).fill(20.5), 20.6, 21.4]],
    ["a load that is on for a tenth of the time", [...wave(900, 10), ...wave(100, 2000)]],
    ["an exponential tail", Array.from({ length: 5000 }, (_, i) => -Math.log((i + 1) / 5001))],
  ])("finds none in %s", (_, values) => {
    expect(farOf(values)).toEqual([]);
  });

  const room = Array.from({ length: 600 }, (_, i) => Math.round(230 + 30 * Math.sin(i / 20)) / 10);

  it.each([0, 17, 29, 33, 85])("finds a lone %d among temperatures of 20 to 26", (glitch) => {
    expect(farOf(room.with(300, glitch))).toEqual([glitch]);
  });

  it("finds none in a peak that rises gradually to the same height", () => {
    expect(farOf(room.toSpliced(300, 7, 27, 28, 29, 30, 31, 32, 33))).toEqual([]);
  });

  it("finds none in the peak of a short log, whose readings lie apart by chance", () => {
    expect(farOf([980, 1004, 1230, 1411, 996, 870, 1102, 999, 1001, 940, 905, 1300])).toEqual([]);
  });

  it("finds a 0 among whole degrees", () => {
    expect(farOf(room.map((value) => Math.round(value - 5)).with(300, 0))).toEqual([0]);
  });

  it("finds a glitch in a constant log", () => {
    expect(farOf([...Array(100).fill(20.5), 3316])).toEqual([3316]);
  });
});

describe("a log with far readings", () => {
  const values = wave(300, 48).with(40, 3327.3).with(200, 3330.1);

  it("gets a question with their lines, whatever the order of its rows", () => {
    const [heading, ...rows] = logOf(values).trimEnd().split("\n");
    expect(choicesOf(logOf(values))).toEqual({ "far-readings": ["events", "faults"] });
    expect(questionsOf(logOf(values))[0].text.match(/(?<=line )\d+/g)).toEqual(["42", "202"]);
    expect(questionsOf([heading, ...rows.reverse()].join("\n"))[0].text.match(/(?<=line )\d+/g)).toEqual([
      "101",
      "261",
    ]);
  });

  it("is read with faults as if their cells were empty, even in its first row", () => {
    const faulty = understood(logOf(values.with(0, -2000)), { farReadings: "faults" });
    expect(faulty).toEqual(understood(logOf(values.with(0, "").with(40, "").with(200, ""))));
  });

  it("gets that question together with those about its columns, for the columns that have them", () => {
    const clean = wave(300, 21);
    const log = logOf(
      values.map((value, i) => `${clean[i]},${value}`),
      "timestamp,a,b",
    );
    const [value, ...far] = questionsOf(log);
    expect(far.map(({ onlyWith }) => onlyWith.value)).toEqual(["b", "all"]);
    expect(far[0].text).toContain(questionsOf(log, { value: "b" })[0].text);
    const openAfter = (choice) =>
      far.filter((question) => remainingChoices(question, [choice], { value: choice.name }).length > 0);
    expect(value.choices.map(openAfter)).toEqual([[], [far[0]], [far[1]]]);
    expect(questionsOf(log, { farReadings: "faults" })).toEqual([value]);
  });

  it("needs no second round, whichever column and quantity are chosen", async () => {
    const KINDS = ["temp", "hum", "co2"];
    const logs = fc.record({
      kindCount: fc.constantFrom(1, 3),
      unit: fc.constantFrom("", " %"),
      glitches: fc.array(fc.tuple(fc.nat(179), fc.nat(1), fc.constantFrom(-999, 0, 3316.5)), { maxLength: 4 }),
    });
    const property = fc.property(logs, ({ kindCount, unit, glitches }) => {
      const rows = wave(180, 48).map((value, i) => [value + 100 * (i % kindCount), value + 20]);
      for (const [row, column, glitch] of glitches) rows[row][column] = glitch;
      const cells = rows.map(([a, b], i) => `${KINDS[i % kindCount]},${a},${b}${unit}`);
      const log = logOf(cells, "time,kind,a,b");
      const first = questionsOf(log);
      for (const value of ["a", "b"])
        for (const metric of kindCount > 1 ? [...KINDS, "none"] : [undefined]) {
          const later = questionsOf(log, { value, metric, node: "none" });
          const foreseen = first.filter(({ onlyWith }) => onlyWith?.value === value && onlyWith.metric === metric);
          if (later.length > 0) reach(metric === undefined ? "a column" : "a quantity");
          expect(foreseen.map(({ text }) => text.replace(/^.*?: /, ""))).toEqual(later.map(({ text }) => text));
        }
    });
    await assertProperty(["a column", "a quantity"], property, { numRuns: 25 });
  });

  it("keeps events", () => {
    expect(understood(logOf(values), { farReadings: "events" })).toMatchObject({ rows: 300, max: 3330.1 });
  });

  it("is the only kind that an answer changes, which a note says", () => {
    const ordinary = logOf(wave(300, 48));
    expect(understood(ordinary, { farReadings: "faults" })).toMatchObject({
      rows: 300,
      diagnostics: [{ code: "log-reading" }],
    });
  });
});

describe("a marker of missing readings", () => {
  const freezer = (marker) => wave(300, -19).with(10, marker).with(11, marker).with(90, marker);

  it.each([
    [-127, 85],
    [-127, -3276],
    [-200, -3276],
  ])("such as %d is still detected beside a glitch of %d", (marker, glitch) => {
    const log = logOf(freezer(marker).with(150, glitch));
    expect(understood(log, { farReadings: "events" })).toMatchObject({ rows: 297, empty: 3 });
    expect(understood(log, { farReadings: "faults" })).toMatchObject({ rows: 296, empty: 4 });
  });

  it("is a reading within a real peak", () => {
    const log = logOf(wave(300, 10).toSpliced(100, 3, 870, 999, 940));
    expect(understood(log, { farReadings: "events" })).toMatchObject({ rows: 300, max: 999 });
  });
});
