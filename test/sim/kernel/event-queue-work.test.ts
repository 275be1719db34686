/**
 * The cost of scanning empty buckets when the load changes after the queue has grown.
 * The event queue is a calendar queue: events lie in time buckets, whose width it retunes, and a bitmap marks the buckets in use.
 */
import { describe, expect, it } from "vitest";
import { EventQueue } from "../../../sim/kernel/event-queue.ts";

interface Workload {
  /** Number of initial events, and the interval in which they are due, µs. */
  readonly burstEvents: number;
  readonly withinUs: number;
  /** Number of events that reschedule themselves, and their approximate delay, µs. */
  readonly recurringEvents: number;
  readonly delayUs: number;
}

const EVENTS = 30_000;

/** Bitmap words of empty buckets scanned per event, once only the recurring events are left. */
function scannedPerEvent(
  { burstEvents, withinUs, recurringEvents, delayUs }: Workload,
  { canRetune } = { canRetune: true },
): number {
  let scannedWords = 0;
  class Counting extends EventQueue {
    override aheadOfNext(): number {
      const words = super.aheadOfNext();
      scannedWords += words;
      // The queue decides to retune from this counter.
      if (!canRetune) this.scanned = 0;
      return words;
    }
  }
  const queue = new Counting();
  const push = (timeUs: number, id: number): void => {
    queue.dueUs = timeUs;
    // Node, event kind and two arguments; `aOf` returns the first argument.
    queue.push(0, 0, id, 0);
  };
  // The primes 7919 and 613 scatter the times.
  for (let id = 0; id < burstEvents; id++) push((id * 7919) % withinUs, id);
  let fired = 0;
  let scannedInBurst = 0;
  for (let oneOffEventsLeft = burstEvents - recurringEvents; fired < EVENTS;) {
    const slot = queue.peek();
    const timeUs = queue.timeOf(slot);
    const id = queue.aOf(slot);
    queue.pop(slot);
    if (id < recurringEvents) push(timeUs + delayUs + ((id * 613) % delayUs), id);
    else if (--oneOffEventsLeft === 0) scannedInBurst = scannedWords;
    if (oneOffEventsLeft <= 0) fired++;
  }
  return (scannedWords - scannedInBurst) / EVENTS;
}

describe("a queue that has grown with a burst", () => {
  const workload = { burstEvents: 40_000, withinUs: 1_000_000, recurringEvents: 10, delayUs: 1_000_000 };

  it("scans few empty buckets under the light load that follows", () => {
    expect(scannedPerEvent(workload)).toBeLessThan(100);
  });

  it("scans many if retuning is disabled (negative control)", () => {
    expect(scannedPerEvent(workload, { canRetune: false })).toBeGreaterThan(200);
  });
});
