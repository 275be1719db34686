/**
 * Scale-free graph by preferential attachment (A.-L. Barabási, R. Albert, "Emergence of scaling in random networks", Science 286, 1999).
 * The paper leaves the seed graph open; here it is the complete graph on m + 1 nodes, so every degree is at least m. Each new node links to
 * m distinct nodes, drawn in proportion to degree from the list of all edge endpoints (V. Batagelj, U. Brandes, "Efficient generation of
 * large random networks", Phys. Rev. E 71, 2005).
 */
import { defineModel, describe } from "../base/parameters.ts";
import { checkEdgeCount, EdgeCollection } from "./graph.ts";
import { type Graph, type TopologyContext, TopologyError } from "./topology.ts";

/** After this many rejected draws, the next unused node in the list is taken, which guarantees termination. */
const MAX_REJECTIONS = 1000;

/** The catalogue entry `scale-free`. */
export const scaleFree = defineModel({
  summary:
    "Preferential attachment: each new node links to a few others, in proportion to their degree (Barabási–Albert).",
  source: "A.-L. Barabási, R. Albert, Emergence of scaling in random networks, Science 286, 1999",
  parameters: describe({
    links: {
      type: "integer",
      minimum: 1,
      doc: "Links that each new node makes (m).",
    },
  }),
  build({ links }, { order, random }: TopologyContext): Graph {
    if (links >= order) {
      throw new TopologyError(
        `${links} links for each new node need more than ${order} nodes (gateways included)`,
        ["links"],
        `use fewer than ${order} links, or more nodes`,
      );
    }
    const seedEdges = (links * (links + 1)) / 2;
    const total = seedEdges + links * (order - links - 1);
    checkEdgeCount(total, ["links"]);
    return grow(order, links, total, random);
  },
});

function grow(order: number, links: number, total: number, random: () => number): Graph {
  const edges = new EdgeCollection(order);
  const ends = new Int32Array(2 * total);
  let filled = 0;
  const link = (a: number, b: number) => {
    edges.addNew(a, b);
    ends[filled++] = a;
    ends[filled++] = b;
  };
  for (let b = 1; b <= links; b++) for (let a = 0; a < b; a++) link(a, b);

  /** The latest node to link to each vertex, for detecting duplicates. */
  const linkedBy = new Int32Array(order);
  for (let newcomer = links + 1; newcomer < order; newcomer++) {
    const choices = filled;
    for (let linkCount = 0; linkCount < links; linkCount++) {
      const target = drawNewTarget(ends, choices, linkedBy, newcomer, random);
      linkedBy[target] = newcomer;
      link(target, newcomer);
    }
  }
  return edges.toGraph();
}

/** Draws a vertex not yet linked to `newcomer` from the first `choices` endpoints. */
function drawNewTarget(
  ends: Int32Array,
  choices: number,
  linkedBy: Int32Array,
  newcomer: number,
  random: () => number,
): number {
  let at = 0;
  for (let draw = 0; draw < MAX_REJECTIONS; draw++) {
    at = Math.floor(random() * choices);
    if (linkedBy[ends[at]] !== newcomer) return ends[at];
  }
  while (linkedBy[ends[at]] === newcomer) at = (at + 1) % choices;
  return ends[at];
}
