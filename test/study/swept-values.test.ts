/** Swept values such as "500 ms" get an extra column of plain numbers in one unit, for CSV tables and plot axes. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { metricsCsv } from "../../src/features/plot/metrics-csv.ts";
import { numericSteps } from "../../src/loader/sweep/numeric-steps.ts";
import { toSweptValue } from "../../src/scenario/sweep/format-value.ts";
import { concludeStudy } from "../../src/study/conclusion/conclusion.ts";
import { numberColumns, parseSweptValue, sweptCell, variesNodeCount } from "../../src/study/swept-values.ts";
import { buildStudyView } from "../../src/views/study/view.ts";
import { madeUp } from "../support/made-studies.ts";
import { axisOf } from "../support/studies.ts";

/** A swept setting that is not a tuned parameter of a protocol. */
const factor = (path, values) => axisOf(path, values, false);

describe("a column of plain numbers", () => {
  it.each([
    [["-8 dBm", "-4 dBm", "+3 dBm"], "dBm", [-8, -4, 3]],
    [["500 ms", "2 s", "1.1 s", "1min"], "ms", [500, 2000, 1100, 60_000]],
    [["1 s", "1000 ms"], "s", [1, 1]],
    [[0, 0.07, "10 %", "5 ‰"], "%", [0, 7, 10, 0.5]],
    [[5, "6 Hz"], "Hz", [5, 6]],
    [["1 lux", "2 lux"], "lux", [1, 2]],
    [[null, "none", "10 s", "{kind: x}"], "s", [undefined, undefined, 10, undefined]],
  ])("converts %j to the unit %s", (values, unit, numbers) => {
    const { names, cells } = numberColumns(new Map([["x", values]]));
    expect(names).toEqual([`x [${unit}]`]);
    expect(values.flatMap((x) => cells({ x }))).toEqual(numbers);
    expect(cells({})).toEqual([undefined]);
  });

  it.each([[[1, 2]], [["grid", "ring"]], [["1 s", "1 m"]], [[true, null]], [["1.2.3 s"]]])(
    "is not added for %j",
    (values) => {
      expect(numberColumns(new Map([["x", values]])).names).toEqual([]);
    },
  );

  it("gives axis positions only if every step has a distinct number", () => {
    const steps = (...values) => numericSteps(factor("x", values), "x");
    expect(steps("500 ms", "2 s")).toEqual({ unit: "ms", values: [500, 2000] });
    expect(steps(1, 2)).toEqual({ unit: "", values: [1, 2] });
    expect([steps("1 s", "1000 ms"), steps("1 s", null), steps("grid")]).toEqual([undefined, undefined, undefined]);
  });
});

it("a swept string survives a round trip", async () => {
  const texts = fc.oneof(fc.string(), fc.string({ unit: fc.constantFrom(..."a1 ,:#'\"\\\n{}[]-工") }));
  await fc.assert(
    fc.property(texts, (text) => {
      expect(sweptCell(toSweptValue(text))).toBe(text);
      expect(parseSweptValue(toSweptValue({ a: [text] }))).toEqual({ a: [text] });
    }),
    { numRuns: 1000 },
  );
});

describe("the CSV tables of a study", () => {
  const study = madeUp({ circumstances: [factor("sensor.every", ["500 ms", "2 s"]), factor("topic", ['"a,b"'])] });
  const { settings, factors } = buildStudyView(study, concludeStudy(study));

  it.each([
    ["estimates", metricsCsv(study, ["energyJ"])],
    ["settings", settings],
    ["factors", factors],
  ])("of %s end with the numeric columns, and contain strings without YAML quotes", (_, { columns, rows }) => {
    expect(columns.at(-1)).toBe("sensor.every [ms]");
    const picked = ["sensor.every", "topic", "sensor.every [ms]"].map((name) => columns.indexOf(name));
    const distinctRows = new Set(rows.map((row) => picked.map((i) => row[i]).join("|")));
    expect(distinctRows).toEqual(new Set(["500 ms|a,b|500", "2 s|a,b|2000"]));
  });
});

it.each([
  ["topology.path", ["a.txt", "b.txt"], true],
  ["nodes.placement.path", ["a.csv", "b.csv"], true],
  ["topology", ["{kind: grid}", "{kind: file, path: a.txt}"], true],
  ["nodes.placement", ["{kind: file, path: a.csv}", "{kind: file, path: b.csv}"], true],
  ["topology.path", ["a.txt"], false],
  ["topology", ["{kind: grid}", "{kind: ring}"], false],
])("a sweep of %s over %j may vary the number of nodes: %s", (path, values, varies) => {
  expect(variesNodeCount([axisOf(path, values, false)])).toBe(varies);
});
