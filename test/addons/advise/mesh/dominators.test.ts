/** `computeRelayDependence` against brute force. `cutOff[v]` lists the vertices that lose every path to a gateway if v fails. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { computeRelayDependence } from "../../../../src/addons/advise/mesh/dominators.ts";

/** Reference implementation: the vertices that reach a gateway without `failed`, by breadth-first search. */
function reachedWithout({ graph, gateways, isLeaf }, failed) {
  const reached = new Set(gateways.filter((gateway) => gateway !== failed));
  for (const vertex of reached) {
    if (isLeaf(vertex) && !gateways.includes(vertex)) continue;
    for (const other of graph.neighbours[vertex]) if (other !== failed) reached.add(other);
  }
  return reached;
}

/** Random undirected graphs of `order` vertices. A leaf does not forward. */
const meshes = fc
  .record({
    order: fc.integer({ min: 1, max: 12 }),
    ends: fc.array(fc.tuple(fc.nat(11), fc.nat(11)), { maxLength: 24 }),
    leaves: fc.uniqueArray(fc.nat(11), { maxLength: 4 }),
    gateways: fc.uniqueArray(fc.nat(11), { minLength: 1, maxLength: 3 }),
  })
  .map(({ order, ends, leaves, gateways }) => {
    const neighbours = Array.from({ length: order }, () => new Set());
    for (const [a, b] of ends.map(([a, b]) => [a % order, b % order])) {
      if (a === b) continue;
      neighbours[a].add(b);
      neighbours[b].add(a);
    }
    return {
      graph: { order, neighbours: neighbours.map((own) => [...own].sort((a, b) => a - b)) },
      gateways: [...new Set(gateways.map((gateway) => gateway % order))],
      isLeaf: (vertex) => leaves.includes(vertex),
    };
  });

describe("the dependents of a node", () => {
  it("are the nodes that reach no gateway without it", async () => {
    await fc.assert(
      fc.property(meshes, (mesh) => {
        const { isReached, cutOff } = computeRelayDependence(mesh);
        const all = reachedWithout(mesh, undefined);
        expect(isReached).toEqual(isReached.map((_, vertex) => all.has(vertex)));
        for (const [vertex, others] of cutOff.entries()) {
          const left = reachedWithout(mesh, vertex);
          const lost = [...all].filter((other) => other !== vertex && !left.has(other));
          expect(others).toEqual(lost.sort((a, b) => a - b));
        }
      }),
    );
  });
});
