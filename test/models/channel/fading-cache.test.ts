import * as fc from "fast-check";
import { expect, it } from "vitest";
import { deriveKey, RngKeyArray, streamKey } from "../../../models/base/random.ts";
import { createFading } from "../../../models/channel/fading.ts";
import { assertProperty, reach } from "../../support/properties.ts";

/** With this many nodes, a channel's cache gives the links of nodes 0, 64 and 128 the same entries. */
const NODES = 256;
const options = {
  nodeKeys: new RngKeyArray(NODES, (node) => deriveKey(streamKey("cache", "fading"), `node-${node}`)),
  frame: { kFactor: 3, deviationDb: 0 },
  slow: { deviationDb: 3, correlationUs: 1e6 },
  selective: { deviationDb: 4, coherenceHz: 15e6 },
};
const draw = fc.tuple(fc.constantFrom(0, 64, 128), fc.constantFrom(1, 2), fc.nat(3e6));

it("gives a fade that does not depend on the draws before it", async () => {
  const create = () => createFading(options).onChannel(15);
  const law = fc.property(fc.array(draw, { minLength: 6, maxLength: 6 }), (draws) => {
    const used = create();
    for (const [i, [from, to, atUs]] of draws.entries()) {
      const [lastFrom] = draws.slice(0, i).findLast((earlier) => earlier[1] === to) ?? [];
      reach("a cached link", lastFrom === from);
      reach("a replaced link", lastFrom !== undefined && lastFrom !== from);
      const figuresOf = (fading) => [fading.staticDb(from, to), fading.gain(from, to, atUs)];
      expect(figuresOf(used)).toEqual(figuresOf(create()));
    }
  });
  await assertProperty(["a cached link", "a replaced link"], law, { numRuns: 15 });
});
