// The kinetic battery model (KiBaM): loads drain an available well (a share c of the capacity), which a bound well refills at rate k.
// Its state is [total charge, height gap between the wells]. `drawn(battery, state, amperes, seconds)` returns the state after a load.
// The battery laws are invariants that throw if violated, checked here on random load profiles (`loads`).

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type BatteryModel, createFullState, type Load } from "../../../models/battery/battery.ts";
import { createKibam, kibam } from "../../../models/battery/kibam.ts";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { checkBatteryLaws, drawn } from "../../support/laws/battery.ts";
import { loads } from "./loads.ts";

/** The offset of a battery's state in a state array. */
const AT = 0;

/** Rao et al. 2005, as used by Cloth, Jongerden & Haverkort 2007: c = 0.625, k = 4.5e-5/s (k, not k'). */
const rao = { capacityC: 7200, availableFraction: 0.625, recoveryPerS: 4.5e-5 / (0.625 * 0.375) };
/** Jongerden, Haverkort, Bohnenkamp & Katoen, "Maximizing system lifetime by battery scheduling", DSN 2009. */
const jongerdenCell = (capacityAMin: number) =>
  createKibam({ capacityC: capacityAMin * 60, availableFraction: 0.166, recoveryPerS: 0.122 / 60 });

const LEAKING = { leakA: 1e-5, shelfLifeS: 1e8 };

/** Minutes until the battery is empty under a load that repeats. */
function lifetimeMin(battery: BatteryModel, cycle: readonly Load[]): number {
  const state = createFullState(battery);
  let elapsedS = 0;
  for (let i = 0; elapsedS < 1e6; i++) {
    const { currentA, durationS } = cycle[i % cycle.length];
    const leftS = battery.secondsToEmpty(state, AT, currentA);
    if (leftS <= durationS) return (elapsedS + leftS) / 60;
    battery.draw(state, AT, { currentA, durationS });
    elapsedS += durationS;
  }
  return Number.POSITIVE_INFINITY;
}

/** Seconds for which a full battery sustains a constant current. */
const secondsFromFull = (battery: BatteryModel, currentA: number) =>
  battery.secondsToEmpty(createFullState(battery), AT, currentA);

const step = ({ mA, minutes = 1 }: { mA: number; minutes?: number }): Load => ({
  currentA: mA / 1000,
  durationS: 60 * minutes,
});

describe("the kinetic battery model", () => {
  it("obeys the battery laws", async () => {
    await fc.assert(fc.property(loads, (profile) => checkBatteryLaws(createKibam(rao), profile)));
    await fc.assert(fc.property(loads, (profile) => checkBatteryLaws(jongerdenCell(11), profile)));
    await fc.assert(fc.property(loads, (profile) => checkBatteryLaws(createKibam(rao, LEAKING), profile)));
  });

  it("reproduces the lifetimes of Rao et al.'s cell: 91 and 203 minutes", () => {
    const battery = createKibam(rao);
    expect(secondsFromFull(battery, 0.96) / 60).toBeCloseTo(91.14, 2);
    const squareWave = (periodS: number) => [
      { currentA: 0.96, durationS: periodS / 2 },
      { currentA: 0, durationS: periodS / 2 },
    ];
    expect(lifetimeMin(battery, squareWave(1))).toBeCloseTo(202.94, 1);
    expect(lifetimeMin(battery, squareWave(5))).toBeCloseTo(202.93, 1);
  });

  // The paper's loads, in mA: CL is continuous; ILs and ILl are intermittent, with short and long idle periods.
  const profiles = {
    "CL 250": [step({ mA: 250 })],
    "CL 500": [step({ mA: 500 })],
    "CL alt": [step({ mA: 500 }), step({ mA: 250 })],
    "ILs 250": [step({ mA: 250 }), step({ mA: 0 })],
    "ILs 500": [step({ mA: 500 }), step({ mA: 0 })],
    "ILs alt": [step({ mA: 500 }), step({ mA: 0 }), step({ mA: 250 }), step({ mA: 0 })],
    "ILl 250": [step({ mA: 250 }), step({ mA: 0, minutes: 2 })],
    "ILl 500": [step({ mA: 500 }), step({ mA: 0, minutes: 2 })],
  };
  // Lifetimes in minutes of the small (5.5 A·min) and the large (11 A·min) cell.
  const published = [
    { load: "CL 250", small: 4.526, large: 12.16 },
    { load: "CL 500", small: 2.017, large: 4.526 },
    { load: "CL alt", small: 2.581, large: 6.446 },
    { load: "ILs 250", small: 10.803, large: 44.775 },
    { load: "ILs 500", small: 4.304, large: 10.803 },
    { load: "ILs alt", small: 4.799, large: 16.929 },
    { load: "ILl 250", small: 21.858, large: 84.896 },
    { load: "ILl 500", small: 6.532, large: 21.858 },
  ];
  it.each(published)(
    "reproduces the published lifetimes of load $load: $small and $large minutes",
    ({ load, small, large }) => {
      expect(lifetimeMin(jongerdenCell(5.5), profiles[load])).toBeCloseTo(small, 2);
      expect(lifetimeMin(jongerdenCell(11), profiles[load])).toBeCloseTo(large, 2);
    },
  );

  it("agrees with a fine-grained integration of the two wells", () => {
    const k = 4.5e-5;
    let [availableC, boundC] = [0.625 * 7200, 0.375 * 7200];
    const stepS = 0.05;
    const flow = () => k * (boundC / 0.375 - availableC / 0.625);
    for (let t = 0; t < 3000; t += stepS) {
      const across = flow();
      availableC += stepS * (across - 0.96);
      boundC -= stepS * across;
    }
    const battery = createKibam(rao);
    const [chargeC, gapC] = drawn(battery, createFullState(battery), 0.96, 3000);
    // The available charge is c · (total − (1 − c) · gap).
    expect(0.625 * (chargeC - 0.375 * gapC)).toBeCloseTo(availableC, 1);
  });

  it("recovers at rest, without gaining charge", () => {
    const battery = createKibam(rao);
    const tired = drawn(battery, createFullState(battery), 0.96, 5000);
    const rested = drawn(battery, tired, 0, 5000);
    expect(battery.remainingC(rested, AT)).toBe(battery.remainingC(tired, AT));
    expect(battery.secondsToEmpty(rested, AT, 0.96)).toBeGreaterThan(battery.secondsToEmpty(tired, AT, 0.96));
  });

  it("is the linear battery where all charge is available", async () => {
    const battery = createKibam({ ...rao, availableFraction: 1 });
    const linear = createLinearBattery(rao.capacityC);
    await fc.assert(
      fc.property(fc.double({ min: 1e-9, max: 100, noNaN: true }), (currentA) => {
        const linearS = secondsFromFull(linear, currentA);
        expect(Math.abs(secondsFromFull(battery, currentA) - linearS)).toBeLessThanOrEqual(1e-14 * linearS);
      }),
    );
  });

  it("delivers nearly everything at a vanishing load, and only the available well at a huge one", () => {
    const battery = createKibam(rao);
    const deliveredShare = (currentA: number) => (secondsFromFull(battery, currentA) * currentA) / rao.capacityC;
    expect(deliveredShare(1e-6)).toBeCloseTo(1, 4);
    expect(deliveredShare(1e6)).toBeCloseTo(0.625, 4);
    expect(secondsFromFull(battery, Number.MIN_VALUE)).toBe(Number.POSITIVE_INFINITY);
  });

  it("takes k' in the units of a scenario: the default cell is Rao et al.'s", () => {
    // `recoveryTime` is 1/k' in µs, with k' = k / (c(1 − c)).
    const cell = { capacity: 7200, availableFraction: 0.625, recoveryTime: 5208333333 };
    const battery = kibam.build({ ...cell, selfDischarge: 0, shelfLife: 3650 }, { supplyV: 3 });
    expect(secondsFromFull(battery, 0.96) / 60).toBeCloseTo(91.14, 2);
  });
});

describe("the battery laws catch", () => {
  it("a kinetic battery that resets its height difference when a draw is split", () => {
    const correct = createKibam(rao);
    const faulty: BatteryModel = {
      ...correct,
      draw: (states, at, load) => {
        states[at + 1] = 0;
        correct.draw(states, at, load);
      },
    };
    expect(() => checkBatteryLaws(faulty, [{ currentA: 0.9, durationS: 1000 }])).toThrow("split");
  });

  it("a kinetic battery that understates its state size, and one that writes outside its state", () => {
    const correct = createKibam(rao);
    const profile = [{ currentA: 0.9, durationS: 1000 }];
    expect(() => checkBatteryLaws({ ...correct, stateNumbers: 1 }, profile)).toThrow("capacity");
    const elsewhere: BatteryModel = {
      ...correct,
      draw: (states, at, load) => {
        const gapC = states[0];
        correct.draw(states, at, load);
        if (at > 0) states[0] = gapC + 1;
      },
    };
    expect(() => checkBatteryLaws(elsewhere, profile)).toThrow("no place");
  });
});
