/**
 * Recomputes precomputed routes, without traffic: when nodes join, and after a repair. A node that has not joined is used
 * as a relay only if there is no other route, which then works once it joins.
 */
import { faultsOfKind, type JoinFault, type WorldFault } from "../faults/fault.ts";
import { etxTree, NO_PARENT } from "./etx-tree.ts";
import type { StochasticLinkLayer } from "./link-layer.ts";
import type { Medium } from "./medium.ts";
import type { Routes, RoutingRole } from "./routes.ts";

interface PlannedRoutesParts {
  readonly nodes: readonly RoutingRole[];
  readonly medium: Medium;
  readonly routes: Routes;
  /** Whether a node has a precomputed route. A moving leaf finds its own parent. */
  readonly keepsRoute: (node: number) => boolean;
}

export class PlannedRoutes {
  private readonly parts: PlannedRoutesParts;
  private readonly joins: readonly JoinFault[];

  /** Sets the initial routes, if nodes join later. */
  constructor(faults: readonly WorldFault[] | undefined, parts: PlannedRoutesParts) {
    this.parts = parts;
    this.joins = faultsOfKind(faults, "join");
    if (this.joins.length > 0) parts.routes.replan(this.parentsAt(Number.NEGATIVE_INFINITY));
  }

  /** Plans the routes among the nodes that have joined. A sleepy leaf gets a new parent only if its radio can switch. */
  replan(nowUs: number, linkLayer: StochasticLinkLayer): void {
    const { routes, nodes, medium, keepsRoute } = this.parts;
    const parents = this.parentsAt(nowUs).map((parent, node) =>
      keepsRoute(node) ? parent : (routes.nextHopToGateway(node) ?? NO_PARENT),
    );
    const changed = nodes.flatMap((_, node) => (routes.nextHopToGateway(node) === parents[node] ? [] : [node]));
    const sleepyLeaves = changed.filter(
      (node) => medium.hearsBroadcasts?.(node) === false && parents[node] !== NO_PARENT,
    );
    for (const node of sleepyLeaves)
      if (linkLayer.changeParent?.(node, parents[node]) !== true) parents[node] = routes.nextHopToGateway(node)!;
    routes.replan(parents);
  }

  private parentsAt(nowUs: number): Int32Array {
    const { nodes, medium } = this.parts;
    const { graph, meanLoss } = medium.reachability();
    const gateways = nodes.flatMap(({ isGateway }, node) => (isGateway ? [node] : []));
    const isLeaf = Uint8Array.from(nodes, (node) => (node.isLeaf === true ? 1 : 0));
    const finalParents = etxTree(graph, gateways, meanLoss, isLeaf);
    for (const { atUs, nodes: joining } of this.joins) if (atUs > nowUs) for (const node of joining) isLeaf[node] = 1;
    const currentParents = etxTree(graph, gateways, meanLoss, isLeaf);
    return currentParents.map((parent, node) => (parent === NO_PARENT ? finalParents[node] : parent));
  }
}
