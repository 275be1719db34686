/**
 * IEEE 802.15.4 MAC without beacons: unslotted CSMA-CA, acknowledgements and retransmissions (7.5.6).
 * Each node serves one frame at a time: channel access, turnaround, transmission and, for unicast, the wait for an ACK, which is a frame on
 * the air like any other. A frame that waits for its receiver to wake up may be overtaken. Idle nodes have no events.
 */

import type { SendOutcome } from "../../host.ts";
import type { Air } from "../../net/air/air.ts";
import { MODE, TO_ALL } from "../../net/air/air-contract.ts";
import type { RadioListener } from "../../net/air/radio-listener.ts";
import type { FrameOutcome } from "../../net/outcome.ts";
import { Acknowledging } from "./acknowledging.ts";
import type { AgendaParts } from "./agenda.ts";
import type { AwakeAccount } from "./awake-account.ts";
import { Bursts } from "./bursts.ts";
import { Contention } from "./contention.ts";
import { WINDOW_RETRIES } from "./csl.ts";
import { NO_FRAME } from "./frame-queue.ts";
import { isForPoll } from "./held-frames.ts";
import { SHORTEST_STROBED_MPDU_BYTES } from "./low-power-listening.ts";
import { PHASE, Service } from "./service.ts";
import * as phy from "./standard.ts";
import type { Transmissions } from "./transmissions.ts";

export interface MacParts extends AgendaParts {
  readonly air: Air;
  readonly transmissions: Transmissions;
  readonly listener: RadioListener;
  readonly account: AwakeAccount;
  /** `aloha` skips CCA and back-off, for validation against theory. */
  readonly access: "csma-ca" | "aloha";
  /** Retransmission limit, except for frames to sleepy or CSL leaves. */
  readonly retries: number;
}

export class Mac {
  /** Per node: whether a duty-cycled radio is kept on for an expected frame. */
  readonly heldAwake: Uint8Array;
  private readonly parts: MacParts;
  private readonly service: Service;
  readonly contention: Contention;
  private readonly acknowledging: Acknowledging;
  private readonly bursts: Bursts;
  private readonly kinds: Readonly<Record<"transmit" | "end" | "giveUp", number>>;

  constructor(parts: MacParts) {
    const { kernel, queue, air } = parts;
    const { nodes } = air.rows;
    this.parts = parts;
    this.heldAwake = new Uint8Array(nodes);
    const service = new Service(nodes, kernel, queue);
    this.service = service;
    this.bursts = new Bursts(nodes, kernel, (node, isHeld) => this.hold(node, isHeld));
    this.contention = new Contention({
      ...parts,
      service,
      isAcknowledging: (node) => this.acknowledging.active[node] === 1,
      isExpecting: (node) => this.heldAwake[node] === 1 && parts.listening.isSampler(node),
      goAhead: (node, afterUs) => this.goAhead(node, afterUs),
      giveUp: (node) => this.fail(node, "dropped", "channel-access-failure"),
    });
    this.kinds = {
      transmit: service.register("transmit", (node) => this.transmit(node)),
      end: service.register("transmission ends", (node) => this.endTransmission(node)),
      giveUp: kernel.register("acknowledgement missing", (node) => this.missAcknowledgement(node)),
    };
    this.acknowledging = new Acknowledging({
      ...parts,
      service,
      turnToListening: (node) => this.turnToListening(node),
      rest: (node) => this.rest(node),
    });
  }

  /** Call after queuing a frame. Starts serving it, unless another frame is active. */
  wake(node: number): void {
    const phase = this.service.phase[node];
    if (phase === PHASE.idle) this.contention.next(node);
    else if (phase === PHASE.waiting) this.contention.reconsider(node);
  }

  /** Keeps a duty-cycled radio on for an expected frame, or releases it. */
  hold(node: number, isHeld: boolean): void {
    this.heldAwake[node] = isHeld ? 1 : 0;
    if (!isHeld) this.rest(node);
    else if (this.parts.air.mode[node] === MODE.asleep) {
      this.parts.air.mode[node] = MODE.listening;
      this.turnToListening(node);
    }
  }

  /** Cancels a node's pending work and aborts its transmission. */
  powerDown(node: number): void {
    const { air, queue, strobing } = this.parts;
    this.service.callOff(node);
    air.endAssessment(node);
    air.dropLock(node, "receiver-down");
    queue.clear(node);
    this.service.clear(node);
    const isTransmitting = air.mode[node] === MODE.transmitting || strobing.isStrobing(node);
    air.mode[node] = MODE.down;
    strobing.stop(node);
    if (isTransmitting) air.end(node, false);
    this.acknowledging.stop(node);
    this.bursts.stop(node);
    this.heldAwake[node] = 0;
  }

  /** The frame being transmitted; `undefined` for an ACK. */
  frameOf(node: number): Uint8Array | undefined {
    return this.acknowledging.active[node] === 1 ? undefined : this.parts.queue.bytesOf(this.service.slot[node]);
  }

  /**
   * Handles an intact frame at an intended receiver.
   * @param frame `undefined` for an ACK
   */
  received(node: number, from: number, frame: Uint8Array | undefined): void {
    const { air, listener } = this.parts;
    listener.outcomeAt(node, from, "received");
    if (frame === undefined) {
      if (this.acknowledging.isFor(from, node)) this.takeAcknowledgement(node);
      return;
    }
    if (air.destination[from] === TO_ALL) listener.deliver(node, frame, from);
    else this.receiveUnicast(node, from, frame);
  }

  /** Puts a duty-cycled radio back to sleep if it is idle. */
  rest(node: number): void {
    const { air, listening, listener, account } = this.parts;
    if (!listening.rests(node) || air.mode[node] !== MODE.listening) return;
    const isBusy = this.service.phase[node] >= PHASE.turning || this.acknowledging.active[node] === 1;
    if (isBusy || this.heldAwake[node] === 1) return;
    air.mode[node] = MODE.asleep;
    account.rests(node);
    listener.radioState(node, listening.samples(node) ? "sampling" : "off");
  }

  /** An ACK in a strobe gap also ends the strobe. */
  private takeAcknowledgement(node: number): void {
    this.cutStrobe(node);
    if (this.service.phase[node] !== PHASE.awaiting) return;
    const { queue, strobing } = this.parts;
    const slot = this.service.slot[node];
    // ACKs within a burst do not reveal the receiver's phase.
    if (!this.bursts.isRunning(node)) strobing.learn(node, queue.addressee(slot));
    this.space(node);
    this.finish(node, "acknowledged");
  }

  private cutStrobe(node: number): void {
    if (!this.parts.strobing.isStrobing(node)) return;
    this.service.callOff(node);
    this.endTransmission(node);
  }

  private receiveUnicast(node: number, from: number, frame: Uint8Array): void {
    // A frame received in a gap of the node's own strobe cannot be acknowledged between copies.
    this.cutStrobe(node);
    if (this.parts.listening.isSampler(node)) this.bursts.received(node, from);
    if (this.acknowledging.begin(node, from)) this.parts.listener.deliver(node, frame, from);
  }

  /**
   * Transmits the current frame after `afterUs`.
   * @param isLast whether this is the event's last action
   */
  private goAhead(node: number, afterUs: number, isLast = true): void {
    const { transmissions, air, listening, listener } = this.parts;
    if (listening.rests(node)) listener.radioState(node, "listen");
    this.service.phase[node] = PHASE.turning;
    air.mode[node] = MODE.turning;
    if (isLast && transmissions.skip(afterUs)) this.transmit(node);
    else this.service.plan(node, this.kinds.transmit, afterUs);
  }

  private transmit(node: number): void {
    const { kernel, air, transmissions, listener, queue, strobing } = this.parts;
    if (this.acknowledging.active[node] === 1) {
      this.service.plan(node, this.kinds.transmit, phy.ACK_WAIT_US);
      return;
    }
    const slot = this.service.slot[node];
    const to = queue.addressee(slot);
    const frame = queue.bytesOf(slot);
    const isToSampler = strobing.isNeeded(node, to);
    const mpduBytes = Math.max(frame.length + phy.MAC_OVERHEAD_BYTES, isToSampler ? SHORTEST_STROBED_MPDU_BYTES : 0);
    this.bursts.announce(node, isToSampler && to !== TO_ALL && queue.successor(slot) !== NO_FRAME);
    air.dropLock(node, "half-duplex");
    this.service.phase[node] = PHASE.sending;
    listener.radioState(node, "transmit");
    const airtimeUs = phy.airtimeUs(mpduBytes);
    listener.frameOnAir(node, airtimeUs, mpduBytes + phy.PHY_OVERHEAD_BYTES, to, frame);
    if (isToSampler && !this.bursts.isRunning(node)) {
      const lastsUs = strobing.begin(node, to, mpduBytes);
      kernel.afterInto(this.service.step, node, lastsUs, node, this.kinds.end, this.service.serial[node]);
      return;
    }
    if (transmissions.begin(node, mpduBytes, to)) this.endTransmission(node);
    else this.service.plan(node, this.kinds.end, airtimeUs);
  }

  private endTransmission(node: number): void {
    const { kernel, air, queue, strobing } = this.parts;
    const to = queue.addressee(this.service.slot[node]);
    this.turnToListening(node);
    if (to === TO_ALL) this.space(node);
    else {
      this.service.phase[node] = PHASE.awaiting;
      kernel.afterInto(this.service.step, node, phy.ACK_WAIT_US, node, this.kinds.giveUp);
    }
    strobing.finishTrain(node);
    air.end(node, true);
    if (to === TO_ALL && this.service.phase[node] === PHASE.sending) this.finish(node, "sent");
  }

  /** Interframe spacing runs from the end of the frame or of its ACK (7.5.1.3). */
  private space(node: number): void {
    const { kernel, queue } = this.parts;
    const mpduBytes = queue.bytesOf(this.service.slot[node]).length + phy.MAC_OVERHEAD_BYTES;
    this.contention.agenda.readyUs[node] = kernel.nowUs + phy.interframeUs(mpduBytes);
  }

  private missAcknowledgement(node: number): void {
    const { queue, strobing } = this.parts;
    const slot = this.service.slot[node];
    if (this.bursts.isRepeated(node)) {
      this.goAhead(node, phy.TURNAROUND_US);
      return;
    }
    if (!this.bursts.isRunning(node)) strobing.miss(node, queue.addressee(slot));
    this.bursts.end(node);
    this.service.phase[node] = PHASE.contending;
    this.rest(node);
    if (++queue.misses[slot] <= this.retriesOf(slot)) {
      queue.busyAttempts[slot] = 0;
      this.contention.again(node);
      return;
    }
    this.fail(node, "lost", "no-acknowledgement");
  }

  private retriesOf(slot: number): number {
    const { queue, windows, retries } = this.parts;
    if (isForPoll(queue.tokenOf(slot))) return 0;
    return windows?.isLeaf(queue.addressee(slot)) === true ? WINDOW_RETRIES : retries;
  }

  /** Fails the current frame. The failure is final unless the frame waits for another poll. */
  private fail(node: number, outcome: SendOutcome, reason: FrameOutcome): void {
    const { queue, listener } = this.parts;
    if (!isForPoll(queue.tokenOf(this.service.slot[node]))) listener.outcomeAt(node, node, reason);
    this.finish(node, outcome);
  }

  private turnToListening(node: number): void {
    const { air, listener } = this.parts;
    // The sender may already be listening or receiving in a strobe gap.
    if (air.mode[node] === MODE.transmitting) {
      air.mode[node] = MODE.listening;
      air.deafen(node, phy.TURNAROUND_US);
    }
    listener.radioState(node, "listen");
  }

  /** Dequeues the current frame, reports its outcome and moves on to the next. */
  private finish(node: number, outcome: SendOutcome): void {
    const { queue, listener } = this.parts;
    this.service.callOff(node);
    const slot = this.service.slot[node];
    const token = queue.tokenOf(slot);
    const next = outcome === "acknowledged" && this.bursts.isAnnounced(node) ? queue.successor(slot) : NO_FRAME;
    queue.remove(node, slot);
    this.service.clear(node);
    if (next === NO_FRAME) this.bursts.end(node);
    else this.continueBurst(node, next);
    listener.sendEnded(node, token, outcome);
    if (this.service.phase[node] !== PHASE.idle) return;
    this.rest(node);
    this.contention.next(node);
  }

  /** The receiver stays awake for the next frame. */
  private continueBurst(node: number, slot: number): void {
    this.service.take(node, slot);
    const afterUs = this.contention.agenda.spacingUs(node);
    this.bursts.continue(node, afterUs);
    this.goAhead(node, afterUs, false);
  }
}
