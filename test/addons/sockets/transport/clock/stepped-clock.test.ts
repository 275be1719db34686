/** A clock in virtual time that advances only by `stepTo`. `runUs` is the time since the start, and `nextUs` when a timer is next due. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { StepError, SteppedClock } from "../../../../../src/addons/sockets/transport/clock/stepped-clock.ts";

const clockOf = (driftPpm = 0) => new SteppedClock({ epochMs: 1000, driftPpm });

describe("a stepped clock", () => {
  it("fires each timer at its due time, and simultaneous timers in scheduling order", async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(50)), fc.array(fc.nat(60)), (instants, steps) => {
        const clock = clockOf();
        const fired: (readonly [number, number])[] = [];
        instants.forEach((atUs, i) => {
          clock.at(atUs, () => {
            expect(clock.runUs()).toBe(atUs);
            fired.push([atUs, i]);
          });
        });
        for (const step of [...steps].sort((a, b) => a - b)) {
          clock.stepTo(step);
          expect(fired.length).toBe(instants.filter((atUs) => atUs <= step).length);
        }
        clock.stepTo(60);
        const inOrder = instants.map((atUs, i) => [atUs, i] as const).sort((a, b) => a[0] - b[0] || a[1] - b[1]);
        expect(fired).toEqual(inOrder);
        expect(clock.nextUs).toBeUndefined();
      }),
    );
  });

  it("fires timers that are scheduled during a step, but not cancelled ones", () => {
    const clock = clockOf();
    const fired: string[] = [];
    const cancelled = clock.at(5, () => fired.push("cancelled"));
    clock.at(3, () => {
      clock.after(0, () => fired.push("at once"));
      clock.after(4, () => fired.push(`at ${clock.runUs()}`));
      clock.after(6, () => fired.push("too late"));
      cancelled.cancel();
      cancelled.cancel();
    });
    clock.stepTo(8);
    expect(fired).toEqual(["at once", "at 7"]);
    expect(clock.nextUs).toBe(9);
  });

  it("applies drift to local time and to delays", () => {
    const clock = clockOf(100);
    clock.stepTo(1_000_000);
    // The epoch of 1 s, plus 1 s of run time that is 100 ppm fast.
    expect(clock.localUs()).toBe(2_000_100);
    clock.after(1_000_100, () => {});
    expect(clock.nextUs).toBe(2_000_000);
  });

  it.each([-1, 4, 5.5, Number.NaN, Number.POSITIVE_INFINITY])("at 5 µs rejects a step to %d µs", (runUs) => {
    const clock = clockOf();
    clock.stepTo(5);
    expect(() => clock.stepTo(runUs)).toThrow(StepError);
    expect(clock.runUs()).toBe(5);
  });
});
