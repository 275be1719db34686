/** Selects a scenario's subscribers (`audience`), the same for every protocol. */
import { bits32, deriveKey, type RngKey, streamKey } from "../../../models/base/random.ts";

/** `sink`: the gateways; `all`: every node; a number: that many nodes, drawn by the seed. */
export type SubscriberChoice = "sink" | "all" | number;

export const NOT_A_SUBSCRIBER = -1;

/** Each node's subscriber index, or {@link NOT_A_SUBSCRIBER}. All gateways form one subscriber, the sink, since they feed the same consumer. */
export function assignSubscribers(
  audience: SubscriberChoice,
  nodes: readonly { readonly name: string; readonly isGateway: boolean }[],
  seed: string,
): Int32Array {
  if (audience === "sink") return Int32Array.from(nodes, (node) => (node.isGateway ? 0 : NOT_A_SUBSCRIBER));
  if (audience === "all") return Int32Array.from(nodes, (_, index) => index);
  const order = shuffleByName([...nodes.keys()], nodes, streamKey(seed, "audience"));
  const subscribers = new Int32Array(nodes.length).fill(NOT_A_SUBSCRIBER);
  for (const index of order.slice(0, audience)) subscribers[index] = index;
  return subscribers;
}

/** The number of distinct subscribers. */
export function subscriberCount(subscribers: Int32Array): number {
  const distinct = new Set(subscribers);
  distinct.delete(NOT_A_SUBSCRIBER);
  return distinct.size;
}

/** Shuffles node indices. Draws are keyed by name, so adding a node keeps the order of the others. */
export function shuffleByName(
  indices: readonly number[],
  nodes: readonly { readonly name: string }[],
  key: RngKey,
): number[] {
  const ranked = indices.map((index) => ({ index, rank: bits32(deriveKey(key, nodes[index].name), 0) }));
  ranked.sort((a, b) => a.rank - b.rank || (nodes[a.index].name < nodes[b.index].name ? -1 : 1));
  return ranked.map(({ index }) => index);
}
