/** Eccentricity and diameter of graphs. */
import { hopDistances } from "../../../models/topology/graph.ts";
import type { Graph } from "../../../models/topology/topology.ts";

/** Hops from `vertex` to the vertex farthest from it, in a connected graph. */
export function eccentricity(graph: Graph, vertex: number): number {
  return hopDistances(graph, vertex).reduce((most, hops) => Math.max(most, hops), 0);
}

/** The most hops between any two vertices of a connected graph. */
export function diameter(graph: Graph): number {
  return Math.max(...graph.neighbours.map((_, vertex) => eccentricity(graph, vertex)));
}
