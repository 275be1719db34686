/** The destinations of addressed messages. All gateways are one destination, the sink, which has the first gateway's address. */
import type { Address } from "./host.ts";

/** Where one node's generated messages go. All lists ascend. */
export interface Destinations {
  /** The nodes that its messages can be for. Senders share the list, so it may include this one. */
  readonly candidates: readonly Address[];
  /** The mean time between its messages for one of them. */
  readonly periodUs: number;
  /** The destinations per message. */
  readonly count: number;
  /** A message's destinations, never the sender. Pure. */
  of(ordinal: number): readonly Address[];
}

/** Returns the function that gives each node's address as a destination. */
export function destinationAddresses(nodes: readonly { readonly isGateway: boolean }[]): (node: Address) => Address {
  let sink: Address | undefined;
  return (node) => {
    if (!nodes[node].isGateway) return node;
    sink ??= nodes.findIndex(({ isGateway }) => isGateway);
    return sink;
  };
}

/** The distinct destinations that these nodes stand for, ascending. */
export function toDestinations(nodes: readonly Address[], addressOf: (node: Address) => Address): Address[] {
  return [...new Set(nodes.map(addressOf))].sort((a, b) => a - b);
}
