/**
 * A line with random shortcuts, as in the published gossip program.
 * Source: nick-yudin/resonance-protocol, `reference_impl/python/basic/gossip.py` (ten nodes, probability 0.3). Each node in turn adds, with
 * that probability, a link to a uniformly drawn node; self-loops and duplicates are dropped.
 */

import { defineModel, describe, quantity } from "../base/parameters.ts";
import { linkInLine } from "./deterministic-topologies.ts";
import type { Graph, TopologyContext } from "./topology.ts";

/** The catalogue entry `chords`. */
export const chords = defineModel({
  summary: "A line in which each node makes, with some probability, one more link to a random node.",
  source: "nick-yudin/resonance-protocol, reference_impl/python/basic/gossip.py (create_network)",
  parameters: describe({
    probability: quantity("fraction", {
      default: "30 %",
      minimum: 0,
      maximum: 1,
      doc: "Probability that a node makes one more link.",
      source: "nick-yudin/resonance-protocol, gossip.py: CONNECTION_PROBABILITY",
    }),
  }),
  build({ probability }, { order, random }: TopologyContext): Graph {
    const edges = linkInLine(order);
    for (let vertex = 0; vertex < order; vertex++) {
      if (random() < probability) edges.add(vertex, Math.floor(random() * order));
    }
    return edges.toGraph();
  },
});
