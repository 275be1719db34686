/** Counts the hops that a flood needs on a site, from which its hop limit is derived. */

import type { World } from "../../../sim/world.ts";
import { forwardingTests, hopsToTargets } from "../diagnoses/hop-limit.ts";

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
