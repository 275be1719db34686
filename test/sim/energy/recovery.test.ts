// Time of death under repeating load profiles (`deathUs`), against a numerical integration (`availableAfter`) that must leave no
// available charge at that time. KiBaM is the kinetic battery model: charge flows from a bound well into an available well, and the node
// dies when the latter is empty. Far from depletion, the simulator averages the load over intervals of up to STRETCH_US.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createKibam } from "../../../models/battery/kibam.ts";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { STRETCH_US } from "../../../sim/energy/battery-depletion.ts";
import { availableAfter, deathUs, type LoadReporting, type Profile, type Wells } from "./profile.ts";

const LARGEST_A = 0.02;
const INTEGRATION_STEP_MS = 100;
const FOREVER_US = 1e12;

/** Error bound of `BatteryDepletion` for the available charge at death, plus the charge of 2 µs, C. */
function errorBoundC({ availableFraction, recoveryPerS }: Wells): number {
  const stretchS = STRETCH_US / 1e6;
  return ((1 - availableFraction) * (1 + recoveryPerS * stretchS) * LARGEST_A * stretchS) / 8 + LARGEST_A * 2e-6;
}

/** Reference charge in the available well at the simulated time of death, C. */
function leftAtDeathC(wells: Wells, profile: Profile, reporting: LoadReporting = "always"): number {
  const died = deathUs(createKibam(wells), profile, FOREVER_US, reporting);
  expect(died).toBeLessThan(FOREVER_US);
  return availableAfter(wells, profile, died, INTEGRATION_STEP_MS);
}

const anyWells = fc.record({
  capacityC: fc.constantFrom(2, 10, 40),
  availableFraction: fc.constantFrom(0.2, 0.625, 0.9),
  recoveryPerS: fc.constantFrom(1 / 60, 1 / 600, 1 / 5208),
});
const anyCurrentA = fc.constantFrom(1e-5, 0.001, 0.005, LARGEST_A);
const anyProfile = fc
  .array(fc.record({ ms: fc.constantFrom(100, 300, 700, 1000, 5000, 60_000, 600_000), currentA: anyCurrentA }), {
    minLength: 1,
    maxLength: 12,
  })
  .map((loads) => [...loads, { ms: 1000, currentA: LARGEST_A }]);

describe("a KiBaM battery", () => {
  it("is depleted within the error bound for any load profile", async () => {
    await fc.assert(
      fc.property(anyWells, anyProfile, (wells, profile) => {
        expect(Math.abs(leftAtDeathC(wells, profile))).toBeLessThanOrEqual(errorBoundC(wells));
      }),
      { numRuns: 40 },
    );
  });

  it("exceeds the bound if early loads are aggregated over unlimited intervals", () => {
    const wells: Wells = { capacityC: 40, availableFraction: 0.625, recoveryPerS: 1 / 600 };
    const profile: Profile = [
      { ms: 1_200_000, currentA: 1e-5 },
      { ms: 600_000, currentA: LARGEST_A },
    ];
    // "near the end": load changes are reported to the battery only when it is almost empty.
    expect(Math.abs(leftAtDeathC(wells, profile, "near the end"))).toBeGreaterThan(10 * errorBoundC(wells));
    expect(Math.abs(leftAtDeathC(wells, profile))).toBeLessThanOrEqual(errorBoundC(wells));
  });

  it("treats self-discharge as an additional constant load", async () => {
    const leakA = 1e-4;
    await fc.assert(
      fc.property(anyWells, anyProfile, (wells, profile) => {
        const died = deathUs(createKibam(wells, { leakA, shelfLifeS: 1e9 }), profile, FOREVER_US);
        const drawn = profile.map(({ ms, currentA }) => ({ ms, currentA: currentA + leakA }));
        expect(Math.abs(availableAfter(wells, drawn, died, INTEGRATION_STEP_MS))).toBeLessThanOrEqual(
          errorBoundC(wells),
        );
      }),
      { numRuns: 20 },
    );
  });

  it("delivers more charge under an intermittent load (recovery effect)", () => {
    const wells = { capacityC: 10, availableFraction: 0.5, recoveryPerS: 1 / 100 };
    const loaded = { ms: 10_000, currentA: LARGEST_A };
    const continuousUs = deathUs(createKibam(wells), [loaded], FOREVER_US);
    const withRests = deathUs(createKibam(wells), [loaded, { ms: 90_000, currentA: 0 }], FOREVER_US);
    // The load is on for the first 10 s of every 100 s.
    const underLoadUs = (died: number) => Math.floor(died / 100e6) * 10e6 + Math.min(died % 100e6, 10e6);
    expect(underLoadUs(withRests)).toBeGreaterThan(1.2 * continuousUs);
    expect(underLoadUs(withRests)).toBeLessThanOrEqual((wells.capacityC / LARGEST_A) * 1e6);
  });
});

describe("a linear battery", () => {
  it("is depleted within 2 µs of the time at which the drawn charge reaches its capacity", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(2, 10, 40), anyProfile, (capacityC, profile) => {
        const died = deathUs(createLinearBattery(capacityC), profile, FOREVER_US);
        const wells: Wells = { capacityC, availableFraction: 1, recoveryPerS: 1 };
        // Without recovery, one integration step per load is exact.
        const stepMs = 1e9;
        expect(Math.abs(availableAfter(wells, profile, died, stepMs))).toBeLessThanOrEqual(LARGEST_A * 2e-6);
      }),
      { numRuns: 40 },
    );
  });
});

describe("an instantaneous load", () => {
  // Without it, the battery lasts 199 s: 0.01 C in the first second, the other 0.99 C in 198 s.
  const profile: Profile = [
    { ms: 1000, currentA: 0.01 },
    { ms: 3_600_000, currentA: 0.005 },
  ];
  const deathWithLoadUs = (atUs: number, chargeC: number) =>
    deathUs(createLinearBattery(1), profile, FOREVER_US, "always", new Map([[atUs, chargeC]]));

  it("advances depletion according to its charge, also if it empties the battery", () => {
    // At 5 mA, 0.005 C is 1 s of life and 0.25 C is 50 s. The last load exceeds what is left.
    for (const { atUs, chargeC, diedUs } of [
      { atUs: 2_000_000, chargeC: 0.005, diedUs: 198_000_000 },
      { atUs: 120_000_000, chargeC: 0.25, diedUs: 149_000_000 },
      { atUs: 148_000_000, chargeC: 0.25, diedUs: 149_000_000 },
      { atUs: 198_000_000, chargeC: 0.25, diedUs: 198_000_000 },
    ]) {
      expect(Math.abs(deathWithLoadUs(atUs, chargeC) - diedUs)).toBeLessThanOrEqual(1);
    }
  });

  it("postpones depletion if its charge is negative (a refund)", () => {
    for (const atUs of [2_000_000, 120_000_000, 198_000_000])
      expect(Math.abs(deathWithLoadUs(atUs, -0.005) - 200_000_000)).toBeLessThanOrEqual(1);
  });
});
