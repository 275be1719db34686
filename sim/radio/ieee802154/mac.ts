/**
 * IEEE 802.15.4 MAC without beacons: unslotted CSMA-CA, acknowledgements and retransmissions (7.5.6).
 * Each node serves one frame at a time: channel access, turnaround, transmission and, for unicast, the wait for an ACK, which is a frame on
 * the air like any other. A frame that waits for its receiver to wake up may be overtaken. Idle nodes have no events.
 */

import type { SendOutcome } from "../../host.ts";
import type { WirelessChannel } from "../../net/air/air.ts";
import { RADIO_MODE, TO_ALL } from "../../net/air/air-contract.ts";
import type { RadioListener } from "../../net/air/radio-listener.ts";
import type { FrameOutcome } from "../../net/outcome.ts";
import { AckSender } from "./acknowledging.ts";
import type { FrameSchedulerOptions } from "./agenda.ts";
import type { ListenTimeAccount } from "./awake-account.ts";
import { Bursts } from "./bursts.ts";
import { CsmaCa } from "./contention.ts";
import { WINDOW_RETRIES } from "./csl.ts";
import { NO_FRAME } from "./frame-queue.ts";
import { isIndirectToken } from "./held-frames.ts";
import { SHORTEST_STROBED_MPDU_BYTES } from "./low-power-listening.ts";
import { PHASE, MacState } from "./service.ts";
import * as phy from "./standard.ts";
import type { Transmitter } from "./transmissions.ts";

export interface MacOptions extends FrameSchedulerOptions {
  readonly air: WirelessChannel;
  readonly transmissions: Transmitter;
  readonly listener: RadioListener;
  readonly account: ListenTimeAccount;
  /** `aloha` skips CCA and back-off, for validation against theory. */
  readonly access: "csma-ca" | "aloha";
  /** Retransmission limit, except for frames to sleepy or CSL leaves. */
  readonly retries: number;
}

export class Mac {
  /** Per node: whether a duty-cycled radio is kept on for an expected frame. */
  readonly heldAwake: Uint8Array;
  private readonly parts: MacOptions;
  private readonly state: MacState;
  readonly csma: CsmaCa;
  private readonly ackSender: AckSender;
  private readonly bursts: Bursts;
  private readonly kinds: Readonly<Record<"transmit" | "end" | "giveUp", number>>;

  constructor(parts: MacOptions) {
    const { kernel, queue, air } = parts;
    const { nodes } = air.rows;
    this.parts = parts;
    this.heldAwake = new Uint8Array(nodes);
    const service = new MacState(nodes, kernel, queue);
    this.state = service;
    this.bursts = new Bursts(nodes, kernel, (node, isHeld) => this.hold(node, isHeld));
    this.csma = new CsmaCa({
      ...parts,
      service,
      isAcknowledging: (node) => this.ackSender.active[node] === 1,
      isExpecting: (node) => this.heldAwake[node] === 1 && parts.listening.isLpl(node),
      goAhead: (node, afterUs) => this.scheduleTransmit(node, afterUs),
      giveUp: (node) => this.fail(node, "dropped", "channel-access-failure"),
    });
    this.kinds = {
      transmit: service.register("transmit", (node) => this.transmit(node)),
      end: service.register("transmission ends", (node) => this.endTransmission(node)),
      giveUp: kernel.register("acknowledgement missing", (node) => this.missAcknowledgement(node)),
    };
    this.ackSender = new AckSender({
      ...parts,
      service,
      turnToListening: (node) => this.turnToListening(node),
      rest: (node) => this.sleepIfIdle(node),
    });
  }

  /** Call after queuing a frame. Starts serving it, unless another frame is active. */
  wake(node: number): void {
    const phase = this.state.phase[node];
    if (phase === PHASE.idle) this.csma.next(node);
    else if (phase === PHASE.waiting) this.csma.reconsider(node);
  }

  /** Keeps a duty-cycled radio on for an expected frame, or releases it. */
  hold(node: number, isHeld: boolean): void {
    this.heldAwake[node] = isHeld ? 1 : 0;
    if (!isHeld) this.sleepIfIdle(node);
    else if (this.parts.air.mode[node] === RADIO_MODE.asleep) {
      this.parts.air.mode[node] = RADIO_MODE.listening;
      this.turnToListening(node);
    }
  }

  /** Cancels a node's pending work and aborts its transmission. */
  powerDown(node: number): void {
    const { air, queue, strobing } = this.parts;
    this.state.cancelPending(node);
    air.endAssessment(node);
    air.dropLock(node, "receiver-down");
    queue.clear(node);
    this.state.clear(node);
    const isTransmitting = air.mode[node] === RADIO_MODE.transmitting || strobing.isStrobing(node);
    air.mode[node] = RADIO_MODE.down;
    strobing.stop(node);
    if (isTransmitting) air.end(node, false);
    this.ackSender.stop(node);
    this.bursts.stop(node);
    this.heldAwake[node] = 0;
  }

  /** The frame being transmitted; `undefined` for an ACK. */
  frameOnAir(node: number): Uint8Array | undefined {
    return this.ackSender.active[node] === 1 ? undefined : this.parts.queue.bytesOf(this.state.slot[node]);
  }

  /**
   * Handles an intact frame at an intended receiver.
   * @param frame `undefined` for an ACK
   */
  received(node: number, from: number, frame: Uint8Array | undefined): void {
    const { air, listener } = this.parts;
    listener.outcomeAt(node, from, "received");
    if (frame === undefined) {
      if (this.ackSender.isFor(from, node)) this.takeAcknowledgement(node);
      return;
    }
    if (air.destination[from] === TO_ALL) listener.deliver(node, frame, from);
    else this.receiveUnicast(node, from, frame);
  }

  /** Puts a duty-cycled radio back to sleep if it is idle. */
  sleepIfIdle(node: number): void {
    const { air, listening, listener, account } = this.parts;
    if (!listening.isDutyCycled(node) || air.mode[node] !== RADIO_MODE.listening) return;
    const isBusy = this.state.phase[node] >= PHASE.turning || this.ackSender.active[node] === 1;
    if (isBusy || this.heldAwake[node] === 1) return;
    air.mode[node] = RADIO_MODE.asleep;
    account.rests(node);
    listener.radioState(node, listening.wakesPeriodically(node) ? "sampling" : "off");
  }

  /** An ACK in a strobe gap also ends the strobe. */
  private takeAcknowledgement(node: number): void {
    this.cutStrobe(node);
    if (this.state.phase[node] !== PHASE.awaiting) return;
    const { queue, strobing } = this.parts;
    const slot = this.state.slot[node];
    // ACKs within a burst do not reveal the receiver's phase.
    if (!this.bursts.isRunning(node)) strobing.learn(node, queue.addressee(slot));
    this.startInterframeSpacing(node);
    this.finish(node, "acknowledged");
  }

  private cutStrobe(node: number): void {
    if (!this.parts.strobing.isStrobing(node)) return;
    this.state.cancelPending(node);
    this.endTransmission(node);
  }

  private receiveUnicast(node: number, from: number, frame: Uint8Array): void {
    // A frame received in a gap of the node's own strobe cannot be acknowledged between copies.
    this.cutStrobe(node);
    if (this.parts.listening.isLpl(node)) this.bursts.received(node, from);
    if (this.ackSender.begin(node, from)) this.parts.listener.deliver(node, frame, from);
  }

  /**
   * Transmits the current frame after `afterUs`.
   * @param isLast whether this is the event's last action
   */
  private scheduleTransmit(node: number, afterUs: number, isLast = true): void {
    const { transmissions, air, listening, listener } = this.parts;
    if (listening.isDutyCycled(node)) listener.radioState(node, "listen");
    this.state.phase[node] = PHASE.turning;
    air.mode[node] = RADIO_MODE.turning;
    if (isLast && transmissions.skip(afterUs)) this.transmit(node);
    else this.state.schedule(node, this.kinds.transmit, afterUs);
  }

  private transmit(node: number): void {
    const { kernel, air, transmissions, listener, queue, strobing } = this.parts;
    if (this.ackSender.active[node] === 1) {
      this.state.schedule(node, this.kinds.transmit, phy.ACK_WAIT_US);
      return;
    }
    const slot = this.state.slot[node];
    const to = queue.addressee(slot);
    const frame = queue.bytesOf(slot);
    const isToSampler = strobing.isNeeded(node, to);
    const mpduBytes = Math.max(frame.length + phy.MAC_OVERHEAD_BYTES, isToSampler ? SHORTEST_STROBED_MPDU_BYTES : 0);
    this.bursts.setFramePending(node, isToSampler && to !== TO_ALL && queue.successor(slot) !== NO_FRAME);
    air.dropLock(node, "half-duplex");
    this.state.phase[node] = PHASE.sending;
    listener.radioState(node, "transmit");
    const airtimeUs = phy.airtimeUs(mpduBytes);
    listener.frameOnAir(node, airtimeUs, mpduBytes + phy.PHY_OVERHEAD_BYTES, to, frame);
    if (isToSampler && !this.bursts.isRunning(node)) {
      const lastsUs = strobing.begin(node, to, mpduBytes);
      kernel.afterInto(this.state.step, node, lastsUs, node, this.kinds.end, this.state.serial[node]);
      return;
    }
    if (transmissions.begin(node, mpduBytes, to)) this.endTransmission(node);
    else this.state.schedule(node, this.kinds.end, airtimeUs);
  }

  private endTransmission(node: number): void {
    const { kernel, air, queue, strobing } = this.parts;
    const to = queue.addressee(this.state.slot[node]);
    this.turnToListening(node);
    if (to === TO_ALL) this.startInterframeSpacing(node);
    else {
      this.state.phase[node] = PHASE.awaiting;
      kernel.afterInto(this.state.step, node, phy.ACK_WAIT_US, node, this.kinds.giveUp);
    }
    strobing.finishTrain(node);
    air.end(node, true);
    if (to === TO_ALL && this.state.phase[node] === PHASE.sending) this.finish(node, "sent");
  }

  /** Interframe spacing runs from the end of the frame or of its ACK (7.5.1.3). */
  private startInterframeSpacing(node: number): void {
    const { kernel, queue } = this.parts;
    const mpduBytes = queue.bytesOf(this.state.slot[node]).length + phy.MAC_OVERHEAD_BYTES;
    this.csma.scheduler.notBeforeUs[node] = kernel.nowUs + phy.interframeUs(mpduBytes);
  }

  private missAcknowledgement(node: number): void {
    const { queue, strobing } = this.parts;
    const slot = this.state.slot[node];
    if (this.bursts.isRepeated(node)) {
      this.scheduleTransmit(node, phy.TURNAROUND_US);
      return;
    }
    if (!this.bursts.isRunning(node)) strobing.miss(node, queue.addressee(slot));
    this.bursts.end(node);
    this.state.phase[node] = PHASE.contending;
    this.sleepIfIdle(node);
    if (++queue.misses[slot] <= this.retryLimit(slot)) {
      queue.busyAttempts[slot] = 0;
      this.csma.retry(node);
      return;
    }
    this.fail(node, "lost", "no-acknowledgement");
  }

  private retryLimit(slot: number): number {
    const { queue, windows, retries } = this.parts;
    if (isIndirectToken(queue.tokenOf(slot))) return 0;
    return windows?.isLeaf(queue.addressee(slot)) === true ? WINDOW_RETRIES : retries;
  }

  /** Fails the current frame. The failure is final unless the frame waits for another poll. */
  private fail(node: number, outcome: SendOutcome, reason: FrameOutcome): void {
    const { queue, listener } = this.parts;
    if (!isIndirectToken(queue.tokenOf(this.state.slot[node]))) listener.outcomeAt(node, node, reason);
    this.finish(node, outcome);
  }

  private turnToListening(node: number): void {
    const { air, listener } = this.parts;
    // The sender may already be listening or receiving in a strobe gap.
    if (air.mode[node] === RADIO_MODE.transmitting) {
      air.mode[node] = RADIO_MODE.listening;
      air.deafen(node, phy.TURNAROUND_US);
    }
    listener.radioState(node, "listen");
  }

  /** Dequeues the current frame, reports its outcome and moves on to the next. */
  private finish(node: number, outcome: SendOutcome): void {
    const { queue, listener } = this.parts;
    this.state.cancelPending(node);
    const slot = this.state.slot[node];
    const token = queue.tokenOf(slot);
    const next = outcome === "acknowledged" && this.bursts.isFramePending(node) ? queue.successor(slot) : NO_FRAME;
    queue.remove(node, slot);
    this.state.clear(node);
    if (next === NO_FRAME) this.bursts.end(node);
    else this.continueBurst(node, next);
    listener.sendEnded(node, token, outcome);
    if (this.state.phase[node] !== PHASE.idle) return;
    this.sleepIfIdle(node);
    this.csma.next(node);
  }

  /** The receiver stays awake for the next frame. */
  private continueBurst(node: number, slot: number): void {
    this.state.setCurrent(node, slot);
    const afterUs = this.csma.scheduler.spacingUs(node);
    this.bursts.continue(node, afterUs);
    this.scheduleTransmit(node, afterUs, false);
  }
}
