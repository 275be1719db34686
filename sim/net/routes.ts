/**
 * Routing tables: one minimum-ETX tree per gateway, with short addresses.
 * Upward and downward routes exist from the start and cost no traffic, which favours routed protocols and is listed among the assumptions.
 * They are static unless RPL (`rpl/`) changes them.
 */
import type { Graph } from "../../models/topology/topology.ts";
import { etxTree, type LinkLoss, NO_PARENT } from "./etx-tree.ts";
import type { Reachability } from "./reachability.ts";
import { ADDRESS_MAX } from "./sixlowpan/address-and-checksum.ts";

export interface RoutingRole {
  readonly isGateway: boolean;
  /** Whether the node never forwards. Default: false. */
  readonly isLeaf?: boolean;
}

/** Whether there are several gateways that form one network. With more nodes than short addresses, each has its own. */
export function hasBackbone(nodes: readonly RoutingRole[]): boolean {
  return nodes.length <= ADDRESS_MAX && nodes.filter(({ isGateway }) => isGateway).length > 1;
}

/**
 * Builds a network's routes.
 * @throws RangeError as the {@link Routes} constructor does
 */
export function buildRoutes(nodes: readonly RoutingRole[], links: Reachability, isOneNetwork = false): Routes {
  const gateways = nodes.flatMap(({ isGateway }, node) => (isGateway ? [node] : []));
  const isLeaf = Uint8Array.from(nodes, (node) => (node.isLeaf === true ? 1 : 0));
  return new Routes(links.graph, gateways, links.meanLoss, isLeaf, isOneNetwork || hasBackbone(nodes));
}

export class Routes {
  private readonly parent: Int32Array;
  /** Each node's gateway; the node itself if it is one or has none. */
  private readonly rootOf: Int32Array;
  /** Each node's address space: the root of its tree, or 0 if all share one. */
  readonly networkOf: Int32Array;
  private readonly address: Int32Array;
  /** Nodes grouped by network and sorted by address, and each network's offset. */
  private readonly members: Int32Array;
  private readonly firstMember: Int32Array;

  /**
   * @param isLeaf 1 for each node that never forwards
   * @param isOneNetwork whether nodes keep their address when they move to another gateway's tree
   * @throws RangeError if a network has more nodes than short addresses
   */
  constructor(
    graph: Graph,
    gateways: readonly number[],
    linkLoss: LinkLoss,
    isLeaf?: ArrayLike<number>,
    isOneNetwork = false,
  ) {
    const { order } = graph;
    this.parent = etxTree(graph, gateways, linkLoss, isLeaf);
    this.rootOf = Int32Array.from({ length: order }, (_, node) => this.findRoot(node));
    this.networkOf = isOneNetwork ? new Int32Array(order) : this.rootOf;
    this.address = new Int32Array(order);
    this.members = new Int32Array(order);
    this.firstMember = new Int32Array(order + 1);
    for (let node = 0; node < order; node++) this.firstMember[this.networkOf[node] + 1]++;
    for (let root = 0; root < order; root++) {
      const size = this.firstMember[root + 1];
      if (size > ADDRESS_MAX)
        throw new RangeError(`${size} nodes in the network of one gateway; there are ${ADDRESS_MAX} short addresses`);
      this.firstMember[root + 1] += this.firstMember[root];
    }
    this.assignAddresses();
  }

  nextHopToGateway(node: number): number | undefined {
    return this.parent[node] === NO_PARENT ? undefined : this.parent[node];
  }

  /** A node's gateway; the node itself if it is one or has none. */
  gatewayOf(node: number): number {
    return this.rootOf[node];
  }

  /** A node's short address, unique in its gateway's network. */
  addressOf(node: number): number {
    return this.address[node];
  }

  /** Resolves an address in the network of `node`. */
  nodeWith(address: number, node: number): number | undefined {
    const network = this.networkOf[node];
    const at = this.firstMember[network] + address - 1;
    return address > 0 && at < this.firstMember[network + 1] ? this.members[at] : undefined;
  }

  /** The next hop towards `to` in the same tree: down if possible, otherwise up. */
  nextHop(from: number, to: number): number | undefined {
    for (let at = to; at !== NO_PARENT; at = this.parent[at]) {
      if (this.parent[at] === from) return at;
    }
    return this.nextHopToGateway(from);
  }

  /** Whether `other` is `node` or one of its ancestors. */
  leadsThrough(node: number, other: number): boolean {
    let at = node;
    while (at !== other && this.parent[at] !== NO_PARENT) at = this.parent[at];
    return at === other;
  }

  /**
   * Moves a node and its subtree to a new parent.
   * @throws RangeError if that would create a loop
   */
  turnTo(node: number, parent: number): void {
    if (this.leadsThrough(parent, node)) throw new RangeError(`the way of ${parent} leads through ${node}: a loop`);
    this.parent[node] = parent;
    const root = this.rootOf[parent];
    if (root === this.rootOf[node]) return;
    for (let descendant = 0; descendant < this.rootOf.length; descendant++)
      if (this.leadsThrough(descendant, node)) this.rootOf[descendant] = root;
  }

  /** Replaces all parents, which must be loop-free. Addresses are kept, so this requires `isOneNetwork`. */
  replan(parents: Int32Array): void {
    this.parent.set(parents);
    for (let node = 0; node < parents.length; node++) this.rootOf[node] = this.findRoot(node);
  }

  /** Detaches a node. It and its subtree still belong to their gateway's tree. */
  lose(node: number): void {
    this.parent[node] = NO_PARENT;
  }

  /** Numbers each network from 1: roots first, then the other nodes by index. */
  private assignAddresses(): void {
    const assignedCount = new Int32Array(this.rootOf.length);
    for (const areRoots of [true, false]) {
      this.rootOf.forEach((root, node) => {
        if ((node === root) !== areRoots) return;
        const network = this.networkOf[node];
        this.address[node] = ++assignedCount[network];
        this.members[this.firstMember[network] + assignedCount[network] - 1] = node;
      });
    }
  }

  private findRoot(node: number): number {
    let at = node;
    while (this.parent[at] !== NO_PARENT) at = this.parent[at];
    return at;
  }
}
