import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  count,
  duration,
  fittingScale,
  formatShare,
  NOT_AVAILABLE,
  number,
  ratio,
} from "../../../models/base/number-format.ts";
import { cellText } from "../../../reports/answer/cell-text.ts";

describe("number formatting", () => {
  it.each([
    [0, "0"],
    [0.000012345, "1.234e-5"],
    [0.012345, "0.01235"],
    [1, "1.000"],
    [999.94, "999.9"],
    [1234.5, "1,235"],
    [123_456_789, "123,456,789"],
    [1e20, "1.000e+20"],
    [-1234567, "-1,234,567"],
    [null, NOT_AVAILABLE],
    [Number.NaN, NOT_AVAILABLE],
    [Number.POSITIVE_INFINITY, "∞"],
  ])("formats %s as %s", (value, text) => {
    expect(number(value)).toBe(text);
  });

  it("formats counts without decimals", () => {
    expect([0, 999, 1000, 1234567, null].map(count)).toEqual(["0", "999", "1,000", "1,234,567", NOT_AVAILABLE]);
  });
});

describe("share formatting", () => {
  it.each([
    [0, undefined, "0 %"],
    [0.003456, undefined, "0.35 %"],
    [0.424, undefined, "42 %"],
    [0.996, undefined, "99.6 %"],
    [0.99997, undefined, "99.997 %"],
    [1 - 1e-15, undefined, "100 %"],
    [12.34, undefined, "1,234 %"],
    [0.85, 1, "85.0 %"],
    [0.996, 0, "99.6 %"],
    [0.9997, 1, "99.97 %"],
  ])("formats %s with %s decimals as %s", (share, decimals, text) => {
    expect(formatShare(share, decimals)).toBe(text);
  });

  it("never prints a share below 100 % as 100, in a sentence or in a table", async () => {
    await fc.assert(
      fc.property(fc.double({ min: -7.5, max: 0, noNaN: true }), (exponent) => {
        const share = 1 - 10 ** exponent;
        const value = 100 * share;
        const cells = [{ value }, { value, isNearLimit: true }, { value, low: value - 0.3, high: 100 }];
        const texts = [
          ...[undefined, 0, 1].map((decimals) => formatShare(share, decimals)),
          number(value),
          ...cells.flatMap((cell) => [cellText(cell, "short"), cellText(cell, "full", true)]),
        ];
        for (const text of texts) expect(Number.parseFloat(text), text).toBeLessThan(100);
      }),
    );
  });
});

describe("ratio formatting", () => {
  it.each([
    [1, 2, "0.500×"],
    [0, 2, "0×"],
    [2, 0, NOT_AVAILABLE],
    [null, 1, NOT_AVAILABLE],
    [1, null, NOT_AVAILABLE],
    [1234, 1, "1,234×"],
    [2_128_135, 1, "> 10,000×"],
    [1, 1e6, "< 1/10,000"],
    [1, 286, "1/286"],
    [1, 100, "0.0100×"],
  ])("formats %s / %s as %s", (value, reference, text) => {
    expect(ratio(value, reference)).toBe(text);
  });
});

describe("duration formatting", () => {
  it.each([
    [0, "0 s"],
    [0.25, "0.25 s"],
    [90, "1 min 30 s"],
    [21_600, "6 h"],
    [1_958_400, "22 d 16 h"],
    [6_805_217.5, "78 d 18 h 20 min"],
    [86_399.9, "1 d"],
    [3661.4, "1 h 1 min 1 s"],
  ])("formats %s s as %s", (seconds, text) => {
    expect(duration(seconds)).toBe(text);
  });
});

describe("unit selection", () => {
  // The first unit in which the largest value is at least 1 is chosen, or else the last; all-zero values keep the first.
  const scales = [
    { unit: "J", perBase: 1 },
    { unit: "mJ", perBase: 1000 },
  ];
  it.each([
    [[0.5, 2], "J"],
    [[0.5, null], "mJ"],
    [[0.0000005], "mJ"],
    [[0, null], "J"],
  ])("for the values %s is %s", (values, unit) => {
    expect(fittingScale(values, scales).unit).toBe(unit);
  });
});
