/**
 * 4-ary min-heap of events. Times are stored beside the slots, so records are read only on ties. It handles any load but is fastest when
 * small, so the queue keeps few events in it.
 */
import type { EventRecords } from "./event-records.ts";

export class EventHeap {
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
