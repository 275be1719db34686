// NameIndex is an open-addressing hash table from names to their array indices; it reads the names through a callback.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { NameIndex } from "../../../models/base/name-index.ts";
import { checkProperty } from "../../support/properties.ts";

const similarName = fc.integer({ min: 0, max: 300 }).map((n) => `node-${n}`);
const anyName = fc.oneof(similarName, fc.string({ unit: "grapheme" }));

test("looks up names like a Map", async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(anyName, { maxLength: 200 }), fc.array(anyName), (known, queries) => {
      const index = NameIndex.of(known.length, (at) => known[at]);
      const map = new Map(known.map((name, at) => [name, at]));
      for (const name of [...known, ...queries]) expect(index.get(name)).toBe(map.get(name));
    }),
  );
});

/** Each turn picks a name, and adds it or, if it is present, removes it. @returns whether the index agreed with a Map throughout */
function isLikeMap(index: NameIndex, names: readonly string[], turns: readonly number[]): boolean {
  const map = new Map<string, number>();
  return turns.every((turn) => {
    const at = turn % names.length;
    const name = names[at];
    if (map.delete(name)) index.remove(name);
    else {
      index.add(at);
      map.set(name, at);
    }
    return names.every((one) => index.get(one) === map.get(one));
  });
}

/** A deliberately faulty index that clears a slot without moving the entries probed after it. */
class FaultyIndex extends NameIndex {
  override remove(name: string): void {
    const inner = this as unknown as { slots: Int32Array; findSlot(name: string): number };
    inner.slots[inner.findSlot(name)] = 0;
  }
}

const names = fc.uniqueArray(similarName, { minLength: 1, maxLength: 60 });
const turns = fc.array(fc.nat(1000), { maxLength: 300 });

test("agrees with a Map through insertions and removals", async () => {
  await fc.assert(
    fc.property(names, turns, (known, order) => isLikeMap(new NameIndex((at) => known[at]), known, order)),
  );
});

test("the comparison fails for an index that clears a slot without repair", async () => {
  const property = fc.property(names, turns, (known, order) =>
    isLikeMap(new FaultyIndex((at) => known[at]), known, order),
  );
  expect((await checkProperty(property, { numRuns: 200 })).failed).toBe(true);
});
