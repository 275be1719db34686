/** Reference model of the kernel: a sorted array of pending events. */
export interface Pending {
  readonly timeUs: number;
  readonly node: number;
  readonly id: number;
}

export class SortedArray {
  nowUs = 0;
  private readonly events: Pending[] = [];
  private readonly byId = new Map<number, Pending>();

  add(event: Pending): void {
    this.events.splice(this.placeOf(event), 0, event);
    this.byId.set(event.id, event);
  }

  /** Cancels an event; returns whether it was pending. */
  cancel(id: number): boolean {
    const event = this.byId.get(id);
    if (event === undefined) return false;
    this.events.splice(this.placeOf(event), 1);
    return this.byId.delete(id);
  }

  /** Removes and returns the next event before `endUs`. */
  next(endUs: number): Pending | undefined {
    const next = this.events[0];
    if (next === undefined || next.timeUs >= endUs) return undefined;
    this.nowUs = next.timeUs;
    this.byId.delete(next.id);
    return this.events.shift();
  }

  /** The event at an index in firing order. */
  at(place: number): Pending | undefined {
    return this.events[place];
  }

  get size(): number {
    return this.events.length;
  }

  /** The number of events that fire before this one. */
  private placeOf(event: Pending): number {
    let low = 0;
    let high = this.events.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (precedes(this.events[middle], event)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function precedes(one: Pending, other: Pending): boolean {
  return (one.timeUs - other.timeUs || one.node - other.node || one.id - other.id) < 0;
}
