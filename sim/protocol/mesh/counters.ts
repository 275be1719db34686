/** The event counters that a protocol's nodes increment: name → description. */
export type Facts = { readonly [fact: string]: string };

/** Counters of all forwarding protocols. */
export const FORWARDING_COUNTERS = {
  duplicate: "a message seen before was heard again",
  forwarded: "a message was forwarded",
  malformed: "bytes arrived that do not decode",
  "not-routed": "there was no route to the destination",
  "ttl-expired": "a message was accepted but not forwarded, because its hop limit was reached",
  withheld: "a message was not forwarded though it had hops left, because the forwarding strategy decided so",
} as const satisfies Facts;

/** For bounded queues. */
export const OVERFLOW_COUNTER = { overflow: "a message was dropped because a queue was full" } as const satisfies Facts;

/** For messages already counted as published, which `overflow` would count as due a second time. */
export const CROWDED_OUT_COUNTER = {
  "crowded-out": "a message that waited at its node was dropped because the queue was full",
} as const satisfies Facts;

/** Counted by the network layer for every protocol. */
export const NETWORK_COUNTERS = {
  "too-long": "a message was dropped because it does not fit into a packet",
} as const satisfies Facts;
