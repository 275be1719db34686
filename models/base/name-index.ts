/** Open-addressing hash table from names to indices, using a fifth of the memory of a `Map`. */

/** FNV-1a (G. Fowler, L. Noll, K.-P. Vo), over code units. */
const FNV_START = 0x811c9dc5;
const FNV_PRIME = 0x01000193;
const MIN_SLOTS = 4;

/** Maps names to indices. The names themselves are stored elsewhere. */
export class NameIndex {
  private readonly nameOf: (index: number) => string;
  private count = 0;
  /** Index + 1, or 0 if empty. Linear probing, with a load factor of at most 2/3. */
  private slots = new Int32Array(MIN_SLOTS);

  /** @param nameOf returns the name of a stored index */
  constructor(nameOf: (index: number) => string) {
    this.nameOf = nameOf;
  }

  /** Builds the table for indices 0 … count − 1, whose names must be distinct. */
  static of(count: number, nameOf: (index: number) => string): NameIndex {
    const table = new NameIndex(nameOf);
    for (let index = 0; index < count; index++) table.add(index);
    return table;
  }

  get(name: string): number | undefined {
    const slot = this.findSlot(name);
    return this.slots[slot] > 0 ? this.slots[slot] - 1 : undefined;
  }

  /** Adds an index whose name is not yet present. */
  add(index: number): void {
    this.count++;
    if (this.count * 3 > this.slots.length * 2) this.grow();
    this.slots[this.findSlot(this.nameOf(index))] = index + 1;
  }

  /** Removes a name that is present, shifting later entries back to keep probe sequences intact. */
  remove(name: string): void {
    const { slots } = this;
    let free = this.findSlot(name);
    this.count--;
    slots[free] = 0;
    for (let slot = this.nextSlot(free); slots[slot] > 0; slot = this.nextSlot(slot)) {
      const home = this.homeSlot(this.nameOf(slots[slot] - 1));
      const fromHome = (slot - home) & (slots.length - 1);
      if (fromHome < ((slot - free) & (slots.length - 1))) continue;
      slots[free] = slots[slot];
      slots[slot] = 0;
      free = slot;
    }
  }

  /** The name's slot, or the empty slot where it belongs. */
  private findSlot(name: string): number {
    let slot = this.homeSlot(name);
    while (this.slots[slot] > 0 && this.nameOf(this.slots[slot] - 1) !== name) slot = this.nextSlot(slot);
    return slot;
  }

  private homeSlot(name: string): number {
    const hash = hashName(name);
    return (hash ^ (hash >>> 15)) & (this.slots.length - 1);
  }

  private nextSlot(slot: number): number {
    return (slot + 1) & (this.slots.length - 1);
  }

  private grow(): void {
    const oldSlots = this.slots;
    this.slots = new Int32Array(oldSlots.length * 2);
    for (const entry of oldSlots) if (entry > 0) this.slots[this.findSlot(this.nameOf(entry - 1))] = entry;
  }
}

/** Hashes a name to a signed 32-bit integer. */
export function hashName(name: string): number {
  let hash = FNV_START | 0;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), FNV_PRIME);
  return hash;
}
