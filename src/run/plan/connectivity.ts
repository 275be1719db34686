/** The connectivity graph of a built network, for queries that need no simulation. */
import type { Graph } from "../../../models/topology/topology.ts";
import type { BuiltWorld } from "./built-world.ts";

export interface NetworkConnectivity {
  /** Vertex names, including gateways. */
  readonly names: readonly string[];
  /** Vertex indices of the gateways. */
  readonly gateways: readonly number[];
  /** Links that mostly work in both directions. */
  readonly graph: Graph;
}

export function networkConnectivity({
  world: { nodes },
  medium,
}: Pick<BuiltWorld, "world" | "medium">): NetworkConnectivity {
  return {
    names: nodes.map(({ name }) => name),
    gateways: nodes.flatMap(({ isGateway }, vertex) => (isGateway ? [vertex] : [])),
    graph: medium.reachability().graph,
  };
}

/** Counts the nodes that have no direct link to a gateway. */
export function countMultiHopNodes({ world: { nodes }, medium }: Pick<BuiltWorld, "world" | "medium">): number {
  const { neighbours } = medium.reachability().graph;
  const isMultiHop = (node: number) => !neighbours[node].some((neighbour) => nodes[neighbour].isGateway);
  return nodes.filter(({ isGateway }, node) => !isGateway && isMultiHop(node)).length;
}
