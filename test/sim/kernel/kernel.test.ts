/** `schedule(time, node, kind, id)` and `after(delay, node, kind, id)` take µs; the handler of `kind` receives the node and the id. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Kernel, NO_EVENT } from "../../../sim/kernel/kernel.ts";
import { assertProperty, reach } from "../../support/properties.ts";

describe("Kernel", () => {
  it("fires in the order (time, node, own sequence), and time never runs backwards", async () => {
    const event = fc.record({ timeUs: fc.nat(20), node: fc.nat(4) });
    await assertProperty(
      [
        "events of two nodes are due at once",
        "events of one node are due at once",
        "a handler schedules for an instant at which other events are due",
      ],
      fc.property(fc.array(event, { maxLength: 60 }), (events) => {
        const kernel = new Kernel();
        const fired: { timeUs: number; node: number; id: number }[] = [];
        const kind = kernel.register("hold", (node, id) => {
          fired.push({ timeUs: kernel.nowUs, node, id });
          // Some events schedule a further one, 0 to 2 µs later, with an id from 100 on.
          const delayUs = (id * 13) % 7;
          if (id < 60 && delayUs < 3) kernel.schedule(kernel.nowUs + delayUs, node, kind, id + 100);
          const isShared = events.some(({ timeUs }, other) => other !== id && timeUs === kernel.nowUs);
          reach(
            "a handler schedules for an instant at which other events are due",
            id < 60 && delayUs === 0 && isShared,
          );
        });
        for (const [id, { timeUs, node }] of events.entries()) kernel.schedule(timeUs, node, kind, id);
        while (kernel.step());
        for (let i = 1; i < fired.length; i++) {
          const [before, after] = [fired[i - 1], fired[i]];
          expect(after.timeUs).toBeGreaterThanOrEqual(before.timeUs);
          if (after.timeUs !== before.timeUs) continue;
          expect(after.node).toBeGreaterThanOrEqual(before.node);
          reach(
            after.node === before.node ? "events of one node are due at once" : "events of two nodes are due at once",
          );
        }
        const planned = fired.filter(({ id }) => id < 100);
        const inOrder = events.map((event, id) => ({ ...event, id }));
        inOrder.sort((x, y) => x.timeUs - y.timeUs || x.node - y.node || x.id - y.id);
        expect(planned).toEqual(inOrder);
        expect(kernel.pending).toBe(0);
        expect(kernel.fired).toBe(fired.length);
      }),
    );
  });

  it("is not reordered by events of other nodes", () => {
    const run = (withOther: boolean): number[] => {
      const kernel = new Kernel();
      const fired: number[] = [];
      const kind = kernel.register("hold", (node, id) => {
        if (node !== 1) fired.push(id);
      });
      for (let id = 0; id < 20; id++) {
        if (withOther) kernel.schedule(id % 3, 1, kind, 1000 + id);
        kernel.schedule(id % 3, id % 2 === 0 ? 0 : 2, kind, id);
      }
      kernel.runUntil(10);
      return fired;
    };
    expect(run(true)).toEqual(run(false));
  });

  it("runs until a time (exclusive), and step by step", () => {
    const kernel = new Kernel();
    const fired: number[] = [];
    const kind = kernel.register("note", (_, id) => fired.push(id));
    for (let id = 0; id < 6; id++) kernel.schedule(id * 10, 0, kind, id);
    kernel.runUntil(20);
    expect(fired).toEqual([0, 1]);
    expect(kernel.nowUs).toBe(20);
    expect(kernel.step()).toBe(true);
    expect(fired).toEqual([0, 1, 2]);
    kernel.runUntil(1000);
    expect(kernel.step()).toBe(false);
    expect(fired).toEqual([0, 1, 2, 3, 4, 5]);
  });

  it("fires what is scheduled by delay in one order with what is scheduled by time", () => {
    const kernel = new Kernel();
    const fired: number[] = [];
    const kind = kernel.register("note", (_, id) => fired.push(id));
    kernel.runUntil(5_000_000_000);
    kernel.after(10, 1, kind, 0);
    kernel.schedule(5_000_000_010, 1, kind, 1);
    kernel.after(10, 0, kind, 2);
    kernel.after(0, 2, kind, 3);
    while (kernel.step());
    // Event 3 is due first. The others tie: node 0 precedes node 1, whose events keep their order.
    expect(fired).toEqual([3, 2, 0, 1]);
    expect(kernel.nowUs).toBe(5_000_000_010);
    for (const delayUs of [-1, 0.5, Number.NaN, Number.POSITIVE_INFINITY])
      expect(() => kernel.after(delayUs, 0, kind)).toThrow(RangeError);
  });

  it("treats events whose handles it stores in a typed array (a column) like ordinary events", async () => {
    const step = fc.record({ index: fc.nat(3), delayUs: fc.nat(30), action: fc.constantFrom("plan", "cancel", "run") });
    await assertProperty(
      ["a pending event is cancelled", "a stale handle is cancelled"],
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const [withColumn, plain] = [new Kernel(), new Kernel()];
        const column = new Float64Array(4).fill(NO_EVENT);
        const handles = [NO_EVENT, NO_EVENT, NO_EVENT, NO_EVENT];
        const [fired, firedByPlain]: [number[], number[]] = [[], []];
        const kind = withColumn.register("note", (_, id) => fired.push(withColumn.nowUs, id));
        plain.register("note", (_, id) => firedByPlain.push(plain.nowUs, id));
        for (const [id, { index, delayUs, action }] of steps.entries()) {
          if (action === "plan") {
            withColumn.afterInto(column, index, delayUs, index, kind, id);
            handles[index] = plain.schedule(plain.nowUs + delayUs, index, kind, id);
          } else if (action === "cancel") {
            const hasHandle = column[index] !== NO_EVENT;
            withColumn.cancelIn(column, index);
            const wasPending = plain.cancel(handles[index]);
            reach(wasPending ? "a pending event is cancelled" : "a stale handle is cancelled", hasHandle);
            expect(column[index]).toBe(NO_EVENT);
          } else for (const kernel of [withColumn, plain]) kernel.runUntil(kernel.nowUs + delayUs);
          expect(withColumn.pending).toBe(plain.pending);
        }
        for (const kernel of [withColumn, plain]) while (kernel.step());
        expect(fired).toEqual(firedByPlain);
      }),
    );
    const kernel = new Kernel();
    const kind = kernel.register("nothing", () => {});
    const column = Float64Array.of(NO_EVENT);
    for (const delayUs of [-1, 0.5, Number.NaN])
      expect(() => kernel.afterInto(column, 0, delayUs, 0, kind)).toThrow(RangeError);
    expect(column[0]).toBe(NO_EVENT);
  });

  it("rejects past, fractional and non-finite times", () => {
    const kernel = new Kernel();
    const kind = kernel.register("nothing", () => {});
    kernel.runUntil(100);
    for (const timeUs of [99, 100.5, Number.NaN, Number.POSITIVE_INFINITY])
      expect(() => kernel.schedule(timeUs, 0, kind)).toThrow(RangeError);
    expect(kernel.schedule(100, 0, kind)).toBeGreaterThanOrEqual(0);
  });
});
