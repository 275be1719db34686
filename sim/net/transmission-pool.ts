/** Pool and queues of reference-counted transmissions, so that steady state allocates nothing. */
import { NO_BYTES } from "../../models/base/bytes.ts";
import { FrameBufferPool } from "./frame-buffer-pool.ts";

/** One frame, through all its retries. */
export interface Transmission {
  sender: number;
  /** The destination, or −1 for a broadcast. */
  to: number;
  frame: Uint8Array;
  token: number;
  retriesLeft: number;
  startUs: number;
  endUs: number;
  latencyUs: number;
  /** Index among the transmissions that its sender began at the same instant. */
  repeat: number;
  /** Whether the sender died before the end of the frame. */
  isAborted: boolean;
  /** Whether the destination has the frame, so that retries are due to lost ACKs. */
  isDelivered: boolean;
  references: number;
  /** Whether the frame is in a pooled buffer that is released with it. */
  ownsBuffer: boolean;
  /** The first transmission of the same frame, or {@link NO_TRANSMISSION}. */
  first: number;
  /** The next in the sender's queue, or {@link NO_TRANSMISSION}. */
  next: number;
}

export const NO_TRANSMISSION = -1;

export class TransmissionPool {
  private readonly entries: Transmission[] = [];
  private readonly free: number[] = [];
  private readonly frameBuffers = new FrameBufferPool();

  /** Lends a frame buffer, which the next transmission must use and which is freed with it. */
  buffer(bytes: number): Uint8Array {
    return this.frameBuffers.give(bytes);
  }

  /** Allocates a transmission with one reference, the sender's. */
  allocate(sender: number, to: number, frame: Uint8Array, token: number, retriesLeft: number): number {
    let index = this.free.pop();
    if (index === undefined) {
      index = this.entries.length;
      this.entries.push({
        sender,
        to,
        frame,
        token,
        retriesLeft,
        startUs: -1,
        endUs: -1,
        latencyUs: 0,
        repeat: 0,
        isAborted: false,
        isDelivered: false,
        references: 0,
        ownsBuffer: false,
        first: NO_TRANSMISSION,
        next: NO_TRANSMISSION,
      });
    }
    const transmission = this.entries[index];
    transmission.sender = sender;
    transmission.to = to;
    transmission.frame = frame;
    transmission.token = token;
    transmission.retriesLeft = retriesLeft;
    transmission.startUs = -1;
    transmission.endUs = -1;
    transmission.isAborted = false;
    transmission.isDelivered = false;
    transmission.references = 1;
    transmission.ownsBuffer = this.frameBuffers.isGiven(frame);
    transmission.first = NO_TRANSMISSION;
    return index;
  }

  /** Marks a transmission as sharing the frame of `first`, which it keeps alive. */
  shareFrame(index: number, first: number): void {
    this.entries[index].first = first;
    this.retain(first);
  }

  at(index: number): Transmission {
    return this.entries[index];
  }

  /** Adds a reference, such as that of a pending event. */
  retain(index: number): void {
    this.entries[index].references++;
  }

  release(index: number): void {
    const transmission = this.entries[index];
    if (--transmission.references > 0) return;
    if (transmission.ownsBuffer) this.frameBuffers.takeBack(transmission.frame);
    transmission.frame = NO_BYTES;
    this.free.push(index);
    if (transmission.first !== NO_TRANSMISSION) this.release(transmission.first);
  }
}

// Per-node FIFO queues of transmissions. The lists are intrusive, so an empty queue takes three words.

export class TransmissionQueues {
  private readonly pool: TransmissionPool;
  private readonly heads: Int32Array;
  private readonly tails: Int32Array;
  private readonly lengths: Int32Array;

  constructor(nodes: number, pool: TransmissionPool) {
    this.pool = pool;
    this.heads = new Int32Array(nodes).fill(NO_TRANSMISSION);
    this.tails = new Int32Array(nodes).fill(NO_TRANSMISSION);
    this.lengths = new Int32Array(nodes);
  }

  length(node: number): number {
    return this.lengths[node];
  }

  /** The head of the queue, or {@link NO_TRANSMISSION}. */
  first(node: number): number {
    return this.heads[node];
  }

  has(node: number, index: number): boolean {
    let at = this.heads[node];
    while (at !== NO_TRANSMISSION && at !== index) at = this.pool.at(at).next;
    return at !== NO_TRANSMISSION;
  }

  /** A node's first transmission with this token, or {@link NO_TRANSMISSION}. */
  find(node: number, token: number): number {
    let index = this.first(node);
    while (index !== NO_TRANSMISSION && this.pool.at(index).token !== token) index = this.pool.at(index).next;
    return index;
  }

  /** Whether a node has queued a frame for this destination. */
  hasFrameFor(node: number, to: number): boolean {
    let index = this.first(node);
    while (index !== NO_TRANSMISSION && this.pool.at(index).to !== to) index = this.pool.at(index).next;
    return index !== NO_TRANSMISSION;
  }

  /** @param index a transmission that is in no queue */
  push(node: number, index: number): void {
    this.pool.at(index).next = NO_TRANSMISSION;
    if (this.tails[node] === NO_TRANSMISSION) this.heads[node] = index;
    else this.pool.at(this.tails[node]).next = index;
    this.tails[node] = index;
    this.lengths[node]++;
  }

  /** Removes a transmission from any position, if it is in this node's queue. */
  remove(node: number, index: number): void {
    let previous = NO_TRANSMISSION;
    let at = this.heads[node];
    while (at !== index) {
      if (at === NO_TRANSMISSION) return;
      previous = at;
      at = this.pool.at(at).next;
    }
    const { next } = this.pool.at(index);
    if (previous === NO_TRANSMISSION) this.heads[node] = next;
    else this.pool.at(previous).next = next;
    if (next === NO_TRANSMISSION) this.tails[node] = previous;
    this.lengths[node]--;
  }

  /** Removes and releases a transmission. */
  drop(node: number, index: number): void {
    this.remove(node, index);
    this.pool.release(index);
  }

  /** Drops all of a node's queued transmissions. */
  clear(node: number): void {
    while (this.heads[node] !== NO_TRANSMISSION) this.drop(node, this.heads[node]);
  }
}
