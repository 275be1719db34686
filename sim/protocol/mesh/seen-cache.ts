/** Duplicate detection: a bounded LRU set of message identities per node, over one shared table of interned identities. */
import { type IdentityNumbers, UNKNOWN } from "./identity-numbers.ts";
import { NO_CHUNK, NOT_HELD } from "./number-chunks.ts";
import { NumberQueue } from "./number-queue.ts";

/** Our choice: a linear search of this many is about as fast as a hash table, which takes several times the memory. */
const FEW = 64;

/** Shared by all caches of a network. */
export interface Remembering {
  /** Capacity, at least 1. */
  readonly seenCache: number;
  readonly identities: IdentityNumbers;
}

export class SeenCache {
  protected readonly shared: Remembering;
  /** The number of the most recently used. */
  private newest = UNKNOWN;
  /** Highest number ever added. New messages usually exceed it, which avoids a search. */
  private highest = UNKNOWN;
  /** The other entries in LRU order, as a chunked list while there are few. */
  private chunk = NO_CHUNK;
  private length = 0;
  /** Replaces the list when it grows large. */
  private many: NumberQueue | undefined;

  /** @param identities saved {@link identities} to restore, oldest first */
  constructor(shared: Remembering, identities: readonly string[] = []) {
    if (!(shared.seenCache >= 1)) throw new RangeError(`A cache of ${shared.seenCache} identities remembers nothing.`);
    this.shared = shared;
    for (const identity of identities) this.add(identity);
  }

  /** Whether the identity is cached; a hit makes it the most recently used. */
  has(identity: string): boolean {
    const number = this.shared.identities.find(identity);
    if (number === UNKNOWN || number > this.highest) return false;
    // Fast path: in a flood, the newest identity recurs.
    if (number === this.newest) return true;
    if (!this.takeOut(number)) return false;
    this.use(number);
    return true;
  }

  /** Adds an identity that is not yet cached. */
  add(identity: string): void {
    const { identities, seenCache } = this.shared;
    const number = identities.hold(identity);
    if (number > this.highest) this.highest = number;
    this.use(number);
    if ((this.many?.size ?? this.length) >= seenCache) identities.release(this.takeOldest());
  }

  /** Least recently used first: the whole state. */
  get identities(): readonly string[] {
    if (this.newest === UNKNOWN) return [];
    return [...this.others(), this.newest].map((number) => this.shared.identities.identityOf(number));
  }

  private others(): number[] {
    return this.many?.numbers() ?? this.shared.identities.chunks.numbers(this.chunk, this.length);
  }

  private takeOut(number: number): boolean {
    if (this.many !== undefined) return this.many.remove(number);
    const chunk = this.shared.identities.chunks.remove(this.chunk, this.length, number);
    if (chunk === NOT_HELD) return false;
    this.chunk = chunk;
    this.length--;
    return true;
  }

  private takeOldest(): number {
    if (this.many !== undefined) return this.many.shift();
    const oldest = this.shared.identities.chunks.oldest(this.chunk);
    this.takeOut(oldest);
    return oldest;
  }

  private use(number: number): void {
    if (this.newest !== UNKNOWN) this.keep(this.newest);
    this.newest = number;
  }

  private keep(number: number): void {
    const { chunks } = this.shared.identities;
    if (this.many === undefined && this.length < FEW) {
      this.chunk = chunks.push(this.chunk, this.length, number);
      this.length++;
      return;
    }
    if (this.many === undefined) {
      const few = this.others();
      this.many = new NumberQueue();
      for (const one of few) this.many.push(one);
      chunks.drop(this.chunk);
      this.chunk = NO_CHUNK;
      this.length = 0;
    }
    this.many.push(number);
  }
}
