/**
 * A policy sets the margin below which two results tie. `compare(a, b, policy)` gives the sign of a − b, or 0 for a tie.
 * Either side may be an array with one value per seed. Policies are named after the report that uses them.
 */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { compare, POLICIES } from "../../src/study/comparison-policies.ts";

const TIE = 0;
const FIRST_IS_GREATER = 1;

it.each([
  { policy: "conclusion", base: 100, justWithin: 95.1, justBeyond: 94.9 },
  { policy: "tuning", base: 100, justWithin: 101.9, justBeyond: 102.1 },
  { policy: "radio", base: 100, justWithin: 95.1, justBeyond: 94.9 },
  { policy: "radioVariation", base: 100, justWithin: 90.1, justBeyond: 89.9 },
  { policy: "protocolVariation", base: 100, justWithin: 109.9, justBeyond: 110.1 },
  { policy: "meshDelivery", base: 0.5, justWithin: 0.519, justBeyond: 0.521 },
  { policy: "meshLifetime", base: 100, justWithin: 101.99, justBeyond: 102.01 },
  { policy: "cluster", base: 100, justWithin: 119.9, justBeyond: 120.1 },
  { policy: "exact", base: 100, justWithin: 100, justBeyond: 100.001 },
] as const)("the $policy policy ties within its margin only", ({ policy, base, justWithin, justBeyond }) => {
  expect(compare(justWithin, base, POLICIES[policy])).toBe(TIE);
  expect(compare(justBeyond, base, POLICIES[policy])).toBe(Math.sign(justBeyond - base));
});

it("the comparison is antisymmetric under every policy", async () => {
  const values = fc.array(fc.option(fc.double({ min: 0, noNaN: true }), { nil: undefined }));
  await fc.assert(
    fc.property(values, values, fc.constantFrom(...Object.values(POLICIES)), (a, b, policy) => {
      expect(compare(a, b, policy) + compare(b, a, policy)).toBe(0);
    }),
    { seed: 1 },
  );
});

it("the mesh policy requires all seeds to agree, and skips seeds that one side lacks", () => {
  expect(compare([0.9, 0.9, 0.1], [0.5, 0.5, undefined], POLICIES.meshDelivery)).toBe(FIRST_IS_GREATER);
  expect(compare([0.9, 0.9, 0.4], [0.5, 0.5, 0.5], POLICIES.meshDelivery)).toBe(TIE);
  expect(compare([0.9, 0.9, 0.5], [0.5, 0.5, 0.5], POLICIES.meshDelivery)).toBe(TIE);
});
