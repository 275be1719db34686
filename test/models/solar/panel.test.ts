// Clearness is the share of extraterrestrial irradiation that reaches the ground; `clearnessOf` takes (day, mean, clear-sky value).
// `panel` is the rated power in W, and `currentA` takes the index of a 10-minute step.

import { describe, expect, it } from "vitest";
import { streamKey } from "../../../models/base/random.ts";
import { batteryCatalogue } from "../../../models/battery/catalogue.ts";
import { CloudModel, createPanel } from "../../../models/solar/panel.ts";
import { defaultsOf } from "../../support/defaults.ts";

const STEPS_A_DAY = 144;
const settings = { panel: 1, latitude: 48, tilt: 0, clearness: 0.4, efficiency: 0.7, restart: 0.05 };
const JANUARY = Date.UTC(2026, 0, 1);
const charging = { epochMs: JANUARY, key: streamKey("seed", "clouds") };

const CELL_V = 3.7;

/** Peak sun hours: the kWh from a lossless 1 kW panel on an average day of this month. */
function sunHours(month: number, change: Partial<typeof settings>): number {
  const panel = createPanel({ ...settings, panel: 1000, efficiency: 1, ...change }, charging);
  const first = (Date.UTC(2026, month, 1) - JANUARY) / 600_000;
  const steps = 30 * STEPS_A_DAY;
  let sum = 0;
  for (let step = 0; step < steps; step++) sum += panel.currentA(first + step);
  // 6 steps per hour, 1000 Wh per kWh, 30 days.
  return (sum * CELL_V) / 6 / 1000 / 30;
}

describe("clouds", () => {
  const days = (key: string, mean: number) => {
    const clouds = new CloudModel(streamKey(key, "clouds"));
    return Array.from({ length: 4000 }, (_, day) => clouds.clearnessOf(day, mean, 0.75));
  };
  const meanOf = (values: readonly number[]) => values.reduce((sum, one) => sum + one, 0) / values.length;

  it.each([0.2, 0.3, 0.5, 0.65])("have a mean clearness of %f, and never exceed a clear sky", (mean) => {
    const shares = days("a", mean);
    expect(Math.abs(meanOf(shares) - mean)).toBeLessThan(0.012);
    expect(Math.max(...shares)).toBeLessThanOrEqual(0.75);
    expect(Math.min(...shares)).toBeGreaterThanOrEqual(0.05);
  });

  it("have an autocorrelation of 0.3 after one day, and none after a week", () => {
    const shares = days("b", 0.4);
    const mean = meanOf(shares);
    const correlation = (lag: number) => {
      const both = shares.slice(lag).map((one, i) => (one - mean) * (shares[i] - mean));
      return meanOf(both) / meanOf(shares.map((one) => (one - mean) ** 2));
    };
    expect(Math.abs(correlation(1) - 0.29)).toBeLessThan(0.06);
    expect(Math.abs(correlation(7))).toBeLessThan(0.06);
  });

  it("depend on the seed, not on the query order", () => {
    const [one, other] = [new CloudModel(streamKey("c", "clouds")), new CloudModel(streamKey("c", "clouds"))];
    const late = one.clearnessOf(9, 0.4, 0.75);
    expect(other.clearnessOf(3, 0.4, 0.75)).toBe(one.clearnessOf(3, 0.4, 0.75));
    expect(other.clearnessOf(9, 0.4, 0.75)).toBe(late);
    expect(days("d", 0.4)).not.toEqual(days("e", 0.4));
  });
});

describe("a panel", () => {
  it("gives current in proportion to its power and efficiency, and none at night", () => {
    const small = createPanel(settings, charging);
    const large = createPanel({ ...settings, panel: 2, efficiency: 0.35 }, charging);
    const noon = STEPS_A_DAY / 2;
    expect(small.currentA(noon)).toBeGreaterThan(0);
    expect(large.currentA(noon)).toBeCloseTo(small.currentA(noon), 15);
    expect(small.currentA(0)).toBe(0);
  });

  it("peaks near its own rated current, as with a linear charger", () => {
    const { solar } = batteryCatalogue.linear.parameters;
    const { efficiency } = defaultsOf(solar.members, { panel: 1, latitude: 0 });
    const panel = createPanel({ ...settings, latitude: 0, clearness: 0.75, efficiency }, charging);
    const mostA = Math.max(...Array.from({ length: STEPS_A_DAY }, (_, step) => panel.currentA(step)));
    // A panel of 5.5 V and 1 W gives 182 mA in full sun.
    expect(mostA).toBeGreaterThan(0.12);
    expect(mostA).toBeLessThan(0.2);
  });

  it("yields 40 % of extraterrestrial irradiation in June and December, within 25 %, at 48° north", () => {
    const [june, december] = [sunHours(5, {}), sunHours(11, {})];
    // Extraterrestrial irradiation is 11.6 and 2.4 kWh/m² per day.
    expect(Math.abs(june / (0.4 * 11.6) - 1)).toBeLessThan(0.25);
    expect(Math.abs(december / (0.4 * 2.4) - 1)).toBeLessThan(0.25);
  });

  it("takes a clearness for each month", () => {
    const clearness = Array.from({ length: 12 }, (_, month) => (month === 0 ? 0.1 : 0.6)) as never;
    expect(sunHours(0, { clearness })).toBeLessThan(0.4 * sunHours(0, { clearness: 0.6 }));
    expect(sunHours(5, { clearness })).toBeCloseTo(sunHours(5, { clearness: 0.6 }), 9);
  });

  it("starts at the epoch's time of day", () => {
    const midnight = createPanel(settings, charging);
    const morning = createPanel(settings, { ...charging, epochMs: JANUARY + 9 * 3_600_000 });
    // 9 hours are 54 steps.
    for (const step of [0, 20, 100]) expect(morning.currentA(step)).toBe(midnight.currentA(step + 54));
  });
});
