/** Findings from a mesh's graph alone: single points of failure, isolated nodes and a choice of relays. */

import { sumBy, sumOf } from "../../../../models/base/sums.ts";
import { hopDistances, largestComponent } from "../../../../models/topology/graph.ts";
import { computeRelayDependence, type MeshTopology } from "./dominators.ts";

export interface NamedTopology extends MeshTopology {
  readonly names: readonly string[];
  readonly isOnMains: (vertex: number) => boolean;
  /** Known to have no mains power. */
  readonly isOnBattery: (vertex: number) => boolean;
}

/** All lists hold node names. */
export interface TopologyFindings {
  readonly gateways: readonly string[];
  readonly links: number;
  /** Nodes other than gateways, and how many of them have a route to one. */
  readonly nodes: number;
  readonly connected: number;
  /** Single points of failure, most dependents first. A sole gateway is not listed. */
  readonly critical: readonly { readonly node: string; readonly cutOff: readonly string[] }[];
  /** Nodes that a failure of the sole gateway separates from the rest; `null` with several gateways. */
  readonly splitByGateway: readonly string[] | null;
  /** Nodes without links. */
  readonly isolated: readonly string[];
  /** Nodes with links, but no route to a gateway. */
  readonly unreachable: readonly string[];
  /** A small set of forwarders that keeps all routes. */
  readonly relays: readonly string[];
  readonly onBattery: readonly string[];
}

export function analyzeTopology(topology: NamedTopology): TopologyFindings {
  const { names, gateways, graph } = topology;
  const namesOf = (vertices: readonly number[]) => vertices.map((vertex) => names[vertex]);
  const { cutOff, isReached } = computeRelayDependence(topology);
  const { relays, reached } = selectRelays(topology);
  const soleGateway = gateways.length === 1 ? gateways[0] : undefined;
  return {
    gateways: namesOf(gateways),
    links: sumBy(graph.neighbours, (adjacent) => adjacent.length) / 2,
    nodes: names.length - gateways.length,
    connected: reached,
    critical: cutOff
      .flatMap((lost, vertex) =>
        lost.length === 0 || vertex === soleGateway ? [] : [{ node: names[vertex], cutOff: namesOf(lost) }],
      )
      .toSorted((a, b) => b.cutOff.length - a.cutOff.length),
    splitByGateway: soleGateway === undefined ? null : splitBy(topology, soleGateway),
    isolated: names.filter((_, vertex) => graph.neighbours[vertex].length === 0),
    unreachable: names.filter((_, vertex) => !isReached[vertex] && graph.neighbours[vertex].length > 0),
    relays: namesOf(relays),
    onBattery: names.filter((_, vertex) => topology.isOnBattery(vertex)),
  };
}

/** The nodes connected to `failed` that are outside the largest component without it. */
function splitBy({ names, graph }: NamedTopology, failed: number): readonly string[] {
  const hops = hopDistances(graph, failed);
  const neighbours = graph.neighbours.map((adjacent, vertex) =>
    vertex === failed ? [] : adjacent.filter((neighbour) => neighbour !== failed),
  );
  const rest = new Set(largestComponent({ order: graph.order, neighbours }).vertices);
  return names.filter((_, vertex) => vertex !== failed && hops[vertex] >= 0 && !rest.has(vertex));
}

/**
 * Selects relays greedily, outward from the gateways, by most newly covered nodes: S. Guha, S. Khuller, "Approximation algorithms for
 * connected dominating sets", Algorithmica 20, 1998. The set is seldom much larger than the minimum.
 * Mains power breaks ties.
 * @returns the relays in order of selection, and the number of connected nodes other than gateways
 */
function selectRelays({ graph, gateways, isLeaf, isOnMains }: NamedTopology) {
  const isReached = new Uint8Array(graph.order);
  const candidates = new Set<number>();
  const relays: number[] = [];
  const reach = (from: number): void => {
    candidates.delete(from);
    for (const vertex of graph.neighbours[from]) {
      if (isReached[vertex] === 1) continue;
      isReached[vertex] = 1;
      if (!isLeaf(vertex)) candidates.add(vertex);
    }
  };
  const newlyCovered = (vertex: number): number =>
    graph.neighbours[vertex].filter((other) => isReached[other] === 0).length;
  for (const gateway of gateways) isReached[gateway] = 1;
  gateways.forEach(reach);
  for (;;) {
    let best = -1;
    let bestGain = 0;
    for (const vertex of candidates) {
      const gain = newlyCovered(vertex);
      if (gain === 0) candidates.delete(vertex);
      else if (gain > bestGain || (gain === bestGain && isOnMains(vertex) && !isOnMains(best)))
        [best, bestGain] = [vertex, gain];
    }
    if (bestGain === 0) break;
    relays.push(best);
    reach(best);
  }
  return { relays, reached: sumOf(isReached) - gateways.length };
}
