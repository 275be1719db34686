/** Open-addressing hash table from names to indices, using a fifth of the memory of a `Map`. */

/** FNV-1a (G. Fowler, L. Noll, K.-P. Vo), over code units. */
const FNV_START = 0x811c9dc5;
const FNV_PRIME = 0x01000193;
const FEWEST_PLACES = 4;

/** Maps names to indices. The names themselves are stored elsewhere. */
export class NameIndex {
  private readonly nameOf: (index: number) => string;
  private count = 0;
  /** Index + 1, or 0 if empty. Linear probing, with a load factor of at most 2/3. */
  private places = new Int32Array(FEWEST_PLACES);

  /** @param nameOf returns the name of a stored index */
  constructor(nameOf: (index: number) => string) {
    this.nameOf = nameOf;
  }

  /** Builds the table for indices 0 … count − 1, whose names must be distinct. */
  static of(count: number, nameOf: (index: number) => string): NameIndex {
    const found = new NameIndex(nameOf);
    for (let index = 0; index < count; index++) found.add(index);
    return found;
  }

  get(name: string): number | undefined {
    const place = this.find(name);
    return this.places[place] > 0 ? this.places[place] - 1 : undefined;
  }

  /** Adds an index whose name is not yet present. */
  add(index: number): void {
    this.count++;
    if (this.count * 3 > this.places.length * 2) this.grow();
    this.places[this.find(this.nameOf(index))] = index + 1;
  }

  /** Removes a name that is present, shifting later entries back to keep probe sequences intact. */
  remove(name: string): void {
    const { places } = this;
    let free = this.find(name);
    this.count--;
    places[free] = 0;
    for (let place = this.after(free); places[place] > 0; place = this.after(place)) {
      const home = this.homeOf(this.nameOf(places[place] - 1));
      const fromHome = (place - home) & (places.length - 1);
      if (fromHome < ((place - free) & (places.length - 1))) continue;
      places[free] = places[place];
      places[place] = 0;
      free = place;
    }
  }

  /** The name's slot, or the empty slot where it belongs. */
  private find(name: string): number {
    let place = this.homeOf(name);
    while (this.places[place] > 0 && this.nameOf(this.places[place] - 1) !== name) place = this.after(place);
    return place;
  }

  private homeOf(name: string): number {
    const hash = hashOfName(name);
    return (hash ^ (hash >>> 15)) & (this.places.length - 1);
  }

  private after(place: number): number {
    return (place + 1) & (this.places.length - 1);
  }

  private grow(): void {
    const before = this.places;
    this.places = new Int32Array(before.length * 2);
    for (const taken of before) if (taken > 0) this.places[this.find(this.nameOf(taken - 1))] = taken;
  }
}

/** Hashes a name to a signed 32-bit integer. */
export function hashOfName(name: string): number {
  let hash = FNV_START | 0;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), FNV_PRIME);
  return hash;
}
