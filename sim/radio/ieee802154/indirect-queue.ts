/**
 * Indirect transmission: frames that parents buffer for sleepy leaves (OpenThread, src/core/thread/indirect_sender.cpp and
 * src/core/mac/data_poll_handler.cpp).
 * A frame waits until its leaf polls. It is sent once per poll, without MAC retries, until it is acknowledged or four polls have failed. If
 * the leaf times out, the parent drops all its frames.
 */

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

interface BufferedFrame {
  readonly frame: Uint8Array;
  readonly token: number;
  failures: number;
  hasArrived: boolean;
}

/** Frames buffered for one leaf, oldest first. */
interface LeafQueue {
  readonly parent: number;
  readonly waiting: BufferedFrame[];
  sending: BufferedFrame | undefined;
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
  private readonly queues = new Map<number, LeafQueue>();
  private readonly lastRxUs: Float64Array;
  private readonly timeoutEvent: Float64Array;
  private readonly timeoutKind: number;

  constructor(nodes: number, parts: IndirectQueueOptions) {
    this.parts = parts;
    this.lastRxUs = new Float64Array(nodes);
    this.timeoutEvent = new Float64Array(nodes).fill(NO_EVENT);
    this.timeoutKind = parts.kernel.register("leaf given up", (_parent, leaf) => this.onChildTimeout(leaf));
  }

  /** Buffers a frame until the leaf polls. Each leaf has its own quota, as CSL leaves do. */
  enqueue(parent: number, leaf: number, frame: Uint8Array, token: number): void {
    const { queue, listener } = this.parts;
    const buffer = this.queues.get(leaf) ?? this.queues.getOrInsert(leaf, { parent, waiting: [], sending: undefined });
    if (buffer.waiting.length >= queue.capacity[parent]) {
      listener.outcomeAt(parent, parent, "queue-full");
      listener.sendEnded(parent, token, "dropped");
      return;
    }
    queue.retain(frame);
    buffer.waiting.push({ frame, token, failures: 0, hasArrived: false });
    if (this.timeoutEvent[leaf] === NO_EVENT) this.scheduleTimeout(parent, leaf);
  }

  hasPending(leaf: number): boolean {
    return (this.queues.get(leaf)?.waiting.length ?? 0) > 0;
  }

  /** Earlier attempts of the frame that is being sent. */
  failures(leaf: number): number | undefined {
    return this.queues.get(leaf)?.sending?.failures;
  }

  /** Whether a poll now would return nothing. */
  isEmptyFor(leaf: number): boolean {
    return !this.hasPending(leaf) && this.queues.get(leaf)?.sending === undefined;
  }

  /** Records that the parent received a frame from the leaf `agoUs` ago. */
  recordRx(leaf: number, agoUs = 0): void {
    this.lastRxUs[leaf] = this.parts.kernel.nowUs - agoUs;
  }

  /** Answers a poll with the oldest buffered frame. Returns whether one is being sent. */
  release(leaf: number): boolean {
    const buffer = this.queues.get(leaf);
    if (buffer === undefined || buffer.sending !== undefined) return buffer !== undefined;
    const { queue, wake, listener } = this.parts;
    const [oldest] = buffer.waiting;
    if (oldest === undefined) return false;
    if (!queue.push(buffer.parent, leaf, oldest.frame, FIRST_TOKEN - leaf)) {
      listener.outcomeAt(buffer.parent, buffer.parent, "poll-dropped");
      return false;
    }
    buffer.waiting.shift();
    buffer.sending = oldest;
    wake(buffer.parent);
    return true;
  }

  /** Marks the current frame as received. Returns false for a duplicate caused by a lost ACK. */
  markDelivered(leaf: number): boolean {
    const sending = this.queues.get(leaf)?.sending;
    const isNew = sending?.hasArrived !== true;
    if (sending !== undefined) sending.hasArrived = true;
    return isNew;
  }

  /** Handles a send outcome; a failed frame waits for the next poll. */
  onSendEnded(parent: number, token: number, outcome: SendOutcome): void {
    const buffer = this.queues.get(FIRST_TOKEN - token);
    const sent = buffer?.sending;
    if (buffer === undefined || sent === undefined) return;
    buffer.sending = undefined;
    // A channel access failure does not count as an attempt.
    if (outcome === "lost") sent.failures++;
    if (outcome === "acknowledged") this.parts.listener.sendEnded(parent, sent.token, outcome);
    else if (sent.failures < POLLS_MAX) buffer.waiting.unshift(sent);
    else this.reportLost(parent, sent, "no-acknowledgement");
  }

  /** Discards the buffers of a parent that has gone down. */
  stop(parent: number): void {
    for (const [leaf, buffer] of this.queues) {
      if (buffer.parent !== parent) continue;
      this.parts.kernel.cancelIn(this.timeoutEvent, leaf);
      this.queues.delete(leaf);
    }
  }

  /** Reports a leaf's frames as lost when it changes parent. */
  removeLeaf(leaf: number): void {
    const buffer = this.queues.get(leaf);
    if (buffer === undefined) return;
    this.parts.kernel.cancelIn(this.timeoutEvent, leaf);
    this.queues.delete(leaf);
    if (buffer.sending !== undefined) this.reportLost(buffer.parent, buffer.sending, "child-lost");
    for (const frame of buffer.waiting) this.reportLost(buffer.parent, frame, "child-lost");
  }

  private scheduleTimeout(parent: number, leaf: number): void {
    const { kernel, timeoutUs } = this.parts;
    const dueUs = Math.max(1, this.lastRxUs[leaf] + timeoutUs(leaf) - kernel.nowUs);
    kernel.afterInto(this.timeoutEvent, leaf, dueUs, parent, this.timeoutKind, leaf);
  }

  private onChildTimeout(leaf: number): void {
    const { kernel, timeoutUs } = this.parts;
    this.timeoutEvent[leaf] = NO_EVENT;
    const buffer = this.queues.get(leaf);
    if (buffer === undefined || buffer.waiting.length === 0) return;
    if (kernel.nowUs < this.lastRxUs[leaf] + timeoutUs(leaf)) this.scheduleTimeout(buffer.parent, leaf);
    else for (const frame of buffer.waiting.splice(0)) this.reportLost(buffer.parent, frame, "child-lost");
  }

  private reportLost(parent: number, { token }: BufferedFrame, why: "child-lost" | "no-acknowledgement"): void {
    const { listener } = this.parts;
    listener.outcomeAt(parent, parent, why);
    listener.sendEnded(parent, token, "lost");
  }
}
