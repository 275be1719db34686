/** Timers behave like a map from node and ID to due time, however many run at once. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Kernel } from "../../../sim/kernel/kernel.ts";
import type { Clocks } from "../../../sim/node/clocks.ts";
import { Timers } from "../../../sim/node/timers.ts";

const NODES = 2;
const EXACT_CLOCKS = { rate: () => 1 } as unknown as Clocks;

const step = fc.record({
  action: fc.constantFrom("set", "set", "set", "set", "set", "set", "cancel", "wait", "cancel all"),
  node: fc.nat(NODES - 1),
  timer: fc.nat(11),
  delayUs: fc.nat(100),
});

test("each timer expires once, at the time last set, unless it is cancelled", async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 60, maxLength: 120 }), (steps) => {
      const kernel = new Kernel();
      const dueUs = Array.from({ length: NODES }, () => new Map<number, number>());
      const timers = new Timers(NODES, kernel, EXACT_CLOCKS, (node, timer) => {
        expect(dueUs[node].get(timer)).toBe(kernel.nowUs);
        dueUs[node].delete(timer);
      });
      for (const { action, node, timer, delayUs } of steps) {
        if (action === "set") {
          timers.set(node, timer, delayUs);
          dueUs[node].set(timer, kernel.nowUs + delayUs);
        } else if (action === "cancel") {
          timers.cancel(node, timer);
          dueUs[node].delete(timer);
        } else if (action === "cancel all") {
          timers.cancelAll(node);
          dueUs[node].clear();
        } else kernel.runUntil(kernel.nowUs + delayUs);
      }
      kernel.runUntil(Number.POSITIVE_INFINITY);
      expect(dueUs.map(({ size }) => size)).toEqual([0, 0]);
    }),
    { seed: 1 },
  );
});
