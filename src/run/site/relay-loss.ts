/** Analyses how the loss of a relay affects the nodes behind it. */

import { etxTree, NO_PARENT } from "../../../sim/net/etx-tree.ts";
import type { RoutingRole } from "../../../sim/net/routes.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";

/** A network's dependence on single relays. */
export interface RelayLoss {
  /** Nodes that route for others. */
  readonly relays: number;
  /** Relays whose loss disconnects some node from all gateways. */
  readonly vital: number;
  /** Nodes routed through the main relay. */
  readonly behind: number;
  /** Of these, the nodes with no alternative path. */
  readonly stranded: number;
  /** Whether the simulation repairs routes. */
  readonly isRepaired: boolean;
}

/**
 * The number of nodes routed through each node.
 * @param parents each node's next hop
 */
function descendantCounts(parents: Int32Array): Int32Array {
  const descendants = new Int32Array(parents.length);
  // RPL's routes can have a loop.
  for (const first of parents)
    for (let at = first, hops = 0; at !== NO_PARENT && hops < parents.length; at = parents[at], hops++)
      descendants[at]++;
  return descendants;
}

/**
 * The first relay with the most descendants; empty if no node relays.
 * @param parents each node's next hop
 */
export function mainRelay(parents: Int32Array, isGateway: (node: number) => boolean): readonly number[] {
  const descendants = descendantCounts(parents).map((count, node) => (isGateway(node) ? 0 : count));
  const maxCount = descendants.reduce((most, count) => Math.max(most, count), 0);
  return maxCount === 0 ? [] : [descendants.indexOf(maxCount)];
}

/** Each node's next hop towards a gateway, and the same `without` one node. */
export function routingTree({ nodes, medium }: Pick<WorldSpec, "medium"> & { readonly nodes: readonly RoutingRole[] }) {
  const { graph, meanLoss } = createMedium(medium).reachability();
  const gateways = nodes.flatMap(({ isGateway }, node) => (isGateway ? [node] : []));
  const isLeaf = Uint8Array.from(nodes, (node) => (node.isLeaf === true ? 1 : 0));
  const without = (removed: number) => {
    const others = gateways.filter((node) => node !== removed);
    // Treat the removed node as a leaf.
    return etxTree(graph, others, meanLoss, isLeaf.with(removed, 1));
  };
  return { parents: etxTree(graph, gateways, meanLoss, isLeaf), without };
}

/** Whether a fault of the world destroys its main relay. */
export function isMainRelayDestroyed({ nodes, medium }: Pick<WorldSpec, "nodes" | "medium">): boolean {
  if (nodes.every(({ destroyedUs }) => destroyedUs === undefined)) return false;
  return mainRelay(routingTree({ nodes, medium }).parents, (node) => nodes[node].isGateway).some(
    (node) => nodes[node].destroyedUs !== undefined,
  );
}

export function relayLoss({ nodes, medium, routing }: Pick<WorldSpec, "nodes" | "medium" | "routing">): RelayLoss {
  const { parents, without } = routingTree({ nodes, medium });
  const descendants = descendantCounts(parents);
  const relays = nodes.flatMap(({ isGateway }, node) => (!isGateway && descendants[node] > 0 ? [node] : []));
  const strandedBy = (relay: number): number =>
    without(relay).filter((parent, node) => parent === NO_PARENT && parents[node] !== NO_PARENT).length;
  const [main] = mainRelay(parents, (node) => nodes[node].isGateway);
  return {
    relays: relays.length,
    vital: relays.filter((relay) => strandedBy(relay) > 0).length,
    behind: main === undefined ? 0 : descendants[main],
    stranded: main === undefined ? 0 : strandedBy(main),
    isRepaired: routing === "rpl" || routing === "repaired",
  };
}
