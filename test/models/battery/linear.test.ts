// Charges are in C (7200 C = 2000 mAh) and `shelfLife` in days. `drawn(battery, state, amperes, seconds)` returns the state after a load.
// The battery laws are invariants that throw if violated, checked here on random load profiles (`loads`).

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createFullState, type Load } from "../../../models/battery/battery.ts";
import { createLinearBattery, linear } from "../../../models/battery/linear.ts";
import { checkBatteryLaws, drawn } from "../../support/laws/battery.ts";
import { loads } from "./loads.ts";

/** The offset of a battery's state in a state array. */
const AT = 0;

describe("the linear battery", () => {
  it("obeys the battery laws", async () => {
    await fc.assert(fc.property(loads, (profile) => checkBatteryLaws(createLinearBattery(7200), profile)));
    const leaking = createLinearBattery(7200, { leakA: 1e-5, shelfLifeS: 1e8 });
    await fc.assert(fc.property(loads, (profile) => checkBatteryLaws(leaking, profile)));
  });

  it("self-discharges as configured: 1 % of 2000 mAh per year, under load or at rest", () => {
    const battery = linear.build({ capacity: 7200, selfDischarge: 0.01, shelfLife: 3650 }, { supplyV: 3 });
    const yearS = 365 * 86_400;
    const full = createFullState(battery);
    const leftAfterYearC = (currentA: number) =>
      battery.remainingC(drawn(battery, createFullState(battery), currentA, yearS), AT);
    expect(leftAfterYearC(0)).toBeCloseTo(7200 - 72, 9);
    // 10 µA for a year is 315.36 C.
    expect(leftAfterYearC(1e-5)).toBeCloseTo(7200 - 72 - 315.36, 9);
    const noLoadA = 0;
    expect(battery.secondsToEmpty(full, AT, noLoadA) / yearS).toBeCloseTo(100, 9);
    expect(battery.shelfLifeS / yearS).toBe(10);
  });

  it("lasts capacity divided by current: 2000 mAh at 6.53 mA is 12.76 days", () => {
    const battery = linear.build({ capacity: 7200, selfDischarge: 0, shelfLife: 3650 }, { supplyV: 3 });
    expect(battery.secondsToEmpty(createFullState(battery), AT, 6.53e-3) / 86400).toBeCloseTo(12.762, 3);
  });

  it("rejects negative and NaN loads", () => {
    const battery = createLinearBattery(10);
    const state = createFullState(battery);
    expect(() => drawn(battery, state, -1, 1)).toThrow(RangeError);
    expect(() => drawn(battery, state, Number.NaN, 1)).toThrow(RangeError);
    expect(() => drawn(battery, state, 1, -1)).toThrow(RangeError);
    expect(() => battery.secondsToEmpty(state, AT, Number.NaN)).toThrow(RangeError);
  });
});

describe("the battery laws catch", () => {
  const correct = createLinearBattery(7200);
  const profile = [
    { currentA: 0.5, durationS: 100 },
    { currentA: 0, durationS: 100 },
    { currentA: 1, durationS: 1e6 },
    { currentA: 0, durationS: 10 },
  ];
  const faultyBatteries = {
    "a battery that declares self-discharge but does not apply it": { ...correct, leakA: 1e-3 },
    "a battery that charges itself": {
      ...correct,
      draw: (states: Float64Array, at: number, load: Load) => {
        if (load.currentA === 0) states[at]++;
        else correct.draw(states, at, load);
      },
    },
    "a battery that loses a fixed charge per call": {
      ...correct,
      draw: (states: Float64Array, at: number, { currentA, durationS }: Load) => {
        states[at] = Math.max(0, states[at] - currentA * durationS - 1e-3);
      },
    },
    "a battery that empties later than it predicts": {
      ...correct,
      secondsToEmpty: (states: Float64Array, at: number, currentA: number) =>
        0.999 * correct.secondsToEmpty(states, at, currentA),
    },
    "a battery that empties earlier than it predicts": {
      ...correct,
      secondsToEmpty: (states: Float64Array, at: number, currentA: number) =>
        1.001 * correct.secondsToEmpty(states, at, currentA),
    },
  };
  it("nothing in the correct battery", () => checkBatteryLaws(correct, profile));
  it.each(Object.entries(faultyBatteries))("%s", (_name, faulty) => {
    expect(() => checkBatteryLaws(faulty, profile)).toThrow();
  });
});

describe("a linear battery of 10 C", () => {
  it("may be specified as 30 J on a board of 3 V", () => {
    const battery = linear.build({ capacity: { energy: 30 }, selfDischarge: 0, shelfLife: 1 }, { supplyV: 3 });
    expect(battery.capacityC).toBe(10);
  });

  it("lasts forever without a load unless it is empty, and is all usable by default", () => {
    const battery = createLinearBattery(10);
    expect(battery.secondsToEmpty(Float64Array.of(0.5), AT, 0)).toBe(Number.POSITIVE_INFINITY);
    expect(battery.secondsToEmpty(Float64Array.of(0), AT, 0)).toBe(0);
    expect(battery).toMatchObject({ leastShare: 1, stateNumbers: 1 });
  });

  it.each([
    { fromC: 4, currentA: 3, toC: 8, acceptedC: 6 },
    { fromC: 9, currentA: 3, toC: 10, acceptedC: 3 },
    { fromC: 0.5, currentA: 0.25, toC: 0, acceptedC: 0.5 },
  ])(
    "that leaks 1 A goes from $fromC C to $toC C if offered $currentA A for 2 s",
    ({ fromC, currentA, toC, acceptedC }) => {
      const state = Float64Array.of(fromC);
      expect(createLinearBattery(10, { leakA: 1, shelfLifeS: 1 }).charge(state, AT, { currentA, durationS: 2 })).toBe(
        acceptedC,
      );
      expect(state[AT]).toBe(toC);
    },
  );
});
