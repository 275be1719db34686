/** Settings of the multi-hop forwarding protocols, and the relay factory. */
import { describe, type Values } from "../../base/parameters.ts";
import type { Host, PlainData, Protocol } from "../../host.ts";
import { type CountedForward, CounterGossip } from "./counter-gossip.ts";
import { forwardCatalogue, UNICAST_STRATEGIES } from "./forward-catalogue.ts";
import { probabilisticForwarding, type ForwardingStrategy, flooding, fanoutForwarding } from "./forwarding.ts";
import { Gossip } from "./gossip.ts";
import type { Message, MessageCodec, PendingForward, Relay } from "./message.ts";
import { Plumtree, type PlumtreeState } from "./plumtree.ts";
import { type ProtocolContext, ProtocolSettingError, type SignOfLife } from "./protocol-model.ts";
import { defaultHeartbeatUs } from "./report-pace.ts";
import { TreeRoute } from "./tree-route.ts";

export const floodParameters = describe({
  ttl: {
    type: "integer",
    doc: "Hops that a message may travel by gossip. Along a tree 64 hops are allowed instead.",
    minimum: 1,
    maximum: 255,
    default: 3,
    source: "nick-yudin/resonance-protocol, reference_impl/python/basic/gossip.py (TTL_LIMIT)",
  },
  forward: {
    type: "variant",
    doc: "How gossip forwards a message; along a tree there is nothing to choose.",
    catalogue: forwardCatalogue,
    default: "flood",
  },
  jitter: {
    type: "quantity",
    dimension: "time",
    doc: "In gossip, a node forwards after a random time between 0 and this.",
    minimum: 0,
    default: "20 ms",
    source: "own choice: a few airtimes of the longest IEEE 802.15.4 frame (4.3 ms)",
  },
  seenCache: {
    type: "integer",
    doc: "Messages that a node caches to drop duplicates; the least recently used is evicted.",
    minimum: 1,
    default: 4096,
    source: "own choice: far above the messages that travel at one time",
  },
  heartbeat: {
    type: "one-of",
    doc: "Whether a node repeats its last state as a heartbeat after this long without a message. Left out: after reporting.silence.",
    options: [
      { type: "choice", doc: "No heartbeat.", options: ["off"] },
      { type: "quantity", dimension: "time", doc: "The heartbeat interval.", exclusiveMinimum: 0 },
    ],
    optional: true,
  },
});

type Settings = Values<typeof floodParameters>;

/** Settings that configure a relay. */
export type FloodSettings = Omit<Settings, "heartbeat">;

/** Idle time after which a node resends its last state, µs; `undefined` for never. */
export function heartbeatUs({ heartbeat }: Pick<Settings, "heartbeat">, context: ProtocolContext): number | undefined {
  if (heartbeat === undefined) return defaultHeartbeatUs(context);
  return heartbeat === "off" ? undefined : heartbeat;
}

/** The heartbeat guarantee, if heartbeats are on. */
export function meshHeartbeats(settings: Pick<Settings, "heartbeat">, context: ProtocolContext): SignOfLife[] {
  const everyUs = heartbeatUs(settings, context);
  return everyUs === undefined ? [] : [{ everyUs, carriedBy: "messages" }];
}

/**
 * Checks that the forwarding strategy suits the medium.
 * @throws ProtocolSettingError for a unicast strategy on a shared medium
 */
export function checkForward(
  route: "flood" | "tree",
  { forward }: Pick<Settings, "forward">,
  { sharedMedium }: ProtocolContext,
): void {
  if (route === "tree" || sharedMedium !== true || !UNICAST_STRATEGIES.includes(forward.kind)) return;
  throw new ProtocolSettingError(
    `${forward.kind} sends to single neighbours, and here one transmission reaches all of them`,
    ["forward", "kind"],
    "write forward: counter or forward: probabilistic, or use a topology of point-to-point links",
  );
}

/** Provides {@link Protocol.identityIn}, unless relays need to hear duplicates or send control frames. */
export function identityReader(
  { decode }: Pick<MessageCodec<Message>, "decode">,
  route: "flood" | "tree",
  { forward }: Pick<Settings, "forward">,
): Pick<Protocol, "identityIn"> {
  if (route === "flood" && (forward.kind === "counter" || forward.kind === "plumtree")) return {};
  return { identityIn: (frame) => decode(frame)?.identity };
}

/** Creates the configured relay, optionally from a snapshot. */
export function createRelay<M extends Message>(
  route: "flood" | "tree",
  settings: FloodSettings,
  host: Host,
  codec: MessageCodec<M>,
  state?: PlainData,
): Relay<M> {
  if (route === "tree") return new TreeRoute(host, codec);
  const { forward, ttl, jitter } = settings;
  if (forward.kind === "counter") {
    const { threshold, backoff } = forward;
    return new CounterGossip(host, codec, { ttl, threshold, backoff }, state as CountedForward[] | undefined);
  }
  if (forward.kind === "plumtree")
    return new Plumtree(host, codec, { ...forward, ttl, jitter }, state as PlumtreeState | undefined);
  return new Gossip(host, codec, settings, selectForwarding(forward), state as PendingForward[] | undefined);
}

function selectForwarding(forward: Exclude<Settings["forward"], { readonly kind: "counter" | "plumtree" }>): ForwardingStrategy {
  if (forward.kind === "probabilistic") return probabilisticForwarding(forward.probability);
  return forward.kind === "fanout" ? fanoutForwarding(forward.peers) : flooding;
}
