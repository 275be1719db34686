// The graph laws: one neighbour list per node (`order` is the node count), strictly ascending, in range, symmetric and without self-loops.
// `contextOf(order, seed)` gives a topology model its nodes and its RNG.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { topologyCatalogue as topologies } from "../../../models/topology/catalogue.ts";
import { type Graph, type TopologyContext, TopologyError } from "../../../models/topology/topology.ts";
import { checkGraphLaws, degrees, graphOf } from "../../support/laws/graph.ts";
import { contextOf } from "./support.ts";

const makers: [string, (context: TopologyContext) => Graph][] = [
  ["line", (context) => topologies.line.build({}, context)],
  ["ring", (context) => topologies.ring.build({}, context)],
  ["grid", (context) => topologies.grid.build({ columns: undefined, wrap: false }, context)],
  [
    "random-geometric by radius",
    (context) => topologies["random-geometric"].build({ radius: 0.3, meanDegree: undefined }, context),
  ],
  [
    "random-geometric by degree",
    (context) => topologies["random-geometric"].build({ radius: undefined, meanDegree: 1.5 }, context),
  ],
  ["small-world", (context) => topologies["small-world"].build({ neighbours: 4, rewire: 0.3 }, context)],
  [
    "small-world, dense",
    (context) =>
      topologies["small-world"].build({ neighbours: 2 * Math.floor((context.order - 1) / 2), rewire: 1 }, context),
  ],
  ["scale-free", (context) => topologies["scale-free"].build({ links: 2 }, context)],
  ["random-regular", (context) => topologies["random-regular"].build({ degree: 4 }, context)],
  [
    "random-regular, dense",
    (context) => topologies["random-regular"].build({ degree: 2 * Math.floor((context.order - 1) / 2) }, context),
  ],
  ["chords", (context) => topologies.chords.build({ probability: 0.5 }, context)],
];
const sizes = fc.integer({ min: 5, max: 60 });
/** A degenerate RNG that always returns the same number. */
const stuck = fc.constantFrom(0, 0.25, 0.5, 0.999999999);

describe.each(makers)("%s", (_name, make) => {
  it("builds an undirected graph of the requested order", async () => {
    await fc.assert(
      fc.property(sizes, fc.integer(), (order, seed) => {
        const graph = make(contextOf(order, seed));
        expect(graph.order).toBe(order);
        checkGraphLaws(graph);
      }),
    );
  });

  it("depends on nothing but its context", async () => {
    await fc.assert(
      fc.property(sizes, fc.integer(), (order, seed) => {
        expect(make(contextOf(order, seed))).toEqual(make(contextOf(order, seed)));
      }),
      { numRuns: 20 },
    );
  });

  it("terminates with a valid graph or a TopologyError even with a constant RNG", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 5, max: 20 }), stuck, (order, draw) => {
        try {
          checkGraphLaws(make({ ...contextOf(order), random: () => draw }));
        } catch (error) {
          expect(error).toBeInstanceOf(TopologyError);
        }
      }),
      { numRuns: 30 },
    );
  });
});

describe("the graph laws catch", () => {
  const broken: [string, Graph][] = [
    // [word expected in the error, graph]
    ["loop", { order: 2, neighbours: [[0], []] }],
    ["symmetric", { order: 2, neighbours: [[1], []] }],
    ["ascending", { order: 3, neighbours: [[2, 1], [0], [0]] }],
    [
      "ascending",
      {
        order: 2,
        neighbours: [
          [1, 1],
          [0, 0],
        ],
      },
    ],
    ["range", { order: 1, neighbours: [[1]] }],
    ["order", { order: 3, neighbours: [[], []] }],
  ];
  it.each(broken)("a broken graph (%s)", (law, graph) => expect(() => checkGraphLaws(graph)).toThrow(law));
  it("nothing in a valid graph", () => {
    const graph = graphOf(4, [
      [0, 1],
      [3, 0],
      [2, 3],
    ]);
    checkGraphLaws(graph);
    expect(degrees(graph)).toEqual([2, 1, 1, 2]);
  });
});
