// `contextOf(n)` gives n nodes, numbered from 0; `centre` returns a node's number. Chords are random links added to a line.

import { describe, expect, it } from "vitest";
import { topologyCatalogue as topologies } from "../../../models/topology/catalogue.ts";
import { centre, edgeCount, unreachableVertex } from "../../../models/topology/graph.ts";
import { degrees, edgesOf } from "../../support/laws/graph.ts";
import { contextOf } from "./support.ts";
import { diameter } from "./widths.ts";

const measure = (graph) => ({ edges: edgeCount(graph), diameter: diameter(graph), centre: centre(graph) });

describe("line", () => {
  it("has n − 1 edges and diameter n − 1, and no edges for a single node", () => {
    const graph = topologies.line.build({}, contextOf(10));
    expect(measure(graph)).toEqual({ edges: 9, diameter: 9, centre: 4 });
    expect(topologies.line.build({}, contextOf(1)).neighbours).toEqual([[]]);
    expect(topologies.line.build({}, contextOf(0)).neighbours).toEqual([]);
  });
});

describe("ring", () => {
  it("of n has n edges, degree 2 and diameter ⌊n/2⌋", () => {
    for (const order of [3, 8, 9]) {
      const graph = topologies.ring.build({}, contextOf(order));
      expect(measure(graph)).toMatchObject({ edges: order, diameter: Math.floor(order / 2) });
      expect(new Set(degrees(graph))).toEqual(new Set([2]));
    }
  });
});

describe("grid", () => {
  it("of r × c has r(c − 1) + c(r − 1) edges and diameter r + c − 2", () => {
    const graph = topologies.grid.build({ columns: 7, wrap: false }, contextOf(35));
    expect(measure(graph)).toEqual({ edges: 5 * 6 + 7 * 4, diameter: 10, centre: 17 });
  });
  it("that wraps has degree 4 and diameter ⌊r/2⌋ + ⌊c/2⌋", () => {
    const graph = topologies.grid.build({ columns: 7, wrap: true }, contextOf(35));
    expect(new Set(degrees(graph))).toEqual(new Set([4]));
    expect(measure(graph)).toMatchObject({ edges: 70, diameter: 5 });
  });
  it("may have a shorter last row, and is nearly square by default", () => {
    expect(edgesOf(topologies.grid.build({ columns: 3, wrap: false }, contextOf(5)))).toEqual([
      [0, 1],
      [0, 3],
      [1, 2],
      [1, 4],
      [3, 4],
    ]);
    // 101 nodes get 11 columns, so node 11 is below node 0.
    const graph = topologies.grid.build({ columns: undefined, wrap: false }, contextOf(101));
    expect(unreachableVertex(graph)).toBeUndefined();
    expect(graph.neighbours[0]).toEqual([1, 11]);
  });
});

describe("chords", () => {
  it("with probability 0 give a line", () => {
    expect(topologies.chords.build({ probability: 0 }, contextOf(10))).toEqual(
      topologies.line.build({}, contextOf(10)),
    );
  });
  it("keep the line, and add p(1 − P(already linked)) links per node", () => {
    // A node's target is itself or a neighbour on the line with probability (3n − 2)/n²; other coincidences are rarer still.
    const [order, runs] = [10, 4000];
    let gained = 0;
    for (let run = 0; run < runs; run++) {
      const graph = topologies.chords.build({ probability: 0.3 }, contextOf(order, run));
      for (let v = 1; v < order; v++) expect(graph.neighbours[v]).toContain(v - 1);
      gained += edgeCount(graph) - (order - 1);
    }
    const withoutRepeats = 0.3 * (order - (3 * order - 2) / order);
    // Two nodes choose each other: pairs off the line, each way p/n.
    const repeats = ((order * (order - 1)) / 2 - (order - 1)) * (0.3 / order) ** 2;
    expect(gained / runs).toBeCloseTo(withoutRepeats - repeats, 1);
  });
  it("use the RNG like the published program: one draw per node, and a second only for a chord", () => {
    // Node 1 draws 0.29 < 0.3 and links to ⌊0.95 · 5⌋ = 4; node 3 draws 0.1 and links to ⌊0.25 · 5⌋ = 1.
    const draws = [0.9, 0.29, 0.95, 0.3, 0.1, 0.25, 0.9];
    let next = 0;
    const graph = topologies.chords.build({ probability: 0.3 }, { ...contextOf(5), random: () => draws[next++] });
    expect(next).toBe(draws.length);
    expect(edgesOf(graph)).toEqual([
      [0, 1],
      [1, 2],
      [1, 3],
      [1, 4],
      [2, 3],
      [3, 4],
    ]);
  });
});
