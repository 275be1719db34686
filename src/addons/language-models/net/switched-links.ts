/**
 * Message-level model of TCP over a switched LAN: messages arrive complete and in order per connection.
 * A machine's port sends one message at a time, and senders may contend for a switch output port (see {@link SwitchPorts}). A message is
 * two events: departure of its last byte, and arrival. ACKs use no bandwidth. Losses are retransmitted one RTT after later data gets
 * through (RFC 6675), or after a timeout ({@link lossDetectionUs}).
 */

import { pow } from "../../../../models/base/maths.ts";
import { BITS_PER_BYTE, US_PER_S } from "../../../../models/base/units.ts";
import type { Address } from "../../../../sim/host.ts";
import { BaseLinks } from "../../../../sim/net/base-links.ts";
import type { FrameOutcome } from "../../../../sim/net/frame-outcome.ts";
import { LinkFrameCounter } from "../../../../sim/net/link-frame-counter.ts";
import type { StochasticLinkLayer } from "../../../../sim/net/link-layer.ts";
import { NO_EDGE } from "../../../../sim/net/link-sampler.ts";
import type { LinkMediumSpec } from "../../../../sim/net/link-spec.ts";
import type { LinkLayerParts } from "../../../../sim/net/medium.ts";
import { NO_TRANSMISSION, TransmissionPool, TransmissionQueues } from "../../../../sim/net/transmission-pool.ts";
import { countTcpPackets, PACKET_BYTES, WINDOW_BYTES, wireBytes } from "./ethernet-overhead.ts";

/** Extra parameters of a switched LAN that carries TCP. */
export interface SwitchedSpec {
  /** Output buffer of a switch port. */
  readonly bufferBytes: number;
  /** TCP retransmission timeout, for losses not detected otherwise. */
  readonly timeoutUs: number;
  /** Whether all machines share one channel, which each message crosses twice. */
  readonly sharesChannel: boolean;
}

// Port occupancy in a switched LAN: each machine's own port, and the switch's output port towards it. Times are fractional µs.

/** Over Wi-Fi, a message goes via the access point. */
const HOPS = 2;

class SwitchPorts {
  private readonly usPerByte: number;
  private readonly bufferUs: number;
  /** Serialisation time of a full packet. */
  private readonly packetUs: number;
  private readonly sharesChannel: boolean;
  private readonly hostFreeUs: Float64Array;
  private readonly switchFreeUs: Float64Array;
  /** When the switch's backlog for each machine is drained. */
  private readonly backlogEndUs: Float64Array;
  /** The same per connection (edge), and that backlog's size. */
  private readonly flowBacklogEndUs: Float64Array;
  private readonly connectionBytes: Float64Array;

  constructor(nodes: number, edges: number, { bitRate }: Pick<LinkMediumSpec, "bitRate">, switched: SwitchedSpec) {
    this.usPerByte = (BITS_PER_BYTE * US_PER_S) / bitRate;
    this.bufferUs = switched.bufferBytes * this.usPerByte;
    this.sharesChannel = switched.sharesChannel;
    this.packetUs = this.serialisationUs(PACKET_BYTES);
    this.hostFreeUs = new Float64Array(switched.sharesChannel ? 1 : nodes);
    this.switchFreeUs = new Float64Array(nodes);
    this.backlogEndUs = new Float64Array(nodes);
    this.flowBacklogEndUs = new Float64Array(edges);
    this.connectionBytes = new Float64Array(edges);
  }

  /** Time for which a message occupies its sender's port or the shared channel. */
  serialisationUs(bytes: number): number {
    return wireBytes(bytes) * this.usPerByte * (this.sharesChannel ? HOPS : 1);
  }

  /** Sends a message as soon as the port is free, and returns when its last byte leaves. */
  transmit(node: number, bytes: number, nowUs: number): number {
    const port = this.sharesChannel ? 0 : node;
    this.hostFreeUs[port] = Math.max(this.hostFreeUs[port], nowUs) + this.serialisationUs(bytes);
    return this.hostFreeUs[port];
  }

  /**
   * Forwards a message whose last byte left its sender at `leftUs`.
   * @returns the number of bytes dropped because the output buffer is full
   */
  forward(to: number, edge: number, bytes: number, leftUs: number): number {
    if (this.sharesChannel) {
      this.switchFreeUs[to] = leftUs;
      return 0;
    }
    // Store and forward per packet, so forwarding starts while the rest is still arriving.
    const startUs = leftUs - this.serialisationUs(bytes);
    const firstUs = startUs + this.serialisationUs(Math.min(bytes, PACKET_BYTES));
    const lostBytes = this.droppedBytes(to, edge, bytes, startUs, firstUs);
    if (lostBytes < bytes)
      this.switchFreeUs[to] = Math.max(this.switchFreeUs[to], firstUs) + this.serialisationUs(bytes - lostBytes);
    return lostBytes;
  }

  /** Only one congestion window per connection can queue in the buffer; the rest is ACK-clocked at the port's rate. */
  private droppedBytes(to: number, edge: number, bytes: number, startUs: number, firstUs: number): number {
    const queuedBytes = startUs < this.flowBacklogEndUs[edge] ? this.connectionBytes[edge] : 0;
    const burst = Math.min(bytes, WINDOW_BYTES - queuedBytes);
    if (burst <= 0) return 0;
    const waitsUntilUs = Math.max(this.backlogEndUs[to], firstUs);
    const excessUs = waitsUntilUs - startUs - Math.max(this.bufferUs, this.packetUs);
    // Round to whole packets: neither times nor buffer sizes are more precise.
    const lostBytes = Math.min(burst, Math.max(0, Math.round(excessUs / this.packetUs)) * PACKET_BYTES);
    if (lostBytes === burst) return lostBytes;
    this.backlogEndUs[to] = waitsUntilUs + this.serialisationUs(burst - lostBytes);
    this.flowBacklogEndUs[edge] = this.backlogEndUs[to];
    this.connectionBytes[edge] = queuedBytes + burst - lostBytes;
    return lostBytes;
  }

  /** When everything forwarded to a machine has arrived. */
  forwardedUs(to: number): number {
    return this.switchFreeUs[to];
  }
}

/** Linux sends a tail loss probe after two RTTs plus two 4 ms ticks (tcp_schedule_loss_probe; RFC 8985, 7). */
const PROBE_US = 8000;
/** Linux, TCP_RTO_MAX. */
const MAX_RTO_US = 120_000_000;
/** Linux, tcp_retries2: after this many tries, the connection closes and its data is lost. */
const MAX_TRIES = 15;

/** Message states. */
const IN_FLIGHT = 0;
const LOST = 1;
const FORWARDED = 2;
const ARRIVED = 3;

export class SwitchedLinks extends BaseLinks implements StochasticLinkLayer {
  readonly sharedMedium = false;
  readonly isInstant = false;
  private readonly switched: SwitchedSpec;
  private readonly pool = new TransmissionPool();
  private readonly ports: SwitchPorts;
  private readonly counts: LinkFrameCounter;
  /** Undelivered messages by edge, in sending order. */
  private readonly connections: TransmissionQueues;
  /** By transmission. */
  private readonly states: number[] = [];
  private readonly remainingBytes: number[] = [];
  private readonly departureKind: number;
  private readonly arrivalKind: number;
  private readonly retransmitKind: number;

  constructor(spec: LinkMediumSpec, switched: SwitchedSpec, parts: LinkLayerParts) {
    super(spec, parts);
    const { kernel } = parts;
    this.switched = switched;
    this.ports = new SwitchPorts(spec.graph.order, this.random.target.length, spec, switched);
    this.counts = new LinkFrameCounter(kernel, spec.graph.order);
    this.connections = new TransmissionQueues(this.random.target.length, this.pool);
    this.departureKind = kernel.register("message leaves", (node, index) => this.onDeparture(node, index));
    this.arrivalKind = kernel.register("arrival", (node, index) => this.onArrival(node, index));
    this.retransmitKind = kernel.register("sent again", (_, index, tries) => this.retransmit(index, tries));
  }

  buffer(bytes: number): Uint8Array {
    return this.pool.buffer(bytes);
  }

  /** Discards the machine's messages from the first that has not been forwarded. */
  nodeDown(node: number): void {
    for (let edge = this.random.start[node]; edge < this.random.start[node + 1]; edge++) this.close(edge);
  }

  send(node: number, to: Address, frame: Uint8Array, token: number): void {
    const edge = this.random.edgeOf(node, to);
    if (edge === NO_EDGE) throw new RangeError(`no link from ${node} to ${to}`);
    this.enqueue(node, edge, frame, token, NO_TRANSMISSION);
  }

  /** Sends one message to each neighbour. */
  broadcast(node: number, frame: Uint8Array, token: number, except: Address | undefined): void {
    const { start, target } = this.random;
    let first = NO_TRANSMISSION;
    for (let edge = start[node]; edge < start[node + 1]; edge++) {
      if (target[edge] === except) continue;
      const index = this.enqueue(node, edge, frame, token, first);
      if (first === NO_TRANSMISSION) first = index;
    }
  }

  private enqueue(node: number, edge: number, frame: Uint8Array, token: number, first: number): number {
    const index = this.pool.allocate(node, this.random.target[edge], frame, token, MAX_TRIES);
    if (first !== NO_TRANSMISSION) this.pool.shareFrame(index, first);
    this.states[index] = IN_FLIGHT;
    this.remainingBytes[index] = frame.length;
    this.connections.push(edge, index);
    this.begin(index);
    return index;
  }

  private begin(index: number): void {
    const { kernel, listener } = this.parts;
    const message = this.pool.at(index);
    const { sender, to, frame } = message;
    const bytes = this.remainingBytes[index];
    message.endUs = this.ports.transmit(sender, bytes, kernel.nowUs);
    this.reportedSlot = index;
    this.reportedAttempt = 1 + MAX_TRIES - message.retriesLeft;
    listener.frameOnAir(sender, Math.ceil(this.ports.serialisationUs(bytes)), wireBytes(bytes), to, frame);
    this.pool.retain(index);
    kernel.after(Math.ceil(message.endUs) - kernel.nowUs, sender, this.departureKind, index);
  }

  /** Decides a message's outcome when its last byte leaves the sender. */
  private onDeparture(node: number, index: number): void {
    const { kernel, listener } = this.parts;
    const message = this.pool.at(index);
    const { to, token, isAborted } = message;
    this.reportedSlot = index;
    if (isAborted) listener.frameOutcome(to, node, this.abortOutcome(node));
    else {
      const edge = this.random.edgeOf(node, to);
      this.random.drawForFrame(node, edge, 1, this.counts.add(node, to));
      const delayUs = this.delayUs(edge);
      const bytes = this.remainingBytes[index];
      const isLost = this.random.isLost(edge);
      this.remainingBytes[index] = isLost ? bytes : this.ports.forward(to, edge, bytes, message.endUs);
      if (this.remainingBytes[index] > 0) {
        this.markLost(edge, index, isLost ? "link-loss" : "switch-full", bytes);
      } else {
        this.states[index] = FORWARDED;
        this.pool.retain(index);
        const atUs = Math.ceil(this.ports.forwardedUs(to) + delayUs);
        kernel.after(Math.max(1, atUs - kernel.nowUs), to, this.arrivalKind, index);
        this.triggerFastRetransmit(edge);
      }
      // Reported only for the first transmission.
      if (message.retriesLeft === MAX_TRIES) listener.sendEnded(node, token, "sent");
    }
    this.pool.release(index);
  }

  /** One-way delay, log-uniform over its range so that long delays are rare. */
  private delayUs(edge: number): number {
    const [shortestUs, longestUs] = this.spec.latencyUs;
    const delayUs = this.random.latencyUs(edge);
    if (shortestUs === longestUs || shortestUs === 0) return delayUs;
    return shortestUs * pow(longestUs / shortestUs, (delayUs - shortestUs) / (longestUs - shortestUs));
  }

  /**
   * Only a connection's first missing message has a timer; its retransmission triggers the others.
   * @param bytes size of the attempt that lost data
   */
  private markLost(edge: number, index: number, outcome: FrameOutcome, bytes: number): void {
    const { sender, to, retriesLeft } = this.pool.at(index);
    this.states[index] = LOST;
    this.parts.listener.frameOutcome(to, sender, outcome);
    if (this.firstMissing(edge) === index)
      this.scheduleRetransmission(index, this.lossDetectionUs(index, bytes, MAX_TRIES - retriesLeft));
  }

  /**
   * One RTT if more of the message followed the loss; the probe timeout for the tail of several packets; otherwise the RTO, doubled on each
   * try (RFC 6298, 5.5).
   */
  private lossDetectionUs(index: number, bytes: number, tries: number): number {
    const { timeoutUs } = this.switched;
    const isPartial = this.remainingBytes[index] < bytes;
    if (isPartial && bytes > WINDOW_BYTES) return this.roundTripUs;
    if (isPartial || (tries === 0 && countTcpPackets(bytes) > 1))
      return Math.min(timeoutUs, 2 * this.roundTripUs + PROBE_US);
    return Math.min(MAX_RTO_US, timeoutUs * (1 << tries));
  }

  private get roundTripUs(): number {
    return this.spec.latencyUs[0] + this.spec.latencyUs[1];
  }

  /** After a message gets through, its ACK reveals the first lost one, which is resent one RTT later. */
  private triggerFastRetransmit(edge: number): void {
    const missing = this.firstMissing(edge);
    if (missing !== NO_TRANSMISSION && this.states[missing] === LOST)
      this.scheduleRetransmission(missing, this.roundTripUs);
  }

  private firstMissing(edge: number): number {
    let index = this.connections.first(edge);
    while (index !== NO_TRANSMISSION && this.states[index] >= FORWARDED) index = this.pool.at(index).next;
    return index;
  }

  private scheduleRetransmission(index: number, waitUs: number): void {
    const { sender, retriesLeft } = this.pool.at(index);
    this.pool.retain(index);
    this.parts.kernel.after(Math.max(1, waitUs), sender, this.retransmitKind, index, retriesLeft);
  }

  /** @param retriesLeft its value when this was scheduled, so that only the first of several timers acts */
  private retransmit(index: number, retriesLeft: number): void {
    const message = this.pool.at(index);
    if (!message.isAborted && this.states[index] === LOST && message.retriesLeft === retriesLeft) {
      this.states[index] = IN_FLIGHT;
      message.retriesLeft--;
      if (message.retriesLeft > 0) this.begin(index);
      else this.close(this.random.edgeOf(message.sender, message.to));
    }
    this.pool.release(index);
  }

  private onArrival(node: number, index: number): void {
    const { ledger, listener } = this.parts;
    const { sender, to, isAborted } = this.pool.at(index);
    const outcome = isAborted ? this.abortOutcome(sender) : ledger.isUp(node) ? "received" : "receiver-down";
    this.reportedSlot = index;
    listener.frameOutcome(node, sender, outcome);
    this.states[index] = ARRIVED;
    if (!isAborted) this.deliver(this.random.edgeOf(sender, to));
    this.pool.release(index);
  }

  /** Delivers arrived messages in order, up to the first gap. A node that is down gets nothing. */
  private deliver(edge: number): void {
    const { ledger, listener } = this.parts;
    let index = this.connections.first(edge);
    while (index !== NO_TRANSMISSION && this.states[index] === ARRIVED) {
      const { sender, to, frame } = this.pool.at(index);
      this.connections.remove(edge, index);
      if (ledger.isUp(to)) listener.frameArrived(to, frame, sender);
      this.pool.release(index);
      index = this.connections.first(edge);
    }
  }

  private abortOutcome(sender: number): FrameOutcome {
    return this.parts.ledger.isUp(sender) ? "link-loss" : "sender-died";
  }

  /** Discards everything from the first missing message on. */
  private close(edge: number): void {
    for (let index = this.firstMissing(edge); index !== NO_TRANSMISSION;) {
      const message = this.pool.at(index);
      const { next } = message;
      message.isAborted = true;
      this.connections.remove(edge, index);
      this.pool.release(index);
      index = next;
    }
  }
}
