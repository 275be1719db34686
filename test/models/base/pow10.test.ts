import * as fc from "fast-check";
import { expect, test } from "vitest";
import { pow, pow10 } from "../../../models/base/maths.ts";

const special = [0, -0, 0.5, -0.5, 1, -1, 2, 3, 4, 7, -12, 300, -300, 308.3, -323.7, 1e300, -1e300, Number.MIN_VALUE];

test("pow10 is bit-identical to pow(10, y)", async () => {
  const near = fc.double({ min: -40, max: 40, noNaN: true });
  await fc.assert(
    fc.property(fc.oneof(near, fc.double()), (y) => {
      expect(pow10(y)).toBe(pow(10, y));
    }),
    { numRuns: 20_000 },
  );
  for (const y of [...special, Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY])
    expect(pow10(y)).toBe(pow(10, y));
});

test("pow10 is exact for integer exponents up to 22", () => {
  for (let n = 0; n <= 22; n++) expect(pow10(n)).toBe(Number(`1e${n}`));
});
