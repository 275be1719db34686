/** The event counters that a protocol's nodes increment: name → description. */
export type Facts = { readonly [fact: string]: string };

/** Counters of all forwarding protocols. */
export const FORWARDING_COUNTERS = {
  duplicate: "a duplicate message was received",
  forwarded: "a message was forwarded",
  malformed: "received bytes could not be decoded",
  "not-routed": "there was no route to the destination",
  "ttl-expired": "a message was accepted but not forwarded, because its hop limit was reached",
  withheld: "the forwarding strategy suppressed a message that still had hops left",
  withdrawn: "a message that counts as forwarded was withheld after all, while it waited in the radio's queue",
} as const satisfies Facts;

const { "not-routed": _, withheld: __, withdrawn: ___, ...relayCounters } = FORWARDING_COUNTERS;
/** Those of a mesh whose relays forward everything, without routes. */
export const RELAY_COUNTERS = relayCounters;

/** For bounded queues. */
export const OVERFLOW_COUNTER = { overflow: "a message was dropped because a queue was full" } as const satisfies Facts;

/**
 * For messages already counted as published, which `overflow` would count as due a second time. Its amount is the number of the node's own
 * readings that were lost, for `droppedAtSource`.
 */
export const CROWDED_OUT_COUNTER = {
  "crowded-out": "a message waiting at its node was dropped because the queue was full",
} as const satisfies Facts;

/** Counted by the engine for protocols that carry windows of a signal. */
export const WINDOW_COUNTERS = {
  "window-dropped": "a window was dropped because the processor was still busy with an earlier one",
} as const satisfies Facts;

/** Counted by the network layer for every protocol. */
export const NETWORK_COUNTERS = {
  "too-long": "a message was dropped because it does not fit into a packet",
  "not-routed": FORWARDING_COUNTERS["not-routed"],
  "packet-not-routed": "a TCP segment or an RPL message had no route; its sender repeats it",
  "hop-limit": "a routed packet was dropped because its IPv6 hop limit was exhausted",
  "not-reassembled": "all fragments of a packet arrived, but the receiver had no buffer for it, or had given it up",
  "powered-off": "a packet was still in the transmit queue when its node went down",
  "gateway-down": "a datagram reached one gateway, but was addressed to another, which was down",
  "no-keys": "a datagram was dropped because its DTLS handshake was not complete, or its receiver lacked the keys",
  erased: "a reading still waited to be sent, as in a batch, when its node lost its memory, or died",
  "queue-erased": "a published message was still in its protocol's queue when its node lost its memory, or died",
  "session-lost":
    "a message was dropped with its MQTT or MQTT-SN session or its CoAP observation, or an unacknowledged write with its TCP connection; MQTT writes a packet at a time, and a node may send a dropped message again",
} as const satisfies Facts;
