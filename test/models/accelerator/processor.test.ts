// Compute time on a processor: its wake-up time plus the longer of arithmetic and memory transfer (a roofline model).
// `modelBytes` are a neural network's weights; the third argument of `workDurationUs` is the number of samples in one call.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { POWER_SCOPES } from "../../../models/accelerator/accelerator-model.ts";
import { acceleratorCatalogue } from "../../../models/accelerator/catalogue.ts";
import {
  boardProcessor,
  canRun,
  hostProcessor,
  type Processor,
  selectProcessor,
  workCost,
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
async function checkLaws(duration: Duration): Promise<void> {
  await fc.assert(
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
  ])("fails its laws if it %s", async (_, twin) => {
    await expect(() => checkLaws(twin)).rejects.toThrow();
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

const S = 1_000_000;
const SLOW: Processor = { wakeUs: 0, operationsPerS: 100, bytesPerS: 100, activeA: 1, sleepA: 0 };

describe("the time of a computation", () => {
  const models = { keptBytes: 100, loadBytesPerS: 1, reachedShare: 0.5 };
  const limited: Processor = { ...SLOW, models, floatShare: 0.25, layerUs: 2 * S };

  it.each<{ rule: string; extra: Partial<Work>; samples: number; timeS: number }>([
    { rule: "follows the peak rate without a model", extra: {}, samples: 1, timeS: 1 },
    { rule: "follows the rate of networks with a model", extra: { bytes: 1, modelBytes: 1 }, samples: 1, timeS: 2 },
    { rule: "follows the floating-point rate for floats", extra: { isFloat: true }, samples: 1, timeS: 4 },
    { rule: "includes the overhead of each layer once per call", extra: { layers: 3 }, samples: 2, timeS: 8 },
    {
      rule: "includes a measured time for each sample",
      extra: { measured: { timeUs: 3 * S, energyJ: undefined } },
      samples: 2,
      timeS: 8,
    },
  ])("$rule", ({ extra, samples, timeS }) => {
    expect(workDurationUs({ operations: 100, bytes: 0, ...extra }, limited, samples)).toBe(timeS * S);
  });

  it("includes neither loading nor layers unless both the work and the processor state them", () => {
    const forgetful = { ...limited, models: { keptBytes: 0, loadBytesPerS: 1 } };
    expect(workCost({ operations: 100, bytes: 0 }, { board: boardCatalogue.nrf52840 }, forgetful)).toMatchObject({
      durationUs: S,
      loadUs: 0,
    });
    expect(workDurationUs({ operations: 100, bytes: 0, layers: 3 }, SLOW)).toBe(S);
  });
});

describe("the cost of a call", () => {
  const board = {
    ...boardCatalogue.nrf52840,
    supplyV: 2,
    operationsPerS: 50,
    memoryBytesPerS: 1000,
    cpuA: 0.75,
    sleepA: 0.25,
    floatShare: 0.125,
    layerUs: 7,
    models: { keptBytes: 1000, loadBytesPerS: 10 },
  };
  const accelerator: Processor = { ...SLOW, wakeUs: 300, sleepA: 0.125, models: { keptBytes: 0, loadBytesPerS: 4 } };
  const network: Work = { operations: 100, bytes: 8, modelBytes: 8, forAccelerator: true };
  const onBoard = { durationUs: 2 * S, wakeUs: 0, loadUs: 0, activeA: 0.5, isAccelerated: false, hasOwnCurrent: false };

  it("on the board follows the board's figures, without its sleep current", () => {
    expect(hostProcessor({ board })).toEqual({
      wakeUs: 0,
      operationsPerS: 50,
      bytesPerS: 1000,
      floatShare: 0.125,
      layerUs: 7,
      activeA: 0.5,
      sleepA: 0,
      models: board.models,
    });
    expect(workCost(network, { board })).toEqual(onBoard);
  });

  it("on an accelerator consists of waking, loading and computing", () => {
    expect(workCost(network, { board, accelerator })).toEqual({
      durationUs: 3 * S + 300,
      wakeUs: 300,
      loadUs: 2 * S,
      activeA: 1,
      isAccelerated: true,
      hasOwnCurrent: true,
    });
  });

  it("includes neither waking nor loading if there is nothing to compute", () => {
    expect(workCost({ ...network, operations: 0, bytes: 0 }, { board, accelerator })).toMatchObject({
      durationUs: 0,
      wakeUs: 0,
      loadUs: 0,
    });
  });

  it("states the loading time to the nearest microsecond", () => {
    const models = { keptBytes: 0, loadBytesPerS: 3 };
    expect(workCost(network, { board, accelerator: { ...accelerator, models } }).loadUs).toBe(2_666_667);
  });

  it("is the board's if the accelerator cannot run the weights", () => {
    const ternary: Processor = { ...accelerator, isTernaryOnly: true };
    expect(workCost({ ...network, weights: "int8" }, { board, accelerator: ternary })).toEqual(onBoard);
    expect(canRun(ternary, { ...network, weights: "ternary" })).toBe(true);
    expect(canRun(ternary, network)).toBe(true);
    expect(canRun(accelerator, { ...network, weights: "float" })).toBe(true);
  });

  it("has the mean of the measured current and the processor's, weighted by their times", () => {
    const measuredCost = (energyJ: number | undefined) =>
      workCost({ operations: 100, bytes: 0, measured: { timeUs: 6 * S, energyJ } }, { board });
    // 30 J at 2 V are 15 C. The other 2 s at 0.5 A add 1 C, which makes 16 C in 8 s.
    expect(measuredCost(30)).toMatchObject({ durationUs: 8 * S, activeA: expect.closeTo(2, 12), hasOwnCurrent: true });
    expect(measuredCost(undefined)).toEqual({ ...onBoard, durationUs: 8 * S });
  });
});

describe("a built-in accelerator", () => {
  const values = { wakeUp: 5, operationsPerSecond: 100, memory: 800, current: 2, sleepCurrent: 1, keeps: 0, load: 80 };
  const context = { board: { ...boardCatalogue.nrf52840, supplyV: 6 } };

  it("converts its settings to bytes per second, and to currents at the board's voltage", () => {
    expect(acceleratorCatalogue["cortex-m4"].build({ ...values, keeps: 64 }, context)).toEqual({
      wakeUs: 5,
      operationsPerS: 100,
      bytesPerS: 100,
      activeA: 1,
      sleepA: 0.5,
      models: { keptBytes: 64, loadBytesPerS: 10 },
      settings: { ...values, keeps: 64 },
    });
  });

  it.each([
    { kind: "esp32-s3", hasOwnStorage: true, isTernaryOnly: undefined },
    { kind: "tellme", hasOwnStorage: true, isTernaryOnly: true },
    { kind: "tcn-cutie", hasOwnStorage: undefined, isTernaryOnly: true },
  ] as const)(
    "of kind $kind states whether it has its own storage, and whether it needs ternary weights",
    ({ kind, ...expected }) => {
      const { hasOwnStorage, isTernaryOnly } = acceleratorCatalogue[kind].build(values, context)!;
      expect({ hasOwnStorage, isTernaryOnly }).toEqual(expected);
    },
  );

  it.each([
    { clock: undefined, current: "27.357 mA" },
    { clock: "200 MHz", current: "27.357 mA" },
    { clock: "25 MHz", current: "1.563 mA" },
  ])("of kind slim-llama defaults to $current if its clock is $clock", ({ clock, current }) => {
    expect(acceleratorCatalogue["slim-llama"].parametersFor({ clock }).current.default).toBe(current);
  });
});
