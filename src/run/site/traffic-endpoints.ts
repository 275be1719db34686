/** Resolves `traffic.from` and `traffic.to`: which node has which source, and where its messages go. The same for every protocol. */

import { deriveKey, streamKey, uniformBelow } from "../../../models/base/random.ts";
import { type Destinations, destinationAddresses, toDestinations } from "../../../sim/destinations.ts";
import { ADDRESS_MAX } from "../../../sim/net/sixlowpan/address-and-checksum.ts";
import type { AddressedTraffic } from "../../../sim/protocol/framework/protocol-model.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { SetupError } from "../base/setup-error.ts";
import { sortedIndexOf } from "./nearby-subscriptions.ts";
import { type SelectableNetwork, selectNodes } from "./node-selectors.ts";
import type { NodeSource, NodeSources, Sender } from "./node-sources.ts";
import type { Vertex } from "./nodes.ts";

type Network = SelectableNetwork & { readonly nodes: readonly Vertex[] };

/**
 * Gives each node its source; `undefined` if it has none.
 * @throws SetupError if a selector matches no node, two generators select one, or a sender has no destination but itself
 */
export function assignSenders(sources: NodeSources, network: Network, seed: string): (Sender | undefined)[] {
  const nodes: readonly Vertex[] = network.nodes;
  const used = new Set(sources.all);
  // Nodes that only receive or relay are no sources that could fall silent.
  const omitsEmpty = sources.all.some(({ from, to }) => (from ?? to) !== undefined);
  const assigned = nodes.map(({ isGateway, groups = [] }): Sender | undefined => {
    const source = sources.of(groups);
    if (isGateway) return source.sensor.traffic !== undefined && source.path.length > 1 ? source : undefined;
    return omitsEmpty && !used.has(source) ? undefined : source;
  });
  for (const source of sources.all) {
    for (const node of source.from === undefined ? [] : select(source, "from", network)) {
      const other = assigned[node];
      // As elsewhere, a group's own setting takes precedence over the scenario's.
      if (other !== undefined && other.from === undefined && other.path.length > source.path.length) continue;
      if (other?.from !== undefined)
        throw new SetupError(
          [...source.path, "from"],
          `${nodes[node].name}, which ${other.path.join(".")}.from selects too`,
          "one generator for each node",
          "select other senders",
        );
      assigned[node] = source;
    }
  }
  for (const source of sources.all) {
    const senders = assigned.flatMap((assignedSource, node) => (assignedSource === source ? [node] : []));
    const gateway = senders.find((node) => nodes[node].isGateway);
    if (source.from !== undefined && senders.length === 0)
      throw new SetupError(
        [...source.path, "from"],
        "only nodes whose groups have another source",
        "at least one sender",
        "select other senders",
      );
    if (source.to === undefined && gateway !== undefined)
      throw new SetupError(
        source.path,
        `messages from ${nodes[gateway].name} without destinations`,
        "a to",
        "write for example to: random",
      );
    if (source.to === undefined) continue;
    const destinationsFrom = planDestinations(source, network, seed);
    for (const node of senders) assigned[node] = { ...source, destinations: destinationsFrom(node) };
  }
  return assigned;
}

function select(source: NodeSource, key: "from" | "to", network: Network): readonly number[] {
  const selector = source[key] === "random" && key === "to" ? "all" : source[key]!;
  const path = [...source.path, key];
  const selected = selectNodes(selector, network, path);
  if (selected.length > 0) return selected;
  const found = `${typeof selector === "string" ? selector : "a region"}, which matches no node`;
  throw new SetupError(
    path,
    found,
    "at least one node",
    selector === "gateways" ? "write nodes: { gateways: 1 }" : "select other nodes",
  );
}

/** Returns the destinations by sender. A draw is keyed by the sender's name and the message's ordinal. */
function planDestinations(source: NodeSource, network: Network, seed: string): (sender: number) => Destinations {
  const { nodes } = network;
  const path = [...source.path, "to"];
  if (nodes.length > ADDRESS_MAX)
    throw new SetupError(
      path,
      `destinations among ${nodes.length} nodes`,
      `at most ${ADDRESS_MAX}, the short addresses of one network`,
      "use fewer nodes",
    );
  const addressOf = destinationAddresses(nodes);
  const candidates = toDestinations(select(source, "to", network), addressOf);
  const singles = candidates.map((candidate) => [candidate]);
  const { periodUs } = source.sensor;
  const key = streamKey(seed, "destination");
  return (sender) => {
    const own = sortedIndexOf(candidates, addressOf(sender));
    const others = candidates.length - Number(own >= 0);
    if (others === 0) {
      const hint = nodes[sender].isGateway
        ? "all gateways count as one: select other nodes"
        : "select the senders with from, or other destinations";
      throw new SetupError(
        path,
        `${nodes[sender].name} as the only destination of its own messages`,
        "another node",
        hint,
      );
    }
    if (source.to !== "random") {
      let all: readonly number[] | undefined;
      return {
        candidates,
        periodUs,
        count: others,
        of: () => (all ??= own < 0 ? candidates : candidates.toSpliced(own, 1)),
      };
    }
    const senderKey = deriveKey(key, nodes[sender].name);
    const of = (ordinal: number) => {
      const drawn = uniformBelow(senderKey, ordinal, others);
      return singles[own >= 0 && drawn >= own ? drawn + 1 : drawn];
    };
    return { candidates, periodUs: periodUs * others, count: 1, of };
  };
}

/** What protocols know of the destinations; `undefined` if no node has any. */
export function describeAddressedTraffic(nodes: readonly NodeSpec[]): AddressedTraffic | undefined {
  const senders = nodes.filter(({ destinations }) => destinations !== undefined);
  if (senders.length === 0) return undefined;
  const candidatesOf = new Map(senders.map(({ name, destinations }) => [name, destinations!.candidates]));
  const receivers = [...new Set(candidatesOf.values())].flat().map((node) => nodes[node]);
  return {
    names: nodes.map(({ name }) => name),
    sink: nodes.findIndex(({ isGateway }) => isGateway),
    senders: new Set(candidatesOf.keys()),
    isFromGateways: senders.every(({ isGateway }) => isGateway),
    receivers: new Set(receivers.flatMap(({ name, isGateway }) => (isGateway ? [] : [name]))),
    sizeBytes: senders.reduce((most, { sensor }) => Math.max(most, sensor!.traffic!.sizeBytes), 0),
    isOnlyTraffic: nodes.every(({ sensor, destinations }) => sensor === undefined || destinations !== undefined),
    isCandidate: (origin, destination) => sortedIndexOf(candidatesOf.get(origin) ?? [], destination) >= 0,
    candidatesOf: (origin) => candidatesOf.get(origin) ?? [],
  };
}
