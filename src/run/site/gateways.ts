/** Default gateway names: "gateway", or "gateway-1", "gateway-2" … */
import { centre, hopDistances } from "../../../models/topology/graph.ts";
import type { Graph } from "../../../models/topology/topology.ts";
import { SetupError } from "../base/setup-error.ts";

export function defaultGatewayNames(gateways: number): readonly string[] {
  return Array.from({ length: gateways }, (_, i) => (gateways === 1 ? "gateway" : `gateway-${i + 1}`));
}

/**
 * The default gateway names.
 * @throws SetupError if a node has one of them
 */
export function checkedGatewayNames(gateways: number, names: readonly string[]): readonly string[] {
  const gatewayNames = defaultGatewayNames(gateways);
  const taken = new Set(gatewayNames);
  const clash = names.find((name) => taken.has(name));
  if (clash === undefined) return gatewayNames;
  throw new SetupError(["nodes"], `a node named ${clash}`, "names not used by a gateway", "rename the nodes");
}

/** Places the first gateway as `first` specifies, and each further one as far as possible from the others (greedy k-centre). */
export function placeGateways(graph: Graph, gateways: number, first: "centre" | "first"): Set<number> {
  const vertices = new Set<number>();
  if (gateways === 0) return vertices;
  let next = first === "first" ? 0 : centre(graph);
  const nearest = new Int32Array(graph.order).fill(0x7fffffff);
  for (;;) {
    vertices.add(next);
    if (vertices.size === gateways) return vertices;
    const hops = hopDistances(graph, next);
    let farthest = -1;
    for (let vertex = 0; vertex < graph.order; vertex++) {
      if (hops[vertex] >= 0) nearest[vertex] = Math.min(nearest[vertex], hops[vertex]);
      if (!vertices.has(vertex) && (farthest < 0 || nearest[vertex] > nearest[farthest])) farthest = vertex;
    }
    next = farthest;
  }
}
