import { describe, expect, it } from "vitest";
import { meanOf } from "../../src/tools/findings/contest.ts";
import { findBestWithin } from "../../src/tools/findings/latency-curve.ts";
import { bestVariant, ratioBetween } from "../../src/tools/findings/standings.ts";

const LIMITS = [
  { text: "latency", metric: "latencyS.p90", alsoMetric: "updateLatencyS.p90", comparison: "<=", value: 3 },
  { text: "error", metric: "overallNrmse", comparison: "<=", value: 0.05 },
];

function daysWithin(limitS, ...settings) {
  const points = settings.map(({ p90, updates = p90, days, error = 0.01 }, value) => {
    const run = {
      latencyS: { p90 },
      updateLatencyS: { p90: updates },
      lifeDays: { firstDead: days },
      overallNrmse: error,
    };
    return { value, arm: { protocol: "a", choices: {}, circumstances: {}, worlds: [run, run] } };
  });
  const best = findBestWithin({ protocol: "a", fixed: {}, points }, LIMITS, limitS);
  return best && meanOf(best).mean;
}

describe("the lifetime within a latency limit", () => {
  const FAST = { p90: 1, days: 100 };
  const SLOW = { p90: 4, days: 400 };

  it("is interpolated to the limit", () => expect(daysWithin(2, FAST, SLOW)).toBeCloseTo(200));

  it("is not extrapolated", () => {
    expect(daysWithin(0.5, FAST, SLOW)).toBeUndefined();
    expect(daysWithin(30, FAST, SLOW)).toBe(400);
  });

  it("leaves the limit unused if a faster setting lasts longer", () =>
    expect(daysWithin(8, FAST, SLOW, { p90: 9, days: 300 })).toBe(400));

  it("holds the updates to the limit too", () =>
    expect(daysWithin(4, FAST, { ...SLOW, updates: 16 })).toBeCloseTo(200));

  it("does not rest on a setting that misses another limit", () =>
    expect(daysWithin(2, FAST, { ...SLOW, error: 0.06 })).toBe(100));
});

describe("a site's summary", () => {
  const entry = (mean, limit = { status: "met" }) => ({ objective: { mean }, limits: [limit] });
  const choose = (protocols) => bestVariant({ groups: [{ protocols }] }, "a");

  it("gives a protocol's longest-lived variant whose means meet the limits", () => {
    expect(choose({ a: entry(1), "a-tsch": entry(2), b: entry(3) })).toBe("a-tsch");
    expect(choose({ a: entry(1), "a-tsch": entry(2, { status: "borderline", isMeanBeyond: true }) })).toBe("a");
    expect(() => choose({ a: entry(1, { status: "missed" }) })).toThrow();
  });

  it("inverts a ratio with its interval", () => {
    const ratios = [{ of: "a", to: "b", mean: 2, low: 1.6, high: 2.5 }];
    expect(ratioBetween({ ratios }, "b", "a")).toEqual({ mean: 0.5, low: 0.4, high: 0.625 });
  });
});
