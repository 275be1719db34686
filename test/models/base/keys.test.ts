/** An RNG key is two 32-bit words; `uniform(key, n)` is the nth draw of its stream. `RngKeyArray` packs keys into one typed array. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { deriveKey, type RngKey, RngKeyArray, uniform } from "../../../models/base/random.ts";

test("an RngKeyArray returns the keys it was given, which yield the same draws", async () => {
  const words = fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 });
  await fc.assert(
    fc.property(fc.array(fc.record({ k0: words, k1: words })), fc.nat(2 ** 40), (given: RngKey[], ordinal) => {
      const keys = new RngKeyArray(given.length, (index) => given[index]);
      expect(keys.length).toBe(given.length);
      given.forEach((key, index) => {
        expect(keys.at(index)).toEqual(key);
        expect([keys.words[2 * index], keys.words[2 * index + 1]]).toEqual([key.k0, key.k1]);
        expect(uniform(deriveKey(keys.at(index), "name"), ordinal)).toBe(uniform(deriveKey(key, "name"), ordinal));
      });
    }),
  );
});
