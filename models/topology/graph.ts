/** Graph construction and algorithms: hop distances, connectivity and centre. */
import { type Graph, TopologyError } from "./topology.ts";

/** Limits on vertices and edge visits for the exact centre; larger graphs get a bounded number of BFS sweeps. */
const EXACT_ORDER = 2000;
const EXACT_VISITS = 200_000_000;
/** Maximum number of sweeps to find the centre of a large graph. */
const CENTRE_SWEEPS = 32;

/** Returns the hop count from `source` to every vertex; −1 if unreachable. */
export function hopDistances(graph: Graph, source: number): Int32Array {
  const distances = new Int32Array(graph.order);
  breadthFirstSearch(graph, source, distances, new Int32Array(graph.order));
  return distances;
}

/** Returns the lowest vertex unreachable from vertex 0, or `undefined` if the graph is connected. */
export function unreachableVertex(graph: Graph): number | undefined {
  if (graph.order === 0) return undefined;
  const vertex = hopDistances(graph, 0).indexOf(-1);
  return vertex < 0 ? undefined : vertex;
}

/** Like {@link unreachableVertex}, but returns the node's name. */
export function unreachableName(graph: Graph, names: readonly string[]): string | undefined {
  const vertex = unreachableVertex(graph);
  return vertex === undefined ? undefined : names[vertex];
}

/** A connected component, with each vertex's index in the full graph. */
export interface GraphComponent {
  readonly graph: Graph;
  readonly vertices: readonly number[];
}

/** Returns the largest connected component; on ties, the one with the lowest vertex. */
export function largestComponent(graph: Graph): GraphComponent {
  const isSeen = new Uint8Array(graph.order);
  let vertices: readonly number[] = [];
  for (let source = 0; source < graph.order; source++) {
    if (isSeen[source] === 1) continue;
    const reached: number[] = [];
    hopDistances(graph, source).forEach((hops, vertex) => {
      if (hops < 0) return;
      isSeen[vertex] = 1;
      reached.push(vertex);
    });
    if (reached.length > vertices.length) vertices = reached;
  }
  const indices = new Map(vertices.map((vertex, index) => [vertex, index]));
  const neighbours = vertices.map((vertex) => graph.neighbours[vertex].map((other) => indices.get(other)!));
  return { graph: { order: vertices.length, neighbours }, vertices };
}

/** The number of edges. */
export function edgeCount(graph: Graph): number {
  let ends = 0;
  for (const list of graph.neighbours) ends += list.length;
  return ends / 2;
}

/**
 * Returns the vertex of minimum eccentricity (the lowest on ties), or 0 if the graph is disconnected.
 * Above {@link EXACT_ORDER} vertices, the search starts with a double sweep. Each sweep gives a lower bound on all eccentricities, and the
 * vertex with the lowest bound is tried next. A candidate that meets its bound is optimal; after {@link CENTRE_SWEEPS} sweeps, the best so
 * far is returned without proof.
 */
export function centre(graph: Graph): number {
  if (graph.order === 0) throw new RangeError("an empty graph has no centre");
  const isSmall = graph.order <= EXACT_ORDER && graph.order * 2 * edgeCount(graph) <= EXACT_VISITS;
  return isSmall ? exactCentre(graph) : boundedCentre(graph);
}

function exactCentre(graph: Graph): number {
  const distances = new Int32Array(graph.order);
  const queue = new Int32Array(graph.order);
  let best = 0;
  let minHops = Number.POSITIVE_INFINITY;
  for (let vertex = 0; vertex < graph.order; vertex++) {
    const { hops } = breadthFirstSearch(graph, vertex, distances, queue);
    if (hops === Number.POSITIVE_INFINITY) return 0;
    if (hops < minHops) [best, minHops] = [vertex, hops];
  }
  return best;
}

function boundedCentre(graph: Graph): number {
  const distances = new Int32Array(graph.order);
  const queue = new Int32Array(graph.order);
  const bounds = new Int32Array(graph.order);
  let candidate = breadthFirstSearch(graph, 0, distances, queue).vertex;
  let best = 0;
  let minHops = Number.POSITIVE_INFINITY;
  for (let sweeps = 0; sweeps < CENTRE_SWEEPS; sweeps++) {
    const { vertex: farthest, hops } = breadthFirstSearch(graph, candidate, distances, queue);
    if (hops === Number.POSITIVE_INFINITY) return 0;
    if (hops < minHops || (hops === minHops && candidate < best)) [best, minHops] = [candidate, hops];
    if (sweeps > 0 && hops === bounds[candidate]) return candidate;
    raiseBounds(bounds, distances);
    // A sweep from the far end raises the bounds of the vertices beyond the candidate.
    breadthFirstSearch(graph, farthest, distances, queue);
    raiseBounds(bounds, distances);
    candidate = argMin(bounds);
  }
  return best;
}

function raiseBounds(bounds: Int32Array, distances: Int32Array): void {
  for (let vertex = 0; vertex < bounds.length; vertex++) {
    if (distances[vertex] > bounds[vertex]) bounds[vertex] = distances[vertex];
  }
}

function argMin(bounds: Int32Array): number {
  let best = 0;
  for (let vertex = 1; vertex < bounds.length; vertex++) if (bounds[vertex] < bounds[best]) best = vertex;
  return best;
}

/** Fills `distances` and returns the lowest of the farthest vertices; `hops` is `Infinity` if any is unreachable. */
function breadthFirstSearch(
  graph: Graph,
  source: number,
  distances: Int32Array,
  queue: Int32Array,
): { readonly vertex: number; readonly hops: number } {
  distances.fill(-1);
  distances[source] = 0;
  queue[0] = source;
  let reached = 1;
  for (let next = 0; next < reached; next++) {
    const vertex = queue[next];
    for (const neighbour of graph.neighbours[vertex]) {
      if (distances[neighbour] >= 0) continue;
      distances[neighbour] = distances[vertex] + 1;
      queue[reached++] = neighbour;
    }
  }
  const hops = distances[queue[reached - 1]];
  if (reached < graph.order) return { vertex: distances.indexOf(-1), hops: Number.POSITIVE_INFINITY };
  return { vertex: distances.indexOf(hops), hops };
}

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
    `this gives about ${Math.round(edges)} edges, above the limit of ${MAXIMUM_EDGES} per network`,
    path,
    "use fewer neighbours per node, or fewer nodes",
  );
}
