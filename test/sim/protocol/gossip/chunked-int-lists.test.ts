/**
 * Integer lists stored as linked chunks of 7 numbers in one pool. The caller keeps each list's head (its newest chunk) and length,
 * and passes both: `push(head, length, number)` and `remove(head, length, number)` return the new head.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ChunkedIntLists, NO_CHUNK, NOT_FOUND } from "../../../../sim/protocol/gossip/seen-cache.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

const LISTS = 3;
const CHUNK_NUMBERS = 7;

/** An operation on one list: `use` moves or appends a number to the end, `forget` removes the oldest, `drop` removes all. */
const step = fc.record({
  list: fc.nat(LISTS - 1),
  action: fc.constantFrom("use", "use", "use", "use", "forget", "drop"),
  number: fc.integer({ min: 1, max: 40 }),
});

test("lists that share a pool match an array model", async () => {
  await assertProperty(
    ["a number is removed from an older chunk", "a list of several chunks is dropped"],
    fc.property(fc.array(step, { maxLength: 300 }), (steps) => {
      const chunks = new ChunkedIntLists();
      const models: number[][] = Array.from({ length: LISTS }, () => []);
      const heads = new Array<number>(LISTS).fill(NO_CHUNK);
      for (const { list, action, number } of steps) {
        const model = models[list];
        if (action === "drop") {
          reach("a list of several chunks is dropped", model.length > CHUNK_NUMBERS);
          chunks.drop(heads[list]);
          heads[list] = NO_CHUNK;
          model.length = 0;
        } else if (action === "use" || model.length > 0) {
          const target = action === "use" ? number : model[0];
          if (action === "forget") expect(chunks.oldest(heads[list])).toBe(target);
          const newHead = chunks.remove(heads[list], model.length, target);
          const position = model.indexOf(target);
          expect(newHead === NOT_FOUND).toBe(position < 0);
          if (position >= 0) {
            const newestChunkStart = model.length - 1 - ((model.length - 1) % CHUNK_NUMBERS);
            reach("a number is removed from an older chunk", position < newestChunkStart);
            model.splice(position, 1);
            heads[list] = newHead;
          }
          if (action === "use") heads[list] = chunks.push(heads[list], model.push(target) - 1, target);
        }
        // Strings compare much faster than arrays.
        const actual = models.map((one, at) => Array.from(chunks.numbers(heads[at], one.length)).join());
        expect(actual.join("; ")).toBe(models.map((one) => one.join()).join("; "));
        models.forEach((one, at) => {
          if (one.length === 0) expect(heads[at]).toBe(NO_CHUNK);
        });
      }
    }),
  );
});

test("freed chunks are reused, so the pool stays bounded", () => {
  const chunks = new ChunkedIntLists();
  let highest = 0;
  for (let round = 0; round < 100; round++) {
    let head = NO_CHUNK;
    for (let length = 0; length < 30; length++) head = chunks.push(head, length, length + 1);
    highest = Math.max(highest, head);
    if (round % 2 === 0) chunks.drop(head);
    else for (let length = 30; length > 0; length--) head = chunks.remove(head, length, length);
  }
  // 30 numbers take 5 chunks, which are numbered from 1.
  expect(highest).toBeLessThanOrEqual(5);
});

test("the pool grows if no chunk is freed", () => {
  const chunks = new ChunkedIntLists();
  const heads = Array.from({ length: 2000 }, (_, i) => chunks.push(NO_CHUNK, 0, i + 1));
  expect(Math.max(...heads)).toBeGreaterThanOrEqual(2000);
  heads.forEach((head, i) => {
    expect(chunks.numbers(head, 1)).toEqual([i + 1]);
  });
});
