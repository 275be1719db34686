/**
 * Frame scheduling: selects a node's next frame and its send time.
 * Each neighbour has its own queue, so a frame waiting for a wake-up or a retry blocks no other (Contiki 3.0, core/net/mac/csma.c). Ready
 * frames leave in FIFO order.
 * A strobe can occupy the channel for a whole check interval. With low-power listening, a frame that meets a busy channel or gets no ACK
 * therefore backs off by such intervals, and only missing ACKs cause a drop (`packet_sent` there). The same holds for CSL frames
 * (OpenThread, src/core/mac/data_poll_handler.cpp).
 */

import type { Kernel } from "../../kernel/kernel.ts";
import { TO_ALL } from "../../net/air/air-contract.ts";
import type { Backoff } from "./backoff.ts";
import { type FrameQueue, NO_FRAME } from "./frame-queue.ts";
import type { WakeSchedule } from "./listening.ts";
import { LOCKED_STROBE_US, SENDER_CHECK_US } from "./low-power-listening.ts";
import type { CslWindows } from "./sample-windows.ts";
import { ACK_WAIT_US, airtimeUs, CCA_US, LONG_INTERFRAME_US, MAX_MPDU_BYTES, TURNAROUND_US } from "./standard.ts";
import type { Strobing } from "./strobing.ts";

/** Longest phase-locked strobe, including its CCA. */
const MAX_STROBE_EXCHANGE_US = SENDER_CHECK_US + TURNAROUND_US + LOCKED_STROBE_US;
/** Longest single transmission, including CCA and ACK wait. */
const MAX_SINGLE_EXCHANGE_US = CCA_US + TURNAROUND_US + airtimeUs(MAX_MPDU_BYTES) + ACK_WAIT_US + LONG_INTERFRAME_US;

export interface FrameSchedulerOptions {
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
