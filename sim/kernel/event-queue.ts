/**
 * Calendar queue of pending events, ordered by (time, node, scheduling order).
 * A ring of equal-width buckets holds the near future. When all earlier events have fired, the next non-empty group of 32 buckets is opened
 * and sorted into a run. Events due before the ring's start are inserted into that run; events beyond its end go to a heap. The bucket
 * width affects only speed, never order, and adapts to the load ({@link EventQueue.tune}).
 * Records, ring and queue are one object, layered as three classes.
 */
import type { EventHandle } from "./event-records.ts";
import { EventRing, MAX_SORTED } from "./event-ring.ts";

export type { EventHandle } from "./event-records.ts";

/** Buckets per record of capacity; small queues get more, as long as they fit the faster CPU caches. */
const BUCKETS_PER_RECORD = 4;
const BUCKETS_PER_RECORD_SMALL = 8;
const MAX_BUCKETS_SMALL = 65536;
const MIN_BUCKETS = 64;
const INITIAL_WIDTH_US = 256;
const MAX_WIDTH_US = 1099511627776; // 2^40
/** Events between two tunings of the width, per record of capacity. */
const TUNE_EVERY = 4;
/** Limit on empty bitmap words scanned per event; twice this triggers tuning early. */
const EMPTY_PER_EVENT = 2;
/** Repeated width changes lengthen the tuning interval by up to this factor. */
const MAX_TUNE_BACKOFF = 32;
/** Half the range of differences that the wrapping {@link EventQueue.order} can represent. */
const MAX_TUNE_INTERVAL = 1073741824;
const COMPACT_THRESHOLD = 1024;
/** Number of events put into their buckets at once. */
const BATCH_SIZE = 32;
const NONE = -1;

export class EventQueue extends EventRing {
  private tunedAt = 0;
  private tuneAfter = 0;
  private tuneBackoff = 1;
  private overflowCount = 0;
  /** Slots of events not yet in their buckets; none is due before the ring. */
  private readonly arrivals = new Int32Array(BATCH_SIZE);
  private arrivalCount = 0;

  /** @param tieKey see {@link EventRecords} */
  constructor(capacity = 1024, tieKey?: number) {
    super(capacity, tieKey);
    this.reset(bucketsFor(capacity), INITIAL_WIDTH_US, 0);
    this.resetTuning();
  }

  /** Number of pending events, excluding cancelled ones. */
  get size(): number {
    return this.runEnd - this.runAt + this.heap.size + this.inRing + this.arrivalCount - this.cancelled;
  }

  /** Adds an event due at {@link dueUs} and returns its slot. */
  push(node: number, kind: number, a: number, b: number): number {
    const slot = this.write(node, kind, a, b);
    if (this.dueUs < this.limitUs) this.putLate(slot);
    else {
      this.arrivals[this.arrivalCount++] = slot;
      if (this.arrivalCount === BATCH_SIZE) this.flushArrivals();
    }
    return slot;
  }

  /** Inserts events in a batch, so that the cache misses on their buckets overlap. */
  private flushArrivals(): void {
    const { arrivals, arrivalCount } = this;
    for (let index = 0; index < arrivalCount; index++) {
      const slot = arrivals[index];
      if (!this.put(slot)) {
        this.heap.add(slot);
        this.overflowCount++;
      }
    }
    this.arrivalCount = 0;
  }

  /** Cancels an event; returns whether it was still pending. */
  cancel(handle: EventHandle): boolean {
    if (!this.mark(handle)) return false;
    if (this.cancelled > COMPACT_THRESHOLD && this.cancelled > this.size) this.rebuild(this.widthUs);
    return true;
  }

  /** The slot of the next event, or −1 if there is none. */
  peek(): number {
    const slot = this.run[this.runAt];
    return slot >= 0 && this.timeOf(slot) < this.heap.times[0] && !this.isCancelled(slot) ? slot : this.findNext();
  }

  /** Removes the next event, as returned by {@link peek}, and frees its slot. */
  pop(slot: number): void {
    if (this.run[this.runAt] === slot) this.runAt++;
    else this.heap.remove();
    this.free(slot);
  }

  /** Finds the next event, freeing cancelled ones on the way. */
  private findNext(): number {
    for (;;) {
      const slot = this.earliestSlot();
      if (slot < 0) {
        if (!this.advance()) return NONE;
      } else if (this.isCancelled(slot)) {
        this.pop(slot);
        this.cancelled--;
      } else return slot;
    }
  }

  /** The earlier of the run's and the heap's first event; −1 if neither is due before the ring. */
  private earliestSlot(): number {
    const inRun = this.run[this.runAt];
    const inHeap = this.heap.slots[0];
    const heapUs = this.heap.times[0];
    if (inRun < 0) return heapUs < this.limitUs ? inHeap : NONE;
    const runUs = this.timeOf(inRun);
    return runUs < heapUs || (runUs === heapUs && this.precedes(inRun, inHeap)) ? inRun : inHeap;
  }

  /** Adds an event that is due before the ring to the run. */
  private putLate(slot: number): void {
    if (this.runAt === this.runEnd) this.clearRun();
    this.insert(slot);
    if (this.isTuningDue()) this.tune();
  }

  /** Advances the ring to the next event. Returns false if there is none. */
  private advance(): boolean {
    this.flushArrivals();
    if (this.isTuningDue()) this.tune();
    const inHeap = Math.floor((this.heap.times[0] - this.limitUs) / (this.widthUs * 32));
    const inRing = this.inRing > 0 ? this.aheadOfNext() : Number.POSITIVE_INFINITY;
    if (inRing === Number.POSITIVE_INFINITY && inHeap === Number.POSITIVE_INFINITY) return false;
    if (inRing <= inHeap) this.open(inRing);
    else this.skip(inHeap + 1);
    return true;
  }

  /** Early if scanning empty buckets costs more than the events, as when a burst has left the buckets too narrow. */
  private isTuningDue(): boolean {
    return ((this.order - this.tunedAt) | 0) >= this.tuneAfter || this.scanned > this.tuneAfter * (2 * EMPTY_PER_EVENT);
  }

  /**
   * Adapts the bucket width to the recent load: wider if many events overflowed the ring or most buckets were empty, narrower if buckets
   * were crowded. Backs off if the width oscillates.
   */
  private tune(): void {
    const events = (this.order - this.tunedAt) | 0;
    const perRun = events / (this.opened + 1);
    let { widthUs } = this;
    if (perRun > 64 && this.overflowCount * 4 < events)
      widthUs = Math.max(1, widthUs / (1 << (31 - Math.clz32(perRun / 16))));
    else if (this.overflowCount * 16 > events && perRun < MAX_SORTED) widthUs = Math.min(widthUs * 4, MAX_WIDTH_US);
    else if (this.scanned > EMPTY_PER_EVENT * events) widthUs = Math.min(widthUs * 8, MAX_WIDTH_US);
    if (widthUs === this.widthUs) {
      this.tuneBackoff = Math.max(1, this.tuneBackoff / 2);
      this.resetTuning();
    } else {
      this.tuneBackoff = Math.min(MAX_TUNE_BACKOFF, this.tuneBackoff * 2);
      this.rebuild(widthUs);
    }
  }

  private resetTuning(): void {
    this.tunedAt = this.order;
    this.tuneAfter = Math.min(this.capacity * TUNE_EVERY * this.tuneBackoff, MAX_TUNE_INTERVAL);
    this.overflowCount = 0;
    this.opened = 0;
    this.scanned = 0;
  }

  /** Doubles the capacity and resizes the ring to span four times the mean time until an event is due. */
  protected override enlarge(): void {
    const { capacity } = this;
    const first = this.firstUs();
    let total = 0;
    for (let slot = 0; slot < capacity; slot++) total += this.timeOf(slot) - first;
    super.enlarge();
    const buckets = Math.max(this.buckets, bucketsFor(this.capacity));
    let widthUs = 1;
    while (widthUs * buckets < (4 * total) / capacity && widthUs < MAX_WIDTH_US) widthUs *= 2;
    this.rebuild(widthUs, buckets);
  }

  /** The earliest time of all records in use. */
  private firstUs(): number {
    let first = Number.POSITIVE_INFINITY;
    for (let slot = 0; slot < this.capacity; slot++) {
      if (!this.isFree(slot)) first = Math.min(first, this.timeOf(slot));
    }
    return first;
  }

  /** Redistributes all pending events and frees the cancelled ones. `widthUs` is a power of two. */
  private rebuild(widthUs: number, buckets = this.buckets): void {
    this.reset(buckets, widthUs, this.firstUs());
    this.resetTuning();
    this.arrivalCount = 0;
    for (let slot = 0; slot < this.capacity; slot++) {
      if (this.isFree(slot)) continue;
      if (this.isCancelled(slot)) {
        this.free(slot);
        this.cancelled--;
      } else if (!this.put(slot)) this.heap.add(slot);
    }
  }
}

function bucketsFor(capacity: number): number {
  const smallQueueBuckets = Math.min(capacity * BUCKETS_PER_RECORD_SMALL, MAX_BUCKETS_SMALL);
  const target = Math.max(capacity * BUCKETS_PER_RECORD, smallQueueBuckets, MIN_BUCKETS);
  return 1 << (32 - Math.clz32(target - 1));
}
