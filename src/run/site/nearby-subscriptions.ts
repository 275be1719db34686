/** The pairs of an origin and a subscriber under `audience.hops`. */

import type { Graph } from "../../../models/topology/topology.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { SetupError } from "../base/setup-error.ts";
import { bisectFirst } from "../statistics/bisect.ts";
import { NOT_A_SUBSCRIBER, subscriberCount } from "./subscribers.ts";

/** Our choice: 100,000 nodes with 200 origins each, a few hundred MB. */
const PAIRS_MAX = 20_000_000;

/** Both lists hold ascending node indices, and never the node itself. */
export interface NearbySubscriptions {
  readonly hops: number;
  /** Per node, the origins that it subscribes to. */
  readonly originsOf: readonly Int32Array[];
  /** Per node, its subscribers. */
  readonly subscribersOf: readonly (readonly number[])[];
}

/**
 * Searches the graph breadth first from each subscriber, no further than `hops`.
 * @param members each node's subscriber index, or −1
 * @throws SetupError if there are more than `pairsMax` pairs
 */
export function findNearbySubscriptions(
  { neighbours }: Graph,
  members: Int32Array,
  hops: number,
  pairsMax = PAIRS_MAX,
): NearbySubscriptions {
  const subscribersOf = neighbours.map((): number[] => []);
  const reachedBy = new Int32Array(neighbours.length).fill(-1);
  let pairs = 0;
  const originsOf = neighbours.map((_, subscriber) => {
    if (members[subscriber] === NOT_A_SUBSCRIBER) return new Int32Array();
    const reached = [subscriber];
    reachedBy[subscriber] = subscriber;
    for (let hop = 0, at = 0; hop < hops && at < reached.length; hop++) {
      for (const end = reached.length; at < end; at++) {
        if (reached.length === neighbours.length) continue;
        for (const next of neighbours[reached[at]]) {
          if (reachedBy[next] === subscriber) continue;
          reachedBy[next] = subscriber;
          reached.push(next);
          subscribersOf[next].push(subscriber);
        }
      }
    }
    pairs += reached.length - 1;
    if (pairs > pairsMax) {
      const expected = `a distance that gives at most ${pairsMax} pairs of a node and a subscriber`;
      throw new SetupError(["audience", "hops"], String(hops), expected, "lower audience.hops or audience.who");
    }
    return Int32Array.from(reached.slice(1)).sort();
  });
  return { hops, originsOf, subscribersOf };
}

/** The position of a value in an ascending list, or −1. */
export function sortedIndexOf(ascending: ArrayLike<number>, value: number): number {
  const at = bisectFirst(-1, ascending.length, (i) => ascending[i] >= value);
  return ascending[at] === value ? at : -1;
}

/** Whether `audience.hops`, if it is set, lets a subscriber want an origin's messages. */
export function isInReach(nearby: NearbySubscriptions | undefined, subscriber: number, origin: number): boolean {
  return nearby === undefined || sortedIndexOf(nearby.originsOf[subscriber], origin) >= 0;
}

/** Per node, the number of destinations or else subscribers that its messages should reach. */
export function countReceivers(
  members: Int32Array,
  nearby: NearbySubscriptions | undefined,
  nodes?: readonly Pick<NodeSpec, "destinations">[],
): Int32Array {
  const total = subscriberCount(members);
  return members.map(
    (member, node) =>
      nodes?.[node].destinations?.count ??
      nearby?.subscribersOf[node].length ??
      total - (member === NOT_A_SUBSCRIBER ? 0 : 1),
  );
}
