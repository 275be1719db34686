/**
 * Messages with destinations, for raw UDP and Resonance. They travel as the protocol's readings do: as datagrams on a tree, and through the
 * same relay in a flood. The published Resonance has no such messages, so this rule is ours.
 *
 * A routed one is a plain message of generated traffic, since IP names its destination. A flooded one has a header before that:
 *
 * | offset | size | field | big-endian |
 * |---|---|---|---|
 * | 0 | 1 | 0xff | tells it from a reading, which starts with the length of a name or with a protobuf tag |
 * | 1 | 2 | destination | its address, or 0xffff for the multicast group of all the origin's destinations |
 */

import type { Address, Host, Protocol } from "../../host.ts";
import type { AddressedTraffic, ProtocolContext } from "../framework/protocol-model.ts";
import type { DuplicateFilter } from "./duplicate-filter.ts";
import { relayedName } from "./plumtree.ts";
import { hopCount, type Message, type MessageCodec, type Relay } from "./relay.ts";
import {
  encodeScalar,
  opaqueMessageCodec,
  type ScalarMessage,
  scalarBytes,
  TRAFFIC_PAYLOAD,
} from "./scalar-message.ts";
import { type HopSettings, hopLimitOf, resolveRoute } from "./settings.ts";
import { TREE_HOPS_MAX } from "./tree-route.ts";

const MARKER = 0xff;
const MULTICAST = 0xffff;
const FLOOD_HEADER_BYTES = 3;

/** A message that came with the header. */
export type FloodedMessage = ScalarMessage & { readonly to: Address };

export const isFloodedCommand = (frame: Uint8Array): boolean => frame[0] === MARKER;

export const hasDestination = (message: Message): message is FloodedMessage => "to" in message;

const trafficCodec = opaqueMessageCodec(TRAFFIC_PAYLOAD);

/** Puts the header before an encoded message. */
function withDestination(to: Address, message: Uint8Array): Uint8Array {
  const frame = new Uint8Array(FLOOD_HEADER_BYTES + message.length);
  frame.set([MARKER, to >>> 8, to & 0xff]);
  frame.set(message, FLOOD_HEADER_BYTES);
  return frame;
}

function decodeFlooded(frame: Uint8Array, sink: Address): FloodedMessage | undefined {
  const message = trafficCodec.decode(frame.slice(FLOOD_HEADER_BYTES));
  const to = (frame[1] << 8) | frame[2];
  return message && { ...message, to, ...(to !== sink && { isForNodes: true }) };
}

const forwarded = (message: FloodedMessage): Uint8Array =>
  withDestination(message.to, trafficCodec.forwardedCopy(message));

/** What the nodes of one protocol share. */
export interface Addressing extends AddressedTraffic {
  readonly floods: boolean;
  /** The `ttl` that an originator writes. It follows from the destinations, and not from the subscribers. */
  readonly initialTtl: number;
}

/** `undefined` if no message has destinations. */
export function planAddressing(settings: HopSettings, context: ProtocolContext): Addressing | undefined {
  if (context.addressed === undefined) return undefined;
  const floods = resolveRoute(settings.route, context) === "flood";
  const hops = floods ? hopLimitOf(settings, context, "destinations") : TREE_HOPS_MAX;
  return { ...context.addressed, floods, initialTtl: hops - 1 };
}

/** Extends the codec of the readings to flooded messages with destinations, if there are any. */
export function withAddressedFloods<M extends Message>(
  plain: MessageCodec<M>,
  addressing: Addressing | undefined,
): MessageCodec<M | FloodedMessage> {
  if (!addressing?.floods) return plain as MessageCodec<M | FloodedMessage>;
  return {
    decode: (frame) => (isFloodedCommand(frame) ? decodeFlooded(frame, addressing.sink) : plain.decode(frame)),
    forwardedCopy: (message) => (hasDestination(message) ? forwarded(message) : plain.forwardedCopy(message)),
  };
}

/** Adds to a protocol what the network must know of its messages with destinations, if there are any. */
export function withAddressing(protocol: Protocol, addressing: Addressing | undefined): Protocol {
  if (addressing === undefined) return protocol;
  const { floods, sizeBytes } = addressing;
  const ownBytes = (node: string): number =>
    addressing.senders.has(node) ? scalarBytes(node, false, 0, sizeBytes) + (floods ? FLOOD_HEADER_BYTES : 0) : 0;
  const nameOf = (frame: Uint8Array): string | undefined =>
    relayedName("message", trafficCodec, floods && isFloodedCommand(frame) ? frame.slice(FLOOD_HEADER_BYTES) : frame);
  return {
    ...protocol,
    relaysDestinations: true,
    ...(!floods && { usesDatagrams: true }),
    frameName: (frame) => protocol.frameName?.(frame) ?? nameOf(frame),
    messageBytesOf: (node) => Math.max(ownBytes(node), protocol.messageBytesOf?.(node) ?? 0),
  };
}

/** Describes their way for the user. */
export function addressingNotes(addressing: Addressing | undefined): string[] {
  if (addressing === undefined) return [];
  const way = addressing.floods
    ? `flooded once, over ${addressing.initialTtl + 1} hops, and delivered only there`
    : "routed to each in a datagram of its own";
  return [`A message with destinations is ${way} (route).`];
}

/** One node's part in carrying them. It has no state of its own. */
export class AddressedMessages {
  readonly #host: Host;
  readonly #addressing: Addressing;
  readonly #relay: Relay<Message>;
  readonly #duplicates: DuplicateFilter<Message>;

  constructor(host: Host, addressing: Addressing, relay: Relay<Message>, duplicates: DuplicateFilter<Message>) {
    this.#host = host;
    this.#addressing = addressing;
    this.#relay = relay;
    this.#duplicates = duplicates;
  }

  /** Whether the node's samples are such messages, each with its size as its value. */
  get isSender(): boolean {
    return this.#addressing.senders.has(this.#host.name);
  }

  /** Floods a generated message once, or routes a datagram to each destination. */
  send(sizeBytes: number, ordinal: number, timestampMs: number): void {
    const host = this.#host;
    const { floods, initialTtl, sink } = this.#addressing;
    const to = host.destinationsOf!(ordinal)!;
    host.published(ordinal, timestampMs);
    const fields = { nodeId: host.name, ttl: initialTtl, timestampMs, value: sizeBytes };
    const message = encodeScalar(fields, TRAFFIC_PAYLOAD);
    if (!floods) {
      for (const destination of to) host.sendDatagram!(message, destination === sink ? undefined : destination);
      return;
    }
    const frame = withDestination(to.length === 1 ? to[0] : MULTICAST, message);
    // All gateways count as one, so the flood starts at each.
    if (this.startFlood(frame) && host.isGateway) host.sendBackhaul?.(frame);
  }

  /**
   * Starts the flood of this node's message, or of another gateway's.
   * @returns false if none was needed, since a child is the only destination
   */
  startFlood(frame: Uint8Array): boolean {
    const message = decodeFlooded(frame, this.#addressing.sink)!;
    if (message.nodeId !== this.#host.name) this.#duplicates.markSeen(message);
    if (this.#handToChildren(message, frame)) return false;
    this.#relay.originate(frame, message.timestampMs);
    return true;
  }

  onDatagram(datagram: Uint8Array): void {
    const message = trafficCodec.decode(datagram.slice());
    if (message === undefined) this.#host.note("malformed");
    else if (this.#duplicates.knows(message.nodeId, message.timestampMs)) this.#host.note("duplicate");
    else {
      this.#duplicates.markSeen(message);
      this.#host.deliver(message.nodeId, message.timestampMs, message.value, 0);
    }
  }

  /** Handles the first copy of a flooded message. */
  onFlooded(message: FloodedMessage, frame: Uint8Array, from: Address): void {
    const host = this.#host;
    const { initialTtl, sink } = this.#addressing;
    this.#duplicates.markSeen(message);
    if (this.#isFor(message, host.isGateway ? sink : host.address!))
      host.deliver(message.nodeId, message.timestampMs, message.value, hopCount(message, initialTtl));
    if (host.isLeaf === true) return;
    // A TTL above the hop limit is corrupt.
    if (message.ttl > initialTtl) host.note("ttl-expired");
    else if (!this.#handToChildren(message, message.ttl === 0 ? frame : forwarded(message)))
      this.#relay.onAccepted(message, from);
  }

  #isFor({ nodeId, to }: FloodedMessage, address: Address): boolean {
    return to === MULTICAST ? this.#addressing.isCandidate(nodeId, address) : to === address;
  }

  /**
   * A parent holds a copy for each sleeping child that a flood is for, as Thread does with a multicast.
   * @returns whether the flood has reached its only destination
   */
  #handToChildren(message: FloodedMessage, frame: Uint8Array): boolean {
    const host = this.#host;
    const candidates = message.to === MULTICAST ? this.#addressing.candidatesOf(message.nodeId) : [message.to];
    const children = candidates.filter((child) => host.isParentOfSleepy?.(child));
    for (const child of children) host.send(child, frame, 0);
    return children.length > 0 && message.to !== MULTICAST;
  }
}
