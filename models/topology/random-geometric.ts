/**
 * Random geometric graph: points uniform in the unit square, linked within a radius. The result may be disconnected.
 * Source: E. Gilbert, "Random plane networks", J. SIAM 9 (1961).
 */
import { PI } from "../base/maths.ts";
import { defineModel, describe, real } from "../base/parameters.ts";
import { checkEdgeCount, EdgeCollection } from "./graph.ts";
import { type Graph, type TopologyContext, TopologyError } from "./topology.ts";

/** The square's diagonal, which gives the complete graph. */
const MAX_RADIUS = Math.sqrt(2);
/** Enough to reach double precision on the unit interval. */
const BISECTION_STEPS = 60;
/** Cells are wider than the radius by a thousandth, so that rounding cannot put neighbours two cells apart. */
const CELL_MARGIN = 1.001;

/** The catalogue entry `random-geometric`. */
export const randomGeometric = defineModel({
  summary: "Nodes scattered over a square, linked within a radius.",
  source: "E. Gilbert, Random plane networks, Journal of SIAM 9, 1961",
  parameters: describe({
    radius: real({
      exclusiveMinimum: 0,
      maximum: MAX_RADIUS,
      optional: true,
      doc: "Connection radius, as a fraction of the square's side (or give meanDegree).",
    }),
    meanDegree: real({
      exclusiveMinimum: 0,
      optional: true,
      doc: "Expected node degree, including border effects (or give radius).",
    }),
  }),
  build({ radius: givenRadius, meanDegree }, { order, random }: TopologyContext): Graph {
    if ((givenRadius === undefined) === (meanDegree === undefined)) {
      throw new TopologyError(
        givenRadius === undefined ? "neither radius nor meanDegree is given" : "both radius and meanDegree are given",
        [],
        givenRadius === undefined ? "give one, such as meanDegree: 6" : "give only one: each determines the other",
      );
    }
    const radius = givenRadius ?? radiusForMeanDegree(order, meanDegree ?? 0);
    const share = linkProbability(radius);
    checkEdgeCount((share * order * (order - 1)) / 2, [givenRadius === undefined ? "meanDegree" : "radius"]);
    return linkWithin(scatter(order, random), radius);
  },
});

/**
 * Probability that two points uniform in the unit square lie within a radius: r²(π − 8r/3 + r²/2) up to 1
 * (J. Philip, "The probability distribution of the distance between two random points in a box", TRITA MAT 07 MA 10,
 * 2007); above one, an upper bound of 1.
 */
function linkProbability(radius: number): number {
  return radius > 1 ? 1 : radius * radius * (PI - (8 * radius) / 3 + (radius * radius) / 2);
}

function radiusForMeanDegree(order: number, meanDegree: number): number {
  const largest = Math.floor(linkProbability(1) * (order - 1) * 100) / 100;
  if (meanDegree > largest) {
    throw new TopologyError(
      `${order} nodes (gateways included) scattered over a square cannot have ${meanDegree} neighbours each in range`,
      ["meanDegree"],
      `use at most ${largest}, or give a radius`,
    );
  }
  let low = 0;
  let high = 1;
  for (let halving = 0; halving < BISECTION_STEPS; halving++) {
    const middle = (low + high) / 2;
    if (linkProbability(middle) * (order - 1) < meanDegree) low = middle;
    else high = middle;
  }
  return high;
}

interface Points {
  readonly x: Float64Array;
  readonly y: Float64Array;
}

function scatter(order: number, random: () => number): Points {
  const x = new Float64Array(order);
  const y = new Float64Array(order);
  for (let vertex = 0; vertex < order; vertex++) {
    x[vertex] = random();
    y[vertex] = random();
  }
  return { x, y };
}

/** Compares each point with those of its own cell and the eight around it only. */
function linkWithin({ x, y }: Points, radius: number): Graph {
  const order = x.length;
  const side = Math.max(1, Math.min(Math.floor(1 / (radius * CELL_MARGIN)), Math.ceil(Math.sqrt(order))));
  const column = (vertex: number) => Math.floor(x[vertex] * side);
  const row = (vertex: number) => Math.floor(y[vertex] * side);
  const cells: number[][] = Array.from({ length: side * side }, () => []);
  for (let vertex = 0; vertex < order; vertex++) cells[row(vertex) * side + column(vertex)].push(vertex);

  const edges = new EdgeCollection(order);
  for (let vertex = 0; vertex < order; vertex++) {
    for (let r = Math.max(0, row(vertex) - 1); r <= Math.min(side - 1, row(vertex) + 1); r++) {
      for (let c = Math.max(0, column(vertex) - 1); c <= Math.min(side - 1, column(vertex) + 1); c++) {
        for (const other of cells[r * side + c]) {
          if (other >= vertex) break; // a cell's vertices are sorted
          const dx = x[vertex] - x[other];
          const dy = y[vertex] - y[other];
          if (dx * dx + dy * dy <= radius * radius) edges.addNew(vertex, other);
        }
      }
    }
  }
  return edges.toGraph();
}
