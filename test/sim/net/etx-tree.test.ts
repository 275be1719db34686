/** Routing by ETX (expected transmission count). `etxTree(graph, roots, loss)` returns each node's parent, or −1 if it has none. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { topologyCatalogue } from "../../../models/topology/catalogue.ts";
import type { Graph } from "../../../models/topology/topology.ts";
import { etxTree, type LinkLoss } from "../../../sim/net/etx-tree.ts";
import { contextOf } from "../../models/topology/support.ts";
import { graphOf } from "../../support/laws/graph.ts";

const ideal: LinkLoss = () => 0;
const etx = (loss: LinkLoss, a: number, b: number) => 1 / ((1 - loss(a, b)) * (1 - loss(b, a)));

interface Path {
  readonly cost: number;
  readonly hops: number;
}

/** Reference: each vertex's path to a root with the least cost, then the fewest hops, by Bellman–Ford. */
function bestPaths(graph: Graph, roots: readonly number[], loss: LinkLoss): Path[] {
  const best = graph.neighbours.map((_, vertex) => ({ cost: roots.includes(vertex) ? 0 : Infinity, hops: 0 }));
  for (let round = 0; round < graph.order; round++) {
    for (const [vertex, neighbours] of graph.neighbours.entries()) {
      for (const via of neighbours) {
        const cost = best[via].cost + etx(loss, vertex, via);
        const hops = best[via].hops + 1;
        if (cost < best[vertex].cost || (cost === best[vertex].cost && hops < best[vertex].hops))
          best[vertex] = { cost, hops };
      }
    }
  }
  return best;
}

/** @throws Error where the tree is not the one of least cost, then hops, then index */
function checkTree(parents: Int32Array, graph: Graph, roots: readonly number[], loss: LinkLoss): void {
  const best = bestPaths(graph, roots, loss);
  for (const [vertex, { cost, hops }] of best.entries()) {
    const isOptimal = (via: number) =>
      cost < Infinity && best[via].cost + etx(loss, vertex, via) === cost && best[via].hops + 1 === hops;
    const expected = roots.includes(vertex) ? -1 : (graph.neighbours[vertex].find(isOptimal) ?? -1);
    if (parents[vertex] !== expected)
      throw new Error(`vertex ${vertex} has parent ${parents[vertex]}, not ${expected}`);
  }
}

/** Losses from a few values, powers of two, so that equal costs are common and sums are exact. */
const cases = fc.integer({ min: 1, max: 12 }).chain((order) => {
  const pairs = Array.from({ length: order }, (_, b) => Array.from({ length: b }, (_, a): [number, number] => [a, b]));
  return fc.record({
    graph: fc.subarray(pairs.flat()).map((edges) => graphOf(order, edges)),
    roots: fc.uniqueArray(fc.integer({ min: 0, max: order - 1 }), { minLength: 1, maxLength: 3 }),
    losses: fc.array(fc.constantFrom(0, 0, 0.5, 0.75, 1), { minLength: order * order, maxLength: order * order }),
  });
});
const lossOf =
  (order: number, losses: readonly number[]): LinkLoss =>
  (a, b) =>
    losses[a * order + b];

describe("the ETX tree", () => {
  it("is the tree of least cost, then hops, then index", async () => {
    await fc.assert(
      fc.property(cases, ({ graph, roots, losses }) => {
        const loss = lossOf(graph.order, losses);
        checkTree(etxTree(graph, roots, loss), graph, roots, loss);
      }),
      { numRuns: 500 },
    );
  });

  it("never routes through a leaf", async () => {
    const routedThroughLeaves = { withLeafFlags: 0, withoutLeafFlags: 0 };
    await fc.assert(
      fc.property(cases, fc.iterator(fc.boolean(), { minLength: Infinity }), ({ graph, roots, losses }, coins) => {
        const loss = lossOf(graph.order, losses);
        const isLeaf = Array.from({ length: graph.order }, (_, vertex) =>
          coins.next().value && !roots.includes(vertex) ? 1 : 0,
        );
        const isThrough = (parent) => isLeaf[parent] === 1;
        const tree = etxTree(graph, roots, loss, isLeaf);
        routedThroughLeaves.withLeafFlags += tree.filter(isThrough).length;
        routedThroughLeaves.withoutLeafFlags += etxTree(graph, roots, loss).filter(isThrough).length;
        // The tree equals that of a graph without outgoing links at leaves.
        const others = { ...graph, neighbours: graph.neighbours.map((all, at) => (isLeaf[at] ? [] : all)) };
        expect([...tree]).toEqual([...etxTree(others, roots, loss)]);
      }),
      { numRuns: 200 },
    );
    expect(routedThroughLeaves.withLeafFlags).toBe(0);
    expect(routedThroughLeaves.withoutLeafFlags).toBeGreaterThan(0);
  });

  it("the check rejects a minimum-hop tree and wrong tie-breaking", () => {
    const detour = graphOf(3, [
      [0, 1],
      [1, 2],
      [0, 2],
    ]);
    const poor: LinkLoss = (from, to) => (from !== 1 && to !== 1 ? 0.5 : 0);
    expect(() => checkTree(etxTree(detour, [0], ideal), detour, [0], poor)).toThrow("vertex 2 has parent 0, not 1");
    const diamond = graphOf(4, [
      [0, 1],
      [0, 2],
      [1, 3],
      [2, 3],
    ]);
    expect(() => checkTree(Int32Array.of(-1, 0, 0, 2), diamond, [0], ideal)).toThrow("vertex 3 has parent 2, not 1");
  });

  it("counts both directions: ETX = 1/((1 − pf)(1 − pr))", () => {
    // A loss of 0.1 forward and 0.5 in reverse costs 2.22; two hops of 1.08 each via node 1 are cheaper.
    const graph = graphOf(3, [
      [0, 1],
      [1, 2],
      [0, 2],
    ]);
    const lossWithReverse =
      (reverse: number): LinkLoss =>
      (from, to) => {
        if (from === 1 || to === 1) return 0.04;
        return from === 2 ? 0.1 : reverse;
      };
    expect([...etxTree(graph, [0], lossWithReverse(0.5))]).toEqual([-1, 0, 1]);
    // With 0.48 in reverse, the direct link costs 2.14, less than the 2.17 of two hops.
    expect([...etxTree(graph, [0], lossWithReverse(0.48))]).toEqual([-1, 0, 0]);
  });

  it("omits unreachable nodes, including those behind one-way links", () => {
    const graph = graphOf(5, [
      [0, 1],
      [1, 2],
      [3, 4],
    ]);
    expect([...etxTree(graph, [0], (a, b) => (a === 1 && b === 2 ? 1 : 0))]).toEqual([-1, 0, -1, -1, -1]);
    expect([...etxTree(graph, [0, 4, 4], ideal)]).toEqual([-1, 0, 1, 4, -1]);
    expect([...etxTree(graph, [], ideal)]).toEqual([-1, -1, -1, -1, -1]);
  });

  it("rejects invalid loss probabilities and unknown roots", () => {
    const graph = graphOf(2, [[0, 1]]);
    expect(() => etxTree(graph, [0], () => Number.NaN)).toThrow(RangeError);
    expect(() => etxTree(graph, [0], () => 1.5)).toThrow(RangeError);
    expect(() => etxTree(graph, [2], ideal)).toThrow(RangeError);
  });

  it("spans 100,000 nodes", () => {
    const graph = topologyCatalogue["small-world"].build({ neighbours: 6, rewire: 0.1 }, contextOf(100_000));
    const parents = etxTree(graph, [7], (a, b) => ((a * 31 + b * 17) % 64) / 128);
    expect(parents.filter((parent) => parent < 0)).toHaveLength(1);
    expect(parents[7]).toBe(-1);
  });
});

describe("a leaf on a fading channel", () => {
  // Root 0, relay 1, leaf 2, and relay 3 behind relay 1. All links are perfect but the leaf's to the root.
  const graph = {
    order: 4,
    neighbours: [
      [1, 2],
      [0, 2, 3],
      [0, 1, 3],
      [1, 2],
    ],
  };
  const [ROOT, RELAY, LEAF] = [0, 1, 2];
  const parentOfLeaf = ({ lossToRoot, isFaded, leaves = [LEAF] }) => {
    const loss = (from, to) => ([from, to].includes(ROOT) && [from, to].includes(LEAF) ? lossToRoot : 0);
    const isLeaf = graph.neighbours.map((_, vertex) => Number(leaves.includes(vertex)));
    return etxTree(graph, [ROOT], Object.assign(loss, { isFaded }), isLeaf)[LEAF];
  };

  it("prefers the nearest relay with a good link to a marginal link to the root", () => {
    // The direct link has an ETX of 1.56, against 2 through relay 1. Under fading, a leaf's link must be within 0.05 of its best.
    expect(parentOfLeaf({ lossToRoot: 0.2, isFaded: true })).toBe(RELAY);
  });

  it("keeps a link that is almost as good as its best", () => {
    expect(parentOfLeaf({ lossToRoot: 0.01, isFaded: true })).toBe(ROOT);
  });

  it("never attaches to another leaf", () => {
    expect(parentOfLeaf({ lossToRoot: 0.2, isFaded: true, leaves: [RELAY, LEAF] })).toBe(ROOT);
  });

  it("takes the path of least ETX without fading, or as a relay", () => {
    expect(parentOfLeaf({ lossToRoot: 0.2, isFaded: false })).toBe(ROOT);
    expect(parentOfLeaf({ lossToRoot: 0.2, isFaded: true, leaves: [] })).toBe(ROOT);
  });
});
