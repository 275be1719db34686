import * as fc from "fast-check";
import { expect, it } from "vitest";
import { IndexSet } from "../../../src/run/base/index-set.ts";

it("behaves like a Set, also beyond 32 bits", async () => {
  const index = fc.tuple(fc.constantFrom(0, 2 ** 31, 2 ** 40), fc.nat(100)).map(([base, offset]) => base + offset);
  const property = fc.property(fc.array(index, { size: "medium" }), (indices) => {
    const [set, reference] = [new IndexSet(), new Set<number>()];
    for (const one of indices) {
      expect([set.has(one), set.add(one)]).toEqual([reference.has(one), !reference.has(one)]);
      reference.add(one);
    }
  });
  await fc.assert(property, { seed: 1 });
});
