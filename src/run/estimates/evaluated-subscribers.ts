/** Selects the subscribers to evaluate: all, or a sample that fits the time and memory budget. */
import { deriveKey, streamKey } from "../../../models/base/random.ts";
import { NOT_A_SUBSCRIBER, shuffleByName } from "../setup/subscribers.ts";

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
}

/** Selects as many subscribers as the `budget` of comparisons allows, at least one, drawn by seed and name. Slots are in node order. */
export function selectSubscribers(
  members: Int32Array,
  nodes: readonly { readonly name: string; readonly samples: number }[],
  seed: string,
  budget = COMPARISONS_MAX,
): EvaluatedSubscribers {
  const costPerSubscriber = nodes.reduce((sum, { samples }) => sum + samples + 1, 0);
  const distinct = [...new Set(members)].filter((member) => member !== NOT_A_SUBSCRIBER);
  const key = deriveKey(streamKey(seed, "audience"), "judged");
  const chosen = shuffleByName(distinct, nodes, key).slice(0, Math.max(1, Math.floor(budget / costPerSubscriber)));
  const slots = new Map(chosen.sort((a, b) => a - b).map((member, slot) => [member, slot]));
  const slotOf = Int32Array.from(members, (member) => slots.get(member) ?? -1);
  return { slotOf, slots: slots.size, members: distinct.length };
}
