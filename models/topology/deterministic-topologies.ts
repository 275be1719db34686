/** Deterministic topologies: line, ring, grid and complete graph. */

import { formatCountOf } from "../base/number-format.ts";
import { defineModel, describe, flag } from "../base/parameters.ts";
import { checkEdgeCount, EdgeCollection } from "./graph.ts";
import { type Graph, type TopologyContext, TopologyError } from "./topology.ts";

/** The path on `order` vertices: edges i – i+1. */
export function linkInLine(order: number): EdgeCollection {
  const edges = new EdgeCollection(order);
  for (let vertex = 1; vertex < order; vertex++) edges.addNew(vertex - 1, vertex);
  return edges;
}

/** The catalogue entry `line`. */
export const line = defineModel({
  summary: "Nodes in a row, each linked with the next.",
  source: "own definition (the path graph)",
  parameters: describe({}),
  build: (_settings: Record<never, never>, context: TopologyContext): Graph => linkInLine(context.order).toGraph(),
});

/** The complete graph, as for machines on one switch. */
export const complete = defineModel({
  summary: "Each node linked with every other, as machines are on one switch.",
  source: "own definition (the complete graph)",
  parameters: describe({}),
  build(_settings: Record<never, never>, { order }: TopologyContext): Graph {
    checkEdgeCount((order * (order - 1)) / 2, []);
    const edges = new EdgeCollection(order);
    for (let vertex = 0; vertex < order; vertex++)
      for (let other = 0; other < vertex; other++) edges.addNew(vertex, other);
    return edges.toGraph();
  },
});

/** Wrapping two rows or columns would link the same pair twice. */
const MIN_TORUS_SIDE = 3;

/** A square lattice with up to four neighbours per node, or a torus. */
export const grid = defineModel({
  summary: "Nodes in rows and columns, each linked with those left, right, above and below.",
  source: "own definition (the square lattice, or with `wrap` the torus)",
  parameters: describe({
    columns: {
      type: "integer",
      minimum: 1,
      optional: true,
      doc: "Nodes per row. Default: a nearly square grid. The last row may be shorter.",
    },
    wrap: flag({
      default: false,
      doc: "Whether the last column is linked with the first, and the last row with the first.",
      source: "own definition",
    }),
  }),
  build({ columns: columnSetting, wrap }, { order }: TopologyContext): Graph {
    const columns = columnSetting ?? squareColumns(order);
    if (wrap) checkTorus(order, columnSetting);
    checkColumns(order, columns);
    const edges = new EdgeCollection(order);
    for (let vertex = 0; vertex < order; vertex++) {
      const isRowEnd = vertex % columns === columns - 1;
      if (!isRowEnd && vertex + 1 < order) edges.addNew(vertex, vertex + 1);
      if (vertex + columns < order) edges.addNew(vertex, vertex + columns);
      if (wrap && isRowEnd) edges.addNew(vertex, vertex - columns + 1);
      if (wrap && vertex + columns >= order) edges.addNew(vertex, vertex % columns);
    }
    return edges.toGraph();
  },
});

const squareColumns = (order: number): number => Math.ceil(Math.sqrt(order));

function checkColumns(order: number, columns: number): void {
  if (columns > order) {
    throw new TopologyError(
      `${order} nodes (gateways included) do not fill a row of ${columns}`,
      ["columns"],
      `use at most ${order} columns, or more nodes`,
    );
  }
}

function checkTorus(order: number, columnSetting: number | undefined): void {
  const columns = columnSetting ?? squareColumns(order);
  if (isTorus(order, columns)) return;
  const cause =
    order % columns === 0
      ? `a grid that wraps needs at least ${MIN_TORUS_SIDE} rows and columns, not ${order / columns} × ${columns}`
      : `a wrapped grid needs full rows, but ${order} nodes (gateways included) is not a multiple of ${columns} columns`;
  throw new TopologyError(cause, ["columns"], `${torusRemedy(order, columnSetting)}, or set wrap: false`);
}

function isTorus(order: number, columns: number): boolean {
  return order % columns === 0 && Math.min(columns, order / columns) >= MIN_TORUS_SIDE;
}

/** The change that gives the next larger torus. It counts the nodes to add, since a scenario's count leaves out gateways. */
function torusRemedy(order: number, columnSetting: number | undefined): string {
  const columns = columnSetting && Math.max(columnSetting, MIN_TORUS_SIDE);
  // Without a setting, added nodes may widen the grid.
  let size = columns === undefined ? order : Math.max(order, columns * MIN_TORUS_SIDE);
  while (!isTorus(size, columns ?? squareColumns(size))) size++;
  const added = size - order;
  const changes = [
    columns !== columnSetting && `set columns: ${columns}`,
    added > 0 && `add ${formatCountOf(added, "node")}`,
  ];
  return changes.filter(Boolean).join(" and ");
}

const SMALLEST_RING = 3;

/** The cycle graph. */
export const ring = defineModel({
  summary: "Nodes in a circle, each linked with the next.",
  source: "own definition (the cycle graph)",
  parameters: describe({}),
  build(_settings: Record<never, never>, { order }: TopologyContext): Graph {
    if (order < SMALLEST_RING) {
      throw new TopologyError(
        `${order} nodes cannot form a ring`,
        [],
        `use at least ${SMALLEST_RING} nodes, gateways included, or the topology "line"`,
      );
    }
    const edges = linkInLine(order);
    edges.addNew(order - 1, 0);
    return edges.toGraph();
  },
});
