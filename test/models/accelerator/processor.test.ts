// Compute time on a processor: its wake-up time plus the longer of arithmetic and memory transfer (a roofline model).
// `modelBytes` are a neural network's weights; the third argument of `workDurationUs` is the number of samples in one call.

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { POWER_SCOPES } from "../../../models/accelerator/accelerator-model.ts";
import { acceleratorCatalogue } from "../../../models/accelerator/catalogue.ts";
import {
  boardProcessor,
  type Processor,
  selectProcessor,
  workDurationUs,
} from "../../../models/accelerator/processor.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import type { Work } from "../../../sim/host.ts";

const amount = fc.oneof(fc.nat(1e6), fc.double({ min: 1e-3, max: 1e12, noNaN: true }));
const work: fc.Arbitrary<Work> = fc.record({ operations: amount, bytes: amount });
const processor: fc.Arbitrary<Processor> = fc.record({
  wakeUs: fc.nat(1e6),
  operationsPerS: fc.double({ min: 1e3, max: 1e13, noNaN: true }),
  bytesPerS: fc.double({ min: 1e3, max: 1e12, noNaN: true }),
  activeA: fc.constant(1e-3),
  sleepA: fc.constant(0),
});

type Duration = (work: Work, processor: Processor) => number;

/** @throws if more work takes less time, zero work takes time, or two calls are faster than one combined call */
function checkLaws(duration: Duration): void {
  fc.assert(
    fc.property(work, work, processor, (a, b, by) => {
      const both = { operations: a.operations + b.operations, bytes: a.bytes + b.bytes };
      const taken = duration(a, by);
      if (duration({ operations: 0, bytes: 0 }, by) !== 0) throw new Error("no work takes time");
      if (!Number.isSafeInteger(taken) || taken < 0) throw new Error("not whole µs");
      if (duration(both, by) < taken) throw new Error("more work takes less time");
      if (taken + duration(b, by) < duration(both, by) - 1) throw new Error("two calls are quicker than one");
      const works = a.operations > 0 || a.bytes > 0;
      if (works && taken <= by.wakeUs) throw new Error("computes while it wakes up");
    }),
  );
}

describe("the roofline model with wake-up time", () => {
  it("takes longer for more work, no time for none, and wakes up for each call", () => checkLaws(workDurationUs));

  it.each<[string, Duration]>([
    ["wakes up for zero work", (w, by) => by.wakeUs + workDurationUs(w, by)],
    ["omits the wake-up", (w, by) => workDurationUs(w, { ...by, wakeUs: 0 })],
    [
      "uses the faster of arithmetic and memory",
      (w, by) => workDurationUs({ operations: 0, bytes: Math.min(w.operations, w.bytes) }, by),
    ],
    ["returns fractional µs", (w, by) => workDurationUs(w, by) * 1.5],
  ])("fails its laws if it %s", (_, twin) => {
    expect(() => checkLaws(twin)).toThrow();
  });

  it("is bound by arithmetic or by memory, whichever is slower", () => {
    const by = { wakeUs: 100, operationsPerS: 1e6, bytesPerS: 2e6, activeA: 0, sleepA: 0 };
    expect(workDurationUs({ operations: 500, bytes: 400 }, by)).toBe(100 + 500); // 500 µs against 200 µs
    expect(workDurationUs({ operations: 500, bytes: 4000 }, by)).toBe(100 + 2000); // 500 µs against 2000 µs
    expect(workDurationUs({ operations: 1, bytes: 0 }, { ...by, operationsPerS: 3e6 })).toBe(100 + 1); // a third, rounded up
  });
});

describe("several samples in one call", () => {
  const by = { wakeUs: 100, operationsPerS: 1e6, bytesPerS: 1e6, activeA: 0, sleepA: 0 };
  const one: Work = { operations: 50, bytes: 1010, modelBytes: 1000 };

  it("share the wake-up and the model", () => {
    expect(workDurationUs(one, by)).toBe(100 + 1010);
    expect(workDurationUs(one, by, 10)).toBe(100 + 1000 + 10 * 10); // bound by memory: the model is read once
    expect(workDurationUs(one, by, 100)).toBe(100 + 100 * 50); // bound by arithmetic
  });

  it("load the model once if it exceeds the retained memory", () => {
    // The 1000-byte model does not fit into 999 bytes, and takes 10,000 µs to load at 100 kB/s.
    const models = { keptBytes: 999, loadBytesPerS: 1e5 };
    expect(workDurationUs(one, { ...by, models })).toBe(100 + 10_000 + 1010);
    expect(workDurationUs(one, { ...by, models }, 10)).toBe(100 + 10_000 + 1100);
    expect(workDurationUs(one, { ...by, models: { ...models, keptBytes: 1000 } })).toBe(100 + 1010);
  });
});

describe("a node's processor", () => {
  const { nrf52840, telosb } = boardCatalogue;
  const encoding: Work = { operations: 1155, bytes: 1152, forAccelerator: true };
  const accelerator: Processor = { wakeUs: 50, operationsPerS: 1e9, bytesPerS: 1e9, activeA: 0.01, sleepA: 1e-6 };

  it("is the board's where there is no accelerator", () => {
    expect(selectProcessor(encoding, { board: nrf52840 })).toEqual(boardProcessor(nrf52840));
    // 1155 ÷ 128 MOPS = 9.02 µs, 1152 ÷ 256 MB/s = 4.5 µs; 1155 ÷ 0.8388608 MOPS = 1376.9 µs
    expect(workDurationUs(encoding, boardProcessor(nrf52840))).toBe(10);
    expect(workDurationUs(encoding, boardProcessor(telosb))).toBe(1377);
  });

  it("is the accelerator for encoding; for anything else the board's, beside the sleeping accelerator", () => {
    expect(selectProcessor(encoding, { board: nrf52840, accelerator })).toBe(accelerator);
    const other = selectProcessor({ operations: 2, bytes: 16 }, { board: nrf52840, accelerator });
    expect(other).toEqual({ ...boardProcessor(nrf52840), sleepA: 1e-6 });
  });
});

describe("the catalogue", () => {
  it.each(Object.entries(acceleratorCatalogue))("declares the scope of the power figure of %s", (_, { scope }) => {
    expect(Object.keys(POWER_SCOPES)).toContain(scope);
  });

  it("keeps the power specified at 3 V for any supply voltage", () => {
    const build = (supplyV: number) =>
      acceleratorCatalogue["cortex-m33"].build(
        { wakeUp: 0, operationsPerSecond: 1, memory: 8, current: 0.011, sleepCurrent: 0.0011, keeps: 0, load: 8 },
        { board: { ...boardCatalogue.nrf52840, supplyV } },
      )!;
    expect(build(3)).toMatchObject({ activeA: 0.011, sleepA: 0.0011 });
    // 11 mA × 3 V ÷ 3.3 V = 10 mA.
    expect(build(3.3).activeA).toBeCloseTo(0.01, 12);
    expect(build(3.3).sleepA).toBeCloseTo(0.001, 12);
  });
});

describe("the accelerators", () => {
  const context = { board: boardCatalogue.nrf52840 };
  const slimLlama = acceleratorCatalogue["slim-llama"].build(
    {
      wakeUp: 1000,
      operationsPerSecond: 107.5e9,
      memory: 12.8e9,
      current: 27.357e-3,
      sleepCurrent: 0,
      keeps: 0,
      load: 8 * 40e6,
    },
    context,
  )!;

  it("of kind cpu build no accelerator", () => {
    expect(acceleratorCatalogue.cpu.build({}, context)).toBeUndefined();
  });

  it.each([
    // Three billion weights, two operations each (55.8 ms), read once at 1.6 GB/s: bound by memory.
    ["1 bit a weight", 6e9, 375e6, 234_375],
    ["1.5 bits a weight", 6e9, 562.5e6, 351_563],
    ["2 bits a weight", 6e9, 750e6, 468_750],
    // Bound by arithmetic: 1.075 billion operations at 107.5 GOPS; 1 MB takes 0.6 ms.
    ["weights kept on the chip", 1.075e9, 1e6, 10_000],
  ])("of kind slim-llama: %s", (_, operations, bytes, computingUs) => {
    expect(workDurationUs({ operations, bytes }, slimLlama)).toBe(1000 + computingUs);
  });

  it("of kind slim-llama come within 5 % of the published 489 ms and 40.1 mJ (489 ms × 82.07 mW) a token", () => {
    const us = workDurationUs({ operations: 6e9, bytes: 750e6 }, slimLlama);
    expect(Math.abs(us / 489_000 - 1)).toBeLessThan(0.05);
    expect(Math.abs((us * 1e-6 * slimLlama.activeA * 3) / 40.1e-3 - 1)).toBeLessThan(0.05);
    expect(slimLlama.activeA * 3).toBeCloseTo(0.08207, 5);
    // 1.31 TOPS/W × 82.07 mW.
    expect(slimLlama.operationsPerS).toBeCloseTo(1.31e12 * 0.08207, -8);
  });

  it("of kind mcu-dsp compute twice as fast as the board's scalar code, at the same current of the whole chip", () => {
    const values = { wakeUp: 0, operationsPerSecond: 256e6, memory: 256e6 * 8, current: 3.3e-3 };
    const dsp = acceleratorCatalogue["mcu-dsp"].build(values, context)!;
    const own = boardProcessor(context.board);
    expect(dsp).toMatchObject({ ...own, operationsPerS: 2 * own.operationsPerS, models: { keptBytes: 1 << 20 } });
    // The board's neural network figures already use these instructions, so networks get no speed-up.
    const network: Work = { operations: 1e6, bytes: 1e3, modelBytes: 1e3 };
    expect(workDurationUs(network, dsp)).toBe(workDurationUs(network, own));
    // Networks reach 0.35 of the board's 128 operations per µs.
    expect(workDurationUs(network, own)).toBe(Math.ceil(1e6 / 0.35 / 128));
    const sleepy = acceleratorCatalogue["mcu-dsp"].build({ ...values, current: 1e-6 }, context)!;
    expect(sleepy.activeA).toBe(0); // the added current is never negative
  });
});
