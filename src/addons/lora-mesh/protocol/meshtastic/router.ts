/**
 * Meshtastic routing: managed flooding, in which a node cancels its relay if a neighbour is faster, plus next-hop routing and
 * retransmission.
 * Source: meshtastic/firmware v2.7.26 (commit 54e0d8d), src/mesh/FloodingRouter.cpp, NextHopRouter.cpp and ReliableRouter.cpp.
 */
import type { Address, Host, PlainData, SendOutcome } from "../../../../../sim/host.ts";
import { armForEarliest } from "../../../../../sim/protocol/framework/timers.ts";
import { type MessageIdTable, SeenCache } from "../../../../../sim/protocol/gossip/seen-cache.ts";
import { retransmissionTimeoutUs } from "./contention-window.ts";
import { hopsAway, lastByte, NextHopTable } from "./next-hop-table.ts";
import { BROADCAST, decodePacket, encodePacket, type Packet, type PacketDraft, PORT, relayedCopy } from "./packet.ts";
import { BASE_ROLE_FOR_FAVOURITES, type Role } from "./roles.ts";
import { PRIORITY, TRANSMIT_TIMER, TransmitQueue } from "./transmit-queue.ts";

// Packets are retransmitted until a neighbour is heard relaying them (implicit ACK): originated ones, and direct ones given to a next hop.

/** `NUM_RELIABLE_RETX` and `NUM_INTERMEDIATE_RETX`, less the first transmission. */
const RETRANSMISSIONS = { own: 2, relayed: 1 } as const;
const RETRANSMIT_TIMER = 3;

interface OutgoingPacket {
  readonly frame: Uint8Array;
  readonly identity: string;
  readonly priority: number;
}

interface PendingRetransmission extends OutgoingPacket {
  dueUs: number;
  left: number;
}

class Retransmissions {
  readonly #host: Host;
  readonly #slotUs: number;
  readonly #pending: PendingRetransmission[];

  constructor(host: Host, slotUs: number, state?: PlainData) {
    this.#host = host;
    this.#slotUs = slotUs;
    this.#pending = ((state ?? []) as unknown as readonly PendingRetransmission[]).map((retransmission) => ({
      ...retransmission,
    }));
  }

  start(): void {
    armForEarliest(this.#host, RETRANSMIT_TIMER, this.#pending, "Meshtastic retransmission");
  }

  add({ frame, identity, priority }: OutgoingPacket, left: number = RETRANSMISSIONS.own): void {
    this.cancel(identity);
    this.#pending.push({ frame, identity, priority, left, dueUs: this.#nextUs(frame) });
    armForEarliest(this.#host, RETRANSMIT_TIMER, this.#pending, "Meshtastic retransmission");
  }

  /** Drops all pending retransmissions when the node sleeps. */
  clear(): void {
    this.#pending.length = 0;
    this.#host.cancelTimer(RETRANSMIT_TIMER);
  }

  cancel(identity: string): void {
    const index = this.#pending.findIndex((retransmission) => retransmission.identity === identity);
    if (index >= 0) this.#pending.splice(index, 1);
  }

  /** Extends the timeouts, since no ACK could arrive while this frame was on the air. */
  extendByAirtime(frame: Uint8Array): void {
    if (this.#pending.length === 0) return;
    const airtimeUs = this.#host.airtimeUs?.(frame.length) ?? 0;
    for (const retransmission of this.#pending) retransmission.dueUs += airtimeUs;
  }

  /** Returns the packets to retransmit. */
  onTimer(): readonly (OutgoingPacket & { readonly left: number })[] {
    const nowUs = this.#host.clockUs();
    const due = this.#pending.filter(({ dueUs }) => dueUs <= nowUs);
    for (const retransmission of due) {
      retransmission.left--;
      retransmission.dueUs = this.#nextUs(retransmission.frame);
      if (retransmission.left === 0) this.cancel(retransmission.identity);
    }
    armForEarliest(this.#host, RETRANSMIT_TIMER, this.#pending, "Meshtastic retransmission");
    return due;
  }

  snapshot(): PlainData {
    return this.#pending.map((retransmission) => ({ ...retransmission })) as unknown as PlainData;
  }

  #nextUs(frame: Uint8Array): number {
    const host = this.#host;
    const utilisation = host.channelUtilisation?.() ?? 0;
    return host.clockUs() + retransmissionTimeoutUs(host.airtimeUs?.(frame.length) ?? 0, this.#slotUs, utilisation);
  }
}

/** Routing configuration shared by all nodes. */
export interface RoutingNetwork {
  readonly identities: MessageIdTable;
  readonly seenCache: number;
  readonly hopLimit: number;
  /** Numbers of the nodes that are favourites of all bases and routers. */
  readonly favourites: ReadonlySet<number>;
  /** Relay IDs of the favourites that are bases or routers. */
  readonly favouriteRelays: ReadonlySet<number>;
  readonly slotUs: number;
}

export type RouterState = {
  readonly lastId: number;
  readonly seen: readonly string[];
  readonly queue: PlainData;
  readonly repeats: PlainData;
  readonly nextHops?: PlainData;
};

/** Nonce and authentication tag of a direct text (`MESHTASTIC_PKC_OVERHEAD`). */
const PKC_OVERHEAD_BYTES = 12;
/** `Routing` without an error (mesh.proto). */
const NO_ERROR = Uint8Array.of(24, 0);
const PACKET_ID_COUNT = 4_294_967_296;

export class Router {
  readonly #host: Host;
  readonly #network: RoutingNetwork;
  readonly #role: Role;
  readonly #nodeId: number;
  readonly #onNewPacket: (packet: Packet) => void;
  readonly #seen: SeenCache;
  readonly #queue: TransmitQueue;
  readonly #retransmissions: Retransmissions;
  readonly #nextHops: NextHopTable;
  #lastId: number;

  /** @param onNewPacket called for each new packet before it is relayed */
  constructor(
    { host, network, role, number }: { host: Host; network: RoutingNetwork; role: Role; number: number },
    onNewPacket: (packet: Packet) => void,
    state?: RouterState,
  ) {
    this.#host = host;
    this.#network = network;
    this.#role = role;
    this.#nodeId = number;
    this.#onNewPacket = onNewPacket;
    this.#seen = new SeenCache(network, state?.seen);
    this.#queue = new TransmitQueue(host, network.slotUs, role, state?.queue);
    this.#retransmissions = new Retransmissions(host, network.slotUs, state?.repeats);
    this.#nextHops = new NextHopTable(number, state?.nextHops);
    this.#lastId = state?.lastId ?? Math.floor(host.random() * PACKET_ID_COUNT);
  }

  start(): void {
    this.#queue.start();
    this.#retransmissions.start();
  }

  get isSending(): boolean {
    return this.#queue.isSending;
  }

  get hasOwnFrame(): boolean {
    return this.#queue.hasOwnFrame;
  }

  /** Drops all unsent packets when the node sleeps. */
  clear(): void {
    this.#queue.clear();
    this.#retransmissions.clear();
  }

  onFrame(frame: Uint8Array, from: Address): void {
    this.#queue.onFrameReceived();
    this.#retransmissions.extendByAirtime(frame);
    const packet = decodePacket(frame);
    if (packet === undefined) this.#host.note("malformed");
    else if (packet.from === this.#nodeId || this.#seen.has(packet.identity)) this.#handleDuplicate(packet, from);
    else this.#handleNew(packet, from);
  }

  onSendOutcome(outcome: SendOutcome): void {
    if (this.#queue.onSent()?.isOwn === false && outcome !== "dropped") this.#host.note("forwarded");
  }

  /** Returns whether the timer was the router's. */
  onTimer(timer: number): boolean {
    if (timer === TRANSMIT_TIMER) this.#queue.onTimer();
    else if (timer === RETRANSMIT_TIMER) {
      for (const packet of this.#retransmissions.onTimer()) this.#retransmit(packet, packet.left === 0);
    }
    return timer === TRANSMIT_TIMER || timer === RETRANSMIT_TIMER;
  }

  snapshot(): RouterState {
    return {
      lastId: this.#lastId,
      seen: this.#seen.identities,
      queue: this.#queue.snapshot(),
      repeats: this.#retransmissions.snapshot(),
      nextHops: this.#nextHops.snapshot(),
    };
  }

  /**
   * Broadcasts a packet.
   * @param isReliable retransmit until a neighbour is heard relaying it
   */
  originate(content: Pick<PacketDraft, "port" | "payload">, priority: number, isReliable: boolean): void {
    const { hopLimit } = this.#network;
    const { port, payload } = content;
    const draft = { from: this.#nodeId, id: this.#nextId(), hopLimit, hopStart: hopLimit, port, payload };
    this.#originate(encodePacket(draft), priority, isReliable);
  }

  /** Sends a text to one node, which acknowledges it. Returns the packet's id. */
  sendTo(to: number, text: Uint8Array): number {
    const payload = new Uint8Array(text.length + PKC_OVERHEAD_BYTES);
    payload.set(text);
    const { hopLimit } = this.#network;
    this.#sendDirect({ to, port: PORT.text, payload, hopLimit, wantsAck: true }, PRIORITY.high);
    return this.#lastId;
  }

  #sendDirect(content: Omit<PacketDraft, "from" | "id" | "hopStart"> & { to: number }, priority: number): void {
    const draft = { ...content, from: this.#nodeId, id: this.#nextId(), hopStart: content.hopLimit };
    const frame = this.#nextHops.encodeAndRecord(draft, this.#nextHops.nextHopFor(content.to));
    this.#originate(frame, priority, content.wantsAck === true);
  }

  #originate(frame: Uint8Array, priority: number, isReliable: boolean): void {
    const { identity } = decodePacket(frame)!;
    this.#send({ frame, identity, priority });
    if (isReliable) this.#retransmissions.add({ frame, identity, priority });
  }

  #nextId(): number {
    this.#lastId = (this.#lastId % (PACKET_ID_COUNT - 1)) + 1;
    return this.#lastId;
  }

  #send({ frame, identity, priority }: OutgoingPacket): void {
    const { hopLimit, from } = decodePacket(frame)!;
    const isOwn = from === this.#nodeId;
    const queued = { frame, identity, priority, hopLimit, signalToNoiseDb: undefined, isOwn, lateUs: 0 };
    if (!this.#queue.add(queued)) this.#host.note("crowded-out");
  }

  /** On the last retransmission, a direct packet's route is dropped and it is flooded. */
  #retransmit(packet: OutgoingPacket, isLast: boolean): void {
    const decoded = decodePacket(packet.frame)!;
    if (decoded.from === this.#nodeId)
      this.#host.note(decoded.to !== BROADCAST && decoded.port === PORT.text ? "message-repeated" : "repeated");
    if (decoded.to === BROADCAST) this.#send(packet);
    else {
      if (isLast) this.#nextHops.forget(decoded.to);
      this.#send({ ...packet, frame: this.#nextHops.encodeAndRecord(decoded, this.#nextHops.nextHopFor(decoded.to)) });
    }
  }

  /** Learns routes from replies, cancels answered packets, and sends an ACK if this node is the destination. */
  #handleDirect(packet: Packet, isNew: boolean): void {
    const { to, from, id, requestId, wantsAck, nextHop, port, hopStart } = packet;
    const isForUs = to === this.#nodeId;
    if (requestId !== 0) {
      this.#nextHops.learn(packet);
      const requestIdentity = `${to}/${requestId}`;
      this.#queue.cancel(requestIdentity);
      this.#retransmissions.cancel(requestIdentity);
    }
    if (!isForUs || !wantsAck) return;
    const ack = { to: from, port: PORT.routing, payload: NO_ERROR, requestId: id };
    const { hopLimit } = this.#network;
    if (isNew && port === PORT.text) {
      // The return path may be longer (`getHopLimitForResponse`).
      const hops = hopStart === 0 ? 0 : Math.min(hopsAway(packet) + 2, hopLimit);
      this.#sendDirect({ ...ack, hopLimit: hops, wantsAck: true }, PRIORITY.ack);
    } else if (hopsAway(packet) === 0 || nextHop !== 0) this.#sendDirect({ ...ack, hopLimit: 0 }, PRIORITY.ack);
  }

  #handleNew(packet: Packet, from: Address): void {
    this.#seen.add(packet.identity);
    this.#onNewPacket(packet);
    if (packet.to !== BROADCAST) {
      this.#nextHops.onReceived(packet);
      this.#handleDirect(packet, true);
    }
    this.#relay(packet, from);
  }

  #handleDuplicate(packet: Packet, from: Address): void {
    this.#host.note("duplicate");
    const { identity, hopStart, hopLimit, to } = packet;
    if (to !== BROADCAST) {
      this.#nextHops.onReceived(packet);
      this.#retransmissions.cancel(identity);
    }
    if (packet.from === this.#nodeId) {
      this.#retransmissions.cancel(identity);
      this.#queue.cancel(identity);
      return;
    }
    const queued = this.#queue.find(identity);
    // A retransmission by the origin, which heard no relay: relay again.
    if (hopStart > 0 && hopStart === hopLimit) {
      if (to === this.#nodeId) this.#handleDirect(packet, false);
      else if (queued === undefined) this.#relay(packet, from);
    } else if (queued !== undefined && !this.#nextHops.wasNextHop(identity))
      this.#reconsiderRelay(packet, from, queued.hopLimit);
  }

  /** Handles a duplicate of a packet that is queued for relay. */
  #reconsiderRelay(packet: Packet, from: Address, queuedHopLimit: number): void {
    const { identity, hopLimit, to } = packet;
    const { favourites } = this.#network;
    const isFavoured = this.#role.isBase && (favourites.has(packet.from) || favourites.has(to));
    const { isLate, alwaysRelays } = isFavoured ? BASE_ROLE_FOR_FAVOURITES : this.#role;
    if (hopLimit > queuedHopLimit + 1) {
      // This copy has more hops left than the queued one.
      this.#queue.cancel(identity);
      this.#relay(packet, from);
    } else if (isLate) this.#queue.postpone(identity);
    else if (!alwaysRelays && this.#queue.cancel(identity)) this.#host.note("withheld");
  }

  #relay(packet: Packet, from: Address): void {
    if (!this.#role.relays || this.#host.isLeaf === true) return;
    if (packet.to === this.#nodeId || !this.#nextHops.mayRelay(packet)) return;
    if (packet.hopLimit === 0) {
      this.#host.note("ttl-expired");
      return;
    }
    const { identity, port, to } = packet;
    const priority = port === PORT.text ? PRIORITY.high : PRIORITY.default;
    const nextHop = packet.nextHop === 0 ? 0 : this.#nextHops.nextHopFor(to);
    const hopLimit = packet.hopLimit - (this.#keepsHopLimit(packet) ? 0 : 1);
    const frame =
      to === BROADCAST
        ? this.#floodCopy(packet, hopLimit)
        : this.#nextHops.encodeAndRecord({ ...packet, hopLimit }, nextHop);
    if (nextHop !== 0) this.#retransmissions.add({ frame, identity, priority }, RETRANSMISSIONS.relayed);
    const signalToNoiseDb = this.#host.signalToNoiseDb?.(from);
    const relayed = { frame, identity, priority, hopLimit, signalToNoiseDb, isOwn: false, lateUs: 0 };
    if (!this.#queue.add(relayed)) this.#host.note("crowded-out");
  }

  /** Hops between favourite routers and bases are free, except the first. */
  #keepsHopLimit(packet: Packet): boolean {
    return this.#role.preservesHopLimit && hopsAway(packet) > 0 && this.#network.favouriteRelays.has(packet.relay);
  }

  /** The frame to rebroadcast; usually identical for all relays. */
  #floodCopy(packet: Packet, hopLimit: number): Uint8Array {
    const { favourites } = this.#network;
    const isFavourite = this.#role.preservesHopLimit && favourites.has(this.#nodeId);
    if (!isFavourite && hopLimit < packet.hopLimit) return relayedCopy(packet);
    return encodePacket({ ...packet, hopLimit, relay: isFavourite ? lastByte(this.#nodeId) : 0 });
  }
}
