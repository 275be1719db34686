/** User-defined topologies and placements. */
import type { Parameters, Values } from "../base/parameters.ts";
import { centredGateways, type Placement, type PlacementContext, type Position } from "../placement/placement.ts";
import { EdgeCollection } from "../topology/graph.ts";
import type { Graph, TopologyContext } from "../topology/topology.ts";
import * as is from "./validation.ts";

/** The nodes to link or place. */
export interface Site {
  readonly count: number;
  readonly names: readonly string[];
  /** Seeded, uniform in [0, 1). */
  random(): number;
}

export interface TopologyDefinition<G extends Parameters> extends is.WithSettings<G> {
  /** Returns pairs of indices into `names`, where gateways come last. Links are bidirectional; duplicates are ignored. */
  links(site: Site, settings: Values<G>): readonly (readonly [number, number])[];
}

/**
 * Defines a custom topology, to be a file's default export.
 * @throws Error if a member is invalid
 */
export function defineTopology<const G extends Parameters = Record<never, never>>(
  definition: TopologyDefinition<G>,
): is.OwnPart<"topology"> {
  const fixed = { links: is.callback("links({ count, random }, settings) { return [[0, 1], …]; }") };
  const { part, check } = is.validateDefinition("topology", definition, { fixed, shared: {} });
  const build = (settings: Values<G>, { order: count, names, random }: TopologyContext): Graph => {
    const pairs = is.list(is.list(is.integer(0, count - 1), "a pair of nodes", 2), "a list of pairs: [[0, 1], …]");
    const edges = new EdgeCollection(count);
    for (const [a, b] of check(pairs, definition.links({ count, names, random }, settings), "links()")) edges.add(a, b);
    return edges.toGraph();
  };
  return Object.assign(part, { build });
}

export interface PlacementDefinition<G extends Parameters> extends is.WithSettings<G> {
  /** Returns a position in m for each node and gateway. If omitted, gateways are centred among the nodes. */
  place(
    site: Site & { readonly gateways: number },
    settings: Values<G>,
  ): { readonly nodes: readonly Position[]; readonly gateways?: readonly Position[] };
}

/**
 * Defines a custom placement, to be a file's default export.
 * @throws Error if a member is invalid
 */
export function definePlacement<const G extends Parameters = Record<never, never>>(
  definition: PlacementDefinition<G>,
): is.OwnPart<"placement"> {
  const fixed = { place: is.callback("place({ count, random }, settings) { return { nodes: [{ x, y }, …] }; }") };
  const { part, check } = is.validateDefinition("placement", definition, { fixed, shared: {} });
  const metres = is.between(-1e8, 1e8, " m");
  const position = is.group({ x: metres, y: metres, z: is.optional(metres) });
  const positions = (count: number) => is.list(position, `${count} positions`, count);
  const build = (settings: Values<G>, { count, gateways, names = [], random }: PlacementContext): Placement => {
    const all = is.group({ nodes: positions(count), gateways: is.optional(positions(gateways)) });
    const placed = check(all, definition.place({ count, gateways, names, random }, settings), "place()");
    return { nodes: placed.nodes, gateways: placed.gateways ?? centredGateways(placed.nodes, gateways) };
  };
  return Object.assign(part, { build });
}
