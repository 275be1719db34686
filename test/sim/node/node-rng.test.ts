import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveKey, RngKeyArray, streamKey } from "../../../models/base/random.ts";
import { NodeRng } from "../../../sim/node/node-rng.ts";

const NODES = 3;
const keys = new RngKeyArray(NODES, (node) => deriveKey(streamKey("seed", "node"), `node-${node}`));
const drawn = (draws: NodeRng, node: number, count: number) => Array.from({ length: count }, () => draws.next(node));

describe("per-node RNG streams", () => {
  it("are independent of the draws of other nodes", async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(NODES - 1), { maxLength: 40 }), (order) => {
        const together = new NodeRng(keys, "seed");
        const mixed = order.map((node) => [node, together.next(node)] as const);
        for (let node = 0; node < NODES; node++) {
          const own = mixed.flatMap(([owner, draw]) => (owner === node ? [draw] : []));
          expect(own).toEqual(drawn(new NodeRng(keys, "seed"), node, own.length));
        }
      }),
    );
  });

  it("are in [0, 1), and differ between nodes and seeds", () => {
    const all = [0, 1, 2].flatMap((node) => drawn(new NodeRng(keys, "seed"), node, 50));
    const others = drawn(new NodeRng(keys, "another"), 0, 50);
    expect([...all, ...others].every((draw) => draw >= 0 && draw < 1)).toBe(true);
    // All 4 × 50 draws are distinct.
    expect(new Set([...all, ...others]).size).toBe(200);
  });

  it("continue at the same position in the new stream after reseeding", () => {
    const draws = new NodeRng(keys, "seed");
    drawn(draws, 1, 7);
    draws.reseed("another");
    expect(drawn(draws, 1, 5)).toEqual(drawn(new NodeRng(keys, "another"), 1, 12).slice(7));
  });
});
