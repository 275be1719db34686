/**
 * Random regular graph.
 * Stubs are paired at random, rejecting self-loops and duplicate edges, with a restart if no valid pair is left (A. Steger, N. Wormald,
 * "Generating random regular graphs quickly", Combinatorics, Probability and Computing 8, 1999). Pairing in shuffled rounds biases small
 * graphs, so double-edge swaps follow: a Markov chain that converges to the uniform distribution (R. Milo et al., "On the uniform
 * generation of random graphs with prescribed degree sequences", arXiv:cond-mat/0312028). Above half the maximum degree, the complement is
 * generated.
 */
import { defineModel, describe } from "../base/parameters.ts";
import { checkEdgeCount, EdgeCollection } from "./graph.ts";
import { type Graph, type TopologyContext, TopologyError } from "./topology.ts";

/** Maximum number of restarts; dense graphs need about five. */
const ATTEMPTS = 200;
/** Pairing rounds before a restart; up to about thirty are needed. */
const ROUNDS = 100;
/** Swap attempts per edge, enough for the chain to mix. */
const SWAPS_PER_LINK = 10;

/** The catalogue entry `random-regular`. */
export const randomRegular = defineModel({
  summary: "Random regular graph: every node has the same degree.",
  source: "A. Steger, N. Wormald, Generating random regular graphs quickly, 1999",
  parameters: describe({
    degree: {
      example: 4,
      type: "integer",
      minimum: 1,
      doc: "Node degree (d).",
    },
  }),
  build({ degree }, { order, random }: TopologyContext): Graph {
    checkDegree(order, degree);
    const complementDegree = order - 1 - degree;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const links = pairStubs(order, Math.min(degree, complementDegree), random);
      if (links === undefined) continue;
      swapEnds(links, random);
      return degree <= complementDegree ? links.edges.toGraph() : complement(links.edges);
    }
    throw new TopologyError(
      `no network of ${order} nodes with ${degree} links each was found in ${ATTEMPTS} attempts`,
      ["degree"],
      "use a different seed or degree",
    );
  },
});

/** The edges, and each of them once as `ends[2i]` – `ends[2i + 1]`. */
interface Links {
  readonly edges: EdgeCollection;
  readonly ends: Int32Array;
}

/** Pairs all stubs, or returns `undefined` if the remaining ones cannot be paired. */
function pairStubs(order: number, degree: number, random: () => number): Links | undefined {
  const edges = new EdgeCollection(order);
  const ends = new Int32Array(order * degree);
  for (let i = 0; i < ends.length; i++) ends[i] = i % order;
  // Free stubs come first in `ends`, paired ones after them.
  let free = ends.length;
  for (let round = 0; free > 0; round++) {
    if (round === ROUNDS) return undefined;
    shuffle(ends, free, random);
    for (let i = free - 2; i >= 0; i -= 2) {
      if (!edges.add(ends[i], ends[i + 1])) continue;
      free -= 2;
      swapEntries(ends, i, free);
      swapEntries(ends, i + 1, free + 1);
    }
    if (free > 0 && !hasSuitablePair(edges, ends.subarray(0, free))) return undefined;
  }
  return { edges, ends };
}

/** Replaces edges a – b, c – d by a – d, c – b, unless that creates a self-loop or duplicate. */
function swapEnds({ edges, ends }: Links, random: () => number): void {
  const count = ends.length / 2;
  for (let swap = 0; swap < SWAPS_PER_LINK * count; swap++) {
    const first = 2 * Math.floor(random() * count);
    const second = Math.floor(random() * ends.length);
    const a = ends[first];
    const b = ends[first + 1];
    const c = ends[second ^ 1];
    const d = ends[second];
    if (a === d || b === c || edges.has(a, d) || edges.has(c, b)) continue;
    edges.remove(a, b);
    edges.remove(c, d);
    edges.addNew(a, d);
    edges.addNew(c, b);
    swapEntries(ends, first + 1, second);
  }
}

function hasSuitablePair(edges: EdgeCollection, ends: Int32Array): boolean {
  const vertices = [...new Set(ends)];
  for (const [i, a] of vertices.entries()) {
    for (let j = 0; j < i; j++) if (!edges.has(a, vertices[j])) return true;
  }
  return false;
}

/** Fisher–Yates over the first `count` entries. */
function shuffle(list: Int32Array, count: number, random: () => number): void {
  for (let i = count - 1; i > 0; i--) {
    swapEntries(list, i, Math.floor(random() * (i + 1)));
  }
}

function swapEntries(list: Int32Array, i: number, j: number): void {
  const saved = list[i];
  list[i] = list[j];
  list[j] = saved;
}

function complement(edges: EdgeCollection): Graph {
  const others = new EdgeCollection(edges.order);
  for (let b = 1; b < edges.order; b++) {
    for (let a = 0; a < b; a++) if (!edges.has(a, b)) others.addNew(a, b);
  }
  return others.toGraph();
}

function checkDegree(order: number, degree: number): void {
  if (degree >= order) {
    throw new TopologyError(
      `a node cannot have ${degree} links among ${order} nodes (gateways included)`,
      ["degree"],
      `use a degree below ${order}, or more nodes`,
    );
  }
  if ((order * degree) % 2 !== 0) {
    throw new TopologyError(
      `${order} nodes (gateways included) with ${degree} links each give an odd degree sum`,
      ["degree"],
      `use an even degree, or ${order + 1} nodes`,
    );
  }
  checkEdgeCount((order * degree) / 2, ["degree"]);
}
