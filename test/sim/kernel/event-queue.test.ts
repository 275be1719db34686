/**
 * The event queue is a calendar queue, ordered by time, node and insertion. A "ring" of equal-width buckets holds the near future and a
 * heap the rest. The next buckets are opened into a sorted array, the "run"; events that would be slow to sort in go to the heap.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { EventQueue } from "../../../sim/kernel/event-queue.ts";
import type { EventHandle } from "../../../sim/kernel/event-records.ts";
import { assertProperty, reach } from "../../support/properties.ts";
import { SortedArray } from "./sorted-array.ts";

type Queue = Pick<
  EventQueue,
  "dueUs" | "timeOf" | "nodeOf" | "aOf" | "handleOf" | "push" | "cancel" | "peek" | "pop" | "size"
>;

const ANY_KIND = 7;

/** The queue, its reference model, and the first difference between them. */
class QueueAndModel {
  difference: string | undefined;
  readonly model = new SortedArray();
  readonly handles: EventHandle[] = [];
  readonly queue: Queue;

  constructor(queue: Queue) {
    this.queue = queue;
  }

  push(timeUs: number, node: number): void {
    const id = this.handles.length;
    this.queue.dueUs = timeUs;
    // The id is the event's first argument, which `aOf` returns.
    const slot = this.queue.push(node, ANY_KIND, id, 0);
    this.handles.push(this.queue.handleOf(slot));
    this.model.add({ timeUs, node, id });
  }

  cancel(id: number): void {
    const wasPending = this.model.cancel(id);
    reach(wasPending ? "a pending event is cancelled" : "a stale handle is cancelled");
    if (this.queue.cancel(this.handles[id]) !== wasPending) this.difference ??= `cancelling ${id}`;
  }

  /** Fires up to `maxEvents` events before `endUs`. Each may schedule another, with a delay from `delaysUs`. */
  fire({
    endUs = Number.POSITIVE_INFINITY,
    maxEvents = Number.POSITIVE_INFINITY,
    delaysUs = [] as readonly number[],
  } = {}): void {
    const { queue, model } = this;
    let left = Math.min(delaysUs.length, 40);
    for (let fired = 0; fired < maxEvents; fired++) {
      const expected = model.next(endUs);
      const slot = queue.peek();
      const timeUs = slot >= 0 ? queue.timeOf(slot) : Number.POSITIVE_INFINITY;
      if (expected === undefined) {
        if (timeUs < endUs) this.difference ??= "unexpected event";
        break;
      }
      if (timeUs !== expected.timeUs) this.difference ??= `${timeUs} instead of ${expected.timeUs} µs`;
      if (this.difference !== undefined) break;
      queue.pop(slot);
      if (queue.aOf(slot) !== expected.id || queue.nodeOf(slot) !== expected.node) this.difference ??= "order";
      const next = model.at(0);
      reach("events of two nodes are due at once", next?.timeUs === timeUs && next.node !== expected.node);
      if (left > 0) this.push(Math.min(LAST_US, timeUs + delaysUs[--left]), (expected.node + left) % 4);
    }
    if (queue.size !== model.size) this.difference ??= `size ${queue.size} instead of ${model.size}`;
  }
}

const LAST_US = Number.MAX_SAFE_INTEGER;
type Command = (pair: QueueAndModel) => void;

const delayUs = fc.oneof(
  fc.constant(0),
  fc.nat(3),
  fc.nat(2000),
  fc.nat(10_000_000),
  // Boundaries of buckets, bitmap words and rings.
  fc.tuple(fc.nat(24), fc.constantFrom(-1, 0, 0, 1)).map(([power, by]) => Math.max(0, 2 ** power + by)),
  fc.constant(86_400_000_000),
  fc.nat(2 ** 31 - 1).map((high) => Math.min(LAST_US, high * 2 ** 22)),
);
const node = fc.nat(3);
const command: fc.Arbitrary<Command> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.tuple(delayUs, node).map(([delay, owner]): Command => {
      return (pair) => pair.push(Math.min(LAST_US, pair.model.nowUs + delay), owner);
    }),
  },
  {
    weight: 1, // a burst at one instant
    arbitrary: fc.tuple(delayUs, fc.nat(40)).map(([delay, count]): Command => {
      return (pair) => {
        for (let i = 0; i < count; i++) pair.push(Math.min(LAST_US, pair.model.nowUs + delay), (i * 7) % 4);
      };
    }),
  },
  {
    weight: 2,
    arbitrary: fc.nat().map(
      (which): Command =>
        (pair) => {
          if (pair.handles.length > 0) pair.cancel(which % pair.handles.length);
        },
    ),
  },
  {
    weight: 2,
    arbitrary: fc.nat(30).map(
      (maxEvents): Command =>
        (pair) =>
          pair.fire({ maxEvents }),
    ),
  },
  {
    weight: 2,
    arbitrary: fc.tuple(delayUs, fc.array(delayUs, { maxLength: 40 })).map(([span, delays]): Command => {
      return (pair) => pair.fire({ endUs: pair.model.nowUs + span, maxEvents: 200, delaysUs: delays });
    }),
  },
);

const pushEvent =
  ({ timeUs, node = 0 }: { timeUs: number; node?: number }): Command =>
  (pair) =>
    pair.push(timeUs, node);

function firstDifference(commands: readonly Command[], queue: Queue): string | undefined {
  const pair = new QueueAndModel(queue);
  for (const each of commands) each(pair);
  pair.fire();
  return pair.difference;
}

/** The hold model (fire one event, schedule one), long enough for the queue to grow and retune. Returns the first difference. */
function hold(
  queue: Queue,
  { pending, events }: { pending: number; events: number },
  delayOf: (draw: number) => number,
): string | undefined {
  const pair = new QueueAndModel(queue);
  let state = 1;
  const draw = (): number => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state;
  };
  for (let i = 0; i < pending; i++) pair.push(delayOf(draw()), draw() % 4);
  for (let i = 0; i < events; i++) {
    pair.fire({ maxEvents: 1 });
    pair.push(pair.model.nowUs + delayOf(draw()), (draw() >>> 8) % 4);
    if (i % 5 === 0) pair.cancel(draw() % pair.handles.length);
  }
  pair.fire();
  return pair.difference;
}

// The argument of `new EventQueue` is its initial capacity; small ones make it grow and reuse slots.
describe("EventQueue", () => {
  it("agrees with a sorted array under any pushes, bursts, cancellations, events that schedule others, and time limits", async () => {
    await assertProperty(
      [
        "the queue grows",
        "a pending event is cancelled",
        "a stale handle is cancelled",
        "events of two nodes are due at once",
      ],
      fc.property(fc.array(command, { maxLength: 60 }), fc.constantFrom(1, 2, 64), (commands, capacity) => {
        const queue = new EventQueue(capacity);
        expect(firstDifference(commands, queue)).toBeUndefined();
        reach("the queue grows", queue.capacity > capacity);
      }),
      { numRuns: 300 },
    );
  });

  it.each<[string, (draw: number) => number]>([
    ["delays of a few microseconds", (draw) => draw % 7],
    ["delays of seconds", (draw) => draw % 2_000_000],
    ["a day for most, a millisecond for the rest", (draw) => (draw % 10 === 0 ? draw % 1000 : 86_400_000_000)],
    ["the same instant for all", (draw) => 1_000_000 - (draw % 1)],
    ["delays over fifteen decades", (draw) => Math.floor(2 ** (draw % 50) * (1 + (draw % 3) / 4))],
  ])("agrees with a sorted array while its buckets adapt to the load: %s", (_, delayOf) => {
    expect(hold(new EventQueue(2), { pending: 60, events: 2000 }, delayOf)).toBeUndefined();
  });

  it("agrees when a dense phase follows a sparse one and when thousands are cancelled", () => {
    const pair = new QueueAndModel(new EventQueue(4));
    for (let day = 0; day < 40; day++) pair.push(day * 86_400_000_000, day % 4);
    pair.fire({ maxEvents: 30 });
    for (let i = 0; i < 3000; i++) pair.push(pair.model.nowUs + ((i * 7919) % 997), i % 4);
    for (let i = 0; i < 2500; i++) pair.cancel(40 + ((i * 31) % 3000));
    expect(pair.queue.size).toBe(pair.model.size);
    pair.fire();
    expect(pair.difference).toBeUndefined();
  });

  it("the comparison detects a queue that fires simultaneous events in insertion order", () => {
    const commands: Command[] = [pushEvent({ timeUs: 5, node: 3 }), pushEvent({ timeUs: 5, node: 1 })];
    expect(firstDifference(commands, new EventQueue())).toBeUndefined();
    class InsertionOrder extends EventQueue {
      constructor() {
        super();
        this.precedes = (slot, other) => slot < other;
      }
    }
    expect(firstDifference(commands, new InsertionOrder())).toBe("order");
  });

  it("the comparison detects a queue that does not sort its buckets", () => {
    const commands: Command[] = [pushEvent({ timeUs: 200 }), pushEvent({ timeUs: 5 })];
    expect(firstDifference(commands, new EventQueue())).toBeUndefined();
    class Unsorted extends EventQueue {
      override sink(): void {}
    }
    expect(firstDifference(commands, new Unsorted())).toBe("200 instead of 5 µs");
  });

  it("the comparison detects a queue that drops the events that overflow from an opened bucket into the heap", () => {
    // More simultaneous events than the 128 that insertion sort handles.
    const commands = Array.from({ length: 200 }, () => pushEvent({ timeUs: 900 }));
    expect(firstDifference(commands, new EventQueue())).toBeUndefined();
    class DropsOverflow extends EventQueue {
      override open(ahead: number): void {
        super.open(ahead);
        this.heap.clear();
      }
    }
    expect(firstDifference(commands, new DropsOverflow())).toBeDefined();
  });

  it("the comparison detects a ring that is one bucket too long", () => {
    // A capacity of 64 gives 512 buckets of 256 µs, so 131,072 µs is the first time beyond the ring.
    const commands = [131_072, 0, 20_000].map((timeUs) => pushEvent({ timeUs }));
    expect(firstDifference(commands, new EventQueue(64))).toBeUndefined();
    class OffByOneRing extends EventQueue {
      /** Wraps the first bucket beyond the ring onto the ring's first bucket. */
      override put(slot: number): boolean {
        const isBeyond = this.timeOf(slot) === this.limitUs + this.buckets * this.widthUs;
        if (!isBeyond) return super.put(slot);
        const { limitUs } = this;
        this.limitUs = this.timeOf(slot);
        super.put(slot);
        this.limitUs = limitUs;
        return true;
      }
    }
    expect(firstDifference(commands, new OffByOneRing(64))).toBe("131072 instead of 20000 µs");
  });

  it.each<[string, (index: number) => number]>([
    ["at one instant", () => 1_000_000],
    ["in a second of every hour", (index) => (index % 50) * 3_600_000_000 + (index % 1000)],
    ["microseconds and hours ahead at once", (index) => (index % 2 === 0 ? index % 1000 : 3_600_000_000 + index * 977)],
  ])("needs O(log n) comparisons per event when thousands are due %s", (_, timeUs) => {
    let compared = 0;
    class Counting extends EventQueue {
      override timeOf(slot: number): number {
        compared++;
        return super.timeOf(slot);
      }

      override precedes(slot: number, other: number): boolean {
        compared++;
        return super.precedes(slot, other);
      }
    }
    const count = 20_000;
    const queue = new Counting();
    for (let index = 0; index < count; index++) {
      queue.dueUs = timeUs(index);
      queue.push((index * 7919) % 4096, 0, index, 0);
    }
    let fired = 0;
    for (let slot = queue.peek(); slot >= 0; slot = queue.peek(), fired++) queue.pop(slot);
    expect(fired).toBe(count);
    expect(compared / count).toBeLessThan(5 * Math.log2(count));
  });

  it("the comparison detects a queue that ignores cancellations", () => {
    class IgnoresCancel extends EventQueue {
      override cancel(): boolean {
        return true;
      }
    }
    const commands: Command[] = [pushEvent({ timeUs: 5, node: 3 }), (pair) => pair.cancel(0)];
    expect(firstDifference(commands, new EventQueue())).toBeUndefined();
    expect(firstDifference(commands, new IgnoresCancel())).toBe("unexpected event");
  });

  it("does not let a stale handle cancel the event that took its slot", () => {
    const pair = new QueueAndModel(new EventQueue(1));
    pair.push(1, 0);
    pair.fire({ endUs: 2, maxEvents: 1 });
    pair.push(2, 0);
    pair.cancel(0);
    pair.fire({ endUs: 10, maxEvents: 5 });
    expect(pair.difference).toBeUndefined();
  });
});
