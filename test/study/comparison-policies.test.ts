/**
 * A policy sets the margin below which two results tie. `compare(a, b, policy)` returns −1, 0 (a tie) or 1; arrays hold a value per seed.
 */
import fc from "fast-check";
import { expect, it } from "vitest";
import { compare, POLICIES } from "../../src/study/comparison-policies.ts";

it.each([
  // [policy, base value, a value just within its margin, a value just beyond it]
  ["conclusion", 100, 95.1, 94.9],
  ["tuning", 100, 101.9, 102.1],
  ["radio", 100, 95.1, 94.9],
  ["radioVariation", 100, 90.1, 89.9],
  ["protocolVariation", 100, 109.9, 110.1],
  ["meshDelivery", 0.5, 0.519, 0.521],
  ["meshLifetime", 100, 101.99, 102.01],
  ["cluster", 100, 119.9, 120.1],
  ["pageLifetime", 100, 95.1, 94.9],
  ["exact", 100, 100, 100.001],
] as const)(
  "the %s policy reports a tie below its threshold and a difference above it",
  (name, base, tied, different) => {
    expect(compare(tied, base, POLICIES[name])).toBe(0);
    expect(compare(different, base, POLICIES[name])).toBe(Math.sign(different - base));
  },
);

it("the comparison is antisymmetric under every policy", () => {
  const values = fc.array(fc.option(fc.double({ min: 0, noNaN: true }), { nil: undefined }));
  fc.assert(
    fc.property(values, values, fc.constantFrom(...Object.values(POLICIES)), (a, b, policy) => {
      expect(compare(a, b, policy) + compare(b, a, policy)).toBe(0);
    }),
    { seed: 1 },
  );
});

it("the mesh policy requires all seeds to agree, and skips seeds that one side lacks", () => {
  expect(compare([0.9, 0.9, 0.1], [0.5, 0.5, undefined], POLICIES.meshDelivery)).toBe(1);
  expect(compare([0.9, 0.9, 0.4], [0.5, 0.5, 0.5], POLICIES.meshDelivery)).toBe(0);
  expect(compare([0.9, 0.9, 0.5], [0.5, 0.5, 0.5], POLICIES.meshDelivery)).toBe(0);
});

it("the sign test requires six untied seeds", () => {
  const none = Array<number>(7).fill(0);
  expect(compare([1, 1, 1, 1, 1, 1, 0], none, POLICIES.pageMisses)).toBe(1);
  expect(compare([1, 1, 1, 1, 1, 0, 0], none, POLICIES.pageMisses)).toBe(0);
  expect(compare([1, 1, 1, 1, 1, 1, -1], none, POLICIES.pageMisses)).toBe(0);
});
