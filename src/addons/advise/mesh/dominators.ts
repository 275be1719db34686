/** Finds the nodes that lose all routes to the gateways when another node fails. */
import type { Graph } from "../../../../models/topology/topology.ts";

export interface MeshTopology {
  readonly graph: Graph;
  readonly gateways: readonly number[];
  /** Whether a vertex never forwards. */
  readonly isLeaf: (vertex: number) => boolean;
}

const NONE = -1;

/**
 * Computes dominators from the gateways: K. Cooper, T. Harvey, K. Kennedy, "A simple, fast dominance algorithm", Rice University, 2001,
 * here in breadth-first order.
 * @returns for each vertex, whether it reaches a gateway, and the vertices that reach none without it, ascending
 */
export function computeRelayDependence(topology: MeshTopology) {
  const { graph } = topology;
  const { order, bfsIndex } = breadthFirstOrder(topology);
  // A virtual root above all gateways: a node that reaches several depends on none of them.
  const root = graph.order;
  const dominator = new Int32Array(graph.order + 1).fill(NONE);
  dominator[root] = root;
  const intersect = (a: number, b: number): number => {
    while (a !== b) {
      if (bfsIndex[a] > bfsIndex[b]) a = dominator[a];
      else b = dominator[b];
    }
    return a;
  };
  const isGateway = new Set(topology.gateways);
  const findDominator = (vertex: number): number => {
    if (isGateway.has(vertex)) return root;
    const predecessors = graph.neighbours[vertex].filter(
      (neighbour) => dominator[neighbour] !== NONE && forwards(topology, neighbour),
    );
    return predecessors.reduce((idom, other) => (idom === NONE ? other : intersect(idom, other)), NONE);
  };
  for (let hasConverged = false; !hasConverged;) {
    hasConverged = true;
    for (const vertex of order) {
      const found = findDominator(vertex);
      if (found === dominator[vertex]) continue;
      dominator[vertex] = found;
      hasConverged = false;
    }
  }
  const cutOff = Array.from({ length: graph.order }, (): number[] => []);
  for (let vertex = 0; vertex < graph.order; vertex++) {
    if (dominator[vertex] === NONE) continue;
    for (let at = dominator[vertex]; at !== root; at = dominator[at]) cutOff[at].push(vertex);
  }
  return { isReached: Array.from(dominator.subarray(0, graph.order), (parent) => parent !== NONE), cutOff };
}

function forwards({ gateways, isLeaf }: MeshTopology, vertex: number): boolean {
  return !isLeaf(vertex) || gateways.includes(vertex);
}

/** Reachable vertices in breadth-first order, and each vertex's index in it. */
function breadthFirstOrder(topology: MeshTopology) {
  const { graph, gateways } = topology;
  const bfsIndex = new Int32Array(graph.order + 1).fill(NONE);
  const order = [...gateways];
  for (const [i, gateway] of gateways.entries()) bfsIndex[gateway] = i;
  for (let next = 0; next < order.length; next++) {
    const vertex = order[next];
    if (!forwards(topology, vertex)) continue;
    for (const other of graph.neighbours[vertex]) {
      if (bfsIndex[other] !== NONE) continue;
      bfsIndex[other] = order.length;
      order.push(other);
    }
  }
  return { order, bfsIndex };
}
