import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { roundForText, shortestFloat32Decimal } from "../../../models/base/reading-precision.ts";

/** A reading as a log has it: up to six significant digits. */
const logged = fc
  .tuple(fc.integer({ min: -999_999, max: 999_999 }), fc.integer({ min: 0, max: 8 }))
  .map(([digits, places]) => Number(`${digits}e-${places}`));

describe("digits of a reading in a text", () => {
  it("are those of a single-precision number, and two after the point at least", () => {
    const read = [0.1004, 50.2318749, 0.0704051234, 101_325.128, 1_234_567.891, -40, 1.5e-9, 99_999.999];
    const written = [0.1004, 50.23187, 0.07040512, 101_325.13, 1_234_567.89, -40, 1.5e-9, 100_000];
    expect(read.map((reading) => roundForText(reading))).toEqual(written);
  });

  it("are fewer where the scenario says so", () => {
    expect([0, 2, 5].map((decimals) => roundForText(0.1004, decimals))).toEqual([0, 0.1, 0.1004]);
  });

  it("lose nothing of what a log says", () => {
    fc.assert(fc.property(logged, (reading) => roundForText(reading) === reading));
  });
});

describe("a single-precision number", () => {
  it("stands for the reading that became it, which exceeds a limit as before", () => {
    expect(Math.fround(0.1)).toBeGreaterThan(0.1);
    expect(shortestFloat32Decimal(Math.fround(0.1))).toBe(0.1);
    fc.assert(fc.property(logged, (reading) => shortestFloat32Decimal(Math.fround(reading)) === reading));
  });

  it("stays one, whatever it is", () => {
    fc.assert(
      fc.property(fc.float({ noNaN: true }), (single) => Math.fround(shortestFloat32Decimal(single)) === single),
      { numRuns: 1000 },
    );
  });

  it("is left alone where it is none, or whole: a number may stand for a text or for several quantities", () => {
    for (const value of [0.1, 2 ** 40, 16_777_216, Number.NaN, Number.POSITIVE_INFINITY])
      expect(shortestFloat32Decimal(value)).toBe(value);
  });
});
