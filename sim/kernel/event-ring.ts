/**
 * The bucket ring of the calendar queue. Finding an event's bucket takes one multiplication; events are compared only when their bucket is
 * opened and sorted into a run.
 * A bucket is a linked list of records. A bitmap marks the non-empty buckets, and one word of 32 buckets is opened at a time, so that their
 * memory loads overlap. The run is insertion-sorted, which is cheap with one or two events per bucket. Overflow goes to a heap, which
 * bounds the cost of a burst at one instant.
 */
import { EventRecords } from "./event-records.ts";

// 4-ary min-heap of events. Times are stored beside the slots, so records are read only on ties. It handles any load but is fastest when
// small, so the queue keeps few events in it.

class EventHeap {
  size = 0;
  /** `times[0]` is the time of the next event, or `Infinity` if empty. */
  times = new Float64Array(64).fill(Number.POSITIVE_INFINITY);
  /** `slots[0]` is the next event. */
  slots = new Int32Array(64);
  private readonly records: EventRecords;

  constructor(records: EventRecords) {
    this.records = records;
  }

  clear(): void {
    this.size = 0;
    this.times[0] = Number.POSITIVE_INFINITY;
  }

  add(slot: number): void {
    let index = this.size++;
    if (index === this.slots.length) this.grow();
    const { times, slots, records } = this;
    const timeUs = records.timeOf(slot);
    while (index > 0) {
      const parent = (index - 1) >> 2;
      const parentUs = times[parent];
      if (parentUs < timeUs || (parentUs === timeUs && records.precedes(slots[parent], slot))) break;
      times[index] = parentUs;
      slots[index] = slots[parent];
      index = parent;
    }
    times[index] = timeUs;
    slots[index] = slot;
  }

  /** Removes the next event and returns its slot, without freeing it. */
  remove(): number {
    const { times, slots } = this;
    const top = slots[0];
    const last = --this.size;
    if (last === 0) times[0] = Number.POSITIVE_INFINITY;
    else this.siftDown(last);
    return top;
  }

  /** Fills the hole at the root with the former last entry. */
  private siftDown(size: number): void {
    const { times, slots, records } = this;
    const timeUs = times[size];
    const slot = slots[size];
    let index = 0;
    for (;;) {
      const first = index * 4 + 1;
      if (first >= size) break;
      const end = Math.min(first + 4, size);
      let best = first;
      let bestUs = times[first];
      for (let child = first + 1; child < end; child++) {
        const childUs = times[child];
        if (childUs < bestUs || (childUs === bestUs && records.precedes(slots[child], slots[best]))) {
          best = child;
          bestUs = childUs;
        }
      }
      if (timeUs < bestUs || (timeUs === bestUs && records.precedes(slot, slots[best]))) break;
      times[index] = bestUs;
      slots[index] = slots[best];
      index = best;
    }
    times[index] = timeUs;
    slots[index] = slot;
  }

  private grow(): void {
    const times = new Float64Array(this.times.length * 2);
    times.set(this.times);
    this.times = times;
    const slots = new Int32Array(this.slots.length * 2);
    slots.set(this.slots);
    this.slots = slots;
  }
}

/** The most events that insertion sort moves one event past. */
export const MAX_SORTED = 128;
/** Larger, since only events of the same bucket need sorting. */
const MAX_RUN_LENGTH = 1024;

export class EventRing extends EventRecords {
  /** Overflow of the run, and events beyond the ring. */
  protected readonly heap: EventHeap;
  /** Sorted slots of the last opened word of buckets, terminated by −1. */
  protected readonly run = new Int32Array(MAX_RUN_LENGTH + 1).fill(-1);
  /** Index of the next event in the run. */
  protected runAt = 0;
  protected runEnd = 0;
  /** Number of events in the buckets, including cancelled ones. */
  protected inRing = 0;
  /** A power of two. */
  protected buckets = 0;
  /** Words opened and empty words scanned since the last tuning. */
  protected opened = 0;
  protected scanned = 0;
  // Initial values are fractional, so that V8 does not change the object's layout when time passes 2^31 µs.
  /** Start time of the ring. */
  protected limitUs = 0.5;
  /** A power of two, so that dividing by it is exact. */
  protected widthUs = 0.5;
  private bucketsPerUs = 0.5;
  /** The bucket that starts at `limitUs`; a multiple of 32. */
  private position = 0;
  /** Each bucket's most recently added slot, or −1. */
  private heads = new Int32Array(0);
  /** Bitmap of the non-empty buckets. */
  private occupied = new Int32Array(0);
  private readonly runUs = new Float64Array(MAX_RUN_LENGTH);

  /** Buckets are allocated by {@link reset}. For the parameters, see {@link EventRecords}. */
  constructor(capacity: number, tieKey?: number) {
    super(capacity, tieKey);
    this.heap = new EventHeap(this);
  }

  /** Puts an event into its bucket. Returns false if its time is outside the ring. */
  protected put(slot: number): boolean {
    const ahead = (this.timeOf(slot) - this.limitUs) * this.bucketsPerUs;
    if (!(ahead >= 0 && ahead < this.buckets)) return false;
    const bucket = (this.position + (ahead | 0)) & (this.buckets - 1);
    const { heads } = this;
    this.links[slot] = heads[bucket];
    heads[bucket] = slot;
    this.occupied[bucket >> 5] |= 1 << bucket;
    this.inRing++;
    return true;
  }

  /** Distance in words to the next non-empty bucket, which must exist. */
  protected aheadOfNext(): number {
    const { occupied } = this;
    const lastWord = occupied.length - 1;
    const first = this.position >> 5;
    let word = first;
    while (occupied[word] === 0) word = (word + 1) & lastWord;
    const ahead = (word - first) & lastWord;
    this.scanned += ahead;
    return ahead;
  }

  /** Sorts the word of buckets `ahead` words on into the run, which must be empty. */
  protected open(ahead: number): void {
    const { heads, links, occupied, run, runUs } = this;
    const word = ((this.position >> 5) + ahead) & (occupied.length - 1);
    this.skip(ahead + 1);
    let bits = occupied[word];
    occupied[word] = 0;
    let end = 0;
    while (bits !== 0) {
      const bucket = (word << 5) | (31 - Math.clz32(bits & -bits));
      bits &= bits - 1;
      let slot = heads[bucket];
      heads[bucket] = -1;
      let low = end;
      const limit = Math.min(end + MAX_SORTED, MAX_RUN_LENGTH);
      do {
        const next = links[slot];
        this.inRing--;
        if (end < limit) run[end++] = slot;
        else this.heap.add(slot);
        slot = next;
      } while (slot >= 0);
      // A list has its newest event first, the worst case for sorting simultaneous events that were scheduled in node order.
      for (let high = end - 1; low < high; low++, high--) {
        slot = run[low];
        run[low] = run[high];
        run[high] = slot;
      }
    }
    run[end] = -1;
    this.runEnd = end;
    for (let index = 0; index < end; index++) runUs[index] = this.timeOf(run[index]);
    for (let index = 1; index < end; index++) this.sink(index);
  }

  /** Advances the ring by `words` words of empty buckets. */
  protected skip(words: number): void {
    this.position = (this.position + words * 32) & (this.buckets - 1);
    this.limitUs += words * 32 * this.widthUs;
    this.opened++;
    this.clearRun();
  }

  /**
   * Clears the buckets, run and heap, and restarts the ring so that its first bucket contains `firstUs`.
   * @param buckets a power of two, at least 32
   */
  protected reset(buckets: number, widthUs: number, firstUs: number): void {
    this.heap.clear();
    this.clearRun();
    if (buckets === this.buckets) {
      this.heads.fill(-1);
      this.occupied.fill(0);
    } else {
      this.buckets = buckets;
      this.heads = new Int32Array(buckets).fill(-1);
      this.occupied = new Int32Array(buckets >> 5);
    }
    this.inRing = 0;
    this.position = 0;
    this.widthUs = widthUs;
    this.bucketsPerUs = 1 / widthUs;
    if (firstUs < Number.POSITIVE_INFINITY) this.limitUs = Math.floor(firstUs * this.bucketsPerUs) * widthUs;
  }

  protected clearRun(): void {
    this.run[0] = -1;
    this.runAt = 0;
    this.runEnd = 0;
  }

  /** Adds an event to the run, or to the heap if the run is full or long. */
  protected insert(slot: number): void {
    const end = this.runEnd;
    if (end === MAX_RUN_LENGTH || end - this.runAt >= MAX_SORTED) {
      this.heap.add(slot);
      return;
    }
    this.run[end] = slot;
    this.run[end + 1] = -1;
    this.runUs[end] = this.timeOf(slot);
    this.runEnd = end + 1;
    this.sink(end);
  }

  /** One insertion-sort step for the event at index `from`. */
  protected sink(from: number): void {
    const { run, runUs, runAt: runIndex } = this;
    const timeUs = runUs[from];
    const slot = run[from];
    let index = from;
    while (index > runIndex) {
      const beforeUs = runUs[index - 1];
      if (beforeUs < timeUs || (beforeUs === timeUs && this.precedes(run[index - 1], slot))) break;
      runUs[index] = beforeUs;
      run[index] = run[index - 1];
      index--;
    }
    runUs[index] = timeUs;
    run[index] = slot;
  }
}
