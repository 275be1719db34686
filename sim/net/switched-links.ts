/**
 * Message-level model of TCP over a switched LAN: messages arrive complete and in order per connection.
 * A machine's port sends one message at a time, and senders may contend for a switch output port (see {@link SwitchPorts}). A message is
 * two events: departure of its last byte, and arrival. ACKs use no bandwidth. Losses are retransmitted one RTT after later data gets
 * through (RFC 6675), or after a timeout ({@link lossDetectionUs}).
 */

import { pow } from "../base/maths.ts";
import { STATE } from "../energy/ledger.ts";
import type { Address } from "../host.ts";
import type { ChanceCarrier } from "./carrier.ts";
import { LinkChance, NO_EDGE } from "./link-chance.ts";
import { LinkCounts } from "./link-counts.ts";
import type { LinkMediumSpec, SwitchedSpec } from "./link-spec.ts";
import type { CarrierParts } from "./medium.ts";
import type { FrameOutcome } from "./outcome.ts";
import { SwitchPorts } from "./switch-ports.ts";
import { NO_TRANSMISSION, TransmissionPool } from "./transmission.ts";
import { TransmissionQueues } from "./transmission-queues.ts";
import { packetsOf, WINDOW_BYTES, wireBytes } from "./wire.ts";

/** Linux sends a tail loss probe after two RTTs plus two 4 ms ticks (tcp_schedule_loss_probe; RFC 8985, 7). */
const PROBE_US = 8000;
/** Linux, TCP_RTO_MAX. */
const LONGEST_TIMEOUT_US = 120_000_000;
/** Linux, tcp_retries2: after this many tries, the connection closes and its data is lost. */
const TRIES = 15;

/** Message states. */
const UNDER_WAY = 0;
const LOST = 1;
const PASSED = 2;
const THERE = 3;

export class SwitchedLinks implements ChanceCarrier {
  readonly sharedMedium = false;
  readonly mtuBytes = Number.POSITIVE_INFINITY;
  readonly isInstant = false;
  private readonly spec: LinkMediumSpec;
  private readonly switched: SwitchedSpec;
  private readonly parts: CarrierParts;
  private readonly pool = new TransmissionPool();
  private readonly chance: LinkChance;
  private readonly ports: SwitchPorts;
  private readonly counts: LinkCounts;
  /** Undelivered messages by edge, in sending order. */
  private readonly connections: TransmissionQueues;
  /** By transmission. */
  private readonly places: number[] = [];
  private readonly leftBytes: number[] = [];
  private readonly leftKind: number;
  private readonly arrivalKind: number;
  private readonly againKind: number;

  constructor(spec: LinkMediumSpec, switched: SwitchedSpec, parts: CarrierParts) {
    const { kernel } = parts;
    this.spec = spec;
    this.switched = switched;
    this.parts = parts;
    this.chance = new LinkChance(spec, parts.kernel, parts.seed, parts.nodeKeys, parts.faults);
    this.ports = new SwitchPorts(spec.graph.order, this.chance.target.length, spec, switched);
    this.counts = new LinkCounts(kernel, spec.graph.order);
    this.connections = new TransmissionQueues(this.chance.target.length, this.pool);
    this.leftKind = kernel.register("message leaves", (node, index) => this.leaves(node, index));
    this.arrivalKind = kernel.register("arrival", (node, index) => this.arrives(node, index));
    this.againKind = kernel.register("sent again", (_, index, tries) => this.sendAgain(index, tries));
  }

  neighbours(node: number): readonly Address[] {
    return this.spec.graph.neighbours[node];
  }

  /** A network card's power is included in its machine's. */
  receivingUs(): number {
    return 0;
  }

  reseed(seed: string): void {
    this.chance.reseed(seed);
  }

  buffer(bytes: number): Uint8Array {
    return this.pool.buffer(bytes);
  }

  nodeUp(node: number): void {
    this.parts.ledger.setRadio(node, STATE.listen, this.parts.kernel.nowUs);
  }

  /** Discards the machine's messages from the first that has not been forwarded. */
  nodeDown(node: number): void {
    for (let edge = this.chance.start[node]; edge < this.chance.start[node + 1]; edge++) this.close(edge);
  }

  send(node: number, to: Address, frame: Uint8Array, token: number): void {
    const edge = this.chance.edgeOf(node, to);
    if (edge === NO_EDGE) throw new RangeError(`no link leads from ${node} to ${to}`);
    this.enqueue(node, edge, frame, token, NO_TRANSMISSION);
  }

  /** Sends one message to each neighbour. */
  broadcast(node: number, frame: Uint8Array, token: number, except: Address | undefined): void {
    const { start, target } = this.chance;
    let first = NO_TRANSMISSION;
    for (let edge = start[node]; edge < start[node + 1]; edge++) {
      if (target[edge] === except) continue;
      const index = this.enqueue(node, edge, frame, token, first);
      if (first === NO_TRANSMISSION) first = index;
    }
  }

  private enqueue(node: number, edge: number, frame: Uint8Array, token: number, first: number): number {
    const index = this.pool.take(node, this.chance.target[edge], frame, token, TRIES);
    if (first !== NO_TRANSMISSION) this.pool.follow(index, first);
    this.places[index] = UNDER_WAY;
    this.leftBytes[index] = frame.length;
    this.connections.push(edge, index);
    this.begin(index);
    return index;
  }

  private begin(index: number): void {
    const { kernel, listener } = this.parts;
    const message = this.pool.at(index);
    const { sender, to, frame } = message;
    const bytes = this.leftBytes[index];
    message.endUs = this.ports.leave(sender, bytes, kernel.nowUs);
    listener.frameOnAir(sender, Math.ceil(this.ports.takesUs(bytes)), wireBytes(bytes), to, frame);
    this.pool.retain(index);
    kernel.after(Math.ceil(message.endUs) - kernel.nowUs, sender, this.leftKind, index);
  }

  /** Decides a message's outcome when its last byte leaves the sender. */
  private leaves(node: number, index: number): void {
    const { kernel, listener } = this.parts;
    const message = this.pool.at(index);
    const { to, token, cut } = message;
    if (cut) listener.frameOutcome(to, node, this.whyCut(node));
    else {
      const edge = this.chance.edgeOf(node, to);
      this.chance.setOut(node, edge, 1, this.counts.add(node, to));
      const delayUs = this.delayUs(edge);
      const bytes = this.leftBytes[index];
      const isLost = this.chance.isLost(edge);
      this.leftBytes[index] = isLost ? bytes : this.ports.pass(to, edge, bytes, message.endUs);
      if (this.leftBytes[index] > 0) {
        this.lose(edge, index, isLost ? "link-loss" : "switch-full", bytes);
      } else {
        this.places[index] = PASSED;
        this.pool.retain(index);
        const atUs = Math.ceil(this.ports.passedUs(to) + delayUs);
        kernel.after(Math.max(1, atUs - kernel.nowUs), to, this.arrivalKind, index);
        this.tellOfLoss(edge);
      }
      // Reported only for the first transmission.
      if (message.retriesLeft === TRIES) listener.sendEnded(node, token, "sent");
    }
    this.pool.release(index);
  }

  /** One-way delay, log-uniform over its range so that long delays are rare. */
  private delayUs(edge: number): number {
    const [shortestUs, longestUs] = this.spec.latencyUs;
    const delayUs = this.chance.latencyUs(edge);
    if (shortestUs === longestUs || shortestUs === 0) return delayUs;
    return shortestUs * pow(longestUs / shortestUs, (delayUs - shortestUs) / (longestUs - shortestUs));
  }

  /**
   * Only a connection's first missing message has a timer; its retransmission triggers the others.
   * @param bytes size of the attempt that lost data
   */
  private lose(edge: number, index: number, why: FrameOutcome, bytes: number): void {
    const { sender, to, retriesLeft } = this.pool.at(index);
    this.places[index] = LOST;
    this.parts.listener.frameOutcome(to, sender, why);
    if (this.firstMissing(edge) === index) this.sendLater(index, this.waitUs(index, bytes, TRIES - retriesLeft));
  }

  /**
   * One RTT if more of the message followed the loss; the probe timeout for the tail of several packets; otherwise the RTO, doubled on each
   * try (RFC 6298, 5.5).
   */
  private waitUs(index: number, bytes: number, tries: number): number {
    const { timeoutUs } = this.switched;
    const isPart = this.leftBytes[index] < bytes;
    if (isPart && bytes > WINDOW_BYTES) return this.roundTripUs;
    if (isPart || (tries === 0 && packetsOf(bytes) > 1)) return Math.min(timeoutUs, 2 * this.roundTripUs + PROBE_US);
    return Math.min(LONGEST_TIMEOUT_US, timeoutUs * (1 << tries));
  }

  private get roundTripUs(): number {
    return this.spec.latencyUs[0] + this.spec.latencyUs[1];
  }

  /** After a message gets through, its ACK reveals the first lost one, which is resent one RTT later. */
  private tellOfLoss(edge: number): void {
    const missing = this.firstMissing(edge);
    if (missing !== NO_TRANSMISSION && this.places[missing] === LOST) this.sendLater(missing, this.roundTripUs);
  }

  private firstMissing(edge: number): number {
    let index = this.connections.first(edge);
    while (index !== NO_TRANSMISSION && this.places[index] >= PASSED) index = this.pool.at(index).next;
    return index;
  }

  private sendLater(index: number, waitUs: number): void {
    const { sender, retriesLeft } = this.pool.at(index);
    this.pool.retain(index);
    this.parts.kernel.after(Math.max(1, waitUs), sender, this.againKind, index, retriesLeft);
  }

  /** @param retriesLeft its value when this was scheduled, so that only the first of several timers acts */
  private sendAgain(index: number, retriesLeft: number): void {
    const message = this.pool.at(index);
    if (!message.cut && this.places[index] === LOST && message.retriesLeft === retriesLeft) {
      this.places[index] = UNDER_WAY;
      message.retriesLeft--;
      if (message.retriesLeft > 0) this.begin(index);
      else this.close(this.chance.edgeOf(message.sender, message.to));
    }
    this.pool.release(index);
  }

  private arrives(node: number, index: number): void {
    const { ledger, listener } = this.parts;
    const { sender, to, cut } = this.pool.at(index);
    const outcome = cut ? this.whyCut(sender) : ledger.isUp(node) ? "received" : "receiver-down";
    listener.frameOutcome(node, sender, outcome);
    this.places[index] = THERE;
    if (!cut) this.deliver(this.chance.edgeOf(sender, to));
    this.pool.release(index);
  }

  /** Delivers arrived messages in order, up to the first gap. A node that is down gets nothing. */
  private deliver(edge: number): void {
    const { ledger, listener } = this.parts;
    for (
      let index = this.connections.first(edge);
      index !== NO_TRANSMISSION && this.places[index] === THERE;
      index = this.connections.first(edge)
    ) {
      const { sender, to, frame } = this.pool.at(index);
      this.connections.remove(edge, index);
      if (ledger.isUp(to)) listener.frameArrived(to, frame, sender);
      this.pool.release(index);
    }
  }

  private whyCut(sender: number): FrameOutcome {
    return this.parts.ledger.isUp(sender) ? "link-loss" : "sender-died";
  }

  /** Discards everything from the first missing message on. */
  private close(edge: number): void {
    for (let index = this.firstMissing(edge); index !== NO_TRANSMISSION; ) {
      const message = this.pool.at(index);
      const { next } = message;
      message.cut = true;
      this.connections.remove(edge, index);
      this.pool.release(index);
      index = next;
    }
  }
}
