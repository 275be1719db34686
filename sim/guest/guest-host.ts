/** The host of a guest (a program or firmware): {@link Host}, with addresses, sockets, storage, a log and crashes. */
import { US_PER_MS } from "../../models/base/units.ts";
import { POWER_STATE } from "../energy/ledger.ts";
import { type Address, type Codec, NO_SAMPLE, type StreamId } from "../host.ts";
import type { IpNetwork } from "../net/ip-network.ts";
import { RPL_PORT } from "../net/rpl/messages.ts";
import { ALL_NODES } from "../net/sixlowpan/address-and-checksum.ts";
import { ALL_NODES_GROUP, INITIAL_HOP_LIMIT, UDP_PORT_BASE } from "../net/sixlowpan/iphc.ts";
import type { TcpStack } from "../net/tcp/stack.ts";
import { VirtualHost } from "../node/virtual-host.ts";
import type { NodeCodec } from "../protocol/custom/workload-codec.ts";
import type { GuestWorld } from "./guest-world.ts";

/** Size of a node's keys and values together. Own choice: the flash of a large microcontroller. */
export const STORAGE_BYTES = 1 << 20;
/** The IPv6 MTU of 1280, less headers of 40 and 8 bytes. */
export const UDP_BYTES_MAX = 1232;
/** UDP ports of single-hop frames and of RPL. */
export const RESERVED_PORTS: readonly number[] = [UDP_PORT_BASE, RPL_PORT];

/** The socket calls need the trait `usesSockets`. Ports must be valid. */
export class GuestHost extends VirtualHost {
  readonly guests: GuestWorld;
  readonly codec: Codec;
  private readonly checkDelivery: NodeCodec["checkDelivery"];

  constructor(guests: GuestWorld, node: number, { codec, checkDelivery }: NodeCodec) {
    super(guests.world, node);
    this.guests = guests;
    this.codec = codec;
    this.checkDelivery = checkDelivery;
  }

  get nodeCount(): number {
    return this.deps.spec.nodes.length;
  }
  /** Its own address at a gateway, or if it has none. */
  get gateway(): Address {
    return this.deps.linkLayer.parts.routes.gatewayOf(this.node);
  }
  /** Without samples, every message counts as one of the guest's own. */
  get takesSamples(): boolean {
    return Boolean(this.deps.spec.nodes[this.node].sensor?.count);
  }
  addressOf(name: string): Address | undefined {
    return this.guests.world.indexByName.get(name);
  }
  nameOf(address: Address): string | undefined {
    return this.deps.spec.nodes[address]?.name;
  }
  /** From the guest's own stream, which goes on after a reboot. */
  override random(): number {
    return this.guests.draws.next(this.node);
  }
  override published(ordinal: number, timestampMs: number, value?: number): void {
    this.guests.hasPublished = true;
    super.published(ordinal, timestampMs, value);
  }
  override deliver(origin: string, timestampMs: number, value: number, hops: number, perSample?: number): void {
    if (this.addressOf(origin) === undefined) this.guests.unknownOrigin ??= origin;
    this.checkDelivery(origin, value);
    super.deliver(origin, timestampMs, value, hops, perSample);
  }
  /** Publishes a message without a sample under the guest's own number, which replaces an earlier message of that number. */
  messageSent(number: number): void {
    this.guests.numbered[this.node] ??= { stampsMs: new Map(), lastMs: -1 };
    const own = this.guests.numbered[this.node]!;
    // Timestamps identify messages, so they must differ even within a millisecond.
    own.lastMs = Math.max(own.lastMs + 1, Math.floor(this.clockUs() / US_PER_MS));
    own.stampsMs.set(number, own.lastMs);
    this.published(NO_SAMPLE, own.lastMs);
  }
  /** Delivers a message of {@link messageSent}; returns false if there is none. */
  messageReceived(origin: Address, number: number): boolean {
    const stampMs = this.guests.numbered[origin]?.stampsMs.get(number);
    if (stampMs !== undefined) this.deliver(this.nameOf(origin)!, stampMs, Number.NaN, 0);
    return stampMs !== undefined;
  }
  /**
   * Resets what a microcontroller's reset does, while the node stays powered: timers, the uptime and a bare transceiver. It must not be
   * called from within a callback of the network.
   */
  resetPeripherals(): void {
    const { timers, uptimes, network, linkLayer, ledger, depletion, kernel } = this.deps;
    timers.cancelAll(this.node);
    uptimes.powerUp(this.node);
    if (this.phy === undefined) return;
    network.nodeDown(this.node);
    depletion.beforeLoadChange(this.node);
    ledger.setRadio(this.node, POWER_STATE.off, kernel.nowUs);
    depletion.afterLoadChange(this.node);
    network.nodeUp(this.node);
    linkLayer.attach?.(this.node, this.guests.nodes[this.node]!);
  }
  /** Appends lines to the node's log. */
  log(text: string): void {
    this.guests.log(this.node, text);
  }
  /**
   * Reboots the node, which gets no further callback.
   * @param place groups crashes, so it must contain no values
   */
  crash(reason: string, place = reason): void {
    this.guests.crash(this.node, reason, place);
  }

  /** Reads from the storage, which survives outages and crashes. The bytes must not be modified. */
  load(key: string): Uint8Array | undefined {
    return this.guests.storage[this.node]?.values.get(key);
  }
  /** Stores a copy, or deletes the key. Returns false, and changes nothing, beyond {@link STORAGE_BYTES}. */
  store(key: string, value: Uint8Array | undefined): boolean {
    const { values, bytes } = this.guests.storage[this.node] ?? { values: new Map<string, Uint8Array>(), bytes: 0 };
    const sizeOf = (stored: Uint8Array | undefined) => (stored === undefined ? 0 : key.length + stored.length);
    const total = bytes - sizeOf(values.get(key)) + sizeOf(value);
    if (total > STORAGE_BYTES) return false;
    if (value === undefined) values.delete(key);
    else values.set(key, new Uint8Array(value));
    this.guests.storage[this.node] = { values, bytes: total };
    return true;
  }

  /** Opens a stream; `undefined` if the node is not in this network, no connection is free, or one has the same ports. */
  connect(to: Address, port: number, localPort?: number): StreamId | undefined {
    const destination = this.shortAddressOf(to);
    this.guests.ports.called.add(port);
    return destination === undefined ? undefined : this.tcp.open(destination, port, localPort);
  }
  /** Starts or stops accepting streams on a port, until the node goes down. */
  listen(port: number, isListening: boolean): void {
    this.guests.ports.served.add(port);
    this.tcp.listening[isListening ? "add" : "delete"](port);
  }
  endsOf(stream: StreamId): { readonly peer: Address; readonly peerPort: number; readonly port: number } | undefined {
    const ends = this.tcp.connections.byId(stream)?.peer;
    const { routes } = this.deps.linkLayer.parts;
    return ends && { peer: routes.nodeWith(ends.address, this.node)!, peerPort: ends.port, port: ends.localPort };
  }
  /** Half-closes a stream, which still receives. Likewise, a guest may still write after the peer has `closed`. */
  endStream(stream: StreamId): void {
    this.tcp.close(stream, "end");
  }
  /** Aborts a stream with RST. No callback follows. */
  resetStream(stream: StreamId): void {
    this.tcp.close(stream, "reset");
  }
  /**
   * Routes a copy of a datagram, or broadcasts it over one hop. Returns false for a reserved port or a node of another network.
   * @param group for the neighbours, the last byte of the destination ff02::XX
   */
  sendUdp(
    bytes: Uint8Array,
    to: Address | "neighbours",
    destinationPort: number,
    sourcePort: number,
    group = ALL_NODES_GROUP,
  ): boolean {
    const destination = to === "neighbours" ? ALL_NODES : this.shortAddressOf(to);
    if (destination === undefined || RESERVED_PORTS.includes(destinationPort)) return false;
    const header = { source: this.shortAddressOf(this.node)!, destination, hopLimit: INITIAL_HOP_LIMIT };
    const packet = { kind: "udp", ...header, sourcePort, destinationPort, payload: new Uint8Array(bytes) } as const;
    const ip = this.deps.network as IpNetwork;
    if (to === "neighbours") ip.transmit(this.node, undefined, { ...packet, group }, undefined);
    else ip.route(this.node, packet);
    return true;
  }

  private get tcp(): TcpStack {
    const stack = (this.deps.network as IpNetwork).streams.stackOf(this.node);
    stack.allowsHalfClose = true;
    return stack;
  }

  /** Only very large networks have short addresses for each gateway. A node that is down reaches none. */
  private shortAddressOf(other: Address): number | undefined {
    const { routes } = this.deps.linkLayer.parts;
    return this.isUp && routes.networkOf[other] === routes.networkOf[this.node] ? routes.addressOf(other) : undefined;
  }
}
