// Battery cells modelled from their data sheets. Temperatures are in °C, `cutOff` in V and charges in C (1 mAh = 3.6 C).

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { WORST_CASE_USABLE_SHARE } from "../../../models/battery/battery.ts";
import {
  type CellDataSheet,
  defineCell,
  defineRechargeableCell,
  defineSaggingCell,
  usableChargeC,
} from "../../../models/battery/cell-model.ts";
import { cells } from "../../../models/battery/cells.ts";
import { checkBatteryLaws } from "../../support/laws/battery.ts";
import { checkProperty } from "../../support/properties.ts";
import { loads } from "./loads.ts";

const AGEING = { selfDischarge: 0.01, shelfLife: 3650 };
// The usable capacity; `minimumV` is the board's minimum supply voltage.
const mAh = (
  kind: keyof typeof cells,
  { minimumV, ...use }: { temperature?: number; cutOff?: number; minimumV?: number } = {},
) => {
  const values = { temperature: undefined, cutOff: undefined, ...use, ...AGEING, solar: undefined };
  return cells[kind].build(values, { minimumV }).capacityC / 3.6;
};

/** The error for a cut-off that even a full battery does not exceed. */
const cutOffError = ({ found, limit }: { found: string; limit: string }) =>
  expect.objectContaining({
    path: "cutOff",
    found: expect.stringContaining(found),
    expected: expect.stringContaining(` ${limit}`),
  });

describe("named cells", () => {
  it.each(Object.keys(cells) as (keyof typeof cells)[])("%s obeys the battery laws", async (kind) => {
    const battery = cells[kind].build({ temperature: undefined, cutOff: undefined, ...AGEING, solar: undefined });
    await fc.assert(fc.property(loads, (profile) => checkBatteryLaws(battery, profile)));
  });

  it("have the capacities in their data sheets", () => {
    expect(mAh("cr2032")).toBeCloseTo(225, 9);
    expect(mAh("cr2477")).toBeCloseTo(1000, 9);
    expect(mAh("cr2032", { temperature: -10 }) / mAh("cr2032")).toBeCloseTo(1109 / 1150, 2); // hours at 15 kΩ
    expect(mAh("2-aa-lithium", { temperature: -40 })).toBeCloseTo(3395, 0);
    expect(mAh("2-aa-alkaline", { temperature: -18 })).toBeLessThan(0.25 * mAh("2-aa-alkaline"));
    expect(mAh("2-aa-alkaline", { cutOff: 2.4 })).toBeCloseTo((2850 * 35) / 52.6, -1); // hours at 50 mA
  });

  it("derate for frost in the worst case if no temperature is set, down to the generic worst-case share", () => {
    const share = (kind: keyof typeof cells, temperature?: number) =>
      cells[kind].build({ temperature, cutOff: undefined, ...AGEING, solar: undefined }).leastShare;
    const all = (Object.keys(cells) as (keyof typeof cells)[]).map((kind) => share(kind));
    expect(Math.min(...all)).toBe(WORST_CASE_USABLE_SHARE);
    // The data sheet's share of capacity at −10 °C.
    expect(share("2-aa-alkaline")).toBeCloseTo(0.58, 9);
    expect(share("2-aa-alkaline", 20)).toBe(1);
  });

  it("cut off at the board's minimum voltage unless cutOff is set", () => {
    expect(mAh("2-aa-alkaline", { minimumV: 2.1 })).toBe(mAh("2-aa-alkaline", { cutOff: 2.1 }));
    expect(mAh("2-aa-alkaline", { cutOff: 2.4, minimumV: 1.7 })).toBe(mAh("2-aa-alkaline", { cutOff: 2.4 }));
    expect(() => mAh("cr2032", { minimumV: 3.1 })).toThrow(cutOffError({ found: "3.1 V", limit: "2.97 V" }));
  });

  it("in series deliver more charge above the board's minimum voltage", () => {
    expect(mAh("3-aa-alkaline", { cutOff: 3.6 })).toBe(mAh("2-aa-alkaline", { cutOff: 2.4 }));
    expect(mAh("4-aa-lithium")).toBe(mAh("2-aa-lithium"));
    const shareAt3V = (kind: keyof typeof cells) => mAh(kind, { minimumV: 3 }) / 2850;
    expect(() => shareAt3V("2-aa-alkaline")).toThrow(cutOffError({ found: "3 V", limit: "3 V" }));
    // Three cells cut off at 1 V each, where the discharge curve gives 0.888 of the 2850 mAh.
    expect(shareAt3V("3-aa-alkaline")).toBeCloseTo(0.888, 9);
    expect(shareAt3V("4-aa-alkaline")).toBe(1);
  });

  it("of LiPo type cut off at their protection voltage", () => {
    expect(mAh("lipo-1200", { minimumV: 2.5 })).toBeCloseTo(1200, 9);
    expect(mAh("lipo-500", { cutOff: 3.4 }) / 500).toBeCloseTo(0.982, 3);
  });

  it("never deliver more charge at a higher cut-off", async () => {
    const volts = fc.double({ min: 0.5, max: 2.9, noNaN: true });
    const kinds = fc.constantFrom<keyof typeof cells>(
      "cr2032",
      "2-aa-alkaline",
      "2-aa-lithium",
      "ls14500",
      "li-ion-18650",
    );
    const neverRises = (usable: (kind: keyof typeof cells, cutOff: number) => number) =>
      fc.property(kinds, volts, volts, (kind, a, b) => usable(kind, Math.min(a, b)) >= usable(kind, Math.max(a, b)));
    await fc.assert(neverRises((kind, cutOff) => mAh(kind, { cutOff })));
    // Negative control: the property fails for the mirrored discharge curves, so they are not flat.
    expect((await checkProperty(neverRises((kind, cutOff) => mAh(kind, { cutOff: 3.4 - cutOff })))).failed).toBe(true);
  });

  it("interpolate their curves linearly, and clamp beyond the ends", () => {
    // The curves are [°C, share of capacity] and [cut-off in V, share of capacity]; 1000 mAh is 3600 C.
    const sheet = {
      capacityMah: 1000,
      byTemperature: [
        [0, 0.5],
        [20, 1],
      ],
      byVoltage: [
        [2, 1],
        [3, 0],
      ],
    } as unknown as CellDataSheet;
    expect(usableChargeC(sheet, { temperature: 10, cutOff: 2.5 })).toBeCloseTo(3600 * 0.75 * 0.5, 9);
    expect(usableChargeC(sheet, { temperature: 40, cutOff: 1 })).toBe(3600);
    expect(usableChargeC(sheet, { temperature: -40, cutOff: 3.5 })).toBe(0);
  });
});

describe("a cell of 3600 C whose voltage falls evenly from 3 V to 2 V", () => {
  const plain: CellDataSheet = {
    summary: "A cell.",
    source: "made up",
    capacityMah: 1000,
    byVoltage: [
      [2, 1],
      [3, 0],
    ],
    selfDischarge: { value: "1 %", source: "made up" },
    shelfLife: { value: "10 y", source: "made up" },
  };
  const coldSensitive: CellDataSheet = {
    ...plain,
    byTemperature: [
      [-10, 0.4],
      [20, 0.8],
      [40, 1],
    ],
  };
  const sagging: CellDataSheet = {
    ...plain,
    ohmsByDepth: [
      [0, 10],
      [1, 30],
    ],
  };
  const build = (sheet: CellDataSheet, settings = {}) =>
    defineCell(sheet).build({ temperature: undefined, cutOff: undefined, ...AGEING, ...settings });

  it("is empty when its voltage under the peak current reaches the cut-off", () => {
    // Half empty, it has 2.5 V and 20 Ω, so 25 mA take it to 2 V. A quarter empty, it has 2.75 V and 15 Ω.
    expect(build(sagging).atPeak!(0.025)).toMatchObject({ capacityC: expect.closeTo(1800, 4), failsFresh: false });
    expect(build(sagging, { cutOff: 2.375 }).atPeak!(0.025).capacityC).toBeCloseTo(900, 4);
    // At 2 mA, it yields 49/52 of its charge.
    expect(build(sagging).atPeak!(0.002).capacityC).toBeCloseTo(3392.3077, 4);
  });

  it("fails fresh, but keeps its charge, if the first peak takes it below the cut-off", () => {
    expect(build(sagging).atPeak!(0.2)).toMatchObject({ capacityC: 3600, failsFresh: true });
  });

  it("is one shared model for all nodes with the same peak current", () => {
    const cell = build(sagging);
    expect(cell.atPeak!(0.01)).toBe(cell.atPeak!(0.01));
  });

  it("does not sag behind a capacitor, or if its resistance is unknown", () => {
    expect(build(sagging, { buffered: true }).atPeak).toBeUndefined();
    expect(build(plain).atPeak).toBeUndefined();
    expect(usableChargeC(plain, { peakA: 1 })).toBe(3600);
  });

  it("states its highest pulse current in amperes, and cites its source", () => {
    const pulsed = { ...plain, pulse: { currentMa: 250, source: "a pulse rating" } };
    expect(build(pulsed).pulseA).toBe(0.25);
    expect(build(plain).pulseA).toBeUndefined();
    expect(defineCell(pulsed).source).toContain(pulsed.pulse.source);
    expect(defineCell(plain).source).toBe(plain.source);
  });

  it("self-discharges by its nominal capacity, whatever the cut-off", () => {
    // 36 C in a year of 31,536,000 s.
    expect(build(plain, { cutOff: 2.5 }).leakA * 1e6).toBeCloseTo(1.14155, 5);
  });

  it.each([
    { worstCase: "loses nothing without data on temperature", sheet: plain, settings: {}, share: 1 },
    { worstCase: "has frost in place of room temperature", sheet: coldSensitive, settings: {}, share: 0.5 },
    { worstCase: "keeps a stated temperature", sheet: coldSensitive, settings: { temperature: 0 }, share: 1 },
    // 30 % of the 2880 C at room temperature are 60 % of the 1440 C in frost.
    {
      worstCase: "does not count the cold twice",
      sheet: { ...coldSensitive, leastShare: 0.3 },
      settings: { temperature: -10 },
      share: 0.6,
    },
    {
      worstCase: "is never better than the stated case",
      sheet: { ...coldSensitive, leastShare: 0.9 },
      settings: { temperature: -10 },
      share: 1,
    },
  ])("has a worst case that $worstCase", ({ sheet, settings, share }) => {
    expect(build(sheet, settings).leastShare).toBeCloseTo(share, 12);
  });

  it("is rejected only if no charge is left, and the error names the board only for the board's cut-off", () => {
    expect(build(plain, { cutOff: 2.9999 }).capacityC).toBeCloseTo(0.36, 9);
    expect(() => build(plain, { cutOff: 3 })).toThrow(expect.objectContaining({ found: "3 V" }));
    const onBoard = () =>
      defineCell(plain).build({ temperature: undefined, cutOff: undefined, ...AGEING }, { minimumV: 3 });
    expect(onBoard).toThrow(expect.objectContaining({ found: expect.stringContaining("board") }));
  });

  it("accepts only the temperatures that its data cover", () => {
    expect(defineCell(coldSensitive).parameters.temperature).toMatchObject({ minimum: -10, maximum: 40 });
    expect(defineCell(plain).parameters.temperature).toMatchObject({ minimum: 20, maximum: 20 });
  });

  it("needs no settings for its conditions, and takes only a positive cut-off", () => {
    expect(defineSaggingCell(sagging).parameters).toMatchObject({
      temperature: { optional: true },
      cutOff: { optional: true, exclusiveMinimum: 0 },
      buffered: { optional: true },
    });
    expect(defineRechargeableCell(plain).parameters).toHaveProperty("solar");
  });
});
