/** Duplicate detection: a bounded LRU set of message identities per node, over one shared table of interned identities. */
import { type MessageIdTable, NO_ID } from "./identity-numbers.ts";
import { NO_CHUNK, NOT_FOUND } from "./number-chunks.ts";
import { OrderedIntSet } from "./number-queue.ts";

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
  private highest = NO_ID;
  /** The other entries in LRU order, as a chunked list while there are few. */
  private chunk = NO_CHUNK;
  private length = 0;
  /** Replaces the list when it grows large. */
  private largeSet: OrderedIntSet | undefined;

  /** @param identities saved {@link identities} to restore, oldest first */
  constructor(shared: SeenCacheSettings, identities: readonly string[] = []) {
    if (!(shared.seenCache >= 1)) throw new RangeError(`A cache of ${shared.seenCache} identities remembers nothing.`);
    this.shared = shared;
    for (const identity of identities) this.add(identity);
  }

  /** Whether the identity is cached; a hit makes it the most recently used. */
  has(identity: string): boolean {
    const number = this.shared.identities.find(identity);
    if (number === NO_ID || number > this.highest) return false;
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
    if (number > this.highest) this.highest = number;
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
      const few = this.others();
      this.largeSet = new OrderedIntSet();
      for (const one of few) this.largeSet.push(one);
      chunks.drop(this.chunk);
      this.chunk = NO_CHUNK;
      this.length = 0;
    }
    this.largeSet.push(number);
  }
}
