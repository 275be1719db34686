import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveKey, RngKeyArray, streamKey } from "../../../models/base/random.ts";
import { NodeRng } from "../../../sim/node/node-rng.ts";

const NODES = 3;
const keys = new RngKeyArray(NODES, (node) => deriveKey(streamKey("seed", "node"), `node-${node}`));
const drawn = (draws: NodeRng, node: number, count: number) => Array.from({ length: count }, () => draws.next(node));

describe("random numbers of nodes", () => {
  it("are each node's own, whoever else asks in between", () => {
    fc.assert(
      fc.property(fc.array(fc.nat(NODES - 1), { maxLength: 40 }), (asking) => {
        const together = new NodeRng(keys, "seed");
        const mixed = asking.map((node) => [node, together.next(node)] as const);
        for (let node = 0; node < NODES; node++) {
          const own = mixed.flatMap(([who, draw]) => (who === node ? [draw] : []));
          expect(own).toEqual(drawn(new NodeRng(keys, "seed"), node, own.length));
        }
      }),
    );
  });

  it("are in [0, 1), and other ones for another node and another seed", () => {
    const all = [0, 1, 2].flatMap((node) => drawn(new NodeRng(keys, "seed"), node, 50));
    const others = drawn(new NodeRng(keys, "another"), 0, 50);
    expect([...all, ...others].every((draw) => draw >= 0 && draw < 1)).toBe(true);
    expect(new Set([...all, ...others]).size).toBe(200);
  });

  it("go on in the other seed's stream from where they are, once that has changed", () => {
    const draws = new NodeRng(keys, "seed");
    drawn(draws, 1, 7);
    draws.reseed("another");
    expect(drawn(draws, 1, 5)).toEqual(drawn(new NodeRng(keys, "another"), 1, 12).slice(7));
  });
});
