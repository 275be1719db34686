/** Duplicate detection: a bounded LRU set of message identities per node, over one shared table of interned identities. */
import { hashName, NameIndex } from "../../../models/base/name-index.ts";

// Many short lists of positive integers in shared pages. A list is a chain of eight-word chunks: a link to the next older chunk and up to
// seven numbers. Only the newest chunk may be partly filled.
// The owner stores a list's newest chunk ({@link NO_CHUNK} if empty) and its length.

export const NO_CHUNK = 0;
/** Returned by {@link ChunkedIntLists.remove} if the number is absent. */
export const NOT_FOUND = -1;

const WORDS = 8;
const WORDS_BITS = 3;
/** Numbers in a chunk; its first word is the link. */
const CHUNK_CAPACITY = WORDS - 1;
/** Our choice: 32 KB pages. */
const PAGE_BITS = 10;
const PAGE = 1 << PAGE_BITS;

export class ChunkedIntLists {
  readonly #pages: Int32Array[] = [];
  /** Chunk 0 is reserved. */
  #used = 1;
  #free = NO_CHUNK;

  /**
   * Appends a number.
   * @returns the list's newest chunk
   */
  push(chunk: number, length: number, number: number): number {
    const filled = length % CHUNK_CAPACITY;
    const head = filled === 0 ? this.#allocate(chunk) : chunk;
    this.#pageOf(head)[startOf(head) + filled + 1] = number;
    return head;
  }

  /**
   * Removes a number.
   * @returns the list's newest chunk, or {@link NOT_FOUND}
   */
  remove(chunk: number, length: number, number: number): number {
    if (!this.#contains(chunk, length, number)) return NOT_FOUND;
    // Shift the newer numbers down by one.
    const filled = headChunkLength(length);
    let newer = 0;
    for (let at = chunk, index = filled; ; at = this.#nextOlder(at), index = CHUNK_CAPACITY) {
      const page = this.#pageOf(at);
      const start = startOf(at);
      for (; index > 0; index--) {
        const current = page[start + index];
        page[start + index] = newer;
        if (current === number) return filled > 1 ? chunk : this.#release(chunk);
        newer = current;
      }
    }
  }

  /** The oldest number of a list that is not empty. */
  oldest(chunk: number): number {
    let at = chunk;
    for (let older = this.#nextOlder(at); older !== NO_CHUNK; older = this.#nextOlder(at)) at = older;
    return this.#pageOf(at)[startOf(at) + 1];
  }

  /** All numbers, oldest first. */
  numbers(chunk: number, length: number): number[] {
    const values: number[] = [];
    for (
      let at = chunk, index = headChunkLength(length);
      at !== NO_CHUNK;
      at = this.#nextOlder(at), index = CHUNK_CAPACITY
    ) {
      for (; index > 0; index--) values.push(this.#pageOf(at)[startOf(at) + index]);
    }
    return values.reverse();
  }

  /** Frees a whole list. */
  drop(chunk: number): void {
    for (let at = chunk; at !== NO_CHUNK;) at = this.#release(at);
  }

  /** A plain loop is several times faster than the built-in search. */
  #contains(chunk: number, length: number, number: number): boolean {
    for (
      let at = chunk, index = headChunkLength(length);
      at !== NO_CHUNK;
      at = this.#nextOlder(at), index = CHUNK_CAPACITY
    ) {
      const page = this.#pageOf(at);
      const start = startOf(at);
      for (; index > 0; index--) if (page[start + index] === number) return true;
    }
    return false;
  }

  #allocate(older: number): number {
    let chunk = this.#free;
    if (chunk === NO_CHUNK) {
      chunk = this.#used++;
      if (chunk >> PAGE_BITS === this.#pages.length) this.#pages.push(new Int32Array(PAGE * WORDS));
    } else this.#free = this.#nextOlder(chunk);
    this.#pageOf(chunk)[startOf(chunk)] = older;
    return chunk;
  }

  /** @returns the next older chunk */
  #release(chunk: number): number {
    const older = this.#nextOlder(chunk);
    this.#pageOf(chunk)[startOf(chunk)] = this.#free;
    this.#free = chunk;
    return older;
  }

  #nextOlder(chunk: number): number {
    return this.#pageOf(chunk)[startOf(chunk)];
  }

  #pageOf(chunk: number): Int32Array {
    return this.#pages[chunk >> PAGE_BITS];
  }
}

function startOf(chunk: number): number {
  return (chunk & (PAGE - 1)) << WORDS_BITS;
}

function headChunkLength(length: number): number {
  return length === 0 ? 0 : ((length - 1) % CHUNK_CAPACITY) + 1;
}

// Interning of message identities: one table per network, so that nodes store small integers instead of strings.

/** Returned for an identity that is not in the table. */
const NO_ID = 0;

/** Reference-counted; freed numbers are reused, and their values never affect results. A crashed node does not release its entries. */
export class MessageIdTable {
  readonly #numbers = new NameIndex((number) => this.#identities[number]);
  /** Indexed by number; 0 is unused. */
  readonly #identities: string[] = [""];
  readonly #refCounts: number[] = [0];
  readonly #freeIds: number[] = [];
  /** Shared storage for the caches' lists. A crashed node's chunks are not freed either. */
  readonly chunks = new ChunkedIntLists();
  /** One-entry lookup cache: during a flood, node after node looks up the same identity. */
  #lastIdentity = "";
  #lastId = NO_ID;

  /** The same for name hashes. */
  #lastName = "";
  #lastNameHash = hashName("");

  /** {@link hashName} with a one-entry cache. */
  nameHash(name: string): number {
    if (name !== this.#lastName) {
      this.#lastName = name;
      this.#lastNameHash = hashName(name);
    }
    return this.#lastNameHash;
  }

  /** The identity's number, or {@link NO_ID}. */
  find(identity: string): number {
    if (identity === this.#lastIdentity) return this.#lastId;
    const number = this.#numbers.get(identity) ?? NO_ID;
    this.#lastIdentity = identity;
    this.#lastId = number;
    return number;
  }

  /** Adds a reference to an identity and returns its number. */
  acquire(identity: string): number {
    const existing = this.find(identity);
    const number = existing === NO_ID ? this.#allocate(identity) : existing;
    this.#refCounts[number]++;
    return number;
  }

  /** Drops a reference. */
  release(number: number): void {
    if (--this.#refCounts[number] > 0) return;
    this.#numbers.remove(this.#identities[number]);
    if (this.#lastId === number) this.#lastId = NO_ID;
    this.#identities[number] = "";
    this.#freeIds.push(number);
  }

  identityOf(number: number): string {
    return this.#identities[number];
  }

  get size(): number {
    return this.#identities.length - 1 - this.#freeIds.length;
  }

  #allocate(identity: string): number {
    const number = this.#freeIds.pop() ?? this.#identities.length;
    this.#identities[number] = identity;
    this.#refCounts[number] = 0;
    this.#numbers.add(number);
    this.#lastIdentity = identity;
    this.#lastId = number;
    return number;
  }
}

// An insertion-ordered set of positive integers in one typed array: a ring in insertion order (0 marks a removed entry), followed by an
// open-addressing hash table of twice the size that holds ring position + 1, or 0.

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
    const values: number[] = [];
    for (let at = this.#first; at !== this.#end; at = (at + 1) | 0) {
      const number = this.#words[at & (this.#capacity - 1)];
      if (number !== 0) values.push(number);
    }
    return values;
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

/** Our choice: a linear search of this many is about as fast as a hash table, which takes several times the memory. */
const LINEAR_SEARCH_MAX = 64;

/** Shared by all caches of a network. */
export interface SeenCacheSettings {
  /** Capacity, at least 1. */
  readonly seenCache: number;
  readonly identities: MessageIdTable;
}

export class SeenCache {
  protected readonly shared: SeenCacheSettings;
  /** The number of the most recently used. */
  private newest = NO_ID;
  /** Highest number ever added. New messages usually exceed it, which avoids a search. */
  private maxId = NO_ID;
  /** The other entries in LRU order, as a chunked list while there are few. */
  private chunk = NO_CHUNK;
  private length = 0;
  /** Replaces the list when it grows large. */
  private largeSet: OrderedIntSet | undefined;

  /** @param identities saved {@link identities} to restore, oldest first */
  constructor(shared: SeenCacheSettings, identities: readonly string[] = []) {
    if (!(shared.seenCache >= 1)) throw new RangeError(`A cache of ${shared.seenCache} IDs cannot store anything.`);
    this.shared = shared;
    for (const identity of identities) this.add(identity);
  }

  /** Whether the identity is cached; a hit makes it the most recently used. */
  has(identity: string): boolean {
    const number = this.shared.identities.find(identity);
    if (number === NO_ID || number > this.maxId) return false;
    // Fast path: in a flood, the newest identity recurs.
    if (number === this.newest) return true;
    if (!this.remove(number)) return false;
    this.makeNewest(number);
    return true;
  }

  /** Adds an identity that is not yet cached. */
  add(identity: string): void {
    const { identities, seenCache } = this.shared;
    const number = identities.acquire(identity);
    if (number > this.maxId) this.maxId = number;
    this.makeNewest(number);
    if ((this.largeSet?.size ?? this.length) >= seenCache) identities.release(this.takeOldest());
  }

  /** Least recently used first: the whole state. */
  get identities(): readonly string[] {
    if (this.newest === NO_ID) return [];
    return [...this.others(), this.newest].map((number) => this.shared.identities.identityOf(number));
  }

  private others(): number[] {
    return this.largeSet?.numbers() ?? this.shared.identities.chunks.numbers(this.chunk, this.length);
  }

  private remove(number: number): boolean {
    if (this.largeSet !== undefined) return this.largeSet.remove(number);
    const chunk = this.shared.identities.chunks.remove(this.chunk, this.length, number);
    if (chunk === NOT_FOUND) return false;
    this.chunk = chunk;
    this.length--;
    return true;
  }

  private takeOldest(): number {
    if (this.largeSet !== undefined) return this.largeSet.shift();
    const oldest = this.shared.identities.chunks.oldest(this.chunk);
    this.remove(oldest);
    return oldest;
  }

  private makeNewest(number: number): void {
    if (this.newest !== NO_ID) this.append(this.newest);
    this.newest = number;
  }

  private append(number: number): void {
    const { chunks } = this.shared.identities;
    if (this.largeSet === undefined && this.length < LINEAR_SEARCH_MAX) {
      this.chunk = chunks.push(this.chunk, this.length, number);
      this.length++;
      return;
    }
    if (this.largeSet === undefined) {
      const entries = this.others();
      this.largeSet = new OrderedIntSet();
      for (const entry of entries) this.largeSet.push(entry);
      chunks.drop(this.chunk);
      this.chunk = NO_CHUNK;
      this.length = 0;
    }
    this.largeSet.push(number);
  }
}
