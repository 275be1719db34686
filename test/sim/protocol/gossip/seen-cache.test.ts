/** The LRU cache for duplicate detection. Caches share a table that maps message identities to reference-counted integer IDs. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { MessageIdTable, SeenCache } from "../../../../sim/protocol/gossip/seen-cache.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

/** Reference LRU cache: an array, most recently used last. */
class Model {
  used: string[] = [];
  readonly capacity: number;
  constructor(capacity: number) {
    this.capacity = capacity;
  }
  has(identity: string): boolean {
    const known = this.used.includes(identity);
    if (known) this.used = [...this.used.filter((one) => one !== identity), identity];
    return known;
  }
  add(identity: string): void {
    this.used = [...this.used.filter((one) => one !== identity), identity].slice(-this.capacity);
  }
}

/** A node looks up an identity, or adds it. */
const stepAmong = (identities: number) =>
  fc.record({ node: fc.nat(1), isLookup: fc.boolean(), identity: fc.nat(identities - 1).map((n) => `m${n}`) });

const joined = (lists: readonly (readonly string[])[]) => lists.map((list) => list.join()).join("; ");

/**
 * Compares two caches that share an ID table with two models. Each starts with room for at most `free` more identities, and a cache is
 * restored from its snapshot every seventh step.
 */
function expectMatchesModel(
  capacity: number,
  free: number,
  all: readonly { node: number; isLookup: boolean; identity: string }[],
): void {
  const numbers = new MessageIdTable();
  const models = [new Model(capacity), new Model(capacity)];
  for (const model of models) model.used = Array.from({ length: Math.max(0, capacity - free) }, (_, n) => `m${n}`);
  const caches = models.map(({ used }) => new SeenCache({ seenCache: capacity, identities: numbers }, used));
  all.forEach(({ node, isLookup, identity }, i) => {
    const [cache, model] = [caches[node], models[node]];
    if (isLookup) {
      reach("a lookup renews an older entry", model.used.slice(0, -1).includes(identity));
      expect(cache.has(identity)).toBe(model.has(identity));
    } else if (!model.used.includes(identity)) {
      if (model.used.length === capacity) {
        const isShared = models[1 - node].used.includes(model.used[0]);
        reach(isShared ? "a cache evicts an identity that the other holds" : "an eviction frees an ID");
      }
      cache.add(identity);
      model.add(identity);
    }
    // Strings compare much faster than arrays.
    expect(joined(caches.map((one) => one.identities))).toBe(joined(models.map(({ used }) => used)));
    if (i % 7 === 6)
      caches[node] = new SeenCache({ seenCache: capacity, identities: numbers }, structuredClone(cache.identities));
  });
}

// A cache searches linearly among its newest entry and up to 64 others, and otherwise uses a hash table.
test.each([
  { min: 1, max: 5, identities: 12, free: 5 },
  { min: 6, max: 60, identities: 80, free: 20 },
  { min: 61, max: 70, identities: 100, free: 10 },
  { min: 71, max: 150, identities: 200, free: 20 },
])(
  "matches a reference LRU cache of $min to $max entries while it shares its ID table with another",
  async ({ min, max, identities, free }) => {
    const steps = fc.array(stepAmong(identities), { maxLength: 200 });
    await assertProperty(
      ["a cache evicts an identity that the other holds", "an eviction frees an ID", "a lookup renews an older entry"],
      fc.property(fc.integer({ min, max }), fc.nat(free), steps, expectMatchesModel),
      { numRuns: 50 },
    );
  },
);

test("evicts the least recently used entry, not the oldest", () => {
  const cache = new SeenCache({ seenCache: 2, identities: new MessageIdTable() });
  for (const identity of ["a", "b"]) cache.add(identity);
  cache.has("a");
  cache.add("c");
  expect(cache.identities).toEqual(["a", "c"]);
  expect(cache.identities).not.toEqual(["b", "c"]);
});

test("rejects a capacity of 0", () => {
  expect(() => new SeenCache({ seenCache: 0, identities: new MessageIdTable() })).toThrow(RangeError);
});

describe("the message ID table", () => {
  test("holds only the identities that are in some cache", () => {
    const numbers = new MessageIdTable();
    const caches = [
      new SeenCache({ seenCache: 3, identities: numbers }),
      new SeenCache({ seenCache: 5, identities: numbers }),
    ];
    for (let i = 0; i < 1000; i++) {
      for (const cache of caches) cache.add(`m${i}`);
      if (i >= 5) expect(numbers.size).toBe(5);
    }
    caches[0].add("other");
    expect(numbers.size).toBe(6);
    // Released IDs are reused, so they stay small after 1,000 identities.
    expect(Math.max(numbers.acquire("yet another"), numbers.acquire("and another"))).toBeLessThan(10);
  });

  test("grows if nothing is released", () => {
    const numbers = new MessageIdTable();
    for (let i = 0; i < 1000; i++) numbers.acquire(`m${i}`);
    expect(numbers.size).toBe(1000);
  });

  test("keeps an ID that was acquired twice until it is released twice", () => {
    const numbers = new MessageIdTable();
    const number = numbers.acquire("a");
    expect(numbers.acquire("a")).toBe(number);
    numbers.release(number);
    expect(numbers.find("a")).toBe(number);
    numbers.release(number);
    // 0 means not found.
    expect(numbers.find("a")).toBe(0);
    expect(numbers.identityOf(numbers.acquire("b"))).toBe("b");
  });
});
