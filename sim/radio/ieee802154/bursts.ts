/**
 * Bursts: frames for the same duty-cycled neighbour are sent back to back. The frame-pending bit keeps the receiver on; the next frame is
 * sent without CCA and repeated for as long as a phase-locked strobe (Contiki 3.0, core/net/mac/contikimac/contikimac.c: `qsend_list`,
 * `we_are_receiving_burst`).
 */

import { type Kernel, NO_EVENT } from "../../kernel/kernel.ts";
import { BURST_WAIT_US, LOCKED_STROBE_US } from "./low-power-listening.ts";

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
