import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { roundForText, shortestFloat32Decimal } from "../../../models/base/reading-precision.ts";

/** A reading as a log has it: up to six significant digits. */
const logged = fc
  .tuple(fc.integer({ min: -999_999, max: 999_999 }), fc.integer({ min: 0, max: 8 }))
  .map(([digits, places]) => Number(`${digits}e-${places}`));

describe("roundForText", () => {
  it("keeps single precision, and at least two decimals", () => {
    const read = [0.1004, 50.2318749, 0.0704051234, 101_325.128, 1_234_567.891, -40, 1.5e-9, 99_999.999];
    const written = [0.1004, 50.23187, 0.07040512, 101_325.13, 1_234_567.89, -40, 1.5e-9, 100_000];
    expect(read.map((reading) => roundForText(reading))).toEqual(written);
  });

  it("rounds to the configured number of decimals", () => {
    expect([0, 2, 5].map((decimals) => roundForText(0.1004, decimals))).toEqual([0, 0.1, 0.1004]);
  });

  it("keeps readings of up to six significant digits unchanged", async () => {
    await fc.assert(fc.property(logged, (reading) => roundForText(reading) === reading));
  });
});

describe("shortestFloat32Decimal", () => {
  it("recovers the original reading, so that threshold comparisons are unchanged", async () => {
    expect(Math.fround(0.1)).toBeGreaterThan(0.1);
    expect(shortestFloat32Decimal(Math.fround(0.1))).toBe(0.1);
    await fc.assert(fc.property(logged, (reading) => shortestFloat32Decimal(Math.fround(reading)) === reading));
  });

  it("round-trips any float32", async () => {
    await fc.assert(
      fc.property(fc.float({ noNaN: true }), (single) => Math.fround(shortestFloat32Decimal(single)) === single),
      { numRuns: 1000 },
    );
  });

  it("leaves integers and non-float32 values unchanged, since they may encode a text or several quantities", () => {
    for (const value of [0.1, 2 ** 40, 16_777_216, Number.NaN, Number.POSITIVE_INFINITY])
      expect(shortestFloat32Decimal(value)).toBe(value);
  });
});
