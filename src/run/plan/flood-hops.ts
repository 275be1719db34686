/** Counts the hops that a flood needs on a site. Its hop limit is derived from them, and diagnoses compare that with them. */

import type { ProtocolTraits } from "../../../sim/protocol/framework/protocol-traits.ts";
import type { World } from "../../../sim/world.ts";

/** Each costs a search of the whole network. The farthest from the first one rarely miss the longest path. Our choice. */
const SEARCHED_RECEIVERS_MAX = 16;

/** Who must receive a flood: the nearest gateway, each of these nodes, or those within some hops. */
export type FloodAudience = "sink" | { readonly receivers: readonly number[] } | { readonly hops: number };

/**
 * The most hops from a node to its receivers, over the nodes that forward. Nodes that no path connects do not count.
 * @param failsOver whether a node must also reach its second-nearest gateway
 */
export function countFloodHops(
  site: Pick<World, "spec" | "medium">,
  audience: FloodAudience,
  failsOver: boolean,
): number {
  if (audience !== "sink" && "hops" in audience) return audience.hops;
  const { nodes } = site.spec;
  const { neighbours } = site.medium.reachability().graph;
  const tests = forwardingTests(site, undefined);
  const forwards = nodes.map((_, node) => tests.every((test) => test(node)));
  const hopsTo = (targets: readonly number[], rank = 1): Float64Array =>
    hopsToTargets(neighbours, targets, (node) => forwards[node], rank);
  const longest = (hops: Float64Array): number =>
    hops.reduce((most, own, node) => (own === Infinity || nodes[node].isGateway ? most : Math.max(most, own)), 1);
  if (audience === "sink")
    return longest(
      hopsTo(
        [...nodes.keys()].filter((node) => nodes[node].isGateway),
        failsOver ? 2 : 1,
      ),
    );
  const { receivers } = audience;
  const fromFirst = hopsTo(receivers.slice(0, 1));
  const farthest = receivers.toSorted((a, b) => fromFirst[b] - fromFirst[a] || 0).slice(0, SEARCHED_RECEIVERS_MAX);
  return Math.max(longest(fromFirst), ...farthest.map((receiver) => longest(hopsTo([receiver]))));
}

/** The tests that a node must pass to forward: it is no leaf, it hears broadcasts, and the protocol lets it relay. */
export function forwardingTests(
  { spec: { nodes }, medium }: Pick<World, "spec" | "medium">,
  relays: ProtocolTraits["relays"],
): ((node: number) => boolean)[] {
  return [
    (node) => nodes[node].isLeaf !== true,
    (node) => medium.sleepsUnasked?.(node) !== true && medium.hearsBroadcasts?.(node) !== false,
    (node) => relays?.includes(nodes[node].name) !== false,
  ];
}

/**
 * Links from each node to the nearest target other than itself. The search passes a node twice at most, for two different targets.
 * @param rank 2 for the second-nearest target, where a node reaches two
 */
export function hopsToTargets(
  neighbours: readonly (readonly number[])[],
  targets: readonly number[],
  forwards: (node: number) => boolean,
  rank = 1,
): Float64Array {
  const hops = new Float64Array(neighbours.length).fill(Number.POSITIVE_INFINITY);
  const reachedBy = neighbours.map((): number[] => []);
  for (const target of targets) reachedBy[target].push(target);
  const queue = targets.map((target) => ({ node: target, target, distance: 0 }));
  for (const { node, target, distance } of queue) {
    if (distance > 0 && !forwards(node)) continue;
    for (const next of neighbours[node]) {
      if (reachedBy[next].length === 2 || reachedBy[next].includes(target)) continue;
      reachedBy[next].push(target);
      if (hops[next] === Number.POSITIVE_INFINITY || rank === 2) hops[next] = distance + 1;
      queue.push({ node: next, target, distance: distance + 1 });
    }
  }
  return hops;
}
