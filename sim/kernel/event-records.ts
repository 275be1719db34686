/**
 * Storage of pending events: one 32-byte record each, in a slot that it keeps until it fires.
 * With many events, memory access dominates, so a record is half a cache line: time (a double), node, kind, two integers and a sequence
 * number. List links are in a separate array, so walking a list loads no records. Slots are reused LIFO, so a hold operation writes where
 * it has just read.
 */

/** Identifies a pending event by its slot and the low bits of its sequence number; below 2^53. */
export type EventHandle = number;

/** Handles an event of `node`; `a` and `b` are the 32-bit integers that it was scheduled with. */
export type EventHandler = (node: number, a: number, b: number) => void;

// These constants are not exported, because V8 would then load them from memory on each use. Shifts and ors replace products and sums, to
// avoid overflow checks.
/** Record size, log₂ of its words and doubles, and field offsets in words; the time takes the first two. */
const BYTES = 32;
const WORD_BITS = 3;
const DOUBLE_BITS = 2;
const NODE = 2;
const KIND = 3;
const A = 4;
const B = 5;
const ORDER = 6;
const ORDER_HIGH = 7;
const CANCELLED = 0xffff;
/** Exclusive upper bound of event kinds. */
export const KIND_LIMIT = CANCELLED;
/** A handle modulo this is its slot: 2^26 events can be pending at once. */
const SLOT_LIMIT = 67108864;
const ORDER_IN_HANDLE = 134217727; // 27 bits: after that many schedulings, a stale handle may match another event
const END_OF_FREE = -2;
/**
 * Aligns records to cache lines, since glibc's large blocks start 16 bytes into a page. With other allocations, misalignment only costs
 * speed.
 */
const PADDING = 48;

export class EventRecords {
  /** All fields, eight words a slot. */
  private words = new Int32Array(0);
  /** View of the same memory, for the times. */
  private times = new Float64Array(0);
  /** The next slot in the same bucket, or −1; below −1 for free slots. */
  protected links = new Int32Array(0);
  capacity = 0;
  /** Number of cancelled records that still hold a slot. */
  cancelled = 0;
  /** Sequence number: events scheduled so far, as a wrapping signed 32-bit integer. */
  order = 0;
  /** Time argument of the next {@link write}; a double passed to a non-inlined function would be boxed. */
  dueUs = 0.5; // fractional, so that V8 stores the field as a double from the start
  private orderHigh = 0;
  private freeLink = END_OF_FREE;
  private readonly tieKey: number | undefined;

  /**
   * @param capacity initial number of records
   * @param tieKey if given, seeds a shuffled order of simultaneous events of different nodes
   */
  constructor(capacity: number, tieKey?: number) {
    const memory = new ArrayBuffer(PADDING + capacity * BYTES);
    this.words = new Int32Array(memory, PADDING);
    this.times = new Float64Array(memory, PADDING);
    this.links = new Int32Array(capacity);
    this.tieKey = tieKey;
    this.freeFrom(capacity);
  }

  /** Writes an event due at {@link dueUs} into a free slot and returns the slot. */
  write(node: number, kind: number, a: number, b: number): number {
    if (this.freeLink === END_OF_FREE) this.enlarge();
    const { words, links, order } = this;
    const slot = END_OF_FREE - 1 - this.freeLink;
    const at = slot << WORD_BITS;
    this.freeLink = links[slot];
    links[slot] = -1;
    this.times[slot << DOUBLE_BITS] = this.dueUs;
    words[at | NODE] = node | 0;
    words[at | KIND] = kind | 0;
    words[at | A] = a | 0;
    words[at | B] = b | 0;
    words[at | ORDER] = order;
    words[at | ORDER_HIGH] = this.orderHigh;
    this.order = (order + 1) | 0;
    if (order === -1) this.orderHigh++;
    return slot;
  }

  /** Frees a slot. Its fields can be read until the next {@link write}. */
  free(slot: number): void {
    this.links[slot] = this.freeLink;
    this.freeLink = END_OF_FREE - 1 - slot;
  }

  timeOf(slot: number): number {
    return this.times[slot << DOUBLE_BITS];
  }

  nodeOf(slot: number): number {
    return this.words[(slot << WORD_BITS) | NODE];
  }

  kindOf(slot: number): number {
    return this.words[(slot << WORD_BITS) | KIND];
  }

  /** Calls the handler of an event's kind with its node and its integers. */
  dispatch(slot: number, handlers: readonly EventHandler[]): void {
    const { words } = this;
    const at = slot << WORD_BITS;
    handlers[words[at | KIND]](words[at | NODE], words[at | A], words[at | B]);
  }

  aOf(slot: number): number {
    return this.words[(slot << WORD_BITS) | A];
  }

  bOf(slot: number): number {
    return this.words[(slot << WORD_BITS) | B];
  }

  isFree(slot: number): boolean {
    return this.links[slot] <= END_OF_FREE;
  }

  isCancelled(slot: number): boolean {
    return this.words[(slot << WORD_BITS) | KIND] === CANCELLED;
  }

  /** The handle of the event now in a slot. */
  handleOf(slot: number): EventHandle {
    return (this.words[(slot << WORD_BITS) | ORDER] & ORDER_IN_HANDLE) * SLOT_LIMIT + slot;
  }

  slotOf(handle: EventHandle): number {
    return handle & (SLOT_LIMIT - 1); // `%` on a double is a slow library call
  }

  /** Marks an event as cancelled; its container frees the slot later. Returns whether it was still pending. */
  mark(handle: EventHandle): boolean {
    const slot = this.slotOf(handle);
    if (!(slot < this.capacity) || this.isFree(slot) || this.isCancelled(slot)) return false;
    if (this.handleOf(slot) !== handle) return false;
    this.words[(slot << WORD_BITS) | KIND] = CANCELLED;
    this.cancelled++;
    return true;
  }

  /** Orders simultaneous events by node, then by sequence number. */
  precedes(slot: number, other: number): boolean {
    const { words } = this;
    const at = slot << WORD_BITS;
    const otherAt = other << WORD_BITS;
    const node = words[at | NODE];
    const otherNode = words[otherAt | NODE];
    if (node !== otherNode) {
      return this.tieKey === undefined ? node < otherNode : this.shuffledPrecedes(this.tieKey, node, otherNode, at);
    }
    const high = words[at | ORDER_HIGH];
    const otherHigh = words[otherAt | ORDER_HIGH];
    if (high !== otherHigh) return high < otherHigh;
    return words[at | ORDER] >>> 0 < words[otherAt | ORDER] >>> 0;
  }

  /**
   * Doubles the capacity.
   * @throws RangeError if it would exceed the range of a handle
   */
  protected enlarge(): void {
    const capacity = this.capacity * 2;
    if (capacity > SLOT_LIMIT) throw new RangeError(`more than ${SLOT_LIMIT} events are pending at once`);
    const memory = new ArrayBuffer(PADDING + capacity * BYTES);
    const words = new Int32Array(memory, PADDING);
    words.set(this.words);
    this.words = words;
    this.times = new Float64Array(memory, PADDING);
    const links = new Int32Array(capacity);
    links.set(this.links);
    this.links = links;
    this.freeFrom(capacity);
  }

  /** Adds the slots beyond the current capacity to the free list, lowest first. */
  private freeFrom(capacity: number): void {
    const { links } = this;
    // `free` is inlined here: a method called during construction sees two object shapes and stays slower.
    for (let slot = capacity - 1; slot >= this.capacity; slot--) {
      links[slot] = this.freeLink;
      this.freeLink = END_OF_FREE - 1 - slot;
    }
    this.capacity = capacity;
  }

  private shuffledPrecedes(tieKey: number, node: number, otherNode: number, at: number): boolean {
    const instant = mixWord(mixWord(tieKey, this.words[at]), this.words[at + 1]);
    const rank = mixWord(instant, node);
    const otherRank = mixWord(instant, otherNode);
    return rank === otherRank ? node < otherNode : rank < otherRank;
  }
}

/** Mixes a word into a 32-bit state with MurmurHash3's finaliser (Appleby, 2011); bijective in either argument. */
function mixWord(state: number, word: number): number {
  let hash = Math.imul(state ^ word, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  hash = hash ^ (hash >>> 16);
  return (hash + 0x9e3779b9) | 0;
}
