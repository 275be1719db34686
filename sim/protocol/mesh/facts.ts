/** Facts that a protocol's nodes note for the record, by name, with their meaning. Results count each. */
export type Facts = { readonly [fact: string]: string };

/** What any code that passes messages on notes. */
export const FORWARDING_FACTS = {
  duplicate: "a message seen before was heard again",
  forwarded: "a message was forwarded",
  malformed: "bytes arrived that do not decode",
  "not-routed": "there was no route to the destination",
  "ttl-expired": "a message was accepted but not forwarded, because its hop limit was reached",
  withheld: "a message was not forwarded though it had hops left, because the forwarding strategy decided so",
} as const satisfies Facts;

/** Of queues that may be full. */
export const OVERFLOW_FACT = { overflow: "a message was dropped because a queue was full" } as const satisfies Facts;

/** The same of what was published before: it counts as sent already, and `overflow` would count it as due once more. */
export const CROWDED_OUT_FACT = {
  "crowded-out": "a message that waited at its node was dropped because the queue was full",
} as const satisfies Facts;

/** Noted by the network itself, whatever the protocol. */
export const NETWORK_FACTS = {
  "too-long": "a message was dropped because it does not fit into a packet",
} as const satisfies Facts;
