/**
 * The cost of scanning empty buckets when the load changes after the queue has grown.
 * The event queue is a calendar queue: events lie in time buckets, whose width it retunes, and a bitmap marks the buckets in use.
 */
import { describe, expect, it } from "vitest";
import { EventQueue } from "../../../sim/kernel/event-queue.ts";

interface Workload {
  /** Number of initial events, and the interval in which they are due, µs. */
  readonly first: number;
  readonly withinUs: number;
  /** Number of events that reschedule themselves, and their approximate delay, µs. */
  readonly lasting: number;
  readonly delayUs: number;
}

const EVENTS = 30_000;

/** Bitmap words of empty buckets scanned per event, once only the recurring events are left. */
function scannedPerEvent({ first, withinUs, lasting, delayUs }: Workload, canTune = true): number {
  let walked = 0;
  class Counting extends EventQueue {
    override aheadOfNext(): number {
      const words = super.aheadOfNext();
      walked += words;
      if (!canTune) this.scanned = 0;
      return words;
    }
  }
  const queue = new Counting();
  const push = (timeUs: number, id: number): void => {
    queue.dueUs = timeUs;
    queue.push(0, 0, id, 0);
  };
  for (let id = 0; id < first; id++) push((id * 7919) % withinUs, id);
  let fired = 0;
  let walkedBefore = 0;
  for (let left = first - lasting; fired < EVENTS; ) {
    const slot = queue.peek();
    const timeUs = queue.timeOf(slot);
    const id = queue.aOf(slot);
    queue.pop(slot);
    if (id < lasting) push(timeUs + delayUs + ((id * 613) % delayUs), id);
    else if (--left === 0) walkedBefore = walked;
    if (left <= 0) fired++;
  }
  return (walked - walkedBefore) / EVENTS;
}

describe("a queue that has grown with a burst", () => {
  const workload = { first: 40_000, withinUs: 1_000_000, lasting: 10, delayUs: 1_000_000 };

  it("scans few empty buckets under the light load that follows", () => {
    expect(scannedPerEvent(workload)).toBeLessThan(100);
  });

  it("scans many if retuning is disabled (negative control)", () => {
    expect(scannedPerEvent(workload, false)).toBeGreaterThan(200);
  });
});
