/** Each node linked with every other, as machines are on one switch. */
import { defineModel, describe } from "../../sim/base/parameters.ts";
import { checkEdgeCount, EdgeCollection } from "./edges.ts";
import type { Graph, TopologyContext } from "./topology.ts";

/** The complete graph, as for machines on one switch. */
export const complete = defineModel({
  summary: "Each node linked with every other, as machines are on one switch.",
  source: "own definition (the complete graph)",
  parameters: describe({}),
  build(_settings: Record<never, never>, { order }: TopologyContext): Graph {
    checkEdgeCount((order * (order - 1)) / 2, []);
    const edges = new EdgeCollection(order);
    for (let one = 0; one < order; one++) for (let other = 0; other < one; other++) edges.addNew(one, other);
    return edges.toGraph();
  },
});
