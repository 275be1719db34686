/** Selects the subscribers to evaluate: all, or a sample that fits the time and memory budget. */
import { deriveKey, streamKey } from "../../../models/base/random.ts";
import { type NearbySubscriptions, sortedIndexOf } from "../site/nearby-subscriptions.ts";
import { NOT_A_SUBSCRIBER, shuffleByName } from "../site/subscribers.ts";

/**
 * Budget of sample comparisons over all subscribers. Our choice: with every sample delivered, one was measured at about 1 µs and 120 bytes.
 */
const COMPARISONS_MAX = 2_000_000;

/** The subscribers selected for evaluation. */
export interface EvaluatedSubscribers {
  /** Each node's slot, or −1. Gateways that form one sink share a slot. */
  readonly slotOf: Int32Array;
  readonly slots: number;
  /** All subscribers, evaluated or not. */
  readonly members: number;
  /** With `audience.hops`: per node, the slots that subscribe to it, ascending. */
  readonly nearbySlots?: readonly (readonly number[])[];
}

/** Selects as many subscribers as the `budget` of comparisons allows, at least one, drawn by seed and name. Slots are in node order. */
export function selectSubscribers(
  members: Int32Array,
  nodes: readonly { readonly name: string; readonly samples: number }[],
  seed: string,
  budget = COMPARISONS_MAX,
  nearby?: NearbySubscriptions,
): EvaluatedSubscribers {
  const costOfAll = nodes.reduce((sum, { samples }) => sum + samples + 1, 0);
  const costOf = (member: number) =>
    nearby?.originsOf[member].reduce((sum, origin) => sum + nodes[origin].samples + 1, 0) ?? costOfAll;
  const distinct = [...new Set(members)].filter((member) => member !== NOT_A_SUBSCRIBER);
  const key = deriveKey(streamKey(seed, "audience"), "judged");
  const chosen: number[] = [];
  let spent = 0;
  for (const member of shuffleByName(distinct, nodes, key)) {
    const cost = costOf(member);
    if (spent > 0 && spent + cost > budget) break;
    spent += cost;
    chosen.push(member);
  }
  const slots = new Map(chosen.sort((a, b) => a - b).map((member, slot) => [member, slot]));
  const slotOf = Int32Array.from(members, (member) => slots.get(member) ?? -1);
  const nearbySlots = nearby?.subscribersOf.map((all) =>
    all.map((subscriber) => slotOf[subscriber]).filter((slot) => slot >= 0),
  );
  return { slotOf, slots: slots.size, members: distinct.length, ...(nearbySlots && { nearbySlots }) };
}

/** The slots that subscribe to a node, ascending. */
export function subscribedSlots({ slots, slotOf, nearbySlots }: EvaluatedSubscribers, node: number): readonly number[] {
  return (
    nearbySlots?.[node] ?? Array.from({ length: slots }, (_, slot) => slot).filter((slot) => slot !== slotOf[node])
  );
}

/** Whether a slot exists and subscribes to a node. */
export function isSubscribed(
  { slots, slotOf, nearbySlots }: EvaluatedSubscribers,
  slot: number,
  node: number,
): boolean {
  return nearbySlots === undefined
    ? slot < slots && slot !== slotOf[node]
    : sortedIndexOf(nearbySlots[node], slot) >= 0;
}

/** Numbers the pairs of a slot and a node densely. */
export class PairIndex {
  /** One more than the highest number. */
  readonly size: number;
  readonly #nodes: number;
  readonly #nearbySlots: EvaluatedSubscribers["nearbySlots"];
  /** With `audience.hops`: each node's first pair. */
  readonly #firstPair = [0];

  constructor({ slots, slotOf, nearbySlots }: EvaluatedSubscribers) {
    this.#nodes = slotOf.length;
    this.#nearbySlots = nearbySlots;
    for (const { length } of nearbySlots ?? []) this.#firstPair.push(this.#firstPair.at(-1)! + length);
    this.size = nearbySlots === undefined ? slots * slotOf.length : this.#firstPair.at(-1)!;
  }

  /** The number of a pair; −1 if the node is beyond `audience.hops`. */
  of(slot: number, node: number): number {
    if (this.#nearbySlots === undefined) return slot * this.#nodes + node;
    const at = sortedIndexOf(this.#nearbySlots[node], slot);
    return at < 0 ? -1 : this.#firstPair[node] + at;
  }
}
