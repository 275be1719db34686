// Each quantity is quantised to one of `steps` values, `step` apart from `low`; `numberOf` packs one reading of each into a safe integer.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { maxStepsPerQuantity, PackedQuantities } from "../../../models/base/packed-quantities.ts";

const quantity = fc.record({
  name: fc.constant("q"),
  unit: fc.constant(""),
  low: fc.integer({ min: -50, max: 50 }),
  step: fc.constantFrom(0.25, 1, 3),
  steps: fc.integer({ min: 2, max: 90 }),
});
const several = fc
  .array(quantity, { minLength: 1, maxLength: 8 })
  .map((all) => new PackedQuantities(all.map((one) => ({ ...one, range: [one.low, one.low + one.step * one.steps] }))));

describe("several quantities packed into one number", () => {
  it("round-trip exactly at step resolution", async () => {
    await fc.assert(
      fc.property(
        several,
        fc.iterator(fc.double({ min: 0, max: 0.999, noNaN: true }), { minLength: Infinity }),
        (quantities, draws) => {
          const readings = quantities.all.map(
            ({ low, step, steps }) => low + step * Math.floor(draws.next().value * steps),
          );
          const number = quantities.numberOf(readings);
          expect(Number.isSafeInteger(number)).toBe(true);
          expect([...quantities.readingsOf(number)]).toEqual(readings);
          expect(quantities.largestChange(number, number)).toBe(0);
        },
      ),
    );
  });

  it("differ by the largest change, each as a share of its range", () => {
    const quantities = new PackedQuantities([
      { name: "a", unit: "°C", range: [0, 10], low: -5, step: 1, steps: 21 },
      { name: "b", unit: "", range: [0, 100], low: 0, step: 1, steps: 101 },
    ]);
    const change = (one, other) => quantities.largestChange(quantities.numberOf(one), quantities.numberOf(other));
    // a changes by 2/10 of its range and b by 10/100; then b alone by 30/100.
    expect(change([1, 50], [3, 60])).toBeCloseTo(0.2);
    expect(change([1, 50], [1, 80])).toBeCloseTo(0.3);
    // Readings are clamped: a's highest value is −5 + 20 = 15, and b's lowest is 0.
    expect(quantities.format(quantities.numberOf([99, -7]))).toBe("a 15 °C, b 0");
  });

  it("are refused where one number cannot hold them", () => {
    for (const count of [1, 2, 3, 6, 8]) {
      const steps = maxStepsPerQuantity(count);
      const withSteps = (stepsEach) =>
        Array.from({ length: count }, () => ({
          name: "q",
          unit: "",
          range: [0, 1],
          low: 0,
          step: 1,
          steps: stepsEach,
        }));
      expect(new PackedQuantities(withSteps(steps)).all).toHaveLength(count);
      if (count > 1) expect(() => new PackedQuantities(withSteps(steps + 1))).toThrow(RangeError);
    }
  });
});
