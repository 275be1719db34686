// Charges are in C (7200 C = 2000 mAh) and `shelfLife` in days. A battery's state is in an array at an offset, the argument 0 below.
// `drawn(battery, state, amperes, seconds)` returns the state after a load.

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createFullState, type Load } from "../../../models/battery/battery.ts";
import { createLinearBattery, linear } from "../../../models/battery/linear.ts";
import { checkBatteryLaws, drawn } from "../../support/laws/battery.ts";
import { loads } from "./loads.ts";

describe("the linear battery", () => {
  it("obeys the battery laws", () => {
    fc.assert(fc.property(loads, (profile) => checkBatteryLaws(createLinearBattery(7200), profile)));
    const leaking = createLinearBattery(7200, { leakA: 1e-5, shelfLifeS: 1e8 });
    fc.assert(fc.property(loads, (profile) => checkBatteryLaws(leaking, profile)));
  });

  it("self-discharges as configured: 1 % of 2000 mAh per year, under load or at rest", () => {
    const battery = linear.build({ capacity: 7200, selfDischarge: 0.01, shelfLife: 3650 }, undefined);
    const yearS = 365 * 86_400;
    expect(battery.remainingC(drawn(battery, createFullState(battery), 0, yearS), 0)).toBeCloseTo(7200 - 72, 9);
    expect(battery.remainingC(drawn(battery, createFullState(battery), 1e-5, yearS), 0)).toBeCloseTo(
      // 10 µA for a year is 315.36 C.
      7200 - 72 - 315.36,
      9,
    );
    expect(battery.secondsToEmpty(createFullState(battery), 0, 0) / yearS).toBeCloseTo(100, 9);
    expect(battery.shelfLifeS / yearS).toBe(10);
  });

  it("lasts capacity divided by current: 2000 mAh at 6.53 mA is 12.76 days", () => {
    const battery = linear.build({ capacity: 7200, selfDischarge: 0, shelfLife: 3650 }, undefined);
    expect(battery.secondsToEmpty(createFullState(battery), 0, 6.53e-3) / 86400).toBeCloseTo(12.762, 3);
  });

  it("rejects negative and NaN loads", () => {
    const battery = createLinearBattery(10);
    const state = createFullState(battery);
    expect(() => drawn(battery, state, -1, 1)).toThrow(RangeError);
    expect(() => drawn(battery, state, Number.NaN, 1)).toThrow(RangeError);
    expect(() => drawn(battery, state, 1, -1)).toThrow(RangeError);
    expect(() => battery.secondsToEmpty(state, 0, Number.NaN)).toThrow(RangeError);
  });
});

describe("the battery laws catch", () => {
  const sound = createLinearBattery(7200);
  const profile = [
    { currentA: 0.5, durationS: 100 },
    { currentA: 0, durationS: 100 },
    { currentA: 1, durationS: 1e6 },
    { currentA: 0, durationS: 10 },
  ];
  const twins = {
    "a battery that declares self-discharge but does not apply it": { ...sound, leakA: 1e-3 },
    "a battery that charges itself": {
      ...sound,
      draw: (states: Float64Array, at: number, load: Load) => {
        if (load.currentA === 0) states[at]++;
        else sound.draw(states, at, load);
      },
    },
    "a battery that loses a fixed charge per call": {
      ...sound,
      draw: (states: Float64Array, at: number, { currentA, durationS }: Load) => {
        states[at] = Math.max(0, states[at] - currentA * durationS - 1e-3);
      },
    },
    "a battery that empties later than it predicts": {
      ...sound,
      secondsToEmpty: (states: Float64Array, at: number, i: number) => 0.999 * sound.secondsToEmpty(states, at, i),
    },
    "a battery that empties earlier than it predicts": {
      ...sound,
      secondsToEmpty: (states: Float64Array, at: number, i: number) => 1.001 * sound.secondsToEmpty(states, at, i),
    },
  };
  it("nothing in the correct battery", () => checkBatteryLaws(sound, profile));
  it.each(Object.entries(twins))("%s", (_name, twin) => {
    expect(() => checkBatteryLaws(twin, profile)).toThrow();
  });
});
