// A set of positive integers in insertion order: `push` appends, `remove` deletes anywhere, and `shift` takes the oldest.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { OrderedIntSet } from "../../../../sim/protocol/gossip/seen-cache.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant("push" as const), number: fc.integer({ min: 1, max: 400 }) }) },
  {
    weight: 2,
    arbitrary: fc.record({ kind: fc.constant("remove" as const), number: fc.integer({ min: 1, max: 400 }) }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("shift" as const), number: fc.constant(0) }) },
);

test("matches an array model", async () => {
  await assertProperty(
    ["a number is removed from the middle", "the ring of 128 entries wraps around"],
    fc.property(fc.array(step, { maxLength: 400 }), (steps) => {
      const queue = new OrderedIntSet();
      let model: number[] = [];
      let pushes = 0;
      for (const { kind, number } of steps) {
        if (kind === "push" && !model.includes(number)) {
          queue.push(number);
          model.push(number);
          reach("the ring of 128 entries wraps around", ++pushes > 128);
        } else if (kind === "remove") {
          expect(queue.remove(number)).toBe(model.includes(number));
          reach("a number is removed from the middle", model.indexOf(number) > 0 && model.at(-1) !== number);
          model = model.filter((one) => one !== number);
        } else if (kind === "shift" && model.length > 0) expect(queue.shift()).toBe(model.shift());
        expect(queue.size).toBe(model.length);
      }
      expect(queue.numbers()).toEqual(model);
    }),
    { numRuns: 200 },
  );
});

test("keeps its order over many wrap-arounds, with a reinserted number last", () => {
  const queue = new OrderedIntSet();
  for (let number = 1; number <= 100; number++) queue.push(number);
  for (let turn = 0; turn < 20_000; turn++) {
    const number = 1 + ((turn * 7) % 100);
    expect(queue.remove(number)).toBe(true);
    queue.push(number);
  }
  expect(queue.numbers().length).toBe(100);
  expect(queue.numbers().at(-1)).toBe(1 + ((19_999 * 7) % 100));
  for (let number = 101; number <= 20_000; number++) {
    queue.push(number);
    queue.shift();
  }
  expect(queue.numbers()).toEqual(Array.from({ length: 100 }, (_, i) => 19_901 + i));
});

test("two sets that grow alternately stay independent", () => {
  const queues = [new OrderedIntSet(), new OrderedIntSet()];
  for (let number = 1; number <= 2000; number++) {
    queues.forEach((queue, i) => {
      queue.push(2 * number + i);
      if (number % 4 === 0) expect(queue.remove(2 * (number - 1) + i)).toBe(true);
    });
  }
  const left = Array.from({ length: 2000 }, (_, i) => i + 1).filter((number) => number % 4 !== 3);
  for (const i of [0, 1]) expect(queues[i].numbers()).toEqual(left.map((number) => 2 * number + i));
});

test("`shift` throws on an empty set", () => {
  expect(() => new OrderedIntSet().shift()).toThrow(RangeError);
});
