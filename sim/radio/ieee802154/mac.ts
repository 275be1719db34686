/**
 * IEEE 802.15.4 MAC without beacons: unslotted CSMA-CA, acknowledgements and retransmissions (7.5.6).
 * Each node serves one frame at a time: channel access, turnaround, transmission and, for unicast, the wait for an ACK, which is a frame on
 * the air like any other. A frame that waits for its receiver to wake up may be overtaken. Idle nodes have no events.
 */

import type { SendOutcome } from "../../host.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import { NO_EVENT } from "../../kernel/kernel.ts";
import { RADIO_MODE, TO_ALL } from "../../net/air/channel-types.ts";
import type { RadioListener } from "../../net/air/radio-listener.ts";
import type { WirelessChannel } from "../../net/air/wireless-channel.ts";
import type { FrameOutcome } from "../../net/frame-outcome.ts";
import type { Backoff } from "./backoff.ts";
import { WINDOW_RETRIES } from "./csl-timing.ts";
import type { CslWindows } from "./csl-windows.ts";
import type { FrameQueue } from "./frame-queue.ts";
import { NO_FRAME } from "./frame-queue.ts";
import { isIndirectToken } from "./indirect-queue.ts";
import type { ListenTimeAccount } from "./listen-time-account.ts";
import {
  BURST_WAIT_US,
  LOCKED_STROBE_US,
  SENDER_CHECK_US,
  SENDER_CHECKS,
  SHORTEST_STROBED_MPDU_BYTES,
} from "./lpl-timing.ts";
import * as phy from "./standard.ts";
import { ACK_WAIT_US, airtimeUs, CCA_US, LONG_INTERFRAME_US, MAX_MPDU_BYTES, TURNAROUND_US } from "./standard.ts";
import type { Strobing } from "./strobing.ts";
import type { WakeSchedule } from "./wake-schedule.ts";

// Per-node MAC state: the current frame, its phase and its pending events.

/**
 * Phases of the current frame. `waiting`: for the receiver's wake-up or a retry; another frame may overtake it. From `turning` on, a
 * duty-cycled radio stays on.
 */
const PHASE = { idle: 0, waiting: 1, contending: 2, turning: 3, sending: 4, awaiting: 5 } as const;

class MacState {
  readonly phase: Uint8Array;
  /** Queue slot of the current frame, or {@link NO_FRAME}. */
  readonly slot: Int32Array;
  /** Its ordinal, used to detect duplicates. */
  readonly ordinal: Int32Array;
  /** Generation counter; events with an older value are stale. */
  readonly serial: Int32Array;
  /** Pending timeout, usually cancelled: the end of a strobe or of the ACK wait. */
  readonly step: Float64Array;
  private readonly kernel: Kernel;
  private readonly queue: FrameQueue;

  constructor(nodes: number, kernel: Kernel, queue: FrameQueue) {
    this.kernel = kernel;
    this.queue = queue;
    this.phase = new Uint8Array(nodes);
    this.slot = new Int32Array(nodes).fill(NO_FRAME);
    this.ordinal = new Int32Array(nodes);
    this.serial = new Int32Array(nodes);
    this.step = new Float64Array(nodes).fill(NO_EVENT);
  }

  /** Registers an event handler that ignores stale events. */
  register(name: string, take: (node: number) => void): number {
    return this.kernel.register(name, (node, serial) => {
      if (serial === this.serial[node]) take(node);
    });
  }

  schedule(node: number, kind: number, afterUs: number): void {
    this.kernel.after(afterUs, node, kind, this.serial[node]);
  }

  cancelPending(node: number): void {
    this.serial[node]++;
    this.kernel.cancelIn(this.step, node);
  }

  setCurrent(node: number, slot: number): void {
    this.slot[node] = slot;
    this.ordinal[node] = this.queue.ordinalOf(slot);
  }

  clear(node: number): void {
    this.slot[node] = NO_FRAME;
    this.phase[node] = PHASE.idle;
  }
}

// Starts transmissions, and fast-forwards to their end if no other event is due first, as is usual under light load. An undisturbed unicast
// frame is then not tracked at each receiver.

export class Transmitter {
  private readonly kernel: Kernel;
  private readonly air: WirelessChannel;
  /** False with LPL or CSL, where the next event is usually too close. */
  private readonly canFastForward: boolean;

  constructor(kernel: Kernel, air: WirelessChannel, isSteady: boolean) {
    this.kernel = kernel;
    this.air = air;
    this.canFastForward = isSteady;
  }

  /** See {@link Kernel.skip}. */
  skip(delayUs: number): boolean {
    return this.canFastForward && this.kernel.skip(delayUs);
  }

  /**
   * Starts a transmission; must be the event's last action. Returns true if the clock was advanced to its end, so that {@link WirelessChannel.end} is
   * due; otherwise the caller schedules the end.
   */
  begin(node: number, mpduBytes: number, to: number): boolean {
    const { kernel, air } = this;
    const airtimeUs = phy.airtimeUs(mpduBytes);
    // A CCA that ends just after the frame still overlaps it.
    const isQuiet = this.canFastForward && kernel.isQuietFor(airtimeUs + phy.CCA_US);
    const isUndisturbed = isQuiet && to !== TO_ALL && air.beginUndisturbed(node, mpduBytes, to);
    if (!isUndisturbed) air.begin(node, mpduBytes, to);
    if (isQuiet) kernel.pass(airtimeUs);
    return isQuiet;
  }
}

// Acknowledgements: sent one turnaround time after a unicast frame, without CCA (IEEE Std 802.15.4-2006, 7.5.6.4.2). Also detects
// duplicates caused by a lost ACK.

const NO_PAYLOAD = new Uint8Array(0);

export interface AckSenderOptions {
  readonly kernel: Kernel;
  readonly air: WirelessChannel;
  readonly transmissions: Transmitter;
  readonly strobing: Strobing;
  readonly listener: RadioListener;
  readonly queue: FrameQueue;
  readonly service: MacState;
  /** Switches a node to receive after transmitting. */
  turnToListening(node: number): void;
  /** Puts a duty-cycled radio back to sleep if it is idle. */
  rest(node: number): void;
}

class AckSender {
  /** Per node: whether an ACK is pending or on the air. */
  readonly active: Uint8Array;
  private readonly parts: AckSenderOptions;
  /** Per node: ordinal of the frame most recently acknowledged. */
  private readonly ordinal: Int32Array;
  private readonly sendKind: number;
  private readonly endKind: number;

  constructor(parts: AckSenderOptions) {
    const { nodes } = parts.air.rows;
    this.parts = parts;
    this.active = new Uint8Array(nodes);
    this.ordinal = new Int32Array(nodes);
    this.sendKind = parts.kernel.register("acknowledge", (node, to) => this.send(node, to));
    this.endKind = parts.kernel.register("acknowledgement ends", (node) => this.end(node));
  }

  /** Schedules the ACK for a received unicast frame. Returns false for a duplicate. */
  begin(node: number, from: number): boolean {
    const { air, kernel, queue, service } = this.parts;
    this.active[node] = 1;
    this.ordinal[node] = service.ordinal[from];
    air.mode[node] = RADIO_MODE.turning;
    kernel.after(phy.TURNAROUND_US, node, this.sendKind, from);
    return queue.deliver(service.slot[from]);
  }

  /** Whether a node's ACK is for the sender's current frame. */
  isFor(node: number, sender: number): boolean {
    return this.ordinal[node] === this.parts.service.ordinal[sender];
  }

  /**
   * Cancels the ACK on node failure; `Air` aborts any transmission. Stale events are harmless: they fire before the restarted node can
   * receive a whole frame.
   */
  stop(node: number): void {
    this.active[node] = 0;
  }

  private send(node: number, to: number): void {
    if (this.active[node] === 0) return;
    const { kernel, transmissions, listener } = this.parts;
    const airtimeUs = phy.airtimeUs(phy.ACK_MPDU_BYTES);
    listener.radioState(node, "transmit");
    listener.frameOnAir(node, airtimeUs, phy.ACK_MPDU_BYTES + phy.PHY_OVERHEAD_BYTES, to, NO_PAYLOAD);
    if (transmissions.begin(node, phy.ACK_MPDU_BYTES, to)) this.end(node);
    else kernel.after(airtimeUs, node, this.endKind);
  }

  private end(node: number): void {
    if (this.active[node] === 0) return;
    const { air, strobing, turnToListening, rest } = this.parts;
    const to = air.destination[node];
    turnToListening(node);
    air.end(node, true);
    this.active[node] = 0;
    rest(node);
    strobing.onAckSent(node, to);
  }
}

// Frame scheduling: selects a node's next frame and its send time.
// Each neighbour has its own queue, so a frame waiting for a wake-up or a retry blocks no other (Contiki 3.0, core/net/mac/csma.c). Ready
// frames leave in FIFO order.
// A strobe can occupy the channel for a whole check interval. With low-power listening, a frame that meets a busy channel or gets no ACK
// therefore backs off by such intervals, and only missing ACKs cause a drop (`packet_sent` there). The same holds for CSL frames
// (OpenThread, src/core/mac/data_poll_handler.cpp).

/** Longest phase-locked strobe, including its CCA. */
const MAX_STROBE_EXCHANGE_US = SENDER_CHECK_US + TURNAROUND_US + LOCKED_STROBE_US;
/** Longest single transmission, including CCA and ACK wait. */
const MAX_SINGLE_EXCHANGE_US = CCA_US + TURNAROUND_US + airtimeUs(MAX_MPDU_BYTES) + ACK_WAIT_US + LONG_INTERFRAME_US;

interface FrameSchedulerOptions {
  readonly kernel: Kernel;
  readonly queue: FrameQueue;
  readonly listening: WakeSchedule;
  readonly strobing: Strobing;
  /** Only with CSL leaves. */
  readonly windows: CslWindows | undefined;
  readonly backoff: Backoff;
}

export class FrameScheduler {
  private readonly parts: FrameSchedulerOptions;
  /** Per node: end of the interframe spacing. */
  readonly notBeforeUs: Float64Array;

  constructor(nodes: number, parts: FrameSchedulerOptions) {
    this.parts = parts;
    this.notBeforeUs = new Float64Array(nodes);
  }

  /** Remaining interframe spacing. */
  spacingUs(node: number): number {
    return Math.max(0, this.notBeforeUs[node] - this.parts.kernel.nowUs);
  }

  /** Whether a frame waits for a CSL leaf's next window. */
  isForWindow(node: number, slot: number): boolean {
    const { windows, queue } = this.parts;
    return windows?.isFor(node, queue.addressee(slot)) ?? false;
  }

  /** Whether a frame must wait for its receiver's wake-up or for a retry. */
  hasToWait(node: number, slot: number): boolean {
    const { kernel, queue, strobing } = this.parts;
    if (this.isForWindow(node, slot) || strobing.isNeeded(node, queue.addressee(slot))) return true;
    return queue.attemptUs[slot] > kernel.nowUs && this.isDeferrable(node, slot);
  }

  /** Whether a frame may be deferred repeatedly and for long. Not so for a leaf that has just polled. */
  isDeferrable(node: number, slot: number): boolean {
    const { listening, queue } = this.parts;
    if (this.isForWindow(node, slot)) return true;
    const to = queue.addressee(slot);
    return listening.hasLplNodes && (to === TO_ALL || listening.isLpl(to) || !listening.isDutyCycled(to));
  }

  /**
   * The next frame to send, or {@link NO_FRAME}. A waiting frame is due at its `attemptUs`. If two would overlap, the older goes first;
   * otherwise a neighbour that wakes just after a busier one would starve.
   */
  nextFrame(node: number): number {
    const { kernel, queue, strobing } = this.parts;
    let best = NO_FRAME;
    for (let slot = queue.firstHead(node); slot !== NO_FRAME; slot = queue.nextHead(slot)) {
      if (!this.hasToWait(node, slot)) return slot;
      if (queue.attemptUs[slot] < kernel.nowUs) this.scheduleAttempt(node, slot, 0);
      const isStrobe = !this.isForWindow(node, slot) && strobing.isNeeded(node, queue.addressee(slot));
      const lastsUs = isStrobe ? MAX_STROBE_EXCHANGE_US : MAX_SINGLE_EXCHANGE_US;
      if (best === NO_FRAME || queue.attemptUs[slot] + lastsUs < queue.attemptUs[best]) best = slot;
    }
    return best;
  }

  /** Defers a frame after a busy channel or missing ACK: by at least one check interval, or to the next CSL window. */
  postpone(node: number, slot: number): void {
    const { queue, strobing, backoff, listening } = this.parts;
    if (this.isForWindow(node, slot)) {
      this.scheduleAttempt(node, slot, 0);
      return;
    }
    const intervalUs = strobing.intervalUs(node, queue.addressee(slot)) || listening.longestIntervalUs;
    this.scheduleAttempt(node, slot, backoff.strobeDelayUs(node, queue.misses[slot], intervalUs));
  }

  private scheduleAttempt(node: number, slot: number, delayUs: number): void {
    const { kernel, queue, strobing, windows, backoff } = this.parts;
    if (this.isForWindow(node, slot)) {
      queue.attemptUs[slot] = kernel.nowUs + windows!.untilCcaUs(queue.addressee(slot), this.spacingUs(node));
      return;
    }
    const waitUs = strobing.contentionDelayUs(node, queue.addressee(slot), this.spacingUs(node) + delayUs);
    queue.attemptUs[slot] = kernel.nowUs + waitUs + backoff.unslottedUs(node, 0);
  }
}

// Bursts: frames for the same duty-cycled neighbour are sent back to back. The frame-pending bit keeps the receiver on; the next frame is
// sent without CCA and repeated for as long as a phase-locked strobe (Contiki 3.0, core/net/mac/contikimac/contikimac.c: `qsend_list`,
// `we_are_receiving_burst`).

export class Bursts {
  private readonly kernel: Kernel;
  /** Keeps a receiver on, or releases it. */
  private readonly hold: (node: number, isHeld: boolean) => void;
  /** Per sender: the frame-pending bit of its current frame. */
  private readonly framePending: Uint8Array;
  /** Per sender: repetition deadline of the current burst frame; 0 outside a burst. */
  private readonly untilUs: Float64Array;
  /** Per receiver: the timeout event. */
  private readonly wait: Float64Array;
  private readonly waitKind: number;

  constructor(nodes: number, kernel: Kernel, hold: (node: number, isHeld: boolean) => void) {
    this.kernel = kernel;
    this.hold = hold;
    this.framePending = new Uint8Array(nodes);
    this.untilUs = new Float64Array(nodes);
    this.wait = new Float64Array(nodes).fill(NO_EVENT);
    this.waitKind = kernel.register("burst: wait ends", (node) => hold(node, false));
  }

  setFramePending(node: number, isMore: boolean): void {
    this.framePending[node] = isMore ? 1 : 0;
  }

  isFramePending(node: number): boolean {
    return this.framePending[node] === 1;
  }

  /** Starts the next frame of a burst after `afterUs`. */
  continue(node: number, afterUs: number): void {
    this.untilUs[node] = this.kernel.nowUs + afterUs + LOCKED_STROBE_US;
  }

  isRunning(node: number): boolean {
    return this.untilUs[node] > 0;
  }

  /** Whether an unacknowledged burst frame is repeated immediately. */
  isRepeated(node: number): boolean {
    return this.kernel.nowUs < this.untilUs[node];
  }

  end(node: number): void {
    this.untilUs[node] = 0;
  }

  /** Keeps the receiver on if the frame-pending bit is set. */
  received(node: number, from: number): void {
    const isMore = this.isFramePending(from);
    this.kernel.cancelIn(this.wait, node);
    if (isMore) this.kernel.afterInto(this.wait, node, BURST_WAIT_US, node, this.waitKind);
    this.hold(node, isMore);
  }

  /** Resets a node that has gone down. */
  stop(node: number): void {
    this.kernel.cancelIn(this.wait, node);
    this.end(node);
  }
}

// Channel access: unslotted CSMA-CA (IEEE Std 802.15.4-2006, 7.5.1.4). Strobes use a longer CCA, timed to the receiver's wake-up.
// Deferrable frames are never dropped for a busy channel.

export interface CsmaCaOptions extends FrameSchedulerOptions {
  readonly air: WirelessChannel;
  readonly account: ListenTimeAccount;
  readonly service: MacState;
  /** `aloha` skips CCA and back-off, for validation against theory. */
  readonly access: "csma-ca" | "aloha";
  /** Whether a node has an ACK pending. */
  isAcknowledging(node: number): boolean;
  /** Whether a node is waiting for the next frame of a burst. */
  isExpecting(node: number): boolean;
  /** Transmits the current frame after `afterUs`. Must be the event's last action. */
  goAhead(node: number, afterUs: number): void;
  /** Reports a channel access failure. */
  giveUp(node: number): void;
}

class CsmaCa {
  readonly scheduler: FrameScheduler;
  private readonly parts: CsmaCaOptions;
  private readonly ccaKind: number;
  private readonly alohaKind: number;

  constructor(parts: CsmaCaOptions) {
    this.parts = parts;
    this.scheduler = new FrameScheduler(parts.air.rows.nodes, parts);
    this.ccaKind = parts.service.register("clear channel assessment", (node) => this.performCca(node));
    this.alohaKind = parts.service.register("unchecked access", (node) => parts.goAhead(node, 0));
  }

  /** Starts on an idle node's next frame, if any. */
  next(node: number): void {
    const slot = this.scheduler.nextFrame(node);
    if (slot === NO_FRAME) this.parts.service.clear(node);
    else this.begin(node, slot);
  }

  /** Re-selects the frame of a waiting node after another has been queued. */
  reconsider(node: number): void {
    const { kernel, queue, air, service } = this.parts;
    const current = service.slot[node];
    const isLookingAlready = queue.attemptUs[current] <= kernel.nowUs;
    if (isLookingAlready) return;
    const slot = this.scheduler.nextFrame(node);
    if (slot === current && this.scheduler.hasToWait(node, slot)) return;
    service.cancelPending(node);
    air.endAssessment(node);
    this.begin(node, slot);
  }

  /** Retries the current frame. A deferrable frame is postponed, and others may overtake it. */
  retry(node: number): void {
    const { service } = this.parts;
    if (!this.scheduler.isDeferrable(node, service.slot[node])) {
      this.contend(node);
      return;
    }
    this.scheduler.postpone(node, service.slot[node]);
    this.next(node);
  }

  private isStrobe(slot: number, node: number): boolean {
    const { access, strobing, queue } = this.parts;
    return access === "csma-ca" && strobing.isNeeded(node, queue.addressee(slot));
  }

  private begin(node: number, slot: number): void {
    const { kernel, queue, air, service } = this.parts;
    service.setCurrent(node, slot);
    if (!this.scheduler.hasToWait(node, slot)) {
      this.contend(node);
      return;
    }
    service.phase[node] = PHASE.waiting;
    const waitUs = queue.attemptUs[slot] - kernel.nowUs;
    air.beginAssessment(node, waitUs);
    service.schedule(node, this.ccaKind, waitUs + (this.isStrobe(slot, node) ? SENDER_CHECK_US : phy.CCA_US));
  }

  private contend(node: number): void {
    const { air, access, queue, backoff, service } = this.parts;
    const readyUs = this.scheduler.spacingUs(node);
    service.phase[node] = PHASE.contending;
    if (access === "aloha") {
      service.schedule(node, this.alohaKind, readyUs);
      return;
    }
    const waitUs = readyUs + backoff.unslottedUs(node, queue.busyAttempts[service.slot[node]]);
    air.beginAssessment(node, waitUs);
    service.schedule(node, this.ccaKind, waitUs + phy.CCA_US);
  }

  private performCca(node: number): void {
    const { air, account, listening, queue, service, windows, isAcknowledging, isExpecting, goAhead, giveUp } =
      this.parts;
    const slot = service.slot[node];
    const isBusy = air.endAssessment(node) || isAcknowledging(node);
    if (air.mode[node] === RADIO_MODE.asleep) {
      if (this.isStrobe(slot, node)) account.book(node, SENDER_CHECK_US, 0, SENDER_CHECKS * listening.checkOnUs(node));
      else account.book(node, phy.CCA_US);
    }
    if (isExpecting(node)) this.retry(node);
    else if (!isBusy) {
      if (this.scheduler.isForWindow(node, slot)) windows!.open(queue.addressee(slot));
      goAhead(node, phy.TURNAROUND_US);
    } else if (this.scheduler.isDeferrable(node, slot) || ++queue.busyAttempts[slot] <= phy.MAX_CSMA_BACKOFFS)
      this.retry(node);
    else giveUp(node);
  }
}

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
