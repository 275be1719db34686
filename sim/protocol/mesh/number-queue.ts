/**
 * An insertion-ordered set of positive integers in one typed array: a ring in insertion order (0 marks a removed entry), followed by an
 * open-addressing hash table of twice the size that holds ring position + 1, or 0.
 */

const INITIAL_CAPACITY = 128;
/** 2^32 divided by the golden ratio: spreads consecutive numbers (Knuth, TAOCP vol. 3, 6.4). */
const HASH_MULTIPLIER = 0x9e3779b1 | 0;

/** Shared buffer for rebuilding. */
let scratch = new Int32Array(INITIAL_CAPACITY);

export class OrderedIntSet {
  #words = new Int32Array(3 * INITIAL_CAPACITY);
  /** Ring size, a power of two. */
  #capacity = INITIAL_CAPACITY;
  /** Ring counters past the newest entry and at the oldest; both wrap at 2^32. */
  #end = 0;
  #first = 0;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Appends a number that is not in the set. */
  push(number: number): void {
    if (((this.#end - this.#first) | 0) === this.#capacity) this.#rebuild();
    const position = this.#end & (this.#capacity - 1);
    this.#words[position] = number;
    this.#words[this.#emptySlot(number)] = position + 1;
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
    const oldest = this.#words[this.#first & (this.#capacity - 1)];
    this.remove(oldest);
    return oldest;
  }

  /** All numbers, oldest first. */
  numbers(): number[] {
    const found: number[] = [];
    for (let at = this.#first; at !== this.#end; at = (at + 1) | 0) {
      const number = this.#words[at & (this.#capacity - 1)];
      if (number !== 0) found.push(number);
    }
    return found;
  }

  /** Advances past removed entries to the oldest live one. */
  #dropHoles(): void {
    while (this.#first !== this.#end && this.#words[this.#first & (this.#capacity - 1)] === 0)
      this.#first = (this.#first + 1) | 0;
  }

  /** Compacts the ring, doubling it if more than three quarters full. */
  #rebuild(): void {
    if (scratch.length < this.#size) scratch = new Int32Array(2 * this.#size);
    let count = 0;
    for (let at = this.#first; at !== this.#end; at = (at + 1) | 0) {
      const number = this.#words[at & (this.#capacity - 1)];
      if (number !== 0) scratch[count++] = number;
    }
    if (4 * count > 3 * this.#capacity) this.#capacity *= 2;
    if (this.#words.length === 3 * this.#capacity) this.#words.fill(0);
    else this.#words = new Int32Array(3 * this.#capacity);
    this.#first = 0;
    this.#end = 0;
    this.#size = 0;
    for (let i = 0; i < count; i++) this.push(scratch[i]);
  }

  #slotOf(number: number): number {
    for (let slot = this.#homeSlot(number); ; slot = this.#nextSlot(slot)) {
      const position = this.#words[slot];
      if (position === 0) return -1;
      if (this.#words[position - 1] === number) return slot;
    }
  }

  #emptySlot(number: number): number {
    let slot = this.#homeSlot(number);
    while (this.#words[slot] !== 0) slot = this.#nextSlot(slot);
    return slot;
  }

  /** Backward-shift deletion for linear probing (Knuth, 6.4, algorithm R). */
  #clearSlot(slot: number): void {
    const mask = 2 * this.#capacity - 1;
    let gap = slot;
    for (let next = this.#nextSlot(slot); this.#words[next] !== 0; next = this.#nextSlot(next)) {
      const home = this.#homeSlot(this.#words[this.#words[next] - 1]);
      if (((next - home) & mask) < ((next - gap) & mask)) continue;
      this.#words[gap] = this.#words[next];
      gap = next;
    }
    this.#words[gap] = 0;
  }

  #homeSlot(number: number): number {
    return this.#capacity + ((Math.imul(number, HASH_MULTIPLIER) >>> 8) & (2 * this.#capacity - 1));
  }

  #nextSlot(slot: number): number {
    return slot + 1 === 3 * this.#capacity ? this.#capacity : slot + 1;
  }
}
