/**
 * An insertion-ordered set of positive integers in one typed array: a ring in insertion order (0 marks a removed entry), followed by an
 * open-addressing hash table of twice the size that holds ring position + 1, or 0.
 */

const ROOM_AT_FIRST = 128;
/** 2^32 divided by the golden ratio: spreads consecutive numbers (Knuth, TAOCP vol. 3, 6.4). */
const SPREAD = 0x9e3779b1 | 0;

/** Shared buffer for rebuilding. */
let rebuilding = new Int32Array(ROOM_AT_FIRST);

export class NumberQueue {
  #words = new Int32Array(3 * ROOM_AT_FIRST);
  /** Ring size, a power of two. */
  #room = ROOM_AT_FIRST;
  /** Ring counters past the newest entry and at the oldest; both wrap at 2^32. */
  #end = 0;
  #first = 0;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Appends a number that is not in the set. */
  push(number: number): void {
    if (((this.#end - this.#first) | 0) === this.#room) this.#rebuild();
    const place = this.#end & (this.#room - 1);
    this.#words[place] = number;
    this.#words[this.#emptySlot(number)] = place + 1;
    this.#end = (this.#end + 1) | 0;
    this.#size++;
  }

  /** Removes a number; false if absent. */
  remove(number: number): boolean {
    const slot = this.#slotOf(number);
    if (slot < 0) return false;
    this.#words[this.#words[slot] - 1] = 0;
    this.#clearSlot(slot);
    this.#size--;
    this.#dropHoles();
    return true;
  }

  /**
   * Removes the oldest number.
   * @throws RangeError if empty
   */
  shift(): number {
    if (this.#size === 0) throw new RangeError("An empty queue has no oldest number.");
    const oldest = this.#words[this.#first & (this.#room - 1)];
    this.remove(oldest);
    return oldest;
  }

  /** All numbers, oldest first. */
  numbers(): number[] {
    const found: number[] = [];
    for (let at = this.#first; at !== this.#end; at = (at + 1) | 0) {
      const number = this.#words[at & (this.#room - 1)];
      if (number !== 0) found.push(number);
    }
    return found;
  }

  /** Advances past removed entries to the oldest live one. */
  #dropHoles(): void {
    while (this.#first !== this.#end && this.#words[this.#first & (this.#room - 1)] === 0)
      this.#first = (this.#first + 1) | 0;
  }

  /** Compacts the ring, doubling it if more than three quarters full. */
  #rebuild(): void {
    if (rebuilding.length < this.#size) rebuilding = new Int32Array(2 * this.#size);
    let count = 0;
    for (let at = this.#first; at !== this.#end; at = (at + 1) | 0) {
      const number = this.#words[at & (this.#room - 1)];
      if (number !== 0) rebuilding[count++] = number;
    }
    if (4 * count > 3 * this.#room) this.#room *= 2;
    if (this.#words.length === 3 * this.#room) this.#words.fill(0);
    else this.#words = new Int32Array(3 * this.#room);
    this.#first = 0;
    this.#end = 0;
    this.#size = 0;
    for (let i = 0; i < count; i++) this.push(rebuilding[i]);
  }

  #slotOf(number: number): number {
    for (let slot = this.#homeOf(number); ; slot = this.#after(slot)) {
      const place = this.#words[slot];
      if (place === 0) return -1;
      if (this.#words[place - 1] === number) return slot;
    }
  }

  #emptySlot(number: number): number {
    let slot = this.#homeOf(number);
    while (this.#words[slot] !== 0) slot = this.#after(slot);
    return slot;
  }

  /** Backward-shift deletion for linear probing (Knuth, 6.4, algorithm R). */
  #clearSlot(slot: number): void {
    const mask = 2 * this.#room - 1;
    let gap = slot;
    for (let next = this.#after(slot); this.#words[next] !== 0; next = this.#after(next)) {
      const home = this.#homeOf(this.#words[this.#words[next] - 1]);
      if (((next - home) & mask) < ((next - gap) & mask)) continue;
      this.#words[gap] = this.#words[next];
      gap = next;
    }
    this.#words[gap] = 0;
  }

  #homeOf(number: number): number {
    return this.#room + ((Math.imul(number, SPREAD) >>> 8) & (2 * this.#room - 1));
  }

  #after(slot: number): number {
    return slot + 1 === 3 * this.#room ? this.#room : slot + 1;
  }
}
