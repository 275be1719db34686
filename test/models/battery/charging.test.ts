// Rechargeable batteries of 7200 C (2000 mAh). The kinetic model (KiBaM) has an available well and a bound well that refills it.
// `loads` and `flows` are random current profiles; in `flows`, a negative current charges. The laws are invariants that throw if violated.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type BatteryModel, createFullState } from "../../../models/battery/battery.ts";
import { batteryCatalogue } from "../../../models/battery/catalogue.ts";
import { createKibam } from "../../../models/battery/kibam.ts";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { checkBatteryLaws, checkChargingLaws, checkPredictions } from "../../support/laws/battery.ts";
import { flows, loads } from "./loads.ts";

/** The offset of a battery's state in a state array. */
const AT = 0;
const IS_RECHARGEABLE = true;
const CELL = { capacityC: 7200, availableFraction: 0.625, recoveryPerS: 4.5e-5 / (0.625 * 0.375) };
const LEAKING = { leakA: 1e-4, shelfLifeS: 1e9 };
const batteries = {
  linear: createLinearBattery(7200),
  "linear, losing charge": createLinearBattery(7200, LEAKING),
  kinetic: createKibam(CELL, undefined, IS_RECHARGEABLE),
  "kinetic, losing charge": createKibam(CELL, LEAKING, IS_RECHARGEABLE),
};

describe.each(Object.entries(batteries))("a battery that is charged: %s", (_name, battery) => {
  it("conserves charge for any load and charging profile", async () => {
    await fc.assert(
      fc.property(flows, (profile) => checkChargingLaws(battery, profile)),
      { numRuns: 300 },
    );
  });

  it("obeys the battery laws when not charging", async () => {
    await fc.assert(fc.property(loads, (profile) => checkBatteryLaws(battery, profile)));
  });

  it("rejects a negative current in every operation", () => {
    const [state, load] = [createFullState(battery), { currentA: -1, durationS: 1 }];
    expect(() => battery.draw(state, AT, load)).toThrow(RangeError);
    expect(() => battery.charge(state, AT, load)).toThrow(RangeError);
    expect(() => battery.secondsToEmpty(state, AT, -1)).toThrow(RangeError);
  });

  it("recharges from empty to full, and then accepts only its self-discharge", () => {
    const state = createFullState(battery);
    battery.draw(state, AT, { currentA: 1, durationS: 1e5 });
    expect(battery.remainingC(state, AT)).toBe(0);
    battery.charge(state, AT, { currentA: 0.1, durationS: 1e6 });
    expect(battery.remainingC(state, AT)).toBeCloseTo(7200, 6);
    expect(battery.charge(state, AT, { currentA: 1, durationS: 1000 })).toBeCloseTo(battery.leakA * 1000, 6);
  });
});

describe("the predictions of a battery", () => {
  const rechargeable = Object.entries(batteryCatalogue).filter(([, { parameters }]) => "solar" in parameters);
  // Each kind reads the settings that it has.
  const settings = fc.record({
    capacity: fc.constantFrom(72, 7200),
    availableFraction: fc.integer({ min: 5, max: 100 }).map((percent) => percent / 100),
    recoveryTime: fc.integer({ min: 60, max: 100_000 }).map((seconds) => seconds * 1e6),
    selfDischarge: fc.constantFrom(0, 0.36),
    shelfLife: fc.constant(3650),
    solar: fc.constant({}),
  });
  const probeA = fc.integer({ min: -60, max: 10 }).map((tenthsOfDecade) => 10 ** (tenthsOfDecade / 10));

  it.each(rechargeable)("agree with stepping after any draws, rests and charges: %s", async (_kind, model) => {
    await fc.assert(
      fc.property(settings, flows, probeA, (values, profile, currentA) =>
        checkPredictions(model.build(values, { supplyV: 3 }), profile, currentA),
      ),
      { numRuns: 500 },
    );
  });

  const correct = createLinearBattery(7200);
  it.each(["secondsToEmpty", "readyShare", "remainingC"])("are reported if %s is off by a millionth", (prediction) => {
    const checkScaledBy = (factor: number) => () => {
      const scaled = { ...correct, [prediction]: (...inputs) => factor * correct[prediction](...inputs) };
      checkPredictions(scaled, [{ currentA: -1, durationS: 1 }], 0.02);
    };
    expect(checkScaledBy(1)).not.toThrow();
    expect(checkScaledBy(1 + 1e-6)).toThrow(prediction);
    expect(checkScaledBy(1 - 1e-6)).toThrow(prediction);
  });
});

describe("a kinetic battery", () => {
  it("predicts that its bound well takes a part of a fresh charge", () => {
    const battery = batteries.kinetic;
    const state = createFullState(battery);
    battery.draw(state, AT, { currentA: 0.001, durationS: battery.secondsToEmpty(state, AT, 0.001) });
    battery.charge(state, AT, { currentA: 0.1, durationS: 600 });
    const predictedS = battery.secondsToEmpty(state, AT, 0.02);
    expect(predictedS).toBeLessThan((battery.readyShare(state, AT) * battery.capacityC) / 0.02);
    let steppedS = 0;
    for (; battery.remainingC(state, AT) > 0; steppedS++) battery.draw(state, AT, { currentA: 0.02, durationS: 1 });
    expect(Math.ceil(predictedS)).toBe(steppedS);
  });

  it("charges like a numerical integration of its two wells, including after the first is full", () => {
    const battery = createKibam(CELL, undefined, IS_RECHARGEABLE);
    const state = createFullState(battery);
    battery.draw(state, AT, { currentA: 0.96, durationS: 5000 });
    // Euler integration of the two wells.
    let [availableC, boundC] = [0.625 * 7200, 0.375 * 7200];
    const stepS = 0.1;
    let takenC = 0;
    const run = (currentA: number, durationS: number) => {
      for (let t = 0; t < durationS; t += stepS) {
        const flow = 4.5e-5 * (boundC / 0.375 - availableC / 0.625) * stepS;
        const next = Math.min(0.625 * 7200, availableC + flow - currentA * stepS);
        takenC += next - availableC - flow;
        availableC = next;
        boundC -= flow;
      }
    };
    run(0.96, 5000);
    takenC = 0;
    run(-0.8, 10_000);
    // Less than the 8000 C offered, so the available well did fill up.
    expect(takenC).toBeLessThan(7000);
    expect(Math.abs(battery.charge(state, AT, { currentA: 0.8, durationS: 10_000 }) - takenC)).toBeLessThan(0.5);
    expect(Math.abs(battery.remainingC(state, AT) - availableC - boundC)).toBeLessThan(0.5);
  });
});

describe("the charging laws catch", () => {
  const correct = createLinearBattery(7200);
  const profile = [
    { currentA: 1, durationS: 1000 },
    { currentA: -1, durationS: 500 },
    { currentA: -1, durationS: 1000 },
  ];
  const faultyBatteries: { readonly [name: string]: BatteryModel } = {
    "a battery that charges beyond its capacity": {
      ...correct,
      charge: (states, at, { currentA, durationS }) => {
        states[at] += currentA * durationS;
        return currentA * durationS;
      },
    },
    "a battery that loses part of the accepted charge": {
      ...correct,
      charge: (states, at, source) => {
        const takenC = correct.charge(states, at, source);
        states[at] -= takenC / 100;
        return takenC;
      },
    },
    "a battery that stops early": { ...correct, charge: () => 0 },
  };
  it("nothing in the correct battery", () => checkChargingLaws(correct, profile));
  it.each(Object.entries(faultyBatteries))("%s", (_name, faulty) => {
    expect(() => checkChargingLaws(faulty, profile)).toThrow();
  });
});

describe("a kinetic battery with two wells of 50 C and a recovery time of 1 s", () => {
  const cell = { capacityC: 100, availableFraction: 0.5, recoveryPerS: 1 };
  const battery = createKibam(cell, undefined, IS_RECHARGEABLE);
  /** The state is the total charge, and the gap between the heights of the wells. */
  const stateOf = ({ availableC, boundC }: { availableC: number; boundC: number }) =>
    Float64Array.of(availableC + boundC, 2 * (boundC - availableC));

  it.each([
    // The bound well fills its 25 C of room with a half-life of 2 ln 2 s.
    { currentA: 100, durationS: 2 * Math.LN2, acceptedC: 12.5, availableC: 50 },
    // The gap goes from −50 C to −2 C − 48 C ÷ e.
    { currentA: 1, durationS: 1, acceptedC: 1, availableC: 42.915 },
    { currentA: 1, durationS: 20, acceptedC: 20, availableC: 48 },
    { currentA: 8, durationS: 0.5, acceptedC: 4, availableC: 48.656 },
    { currentA: 1, durationS: 100, acceptedC: 25, availableC: 50 },
    { currentA: 0, durationS: 100, acceptedC: 0, availableC: 37.5 },
  ])(
    "whose available well alone is full accepts $acceptedC C of a current of $currentA A",
    ({ acceptedC, availableC, ...source }) => {
      const state = stateOf({ availableC: 50, boundC: 25 });
      expect(battery.charge(state, AT, source)).toBeCloseTo(acceptedC, 9);
      expect(100 * battery.readyShare(state, AT)).toBeCloseTo(availableC, 2);
    },
  );

  it.each([0.1, 1, 4, 8, 12, 13, 30])("accepts as much of a current of %d A in one step as in many", (currentA) => {
    for (const durationS of [0.5, 2, 5, 30]) {
      const [once, stepped] = [stateOf({ availableC: 50, boundC: 25 }), stateOf({ availableC: 50, boundC: 25 })];
      battery.charge(once, AT, { currentA, durationS });
      for (let step = 0; step < 50; step++) battery.charge(stepped, AT, { currentA, durationS: durationS / 50 });
      expect(battery.remainingC(once, AT)).toBeCloseTo(battery.remainingC(stepped, AT), 6);
    }
  });

  const settings = { capacity: 100, availableFraction: 0.5, recoveryTime: 1e6, selfDischarge: 0, shelfLife: 1 };
  it.each([
    { kind: "a rechargeable one", model: battery, keptC: 50 },
    {
      kind: "one with a panel",
      model: batteryCatalogue.kibam.build({ ...settings, solar: {} }, { supplyV: 3 }),
      keptC: 50,
    },
    { kind: "a primary one", model: createKibam(cell), keptC: 0 },
    { kind: "one without a panel", model: batteryCatalogue.kibam.build(settings, { supplyV: 3 }), keptC: 0 },
  ])("recovers $keptC C after a surge has emptied it, if it is $kind", ({ model, keptC }) => {
    const state = createFullState(model);
    model.draw(state, AT, { currentA: 1e6, durationS: 60e-6 });
    expect(model.remainingC(state, AT)).toBe(0);
    expect(model.readyShare(state, AT)).toBe(0);
    expect(model.secondsToEmpty(state, AT, 0)).toBe(0);
    model.charge(state, AT, { currentA: 0, durationS: 100 });
    expect(model.remainingC(state, AT)).toBeCloseTo(keptC, 2);
  });

  it("leaks until it is empty if the charging current is too weak", () => {
    const leaking = createKibam(cell, { leakA: 2, shelfLifeS: 1 }, IS_RECHARGEABLE);
    const state = createFullState(leaking);
    expect(leaking.charge(state, AT, { currentA: 1, durationS: 10 })).toBe(10);
    expect(leaking.remainingC(state, AT)).toBe(90);
    leaking.charge(state, AT, { currentA: 1, durationS: 1000 });
    expect([...state]).toEqual([0, 0]);
  });

  it("lasts forever without a load, and is all usable by default", () => {
    expect(battery.secondsToEmpty(stateOf({ availableC: 0.1, boundC: 0.1 }), AT, 0)).toBe(Number.POSITIVE_INFINITY);
    expect(battery.leastShare).toBe(1);
  });
});
