/**
 * Indirect transmission: frames that parents buffer for sleepy leaves (OpenThread, src/core/thread/indirect_sender.cpp and
 * src/core/mac/data_poll_handler.cpp).
 * A frame waits until its leaf polls. It is sent once per poll, without MAC retries, until it is acknowledged or four polls have failed. If
 * the leaf times out, the parent drops all its frames.
 */

import { setAndReturn } from "../../../models/base/set-and-return.ts";
import type { SendOutcome } from "../../host.ts";
import { type Kernel, NO_EVENT } from "../../kernel/kernel.ts";
import type { RadioListener } from "../../net/air/radio-listener.ts";
import type { FrameQueue } from "./frame-queue.ts";

/** Attempts per frame, one per poll (OPENTHREAD_CONFIG_MAC_MAX_TX_ATTEMPTS_INDIRECT_POLLS). */
const POLLS_MAX = 4;
/** An indirect frame's token is this minus the leaf's index. All other tokens are greater. */
const FIRST_TOKEN = -3;

/** Whether the token marks an indirect frame, which is sent once and whose outcome is handled here. */
export function isIndirectToken(token: number): boolean {
  return token <= FIRST_TOKEN;
}

interface HeldFrame {
  readonly frame: Uint8Array;
  readonly token: number;
  failures: number;
  hasArrived: boolean;
}

/** Frames buffered for one leaf, oldest first. */
interface LeafQueue {
  readonly parent: number;
  readonly waiting: HeldFrame[];
  sending: HeldFrame | undefined;
}

export interface IndirectQueueOptions {
  readonly kernel: Kernel;
  readonly queue: FrameQueue;
  readonly listener: RadioListener;
  /** Triggers the MAC to serve a node's queue. */
  wake(node: number): void;
  /** Child timeout: the inactivity after which a parent drops a leaf. */
  timeoutUs(leaf: number): number;
}

export class IndirectQueue {
  private readonly parts: IndirectQueueOptions;
  /** Keyed by leaf. */
  private readonly kept = new Map<number, LeafQueue>();
  private readonly heardUs: Float64Array;
  private readonly giveUpStep: Float64Array;
  private readonly giveUpKind: number;

  constructor(nodes: number, parts: IndirectQueueOptions) {
    this.parts = parts;
    this.heardUs = new Float64Array(nodes);
    this.giveUpStep = new Float64Array(nodes).fill(NO_EVENT);
    this.giveUpKind = parts.kernel.register("leaf given up", (_parent, leaf) => this.giveUp(leaf));
  }

  /** Buffers a frame until the leaf polls. Each leaf has its own quota, as CSL leaves do. */
  hold(parent: number, leaf: number, frame: Uint8Array, token: number): void {
    const { queue, listener } = this.parts;
    const kept = this.kept.get(leaf) ?? setAndReturn(this.kept, leaf, { parent, waiting: [], sending: undefined });
    if (kept.waiting.length >= queue.capacity[parent]) {
      listener.outcomeAt(parent, parent, "queue-full");
      listener.sendEnded(parent, token, "dropped");
      return;
    }
    queue.keep(frame);
    kept.waiting.push({ frame, token, failures: 0, hasArrived: false });
    if (this.giveUpStep[leaf] === NO_EVENT) this.planGiveUp(parent, leaf);
  }

  isAnyFor(leaf: number): boolean {
    return (this.kept.get(leaf)?.waiting.length ?? 0) > 0;
  }

  /** Whether a poll now would return nothing. */
  hasNoneFor(leaf: number): boolean {
    return !this.isAnyFor(leaf) && this.kept.get(leaf)?.sending === undefined;
  }

  /** Records that the parent received a frame from the leaf `agoUs` ago. */
  heard(leaf: number, agoUs = 0): void {
    this.heardUs[leaf] = this.parts.kernel.nowUs - agoUs;
  }

  /** Answers a poll with the oldest buffered frame. Returns whether one is being sent. */
  release(leaf: number): boolean {
    const kept = this.kept.get(leaf);
    if (kept === undefined || kept.sending !== undefined) return kept !== undefined;
    const { queue, wake } = this.parts;
    const [oldest] = kept.waiting;
    if (oldest === undefined || !queue.push(kept.parent, leaf, oldest.frame, FIRST_TOKEN - leaf)) return false;
    kept.waiting.shift();
    kept.sending = oldest;
    wake(kept.parent);
    return true;
  }

  /** Marks the current frame as received. Returns false for a duplicate caused by a lost ACK. */
  arrived(leaf: number): boolean {
    const sending = this.kept.get(leaf)?.sending;
    const isNew = sending?.hasArrived !== true;
    if (sending !== undefined) sending.hasArrived = true;
    return isNew;
  }

  /** Handles a send outcome; a failed frame waits for the next poll. */
  ended(parent: number, token: number, outcome: SendOutcome): void {
    const kept = this.kept.get(FIRST_TOKEN - token);
    const sent = kept?.sending;
    if (kept === undefined || sent === undefined) return;
    kept.sending = undefined;
    // A channel access failure does not count as an attempt.
    if (outcome === "lost") sent.failures++;
    if (outcome === "acknowledged") this.parts.listener.sendEnded(parent, sent.token, outcome);
    else if (sent.failures < POLLS_MAX) kept.waiting.unshift(sent);
    else this.lose(parent, sent);
  }

  /** Discards the buffers of a parent that has gone down. */
  stop(parent: number): void {
    for (const [leaf, kept] of this.kept) {
      if (kept.parent !== parent) continue;
      this.parts.kernel.cancelIn(this.giveUpStep, leaf);
      this.kept.delete(leaf);
    }
  }

  /** Reports a leaf's frames as lost when it changes parent. */
  leave(leaf: number): void {
    const kept = this.kept.get(leaf);
    if (kept === undefined) return;
    this.parts.kernel.cancelIn(this.giveUpStep, leaf);
    this.kept.delete(leaf);
    if (kept.sending !== undefined) this.lose(kept.parent, kept.sending);
    for (const frame of kept.waiting) this.lose(kept.parent, frame);
  }

  private planGiveUp(parent: number, leaf: number): void {
    const { kernel, timeoutUs } = this.parts;
    const dueUs = Math.max(1, this.heardUs[leaf] + timeoutUs(leaf) - kernel.nowUs);
    kernel.afterInto(this.giveUpStep, leaf, dueUs, parent, this.giveUpKind, leaf);
  }

  private giveUp(leaf: number): void {
    const { kernel, timeoutUs } = this.parts;
    this.giveUpStep[leaf] = NO_EVENT;
    const kept = this.kept.get(leaf);
    if (kept === undefined || kept.waiting.length === 0) return;
    if (kernel.nowUs < this.heardUs[leaf] + timeoutUs(leaf)) this.planGiveUp(kept.parent, leaf);
    else for (const frame of kept.waiting.splice(0)) this.lose(kept.parent, frame);
  }

  private lose(parent: number, { token }: HeldFrame): void {
    const { listener } = this.parts;
    listener.outcomeAt(parent, parent, "no-acknowledgement");
    listener.sendEnded(parent, token, "lost");
  }
}
