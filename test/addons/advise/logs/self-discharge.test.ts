/** The effect of a battery's self-discharge on advised lifetimes. `yearsWithLoss` converts a lifetime from one rate to another. */
import { expect, it } from "vitest";
import { computeAgeing, createFullState } from "../../../../models/battery/battery.ts";
import { createLinearBattery } from "../../../../models/battery/linear.ts";
import { selfDischargeNotes, yearsWithLoss } from "../../../../src/addons/advise/logs/self-discharge.ts";

const PLAIN = { kind: "linear", capacity: "2000 mAh" };
/** Self-discharge per year. */
const [DEFAULT_RATE, LI_ION_RATE] = [0.01, 0.3];

/** The lifetime in the battery model, for 2000 mAh (7200 C) and a shelf life of 3650 days. */
function modelYears(currentA: number, selfDischarge: number): number {
  const battery = createLinearBattery(7200, computeAgeing(7200, { selfDischarge, shelfLife: 3650 }));
  return battery.secondsToEmpty(createFullState(battery), 0, currentA) / (365 * 86_400);
}

it.each([25e-6, 70e-6, 1e-3])("agrees with the model of a battery at %d A", (currentA) => {
  expect(yearsWithLoss(modelYears(currentA, DEFAULT_RATE), DEFAULT_RATE, LI_ION_RATE)).toBeCloseTo(
    modelYears(currentA, LI_ION_RATE),
    6,
  );
});

it("gives an upper bound where the life ends at the shelf life", () => {
  expect(yearsWithLoss(3650 / 365, DEFAULT_RATE, LI_ION_RATE)).toBeGreaterThanOrEqual(modelYears(1e-6, LI_ION_RATE));
});

it("names only the radios whose lifetime a Li-ion cell shortens", () => {
  // At 30 % a year, self-discharge alone empties the cell in 1 / 0.3 = 3.3 years.
  const lives = [10, 10, 8.2, 0.3].map((years, i) => ({ years, radio: "ABCD"[i]! }));
  expect(selfDischargeNotes(PLAIN, lives)).toEqual([
    expect.stringMatching(/about 30 % .* not 1 %.* at most 3\.3 years over A or B, 2\.4 years over C\.$/),
  ]);
  expect(selfDischargeNotes(PLAIN, [{ years: 0.3 }])).toEqual([]);
});

it("has a note for a named cell only if self-discharge exceeds the node's consumption", () => {
  expect(selfDischargeNotes({ kind: "cr2032" }, [{ years: 8 }])).toEqual([]);
  expect(selfDischargeNotes({ kind: "li-ion-18650" }, [{ years: 1 }])).toEqual([]);
  expect(selfDischargeNotes({ kind: "li-ion-18650" }, [{ years: 2.7 }])).toEqual([
    expect.stringMatching(/30 % a year.* 3\.3 years/),
  ]);
});
