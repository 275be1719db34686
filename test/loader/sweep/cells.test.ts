// A sweep's axes each list the values (`steps`) of a setting, and a cell is one combination of them. An exclusion is a list of
// comparisons, and removes the cells for which all of them hold.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { cellOverrides, countCells, firstCell, firstCells } from "../../../src/loader/sweep/cells.ts";
import type { Exclusion } from "../../../src/loader/sweep/exclusion.ts";
import { readOverrides } from "../../../src/scenario/overrides.ts";
import type { SweptAxis } from "../../../src/scenario/sweep/axis.ts";
import { toSweptValue } from "../../../src/scenario/sweep/format-value.ts";

const names = ["a", "b", "c", "d"] as const;

/** Up to four independent axes, with exclusion conditions. */
const sweeps = fc
  .array(fc.uniqueArray(fc.integer({ min: 0, max: 9 }), { minLength: 1, maxLength: 4 }), { maxLength: 4 })
  .chain((values) => {
    const axes = values.map(
      (steps, index): SweptAxis => ({ paths: [names[index]!], steps: steps.map((value) => [value]), isChoice: false }),
    );
    const value = fc.record({ value: fc.integer({ min: 0, max: 9 }) });
    const setting = axes.length === 0 ? value : fc.constantFrom(...axes.map(({ paths }) => ({ path: paths[0]! })));
    const relation = fc.constantFrom("=", "!=", "<", "<=", ">", ">=");
    const comparison = fc.record({ left: setting, relation, right: fc.oneof(setting, value) });
    const except = fc.array(fc.array(comparison, { minLength: 1, maxLength: 2 }), { maxLength: 2 });
    return fc.record({ axes: fc.constant(axes), except: except as fc.Arbitrary<Exclusion[]> });
  });

/** Reference implementation: eager and recursive. */
function modelCells(axes: readonly SweptAxis[], except: readonly Exclusion[]): object[] {
  const [first, ...others] = axes;
  if (first === undefined) return [{}].filter((cell) => !except.some((all) => all.every((one) => holds(one, cell))));
  const nested = modelCells(others, []);
  const all = first.steps.flatMap(([value]) => nested.map((cell) => ({ [first.paths[0]!]: value, ...cell })));
  return all.filter((cell) => !except.some((comparisons) => comparisons.every((one) => holds(one, cell))));
}

function holds({ left, relation, right }: Exclusion[number], cell: { readonly [name: string]: unknown }): boolean {
  const [a, b] = [left, right].map((one) => Number("path" in one ? cell[one.path] : one.value)) as [number, number];
  const sign = Math.sign(a - b);
  return { "=": sign === 0, "!=": sign !== 0, "<": sign < 0, "<=": sign <= 0, ">": sign > 0, ">=": sign >= 0 }[
    relation
  ];
}

describe("cells", () => {
  it("are all combinations that no condition excludes, with the last axis varying fastest", async () => {
    await fc.assert(
      fc.property(sweeps, ({ axes, except }) => {
        const cells = [...firstCells(axes, except, [[...axes.keys()]])];
        expect(cells.map(({ parameters }) => parameters)).toEqual(modelCells(axes, except));
        expect(cells.map(({ index }) => index)).toEqual([...cells.keys()]);
        expect(countCells(axes, except)).toBe(cells.length);
      }),
    );
  });

  it("in which a group of axes first has each combination are found with their numbers", async () => {
    const groupsOf = ({ axes }) => fc.array(fc.subarray([...axes.keys()]), { minLength: 1, maxLength: 3 });
    await fc.assert(
      fc.property(
        sweeps.chain((sweep) => fc.tuple(fc.constant(sweep), groupsOf(sweep))),
        ([{ axes, except }, groups]) => {
          const all = modelCells(axes, except).map((parameters, index) => ({ index, parameters }));
          const agree = (one, other, group) => group.every((axis) => one[names[axis]] === other[names[axis]]);
          const isFirst = (cell, group) =>
            all.find(({ parameters }) => agree(parameters, cell.parameters, group)) === cell;
          const expected = all.filter((cell) => groups.some((group) => isFirst(cell, group)));
          expect([...firstCells(axes, except, groups)]).toEqual(expected);
        },
      ),
    );
  });

  it("are found without listing them all", () => {
    const steps = Array.from({ length: 1000 }, (_, value) => [value]);
    const axes = names.map((name): SweptAxis => ({ paths: [name], steps, isChoice: false }));
    expect(countCells(axes)).toBe(1e12);
    const first = firstCell(axes, []); // the rest would not fit into memory
    expect(first).toEqual({ index: 0, parameters: { a: 0, b: 0, c: 0, d: 0 } });
  });

  it("order overrides so that a group precedes its members", () => {
    const parameters = { "radio.listening.interval": "60 ms", "nodes.count": 5, "radio.listening": "lpl" };
    expect(cellOverrides(parameters)).toEqual([
      "nodes.count=5",
      "radio.listening=lpl",
      "radio.listening.interval=60 ms",
    ]);
  });

  it("round-trip their values through overrides", async () => {
    const text = fc.oneof(
      fc.string(),
      fc.string({ unit: "grapheme" }),
      fc.constantFrom("true", "007", "~", "1..5", "a: b", "x #"),
    );
    const leaf = fc.oneof(text.filter(isPrintable), fc.double({ noNaN: true, noDefaultInfinity: true }), fc.boolean());
    const key = fc.stringMatching(/^[a-z]{1,5}$/);
    const inner = fc.oneof(leaf, fc.array(leaf, { maxLength: 3 }));
    const value = fc.oneof(leaf, fc.array(inner, { maxLength: 3 }), fc.dictionary(key, inner));
    await fc.assert(
      fc.property(value, (value) => {
        const [override] = readOverrides(cellOverrides({ x: toSweptValue(value) }), undefined).overrides;
        expect(override?.value).toEqual(JSON.parse(JSON.stringify(value)));
      }),
    );
  });
});

/** YAML texts hold no control characters. */
function isPrintable(text: string): boolean {
  return !/\p{Cc}/u.test(text);
}
