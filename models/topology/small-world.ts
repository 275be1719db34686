/**
 * Watts–Strogatz graph: a ring lattice with randomly rewired links (D. Watts, S. Strogatz, "Collective dynamics of 'small-world' networks",
 * Nature 393, 1998).
 * In successive laps, each node's link to its 1st, 2nd … neighbour is rewired with some probability to a uniformly drawn non-neighbour. The
 * edge count stays n·k/2; the result may be disconnected.
 */

import { defineModel, describe, integer, quantity } from "../base/parameters.ts";
import { checkEdgeCount, EdgeCollection } from "./graph.ts";
import { type Graph, type TopologyContext, TopologyError } from "./topology.ts";

/** After this many rejected draws, the candidates are enumerated. Both methods are uniform. */
const MAX_REJECTIONS = 64;

/** The catalogue entry `small-world`. */
export const smallWorld = defineModel({
  summary: "A ring lattice with some links rewired at random (Watts–Strogatz).",
  source: "D. Watts, S. Strogatz, Collective dynamics of 'small-world' networks, Nature 393, 1998",
  parameters: describe({
    neighbours: integer({
      minimum: 2,
      example: 4,
      doc: "Degree of the ring lattice before rewiring, half on either side; even (k).",
    }),
    rewire: quantity("fraction", {
      minimum: 0,
      maximum: 1,
      example: "10 %",
      doc: "Probability that a link is rewired (p).",
    }),
  }),
  build({ neighbours, rewire }, { order, random }: TopologyContext): Graph {
    checkNeighbours(order, neighbours);
    const edges = new EdgeCollection(order);
    for (let step = 1; step <= neighbours / 2; step++) {
      for (let vertex = 0; vertex < order; vertex++) edges.addNew(vertex, (vertex + step) % order);
    }
    for (let step = 1; step <= neighbours / 2; step++) {
      for (let vertex = 0; vertex < order; vertex++) {
        if (random() >= rewire || edges.degree(vertex) === order - 1) continue;
        const target = drawNonNeighbour(edges, vertex, random);
        edges.remove(vertex, (vertex + step) % order);
        edges.addNew(vertex, target);
      }
    }
    return edges.toGraph();
  },
});

/** Draws a non-neighbour of `vertex` uniformly; at least one must exist. */
function drawNonNeighbour(edges: EdgeCollection, vertex: number, random: () => number): number {
  const isCandidate = (other: number) => other !== vertex && !edges.has(vertex, other);
  for (let draw = 0; draw < MAX_REJECTIONS; draw++) {
    const drawn = Math.floor(random() * edges.order);
    if (isCandidate(drawn)) return drawn;
  }
  const candidates: number[] = [];
  for (let other = 0; other < edges.order; other++) if (isCandidate(other)) candidates.push(other);
  return candidates[Math.floor(random() * candidates.length)];
}

function checkNeighbours(order: number, neighbours: number): void {
  if (neighbours % 2 !== 0) {
    throw new TopologyError(
      `${neighbours} neighbours cannot be split evenly between the two sides of the ring`,
      ["neighbours"],
      `use ${neighbours - 1} or ${neighbours + 1}`,
    );
  }
  if (neighbours >= order) {
    throw new TopologyError(
      `a node cannot have ${neighbours} neighbours among ${order} nodes (gateways included)`,
      ["neighbours"],
      `use fewer than ${order} neighbours, or more nodes`,
    );
  }
  checkEdgeCount((order * neighbours) / 2, ["neighbours"]);
}
