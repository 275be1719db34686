/** Finds the nodes that lose all routes to the gateways when another node fails. */
import type { Graph } from "../../../models/topology/topology.ts";

export interface Ways {
  readonly graph: Graph;
  readonly gateways: readonly number[];
  /** Whether a vertex never forwards. */
  readonly isLeaf: (vertex: number) => boolean;
}

export interface Dependence {
  /** Whether each vertex reaches a gateway. */
  readonly isReached: readonly boolean[];
  /** For each vertex, the vertices that reach no gateway without it, ascending. */
  readonly cutOff: readonly (readonly number[])[];
}

const NOWHERE = -1;

/**
 * Computes dominators from the gateways: K. Cooper, T. Harvey, K. Kennedy, "A simple, fast dominance algorithm", Rice University, 2001,
 * here in breadth-first order.
 */
export function dependenceIn(ways: Ways): Dependence {
  const { graph } = ways;
  const { order, place } = searched(ways);
  // A virtual root above all gateways: a node that reaches several depends on none of them.
  const source = graph.order;
  const above = new Int32Array(graph.order + 1).fill(NOWHERE);
  above[source] = source;
  const common = (one: number, other: number): number => {
    let [a, b] = [one, other];
    while (a !== b) {
      if (place[a]! > place[b]!) a = above[a]!;
      else b = above[b]!;
    }
    return a;
  };
  const isGateway = new Set(ways.gateways);
  const aboveOf = (vertex: number): number => {
    if (isGateway.has(vertex)) return source;
    const before = graph.neighbours[vertex]!.filter((other) => above[other] !== NOWHERE && passes(ways, other));
    return before.reduce((found, other) => (found === NOWHERE ? other : common(found, other)), NOWHERE);
  };
  for (let isSettled = false; !isSettled; ) {
    isSettled = true;
    for (const vertex of order) {
      const found = aboveOf(vertex);
      if (found === above[vertex]) continue;
      above[vertex] = found;
      isSettled = false;
    }
  }
  const cutOff = Array.from({ length: graph.order }, (): number[] => []);
  for (let vertex = 0; vertex < graph.order; vertex++) {
    if (above[vertex] === NOWHERE) continue;
    for (let at = above[vertex]!; at !== source; at = above[at]!) cutOff[at]!.push(vertex);
  }
  return { isReached: Array.from(above.subarray(0, graph.order), (one) => one !== NOWHERE), cutOff };
}

function passes({ gateways, isLeaf }: Ways, vertex: number): boolean {
  return !isLeaf(vertex) || gateways.includes(vertex);
}

/** Reachable vertices in breadth-first order, and each vertex's index in it. */
function searched(ways: Ways): { readonly order: readonly number[]; readonly place: Int32Array } {
  const { graph, gateways } = ways;
  const place = new Int32Array(graph.order + 1).fill(NOWHERE);
  const order = [...gateways];
  for (const [i, gateway] of gateways.entries()) place[gateway] = i;
  for (let next = 0; next < order.length; next++) {
    const vertex = order[next]!;
    if (!passes(ways, vertex)) continue;
    for (const other of graph.neighbours[vertex]!) {
      if (place[other] !== NOWHERE) continue;
      place[other] = order.length;
      order.push(other);
    }
  }
  return { order, place };
}
