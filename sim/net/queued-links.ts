/**
 * Link layer for abstract links with a bit rate or retries. A frame arrives after the link's latency unless the loss model drops it. Links
 * are full duplex and collision-free, and receivers are always on.
 * With a finite bit rate, a node sends one frame at a time and queues up to `queueFrames`. Unicast frames are retried up to `retries`
 * times; ACKs are ideal (free of charge, lost only to faults, delayed by the link's latency). Over point-to-point links, a broadcast is one
 * frame per link, so each link has that much room in the queue.
 */

import { arenaBytes } from "../../models/base/arena.ts";
import { US_PER_S } from "../../models/base/units.ts";
import { POWER_STATE } from "../energy/ledger.ts";
import type { Address } from "../host.ts";
import { TO_ALL } from "./air/channel-types.ts";
import { BaseLinks } from "./base-links.ts";
import type { StochasticLinkLayer } from "./link-layer.ts";
import { NO_EDGE } from "./link-sampler.ts";
import type { LinkMediumSpec } from "./link-spec.ts";
import type { LinkLayerParts } from "./medium.ts";
import { NO_TRANSMISSION, type Transmission, TransmissionPool, TransmissionQueues } from "./transmission-pool.ts";

export class QueuedLinks extends BaseLinks implements StochasticLinkLayer {
  readonly sharedMedium: boolean;
  readonly isInstant = false;
  /** With zero transmission time, any number of frames may be in flight at once. */
  private readonly hasZeroAirtime: boolean;
  private readonly pool = new TransmissionPool();
  /** While a node is busy, the head of its queue is on air or awaits its ACK. */
  private readonly queues: TransmissionQueues;
  /** The frames in each room of the queues; see {@link roomOf}. */
  private readonly queued: Uint32Array;
  private readonly busy: Uint8Array;
  private readonly rxUntilUs: Float64Array;
  private readonly receivedUs: Float64Array;
  private readonly endKind: number;
  private readonly arrivalKind: number;
  private readonly ackKind: number;

  constructor(spec: LinkMediumSpec, parts: LinkLayerParts) {
    super(spec, parts);
    const nodes = spec.graph.order;
    this.sharedMedium = spec.shared;
    this.hasZeroAirtime = spec.bitRate === Number.POSITIVE_INFINITY;
    this.queues = new TransmissionQueues(nodes, this.pool);
    this.queued = new Uint32Array(spec.shared ? nodes : this.random.target.length);
    this.receivedUs = new Float64Array(nodes);
    this.busy = new Uint8Array(nodes);
    this.rxUntilUs = new Float64Array(nodes);
    this.endKind = parts.kernel.register("transmission ends", (node, index) => this.transmissionEnds(node, index));
    this.arrivalKind = parts.kernel.register("arrival", (node, index, isLost) =>
      this.onArrival(node, index, isLost === 1),
    );
    this.ackKind = parts.kernel.register("answer", (node, index, isReceived) =>
      this.onAck(node, index, isReceived === 1),
    );
  }

  override receivingUs(node: number): number {
    return this.receivedUs[node];
  }

  buffer(bytes: number): Uint8Array {
    // With zero transmission time, a pooled buffer could be reused within the instant for which `ObserverHub` caches its hash.
    return this.hasZeroAirtime ? arenaBytes(bytes) : this.pool.buffer(bytes);
  }

  send(node: number, to: Address, frame: Uint8Array, token: number): void {
    this.enqueue(node, to, frame, token, this.spec.retries, this.nextRepeat(node));
  }

  broadcast(node: number, frame: Uint8Array, token: number, except: Address | undefined): void {
    const repeat = this.nextRepeat(node);
    if (this.sharedMedium) {
      this.enqueue(node, TO_ALL, frame, token, 0, repeat);
      return;
    }
    const neighbours = this.spec.graph.neighbours[node];
    let first = NO_TRANSMISSION;
    for (let i = 0; i < neighbours.length; i++) {
      if (neighbours[i] === except) continue;
      const index = this.enqueue(node, neighbours[i], frame, token, 0, repeat, first);
      if (first === NO_TRANSMISSION) first = index;
    }
  }

  override nodeUp(node: number): void {
    super.nodeUp(node);
    this.rxUntilUs[node] = this.parts.kernel.nowUs;
  }

  nodeDown(node: number): void {
    for (let index = this.queues.first(node); index !== NO_TRANSMISSION; index = this.queues.first(node)) {
      const transmission = this.pool.at(index);
      transmission.isAborted = transmission.endUs > this.parts.kernel.nowUs;
      this.dequeue(node, index);
    }
    this.busy[node] = 0;
  }

  /** The index of the room that a frame takes: its link's, or its sender's on a shared medium. */
  private roomOf(node: number, to: number): number {
    return this.sharedMedium ? node : this.random.edgeOf(node, to);
  }

  private dequeue(node: number, index: number): void {
    this.queued[this.roomOf(node, this.pool.at(index).to)]--;
    this.queues.drop(node, index);
  }

  /**
   * @param first an earlier transmission of the same frame, which stays allocated until all copies have arrived
   * @returns the transmission, or {@link NO_TRANSMISSION} if the queue is full
   */
  private enqueue(
    node: number,
    to: number,
    frame: Uint8Array,
    token: number,
    retries: number,
    repeat: number,
    first = NO_TRANSMISSION,
  ): number {
    const room = this.roomOf(node, to);
    if (this.queued[room] >= this.spec.queueFrames && !this.hasZeroAirtime) {
      this.parts.listener.frameOutcome(node, node, "queue-full");
      this.parts.listener.sendEnded(node, token, "dropped");
      return NO_TRANSMISSION;
    }
    const index = this.pool.allocate(node, to, frame, token, retries);
    if (first !== NO_TRANSMISSION) this.pool.shareFrame(index, first);
    this.queues.push(node, index);
    this.queued[room]++;
    if (this.hasZeroAirtime) this.beginTransmission(node, index, repeat);
    else if (this.busy[node] === 0) this.beginTransmission(node, index, 0);
    return index;
  }

  /** Loss and latency at each receiver are drawn now and take effect at arrival. */
  private beginTransmission(node: number, index: number, repeat: number): void {
    const { kernel, ledger, listener } = this.parts;
    const transmission = this.pool.at(index);
    const onAirBytes = transmission.frame.length + this.spec.headerBytes;
    const airtimeUs = Math.ceil((onAirBytes * 8 * US_PER_S) / this.spec.bitRate);
    const attempt = transmission.startUs < 0 ? 1 : 1 + this.spec.retries - transmission.retriesLeft;
    transmission.startUs = kernel.nowUs;
    transmission.endUs = kernel.nowUs + airtimeUs;
    transmission.repeat = repeat;
    this.busy[node] = 1;
    if (airtimeUs > 0) {
      listener.beforeLoadChange(node);
      ledger.setRadio(node, POWER_STATE.transmit, kernel.nowUs);
      listener.afterLoadChange(node);
    }
    this.reportedSlot = index;
    this.reportedAttempt = attempt;
    listener.frameOnAir(node, airtimeUs, onAirBytes, transmission.to, transmission.frame);
    this.launchAll(node, index, transmission);
    if (airtimeUs > 0) {
      this.pool.retain(index);
      kernel.after(airtimeUs, node, this.endKind, index);
    } else this.transmissionOver(node, index, transmission);
  }

  /**
   * Numbers zero-time transmissions within one instant, so that each gets its own draws. A broadcast counts once, since its links have
   * distinct keys.
   */
  private nextRepeat(node: number): number {
    return this.hasZeroAirtime ? this.random.nextRepeat(node) : 0;
  }

  private launchAll(node: number, index: number, transmission: Transmission): void {
    const { random } = this;
    const { to } = transmission;
    if (to !== TO_ALL) {
      const edge = random.edgeOf(node, to);
      if (edge === NO_EDGE) throw new RangeError(`no link from ${node} to ${to}`);
      random.drawForFrame(node, edge, 1, transmission.repeat);
      this.launch(edge, index, transmission);
      return;
    }
    const first = random.start[node];
    const end = random.start[node + 1];
    random.drawForFrame(node, first, end - first, transmission.repeat);
    for (let edge = first; edge < end; edge++) this.launch(edge, index, transmission);
  }

  private launch(edge: number, index: number, transmission: Transmission): void {
    const { random } = this;
    const latencyUs = random.latencyUs(edge);
    const isLost = random.isLost(edge);
    this.pool.retain(index);
    transmission.latencyUs = latencyUs;
    const { kernel } = this.parts;
    const delayUs = transmission.endUs - kernel.nowUs + latencyUs;
    kernel.after(delayUs, random.target[edge], this.arrivalKind, index, isLost ? 1 : 0);
  }

  private transmissionEnds(node: number, index: number): void {
    const { kernel, ledger, listener } = this.parts;
    const transmission = this.pool.at(index);
    const isCurrent = transmission.sender === node && !transmission.isAborted;
    if (ledger.isUp(node) && isCurrent && ledger.radio(node) === POWER_STATE.transmit) {
      listener.beforeLoadChange(node);
      ledger.setRadio(node, POWER_STATE.listen, kernel.nowUs);
      listener.afterLoadChange(node);
      if (ledger.isUp(node)) this.transmissionOver(node, index, transmission);
    }
    this.pool.release(index);
  }

  /** Completes a broadcast; a unicast frame waits for its ACK. */
  private transmissionOver(node: number, index: number, transmission: Transmission): void {
    if (transmission.to !== TO_ALL && this.spec.retries > 0) return;
    this.finish(node, index, "sent");
  }

  private onArrival(node: number, index: number, isLost: boolean): void {
    const { kernel, ledger, listener } = this.parts;
    const transmission = this.pool.at(index);
    const { sender } = transmission;
    const isUp = ledger.isUp(node);
    const isAborted = transmission.isAborted;
    const received = isUp && !isLost && !isAborted;
    if (isUp && !isAborted) this.bookReception(node, transmission.endUs - transmission.startUs);
    this.reportedSlot = index;
    const outcome = received ? "received" : isAborted ? "sender-died" : isUp ? "link-loss" : "receiver-down";
    listener.frameOutcome(node, sender, outcome);
    if (transmission.to !== TO_ALL && this.spec.retries > 0) {
      this.pool.retain(index);
      const isAcknowledged = received && !this.random.isAckLost(node, sender);
      kernel.after(transmission.latencyUs, sender, this.ackKind, index, isAcknowledged ? 1 : 0);
    }
    if (received && !transmission.isDelivered) {
      transmission.isDelivered = transmission.to !== TO_ALL;
      listener.frameArrived(node, transmission.frame, sender);
    }
    this.pool.release(index);
  }

  /** Counts receive time that does not overlap an earlier reception or the node's own transmission. */
  private bookReception(node: number, airtimeUs: number): void {
    const { kernel, ledger } = this.parts;
    if (ledger.radio(node) !== POWER_STATE.listen) return;
    const fromUs = Math.max(this.rxUntilUs[node], kernel.nowUs - airtimeUs, ledger.radioSince(node));
    this.receivedUs[node] += Math.max(0, kernel.nowUs - fromUs);
    this.rxUntilUs[node] = kernel.nowUs;
  }

  /** Handles a received or missed ACK. */
  private onAck(node: number, index: number, isReceived: boolean): void {
    const transmission = this.pool.at(index);
    const awaitsAck = this.queues.has(node, index) && transmission.sender === node && !transmission.isAborted;
    if (awaitsAck) {
      if (isReceived) this.finish(node, index, "acknowledged");
      else if (transmission.retriesLeft > 0) {
        transmission.retriesLeft--;
        this.beginTransmission(node, index, this.nextRepeat(node));
      } else this.finish(node, index, "lost");
    }
    this.pool.release(index);
  }

  /** Dequeues the frame, starts the next one and reports the outcome. */
  private finish(node: number, index: number, outcome: "sent" | "acknowledged" | "lost"): void {
    const { token, retriesLeft } = this.pool.at(index);
    this.dequeue(node, index);
    this.busy[node] = 0;
    const next = this.queues.first(node);
    if (next !== NO_TRANSMISSION && !this.hasZeroAirtime) this.beginTransmission(node, next, 0);
    this.parts.listener.sendEnded(node, token, outcome, 1 + this.spec.retries - retriesLeft);
  }
}
