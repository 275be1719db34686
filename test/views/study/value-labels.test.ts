/** Swept values are YAML texts. Their labels in tables and on axes keep only what distinguishes them from each other. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { toSweptValue } from "../../../src/scenario/sweep/format-value.ts";
import { SettingNames } from "../../../src/views/study/setting-names.ts";
import { faultLabels, valueLabels } from "../../../src/views/study/value-labels.ts";

it("labels of faults leave out the clocks' wander, unless it differs", () => {
  const wander = "{kind: clock, who: all, pick: 33 %, drift: 0.4 ppm, recovery: ignored}";
  expect(faultLabels([`[${wander}]`, `[${wander}, {kind: jammed}]`])).toEqual(["no faults", "jammed"]);
  expect(faultLabels([`[${wander}]`, "[{kind: jammed}]"])).toEqual(["clock", "jammed"]);
});

describe("the labels of a setting's values", () => {
  it.each([
    [
      // The swept values, then their labels.
      ["{kind: grid, link: {loss: 10 %}}", "{kind: random-geometric, meanDegree: 6, link: {loss: 10 %}}"],
      ["grid", "random-geometric"],
    ],
    [
      ["{kind: grid, link: {loss: 10 %}}", "{kind: ring, link: {loss: 20 %}}", "line"],
      ["grid link loss 10 %", "ring link loss 20 %", "line"],
    ],
    [
      ["{kind: always-on}", "{kind: lpl, interval: 125 ms}", "{kind: lpl, interval: 1 s}"],
      ["always-on", "lpl 125 ms", "lpl 1 s"],
    ],
    [
      ["{kind: csl, maxPeriod: 1 s, drift: 2}", "{kind: csl, drift: 2, maxPeriod: 2 s}"],
      ["max period 1 s", "max period 2 s"],
    ],
    [
      ["lpl", "{kind: lpl, phase: steered}"],
      ["lpl", "lpl phase steered"],
    ],
    [
      ["[{who: all, at: 1 min}, {who: [1, 2]}]", "[]", null],
      ["who all at 1 min + who (1; 2)", "none", "default"],
    ],
    [
      ["[{who: all, at: 1 min}]", "[{who: all, at: 2 min}]"],
      ["at 1 min", "at 2 min"],
    ],
    [
      ["[20 Hz, 80 Hz]", "[20 Hz, 90 Hz]"],
      ["(20 Hz; 80 Hz)", "(20 Hz; 90 Hz)"],
    ],
    [
      ['"a,b/{node}"', '"a, b"', '""', "{}", "{link: null}"],
      ["a,b/{node}", "a,\u00a0b", "empty", "default", "link default"],
    ],
    [["{kind: lpl, interval: 1 s}"], ["lpl 1 s"]],
    [
      [true, '"true"'],
      ["true (1)", "true (2)"],
    ],
  ])("are short: %j", (values, labels) => {
    expect(valueLabels(values)).toEqual(labels);
  });

  it("are distinct, not empty and free of YAML, for any nesting", async () => {
    const { value } = fc.letrec((tie) => ({
      value: fc.oneof(
        { maxDepth: 4 },
        fc.constantFrom(null, true, "true", 1, "1", "1 s", "grid", "a, b", "", " ", "a\nb", "none", "default"),
        fc.array(tie("value"), { maxLength: 3 }),
        fc.dictionary(fc.constantFrom("kind", "link", "a, b", "constructor", "0"), tie("value"), { maxKeys: 3 }),
      ),
    }));
    await fc.assert(
      fc.property(fc.uniqueArray(value.map(toSweptValue), { maxLength: 5 }), (values) => {
        const labels = valueLabels(values);
        expect(new Set(labels).size).toBe(values.length);
        for (const label of labels) expect(label).not.toMatch(/^$|[{}[\]"':&*\n]|, |null|undefined|object/);
      }),
      { numRuns: 1000 },
    );
  });
});

it("settings that are null in a `together` step are left out of its labels", () => {
  // `together` sweeps several settings in step; null leaves a setting out.
  const paths = ["topology.kind", "topology.meanDegree"];
  const steps = [
    ["grid", null],
    ["random-geometric", 6],
    [null, 6],
    [null, null],
  ];
  const axis = { paths, steps, isChoice: false };
  const names = new SettingNames({ axes: [axis], arms: [] });
  expect(steps.map(([kind, degree]) => names.list({ [paths[0]]: kind, [paths[1]]: degree }))).toEqual([
    "topology grid",
    "topology random-geometric, topology mean degree 6",
    "topology mean degree 6",
    "topology default, topology mean degree default",
  ]);
  expect(names.axis(axis).steps).toEqual([
    "grid",
    "random-geometric / 6",
    "topology mean degree 6",
    "default / default",
  ]);
});
