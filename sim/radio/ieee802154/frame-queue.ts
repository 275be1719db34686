/**
 * Transmit queues of all nodes, with each frame's retry state. They are linked lists in a shared pool, so idle nodes use no memory.
 * Frames for one neighbour are FIFO; different neighbours do not block each other. The first frame for each neighbour is a *head*, and the
 * MAC chooses among the heads.
 * CSL leaves listen so rarely that their frames would fill the queue, so each has its own quota, as in a Thread router (OpenThread,
 * OPENTHREAD_CONFIG_DEFAULT_SED_BUFFER_SIZE).
 */
import { NO_BYTES } from "../../../models/base/bytes.ts";
import { FrameBufferPool } from "../../net/frame-buffer-pool.ts";

export const NO_FRAME = -1;
/** No transmission attempt is scheduled. */
const UNPLANNED = -1;

export class FrameQueue {
  /** Per node, including the current frame. Each CSL leaf has a separate quota of the same size. */
  readonly capacity: Uint16Array;
  /** Per node: whether it is a CSL leaf; `undefined` if there are none. */
  private readonly isCslLeaf: Uint8Array | undefined;
  private readonly first: Int32Array;
  private readonly last: Int32Array;
  private readonly length: Uint16Array;
  private readonly headCount: Int32Array;
  /** Per node: count of frames queued so far, used to detect duplicates. */
  private readonly lastSequence: Int32Array;
  /** The pool, indexed by slot; `next` links to the node's next frame or the next free slot. */
  private readonly next: number[] = [];
  private readonly previous: number[] = [];
  private readonly to: number[] = [];
  private readonly token: number[] = [];
  private readonly frame: Uint8Array[] = [];
  /** Whether the frame's buffer comes from {@link frameBuffers}. */
  private readonly isPooled: boolean[] = [];
  private readonly isHead: boolean[] = [];
  private readonly sequence: number[] = [];
  private readonly isDelivered: boolean[] = [];
  /** Per slot: unacknowledged transmissions. */
  readonly missedAcks: number[] = [];
  /** Per slot: consecutive busy CCAs. */
  readonly busyAttempts: number[] = [];
  /** Per slot: start of the next attempt's CCA. */
  readonly attemptUs: number[] = [];
  private readonly frameBuffers = new FrameBufferPool();
  private free = NO_FRAME;

  constructor(capacity: Uint16Array, isCslLeaf?: Uint8Array) {
    const nodes = capacity.length;
    this.capacity = capacity;
    this.isCslLeaf = isCslLeaf;
    this.first = new Int32Array(nodes).fill(NO_FRAME);
    this.last = new Int32Array(nodes).fill(NO_FRAME);
    this.length = new Uint16Array(nodes);
    this.headCount = new Int32Array(nodes);
    this.lastSequence = new Int32Array(nodes);
  }

  /** A pooled buffer for the frame that is pushed next; recycled by {@link remove}. */
  buffer(bytes: number): Uint8Array {
    return this.frameBuffers.give(bytes);
  }

  /** Takes a frame's buffer out of the pool, because the frame is held elsewhere and may be pushed repeatedly. */
  retain(frame: Uint8Array): void {
    this.frameBuffers.isGiven(frame);
  }

  /** Appends a frame. Returns false if the queue is full. */
  push(node: number, to: number, frame: Uint8Array, token: number): boolean {
    const isSeparate = this.hasSeparateQuota(to);
    const capacity = this.capacity[node];
    if (isSeparate ? this.hasFramesFor(node, to, capacity) : this.length[node] === capacity) return false;
    const slot = this.allocateSlot();
    this.to[slot] = to;
    this.token[slot] = token;
    this.frame[slot] = frame;
    this.isPooled[slot] = this.frameBuffers.isGiven(frame);
    this.isHead[slot] = this.findFrom(this.first[node], to) === NO_FRAME;
    if (this.isHead[slot]) this.headCount[node]++;
    this.sequence[slot] = this.nextSequence(node);
    this.isDelivered[slot] = false;
    this.missedAcks[slot] = 0;
    this.busyAttempts[slot] = 0;
    this.attemptUs[slot] = UNPLANNED;
    const last = this.last[node];
    this.previous[slot] = last;
    if (last === NO_FRAME) this.first[node] = slot;
    else this.next[last] = slot;
    this.last[node] = slot;
    if (!isSeparate) this.length[node]++;
    return true;
  }

  nextSequence(node: number): number {
    return ++this.lastSequence[node];
  }

  size(node: number): number {
    return this.length[node];
  }

  /** The node's oldest frame, which is a head, or {@link NO_FRAME}. */
  firstHead(node: number): number {
    return this.first[node];
  }

  /** The next head after a frame, or {@link NO_FRAME}. */
  nextHead(node: number, slot: number): number {
    if (this.headCount[node] === 1) return NO_FRAME;
    let next = this.next[slot];
    while (next !== NO_FRAME && !this.isHead[next]) next = this.next[next];
    return next;
  }

  /** The next frame for the same neighbour, or {@link NO_FRAME}. */
  successor(slot: number): number {
    return this.findFrom(this.next[slot], this.to[slot]);
  }

  /** Whether at least `count` frames are queued for a neighbour. */
  hasFramesFor(node: number, to: number, count: number): boolean {
    let slot = this.findFrom(this.first[node], to);
    for (let found = 1; found < count && slot !== NO_FRAME; found++) slot = this.successor(slot);
    return slot !== NO_FRAME;
  }

  /** A node's oldest frame with this token, or {@link NO_FRAME}. */
  findToken(node: number, token: number): number {
    let slot = this.first[node];
    while (slot !== NO_FRAME && this.token[slot] !== token) slot = this.next[slot];
    return slot;
  }

  destination(slot: number): number {
    return this.to[slot];
  }

  tokenOf(slot: number): number {
    return this.token[slot];
  }

  /** The frame's bytes; empty for {@link NO_FRAME}. */
  bytesOf(slot: number): Uint8Array {
    return slot === NO_FRAME ? NO_BYTES : this.frame[slot];
  }

  /** The frame's sequence number at its node, from 1. */
  sequenceOf(slot: number): number {
    return this.sequence[slot];
  }

  /** Marks the frame as delivered. Returns false for a duplicate. */
  markDelivered(slot: number): boolean {
    const isNew = !this.isDelivered[slot];
    this.isDelivered[slot] = true;
    return isNew;
  }

  /** Removes a frame that is no longer on the air, and recycles its buffer. */
  remove(node: number, slot: number): void {
    if (this.isPooled[slot]) this.frameBuffers.takeBack(this.frame[slot]);
    this.drop(node, slot);
  }

  /** Drops a failed node's frames. Buffers are not recycled, as a transmission is still being aborted. */
  clear(node: number): void {
    while (this.first[node] !== NO_FRAME) this.drop(node, this.first[node]);
  }

  private hasSeparateQuota(to: number): boolean {
    return this.isCslLeaf !== undefined && to >= 0 && this.isCslLeaf[to] === 1;
  }

  /** The first frame for a neighbour at or after slot `from`, or {@link NO_FRAME}. */
  private findFrom(from: number, to: number): number {
    let slot = from;
    while (slot !== NO_FRAME && this.to[slot] !== to) slot = this.next[slot];
    return slot;
  }

  private drop(node: number, slot: number): void {
    if (this.isHead[slot]) {
      const successor = this.successor(slot);
      if (successor === NO_FRAME) this.headCount[node]--;
      else this.isHead[successor] = true;
    }
    const previous = this.previous[slot];
    const next = this.next[slot];
    if (previous === NO_FRAME) this.first[node] = next;
    else this.next[previous] = next;
    if (next === NO_FRAME) this.last[node] = previous;
    else this.previous[next] = previous;
    if (!this.hasSeparateQuota(this.to[slot])) this.length[node]--;
    this.frame[slot] = NO_BYTES;
    this.next[slot] = this.free;
    this.free = slot;
  }

  private allocateSlot(): number {
    const slot = this.free;
    if (slot === NO_FRAME) {
      this.next.push(NO_FRAME);
      return this.next.length - 1;
    }
    this.free = this.next[slot];
    this.next[slot] = NO_FRAME;
    return slot;
  }
}
