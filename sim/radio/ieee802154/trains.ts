/**
 * State of each node's strobe, packed into half a cache line: in a large network it is evicted between one receiver's wake-up and the next.
 */

import { allocateCacheLines } from "../../cache-lines.ts";
import { COPY_GAP_US } from "./low-power-listening.ts";
import { TURNAROUND_US } from "./standard.ts";

/** The strobe is a broadcast. */
export const NO_EDGE = -1;

// Two doubles: the latest end time, and the time at which copies resume (or pause, if held).
const TIME_BITS = 2;
const END = 0;
const RESUME = 1;
// Then four words.
const WORD_BITS = 3;
/** Serial number, and the link to the destination. */
const SERIAL = 4;
const TARGET = 5;
/** Copies skipped while the sender was receiving. */
const SKIPPED = 6;
/** Copy duration in µs, above two flag bits: active and held. */
const COPY = 7;
const COPY_BITS = 2;
const ACTIVE = 1;
const HELD = 2;

export class StrobeTable {
  private readonly clock: { readonly nowUs: number };
  private readonly times: Float64Array;
  /** Integer view of the same memory. */
  private readonly words: Int32Array;

  constructor(nodes: number, clock: { readonly nowUs: number }) {
    this.clock = clock;
    const times = allocateCacheLines(nodes, 1 << TIME_BITS);
    this.times = times;
    this.words = new Int32Array(times.buffer, times.byteOffset);
    for (let node = 0; node < nodes; node++) this.words[(node << WORD_BITS) | TARGET] = NO_EDGE;
  }

  /**
   * @param lastsUs maximum duration
   * @param edge the link to the destination, or {@link NO_EDGE}
   */
  begin(node: number, copyUs: number, lastsUs: number, edge: number): void {
    const { times, words } = this;
    times[(node << TIME_BITS) | END] = this.clock.nowUs + lastsUs;
    times[(node << TIME_BITS) | RESUME] = 0;
    words[(node << WORD_BITS) | SERIAL]++;
    words[(node << WORD_BITS) | TARGET] = edge;
    words[(node << WORD_BITS) | SKIPPED] = 0;
    words[(node << WORD_BITS) | COPY] = (copyUs << COPY_BITS) | ACTIVE;
  }

  end(node: number): void {
    this.words[(node << WORD_BITS) | COPY] &= ~ACTIVE;
  }

  /** Aborts the strobe and invalidates its events. */
  cut(node: number): void {
    this.end(node);
    this.words[(node << WORD_BITS) | SERIAL]++;
  }

  isActive(node: number): boolean {
    return (this.words[(node << WORD_BITS) | COPY] & ACTIVE) !== 0;
  }

  serial(node: number): number {
    return this.words[(node << WORD_BITS) | SERIAL];
  }

  /** The link to the last strobe's destination, or {@link NO_EDGE}. */
  targetEdge(node: number): number {
    return this.words[(node << WORD_BITS) | TARGET];
  }

  copyUs(node: number): number {
    return this.words[(node << WORD_BITS) | COPY] >> COPY_BITS;
  }

  /** Maximum remaining duration. */
  leftUs(node: number): number {
    return this.times[(node << TIME_BITS) | END] - this.clock.nowUs;
  }

  /** Whether a copy starting in `afterUs` ends before the strobe does. */
  fitsCopy(node: number, afterUs: number): boolean {
    return afterUs + this.copyUs(node) <= this.leftUs(node);
  }

  /** Whether a copy due now is actually sent. */
  sendsNow(node: number): boolean {
    const isHeld = (this.words[(node << WORD_BITS) | COPY] & HELD) !== 0;
    return !isHeld && this.clock.nowUs >= this.times[(node << TIME_BITS) | RESUME];
  }

  /** Suspends copies while the sender is receiving. */
  hold(node: number): void {
    this.words[(node << WORD_BITS) | COPY] |= HELD;
    this.times[(node << TIME_BITS) | RESUME] = this.clock.nowUs + TURNAROUND_US;
  }

  /** Resumes with the next copy due. Returns whether the strobe was suspended. */
  release(node: number): boolean {
    const { times, words } = this;
    if ((words[(node << WORD_BITS) | COPY] & (ACTIVE | HELD)) !== (ACTIVE | HELD)) return false;
    const periodUs = this.copyUs(node) + COPY_GAP_US;
    const fromUs = this.clock.nowUs + TURNAROUND_US;
    const missed = Math.ceil((fromUs - times[(node << TIME_BITS) | RESUME]) / periodUs);
    words[(node << WORD_BITS) | SKIPPED] += missed;
    words[(node << WORD_BITS) | COPY] &= ~HELD;
    times[(node << TIME_BITS) | RESUME] += missed * periodUs;
    return true;
  }

  /** Complete copies sent by a strobe that ends now, after `lastedUs`. */
  copiesSent(node: number, lastedUs: number): number {
    const periodUs = this.copyUs(node) + COPY_GAP_US;
    const due = Math.floor((lastedUs + COPY_GAP_US) / periodUs);
    const isHeld = (this.words[(node << WORD_BITS) | COPY] & HELD) !== 0;
    const heldUs = this.clock.nowUs - this.times[(node << TIME_BITS) | RESUME];
    const held = isHeld ? Math.floor((heldUs + COPY_GAP_US) / periodUs) : 0;
    return due - this.words[(node << WORD_BITS) | SKIPPED] - held;
  }

  /** Airtime of the partial copy when a strobe is cut after `lastedUs`; 0 in a gap. */
  cutCopyUs(node: number, lastedUs: number): number {
    const periodUs = this.copyUs(node) + COPY_GAP_US;
    const sinceUs = lastedUs - Math.floor((lastedUs + COPY_GAP_US) / periodUs) * periodUs;
    const isHeld = (this.words[(node << WORD_BITS) | COPY] & HELD) !== 0;
    const isSent = !isHeld && this.clock.nowUs - sinceUs >= this.times[(node << TIME_BITS) | RESUME];
    return isSent ? Math.max(0, sinceUs) : 0;
  }
}
