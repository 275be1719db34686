// `contextOf(n)` gives n nodes. A node's eccentricity is its largest hop distance to another node; the centre has the smallest.
// Above 2000 nodes, the centre is found by a bounded number of breadth-first searches.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { topologyCatalogue as topologies } from "../../../models/topology/catalogue.ts";
import * as graphs from "../../../models/topology/graph.ts";
import { graphOf } from "../../support/laws/graph.ts";
import { contextOf } from "./support.ts";
import { eccentricity } from "./widths.ts";

/** All-pairs distances by Floyd-Warshall, as an independent reference. */
function allDistances(order: number, edges: readonly (readonly [number, number])[]): number[][] {
  const d = Array.from({ length: order }, (_, a) => Array.from({ length: order }, (_, b) => (a === b ? 0 : Infinity)));
  for (const [a, b] of edges) d[a][b] = d[b][a] = 1;
  for (let k = 0; k < order; k++)
    for (let a = 0; a < order; a++) for (let b = 0; b < order; b++) d[a][b] = Math.min(d[a][b], d[a][k] + d[k][b]);
  return d;
}

const sparse = fc.integer({ min: 1, max: 14 }).chain((order) => {
  const pairs = Array.from({ length: order }, (_, b) => Array.from({ length: b }, (_, a): [number, number] => [a, b]));
  return fc.tuple(fc.constant(order), fc.subarray(pairs.flat()));
});

describe("graph queries", () => {
  it("agree with Floyd-Warshall", async () => {
    await fc.assert(
      fc.property(sparse, ([order, edges]) => {
        const graph = graphOf(order, edges);
        const distances = allDistances(order, edges);
        const eccentricities = distances.map((row) => Math.max(...row));
        for (let v = 0; v < order; v++) {
          expect([...graphs.hopDistances(graph, v)]).toEqual(distances[v].map((d) => (d === Infinity ? -1 : d)));
        }
        expect(graphs.unreachableVertex(graph) === undefined).toBe(Math.max(...eccentricities) < Infinity);
        expect(graphs.centre(graph)).toBe(eccentricities.indexOf(Math.min(...eccentricities)));
        expect(graphs.edgeCount(graph)).toBe(edges.length);
      }),
    );
  });

  it("name a node that cannot be reached", () => {
    const graph = graphOf(4, [
      [0, 1],
      [2, 3],
    ]);
    expect(graphs.unreachableVertex(graph)).toBe(2);
    expect(graphs.unreachableName(graph, ["gateway", "a", "b", "c"])).toBe("b");
    expect(graphs.unreachableName(graphOf(2, [[0, 1]]), ["a", "b"])).toBeUndefined();
    expect(graphs.unreachableVertex(graphOf(0, []))).toBeUndefined();
    expect(() => graphs.centre(graphOf(0, []))).toThrow(RangeError);
  });

  it("find the exact centre of large lines, rings, grids and stars, above the limit for exhaustive search", () => {
    const line = topologies.line.build({}, contextOf(3001));
    expect(graphs.centre(line)).toBe(1500);
    const ring = topologies.ring.build({}, contextOf(3000));
    expect(eccentricity(ring, graphs.centre(ring))).toBe(1500);
    const grid = topologies.grid.build({ columns: 51, wrap: false }, contextOf(51 * 51));
    expect(graphs.centre(grid)).toBe(25 * 51 + 25);
    // Five arms of 500 nodes around node 2500.
    const arms = Array.from({ length: 2500 }, (_, v): [number, number] => [v % 500 === 0 ? 2500 : v - 1, v]);
    const star = graphOf(2501, arms);
    expect(graphs.centre(star)).toBe(2500);
    expect(graphs.centre(graphOf(3000, [[1, 2]]))).toBe(0);
  });

  it("approximate the centre of a graph with 100,000 nodes", () => {
    const graph = topologies["random-geometric"].build({ radius: undefined, meanDegree: 25 }, contextOf(100_000));
    expect(graphs.unreachableVertex(graph)).toBeUndefined();
    const centreEccentricity = eccentricity(graph, graphs.centre(graph));
    // A double-sweep lower bound of the diameter. No node's eccentricity is below half the diameter.
    const diameterBound = eccentricity(graph, graphs.hopDistances(graph, 0).indexOf(eccentricity(graph, 0)));
    expect(centreEccentricity).toBeGreaterThanOrEqual(Math.ceil(diameterBound / 2));
    expect(centreEccentricity).toBeLessThan(0.55 * diameterBound);
  });
});
