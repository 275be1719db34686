/** A row compares a published value (a string, whose last digit gives its precision) with ours. It is missed if they differ too much. */
import { describe, expect, it } from "vitest";
import { compare, jsonLine, lastDigit, MISSED_FROM, missesOf, summaries } from "../../src/tools/validation/compare.ts";
import type { PublishedModel, PublishedRow } from "../../src/tools/validation/published.ts";
import { errorText, missText, openingOf } from "../../src/tools/validation/words.ts";

const row = ({ name = "a", ours, ...fields }): PublishedRow =>
  ({ row: name, unit: "min", source: "nobody's table", ours: () => ours, ...fields }) as PublishedRow;
const modelOf = (...rows: PublishedRow[]): PublishedModel => ({ name: "m", title: "M", about: "", rows });
const isMissed = (one: PublishedRow) => compare(modelOf(one))[0].isMissed;

describe("comparison with published values", () => {
  it("derives the place value of the last printed digit", () => {
    expect(["12", "4.50", "-106.58", "7.38e-14", "5.13e-7"].map(lastDigit)).toEqual([1, 0.01, 0.01, 1e-16, 1e-9]);
  });

  it("counts an exact value as missed if it rounds to another last digit, unless the row has a tolerance", () => {
    expect([4.495, 4.505].map((ours) => isMissed(row({ kind: "exact", published: "4.50", ours })))).toEqual([
      false,
      false,
    ]);
    expect([4.494, 4.506].map((ours) => isMissed(row({ kind: "exact", published: "4.50", ours })))).toEqual([
      true,
      true,
    ]);
    expect(isMissed(row({ kind: "exact", published: "4.50", ours: 4.506, within: 0.01 }))).toBe(false);
    expect(isMissed(row({ kind: "exact", published: "14", ours: 15 }))).toBe(true);
  });

  it("counts a fitted or measured value as missed beyond a relative error threshold", () => {
    for (const kind of ["fitted", "measured"] as const) {
      expect(isMissed(row({ kind, published: "100", ours: 100 * (1 + MISSED_FROM) - 0.1 }))).toBe(false);
      expect(isMissed(row({ kind, published: "100", ours: 100 * (1 - MISSED_FROM) - 0.1 }))).toBe(true);
    }
  });

  it("ranks NaN as the worst miss", () => {
    const compared = compare(
      modelOf(
        row({ name: "far", kind: "measured", published: "1", ours: 50 }),
        row({ name: "none", kind: "measured", published: "1", ours: Number.NaN }),
      ),
    );
    expect(missesOf(compared).map((one) => one.row)).toEqual(["none", "far"]);
    expect(JSON.parse(jsonLine(compared[1]))).toMatchObject({ row: "none", ours: null, relativeError: null });
  });
});

describe("the summary of a comparison", () => {
  const compared = compare(
    modelOf(
      row({ kind: "exact", published: "10", ours: 10 }),
      row({ name: "b", kind: "measured", published: "10", ours: 11 }),
      row({ name: "c", kind: "measured", published: "10", ours: 9.5 }),
      row({ name: "d", kind: "measured", published: "10", ours: 5, reason: "half is missing" }),
    ),
  );

  it("has the median and the worst error of each kind", () => {
    const [exact, measured] = summaries(compared);
    expect(exact).toMatchObject({ kind: "exact", rows: 1, missed: 0, medianError: 0 });
    expect(measured).toMatchObject({ kind: "measured", rows: 3, missed: 1, worst: { row: "d" } });
    // The median of 10 %, 5 % and 50 %.
    expect(measured.medianError).toBeCloseTo(0.1, 12);
  });

  it("formats totals, misses and relative errors as text", () => {
    expect(openingOf(compared)).toMatch(/^4 values .*: 3 met, 1 missed\.$/);
    expect(missText(compared[3])).toBe("d: 5 instead of 10 min (−50 %), since half is missing");
    expect([0.1234, -0.0123, 1e-6, Number.NaN].map(errorText)).toEqual(["+12 %", "−1.2 %", "0 %", "n/a"]);
  });
});
