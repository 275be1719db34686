/**
 * Minimum-ETX routing tree towards the gateways, computed once from the known loss rates, without traffic.
 * Source: D. De Couto, D. Aguayo, J. Bicket, R. Morris, "A high-throughput path metric for multi-hop wireless routing", MobiCom 2003.
 */
import type { Graph } from "../../models/topology/topology.ts";

/** Probability in [0, 1] that a frame from `from` to its neighbour `to` is lost. */
export interface LinkLoss {
  (from: number, to: number): number;
  /** Whether the losses are means over fades. */
  readonly isFaded?: boolean;
  /** 1 for each node whose MAC mode depends on a parent, so that no path leads through it. Omitted if there is none. */
  readonly isPolling?: Uint8Array;
  /** Mean received power, in any unit, which ranks links of equal loss. Omitted for links without a signal. */
  readonly strength?: ((from: number, to: number) => number) | undefined;
}

/** Links within this ETX of a leaf's best link count as equally good. Own choice: a smaller gain does not repay another hop. */
const LEAF_ETX_MARGIN = 0.05;

/** Costs within this share of each other are equal. Own choice: far above rounding, and far below any loss that matters. */
const ROUNDING_SHARE = 1e-12;

/** Parent of roots and unreachable vertices. */
export const NO_PARENT = -1;

/**
 * Computes each vertex's next hop towards its nearest root by Dijkstra's algorithm, in O(E log V). The link cost is ETX = 1/((1 − pf)(1 −
 * pr)), covering frame and ACK. Ties go to fewer hops, then to the stronger signal, then to the lower parent index. Links with total loss
 * in either direction are not used. With fading, many links are marginal, so a leaf takes the cheapest path among its best links: it pays
 * only for its own hop, and Thread's children also rank parents by link quality first (OpenThread, mle.cpp, Mle::IsBetterParent).
 * @param isLeaf 1 for each vertex that never forwards
 * @returns each vertex's parent, or {@link NO_PARENT}
 * @throws RangeError if a loss is not a probability or a root is not a vertex
 */
export function etxTree(
  graph: Graph,
  roots: readonly number[],
  linkLoss: LinkLoss,
  isLeaf?: ArrayLike<number>,
): Int32Array {
  const paths = new ShortestPaths(graph.order, linkLoss.strength);
  for (const root of roots) {
    if (!(root >= 0 && root < graph.order)) throw new RangeError(`root ${root} is not in the graph`);
    paths.relax(root, 0, 0, NO_PARENT);
  }
  for (let from = paths.settle(); from !== undefined; from = paths.settle()) {
    if (isLeaf?.[from] === 1 || linkLoss.isPolling?.[from] === 1) continue;
    for (const vertex of graph.neighbours[from]) {
      if (paths.isSettled(vertex)) continue;
      const cost = paths.cost[from] + expectedTransmissions(vertex, from, linkLoss);
      if (cost < Number.POSITIVE_INFINITY) paths.relax(vertex, cost, paths.hops[from] + 1, from);
    }
  }
  if (linkLoss.isFaded && isLeaf !== undefined) attachLeaves(graph, linkLoss, isLeaf, paths);
  return paths.parent;
}

/** Moves each leaf with a marginal link to a parent with a good one. No other path changes, since leaves do not forward. */
function attachLeaves(graph: Graph, linkLoss: LinkLoss, isLeaf: ArrayLike<number>, { cost, parent }: ShortestPaths) {
  for (let leaf = 0; leaf < graph.order; leaf++) {
    if (isLeaf[leaf] !== 1 || parent[leaf] === NO_PARENT) continue;
    const offers = graph.neighbours[leaf]
      .filter(
        (relay) => isLeaf[relay] !== 1 && linkLoss.isPolling?.[relay] !== 1 && cost[relay] < Number.POSITIVE_INFINITY,
      )
      .map((relay) => ({ relay, etx: expectedTransmissions(leaf, relay, linkLoss) }));
    const limit = offers.reduce((least, { etx }) => Math.min(least, etx), Number.POSITIVE_INFINITY) + LEAF_ETX_MARGIN;
    if (expectedTransmissions(leaf, parent[leaf], linkLoss) <= limit) continue;
    const good = offers.filter(({ etx }) => etx <= limit);
    parent[leaf] = good.reduce((a, b) => (cost[b.relay] + b.etx < cost[a.relay] + a.etx ? b : a)).relay;
  }
}

/**
 * Returns the ETX of one link.
 * @throws RangeError if either loss is outside [0, 1]
 */
export function expectedTransmissions(from: number, to: number, linkLoss: LinkLoss): number {
  const forward = linkLoss(from, to);
  const reverse = linkLoss(to, from);
  if (!(forward >= 0 && forward <= 1 && reverse >= 0 && reverse <= 1)) {
    throw new RangeError(`the losses ${forward} and ${reverse} between ${from} and ${to} are not probabilities`);
  }
  return 1 / ((1 - forward) * (1 - reverse));
}

/** Sums of the same links in another order differ by rounding, which must not decide a tie. */
function compareCosts(cost: number, other: number): number {
  return Math.abs(cost - other) < ROUNDING_SHARE * cost ? 0 : cost - other;
}

/** The best known path to each vertex, with a binary heap of the unsettled vertices. */
class ShortestPaths {
  readonly cost: Float64Array;
  readonly hops: Int32Array;
  readonly parent: Int32Array;
  /** Vertices, least (cost, hops, index) first. */
  readonly #heap: Int32Array;
  /** −1 before a vertex is offered, −2 once it is settled. */
  readonly #heapIndex: Int32Array;
  readonly #strength: NonNullable<LinkLoss["strength"]>;
  #size = 0;

  constructor(order: number, strength: LinkLoss["strength"] = () => 0) {
    this.#strength = strength;
    this.cost = new Float64Array(order).fill(Number.POSITIVE_INFINITY);
    this.hops = new Int32Array(order);
    this.parent = new Int32Array(order).fill(NO_PARENT);
    this.#heap = new Int32Array(order);
    this.#heapIndex = new Int32Array(order).fill(-1);
  }

  isSettled(vertex: number): boolean {
    return this.#heapIndex[vertex] === -2;
  }

  /** Relaxes the path to an unsettled vertex. */
  relax(vertex: number, cost: number, hops: number, parent: number): void {
    const difference =
      compareCosts(cost, this.cost[vertex]) ||
      hops - this.hops[vertex] ||
      this.#strength(vertex, this.parent[vertex]) - this.#strength(vertex, parent) ||
      parent - this.parent[vertex];
    if (difference >= 0) return;
    this.cost[vertex] = cost;
    this.hops[vertex] = hops;
    this.parent[vertex] = parent;
    this.#siftUp(this.#heapIndex[vertex] >= 0 ? this.#heapIndex[vertex] : this.#size++, vertex);
  }

  /** Removes and settles the vertex with the best path; `undefined` if none is left. */
  settle(): number | undefined {
    if (this.#size === 0) return undefined;
    const best = this.#heap[0];
    this.#heapIndex[best] = -2;
    this.#size--;
    if (this.#size > 0) this.#siftDown(this.#heap[this.#size]);
    return best;
  }

  #isBefore(a: number, b: number): boolean {
    return (this.cost[a] - this.cost[b] || this.hops[a] - this.hops[b] || a - b) < 0;
  }

  #put(vertex: number, index: number): void {
    this.#heap[index] = vertex;
    this.#heapIndex[vertex] = index;
  }

  #siftUp(index: number, vertex: number): void {
    let at = index;
    while (at > 0) {
      const parentIndex = (at - 1) >> 1;
      if (!this.#isBefore(vertex, this.#heap[parentIndex])) break;
      this.#put(this.#heap[parentIndex], at);
      at = parentIndex;
    }
    this.#put(vertex, at);
  }

  #siftDown(vertex: number): void {
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      if (child >= this.#size) break;
      if (child + 1 < this.#size && this.#isBefore(this.#heap[child + 1], this.#heap[child])) child++;
      if (!this.#isBefore(this.#heap[child], vertex)) break;
      this.#put(this.#heap[child], at);
      at = child;
    }
    this.#put(vertex, at);
  }
}
