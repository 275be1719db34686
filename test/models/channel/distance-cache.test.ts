import * as fc from "fast-check";
import { expect, test } from "vitest";
import { memoiseByDistance } from "../../../models/channel/distance-cache.ts";

test("returns the function's result, regardless of earlier calls", async () => {
  const few = fc.constantFrom(0, 25, 25 * Math.SQRT2, 50);
  const any = fc.double({ min: 0, noNaN: true });
  await fc.assert(
    fc.property(fc.array(fc.oneof(few, any), { minLength: 1, maxLength: 200 }), (distances) => {
      const memoised = memoiseByDistance((distance) => 3 * distance - 1);
      expect(distances.map(memoised)).toEqual(distances.map((distance) => 3 * distance - 1));
    }),
  );
});

test("keeps colliding distances apart, and does not recompute a repeated distance", () => {
  const computed: number[] = [];
  const memoised = memoiseByDistance((distance) => {
    computed.push(distance);
    return -distance;
  });
  const many = Array.from({ length: 10_000 }, (_, i) => i * 0.37); // more than the cache has slots
  for (const distance of [...many, ...many]) expect(memoised(distance)).toBe(-distance);
  const before = computed.length;
  for (let again = 0; again < 5; again++) memoised(12.5);
  expect(computed.length).toBe(before + 1);
});
