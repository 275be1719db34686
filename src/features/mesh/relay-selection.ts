/** A small set of relays that connects all reachable nodes to a gateway. */
import type { MeshTopology } from "./dominators.ts";

export interface RelayChoice {
  /** In order of selection; empty if all nodes reach a gateway directly. */
  readonly relays: readonly number[];
  /** Number of connected nodes, excluding gateways. */
  readonly reached: number;
}

/**
 * Selects relays greedily, outward from the gateways, by most newly covered nodes: S. Guha, S. Khuller, "Approximation algorithms for
 * connected dominating sets", Algorithmica 20, 1998. The set is seldom much larger than the minimum.
 * @param isPreferred breaks ties
 */
export function selectRelays(
  { graph, gateways, isLeaf }: MeshTopology,
  isPreferred: (vertex: number) => boolean,
): RelayChoice {
  const isReached = new Uint8Array(graph.order);
  const candidates = new Set<number>();
  const relays: number[] = [];
  const reach = (from: number): void => {
    candidates.delete(from);
    for (const vertex of graph.neighbours[from]!) {
      if (isReached[vertex] === 1) continue;
      isReached[vertex] = 1;
      if (!isLeaf(vertex)) candidates.add(vertex);
    }
  };
  const newlyCovered = (vertex: number): number =>
    graph.neighbours[vertex]!.filter((other) => isReached[other] === 0).length;
  for (const gateway of gateways) isReached[gateway] = 1;
  gateways.forEach(reach);
  for (;;) {
    let best: { readonly vertex: number; readonly gain: number } | undefined;
    for (const vertex of candidates) {
      const gain = newlyCovered(vertex);
      if (gain === 0) candidates.delete(vertex);
      else if (best === undefined || gain > best.gain || (gain === best.gain && isBetter(vertex, best.vertex)))
        best = { vertex, gain };
    }
    if (best === undefined) break;
    relays.push(best.vertex);
    reach(best.vertex);
  }
  return { relays, reached: isReached.reduce((sum, is) => sum + is, 0) - gateways.length };

  function isBetter(vertex: number, other: number): boolean {
    return Number(isPreferred(vertex)) - Number(isPreferred(other)) > 0;
  }
}
