/** Finds the routes and paths that are broken, which a node with nothing to send would not reveal. */
import { faultsOfKind, type WorldFault } from "../../../sim/faults/fault.ts";
import { affectsLink, NO_CHANNEL, nodeRoles } from "../../../sim/net/loss-faults.ts";
import type { World } from "../../../sim/world.ts";

type PairTest = (from: number, to: number) => boolean;

/** Whether a fault takes a node or links away for good. */
export function isSevering(fault: WorldFault): boolean {
  if (fault.kind === "down") return fault.isForGood;
  return fault.kind === "loss" && fault.share === 1 && fault.untilUs === Infinity;
}

/** Tests whether a link has by now lost its receiver, or all its frames, for good. */
function createLinkTest({ spec, kernel: { nowUs }, diedUs }: World, faults: readonly WorldFault[]): PairTest {
  const cuts = faultsOfKind(faults, "loss")
    .filter(({ atUs }) => atUs <= nowUs)
    .map((fault) => ({ fault, roles: nodeRoles(fault, spec.nodes.length) }));
  return (from, to) => diedUs[to] <= nowUs || cuts.some((cut) => affectsLink(cut, from, to, nowUs, NO_CHANNEL));
}

/** The nodes whose present route ends short of a gateway, or crosses a link that the severing `faults` have cut. */
export function findUnrouted(world: World, faults: readonly WorldFault[]): number[] {
  // Any gateway of a star receives, whatever the route.
  if (world.medium.isStar) return [];
  const { nodes } = world.spec;
  const isCut = createLinkTest(world, faults);
  return [...nodes.keys()].filter((origin) => {
    for (let node = origin; !nodes[node].isGateway;) {
      const next = world.network.nextHopToGateway(node);
      if (next === undefined || isCut(node, next) || isCut(next, node)) return true;
      node = next;
    }
    return false;
  });
}

/** Tests whether the severing `faults` have left no path from a node to a receiver. Any gateway stands for all. */
export function createSplitTest(world: World, faults: readonly WorldFault[]): PairTest {
  if (faults.length === 0) return () => false;
  const { nodes } = world.spec;
  const isCut = createLinkTest(world, faults);
  const gateways = [...nodes.keys()].filter((node) => nodes[node].isGateway);
  const { neighbours } = world.medium.reachability().graph;
  const known = new Map<number, Uint8Array>();
  const markSources = (receiver: number): Uint8Array => {
    const reached = new Set([receiver]);
    for (const to of reached) {
      if (nodes[to].isLeaf && to !== receiver) continue;
      if (nodes[to].isGateway) for (const gateway of gateways) reached.add(gateway);
      for (const from of neighbours[to]) if (!reached.has(from) && !isCut(from, to)) reached.add(from);
    }
    return Uint8Array.from(nodes, (_, node) => Number(reached.has(node)));
  };
  return (from, to) => (known.get(to) ?? known.getOrInsert(to, markSources(to)))[from] === 0;
}
