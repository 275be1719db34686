/** Interning of message identities: one table per network, so that nodes store small integers instead of strings. */
import { hashName, NameIndex } from "../../base/name-index.ts";
import { ChunkedIntLists } from "./number-chunks.ts";

/** Returned for an identity that is not in the table. */
export const NO_ID = 0;

/** Reference-counted; freed numbers are reused, and their values never affect results. A crashed node does not release its entries. */
export class MessageIdTable {
  readonly #numbers = new NameIndex((number) => this.#identities[number]);
  /** Indexed by number; 0 is unused. */
  readonly #identities: string[] = [""];
  readonly #refCounts: number[] = [0];
  readonly #unused: number[] = [];
  /** Shared storage for the caches' lists. A crashed node's chunks are not freed either. */
  readonly chunks = new ChunkedIntLists();
  /** One-entry lookup cache: during a flood, node after node looks up the same identity. */
  #lastIdentity = "";
  #lastNumber = NO_ID;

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
    if (identity === this.#lastIdentity) return this.#lastNumber;
    const number = this.#numbers.get(identity) ?? NO_ID;
    this.#lastIdentity = identity;
    this.#lastNumber = number;
    return number;
  }

  /** Adds a reference to an identity and returns its number. */
  acquire(identity: string): number {
    const known = this.find(identity);
    const number = known === NO_ID ? this.#allocate(identity) : known;
    this.#refCounts[number]++;
    return number;
  }

  /** Drops a reference. */
  release(number: number): void {
    if (--this.#refCounts[number] > 0) return;
    this.#numbers.remove(this.#identities[number]);
    if (this.#lastNumber === number) this.#lastNumber = NO_ID;
    this.#identities[number] = "";
    this.#unused.push(number);
  }

  identityOf(number: number): string {
    return this.#identities[number];
  }

  get size(): number {
    return this.#identities.length - 1 - this.#unused.length;
  }

  #allocate(identity: string): number {
    const number = this.#unused.pop() ?? this.#identities.length;
    this.#identities[number] = identity;
    this.#refCounts[number] = 0;
    this.#numbers.add(number);
    this.#lastIdentity = identity;
    this.#lastNumber = number;
    return number;
  }
}
