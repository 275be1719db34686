/** Builds graphs from edges, for the topology models. */
import { type Graph, TopologyError } from "./topology.ts";

/** Memory limit: the adjacency lists alone would take about 200 MB. */
export const MAXIMUM_EDGES = 10_000_000;

/** Builder of undirected graphs. An edge lookup is linear in the smaller degree of its endpoints. */
export class EdgeCollection {
  readonly order: number;
  readonly #neighbours: number[][];

  constructor(order: number) {
    this.order = order;
    this.#neighbours = Array.from({ length: order }, () => []);
  }

  degree(vertex: number): number {
    return this.#neighbours[vertex].length;
  }

  has(a: number, b: number): boolean {
    const [small, other] = this.degree(a) <= this.degree(b) ? [a, b] : [b, a];
    return this.#neighbours[small].includes(other);
  }

  /** Adds an edge without checking for duplicates or self-loops. */
  addNew(a: number, b: number): void {
    this.#neighbours[a].push(b);
    this.#neighbours[b].push(a);
  }

  /** Adds an edge unless it is a self-loop or duplicate; returns whether it was added. */
  add(a: number, b: number): boolean {
    if (a === b || this.has(a, b)) return false;
    this.addNew(a, b);
    return true;
  }

  /** Removes an existing edge. */
  remove(a: number, b: number): void {
    swapRemove(this.#neighbours[a], b);
    swapRemove(this.#neighbours[b], a);
  }

  /** Returns the graph with sorted adjacency lists. */
  toGraph(): Graph {
    // Copying drops the arrays' spare capacity.
    return { order: this.order, neighbours: this.#neighbours.map((list) => [...list].sort((a, b) => a - b)) };
  }
}

function swapRemove(list: number[], vertex: number): void {
  list[list.indexOf(vertex)] = list[list.length - 1];
  list.pop();
}

/**
 * Rejects a graph that would not fit in memory, before it is built.
 * @throws TopologyError at the setting `path`
 */
export function checkEdgeCount(edges: number, path: readonly string[]): void {
  if (edges <= MAXIMUM_EDGES) return;
  throw new TopologyError(
    `this makes about ${Math.round(edges)} edges, more than the ${MAXIMUM_EDGES} that a network may have`,
    path,
    "ask for fewer neighbours a node, or for fewer nodes",
  );
}
