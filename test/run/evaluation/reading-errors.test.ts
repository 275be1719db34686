// NRMSE is the RMS error of a subscriber's estimate over time, divided by the range of the true readings. `nrmse` covers only
// the time with an estimate; `overallNrmse` also scores the time without one (`unknownShare`). An `ordinal` is a sample's index.
import { describe, expect, it } from "vitest";
import { PackedQuantities } from "../../../models/base/packed-quantities.ts";
import { ReadingErrors } from "../../../src/run/evaluation/reading-errors.ts";
import { hasKind } from "../../support/kinds.ts";
import { runShipped } from "../../support/scenarios.ts";
import { evaluateScene, type Update } from "./scene.ts";

/** Readings 0, 10, 0, 10 for 10 µs each: range 10, variance 25. */
function errorsOf(received: readonly Update[], offset = 0) {
  const samples = [0, 10, 0, 10].map((value, i) => [10 * i, value + offset] as const);
  const { metrics } = evaluateScene({ durationUs: 40, periodUs: 10, samples, received: [received] });
  return { nrmse: metrics.nrmse, unknown: metrics.unknownShare, overall: metrics.overallNrmse };
}
const withoutDelay = (...ordinals: number[]) => ordinals.map((ordinal) => ({ ordinal, atUs: 10 * ordinal }));

describe("the overall NRMSE", () => {
  it("scores time without an estimate at twice the variance, however large the readings", () => {
    // No estimate for half of the time: √(0.5 × 2 × 25) ÷ 10 = 0.5.
    for (const offset of [0, 1e12])
      expect(errorsOf(withoutDelay(2, 3), offset)).toEqual({ nrmse: 0, unknown: 0.5, overall: expect.closeTo(0.5, 4) });
  });

  it("has a value if nothing arrived, but none if messages carry no value", () => {
    expect(errorsOf([])).toEqual({ nrmse: null, unknown: 1, overall: expect.closeTo(Math.sqrt(50) / 10, 12) });
    expect(errorsOf([{ ordinal: 0, atUs: 0, value: Number.NaN }]).overall).toBeNull();
  });

  it("equals the NRMSE without such time, and is never below it", () => {
    // The estimate stays at 10, so it is off by the whole range for a quarter of the time: √0.25.
    const always = errorsOf(withoutDelay(0, 1));
    expect([always.nrmse, always.overall]).toEqual([0.5, 0.5]);
    expect(errorsOf([{ ordinal: 3, atUs: 30, value: 0 }])).toMatchObject({ nrmse: 1, overall: 1 });
  });
});

describe("the NRMSE of several quantities", () => {
  it("is the RMS over those that vary, each normalised by the range of its readings", () => {
    const quantity = { name: "", unit: "", range: [0, 2000], low: 0, step: 1, steps: 2001 } as const;
    const packing = new PackedQuantities([quantity, quantity, quantity]);
    const errors = new ReadingErrors(packing);
    const [low, high] = [packing.numberOf([0, 0, 7]), packing.numberOf([10, 1000, 7])];
    errors.observeTruth(low);
    errors.observeTruth(high);
    // Three quantities are packed into one number. The errors are 1 of 10 and 700 of 1000; the third quantity is constant.
    const estimate = packing.numberOf([1, 700, 9]);
    const durationUs = 5;
    errors.add(estimate, low, durationUs);
    expect(errors.nrmse(durationUs)).toBeCloseTo(Math.sqrt((0.1 ** 2 + 0.7 ** 2) / 2), 12);
  });

  it.runIf(hasKind("csv"))("grows with the filter's threshold, for a deadband and for vectors", () => {
    const errors = (delta: number) => {
      const set = [
        "duration=2 h",
        "nodes.count=4",
        `protocols.mqtt-sn.delta=${delta}`,
        `protocols.resonance-tree.threshold=${delta}`,
      ];
      return Object.values(runShipped("studies/several-quantities", set).protocols).map(({ metrics }) => metrics);
    };
    const [fine, coarse] = [errors(0.001), errors(0.2)];
    fine.forEach(({ nrmse, overallNrmse, unknownShare }, i) => {
      expect(nrmse).toBeGreaterThan(0);
      expect(nrmse).toBeLessThan(coarse[i].nrmse! / 2);
      expect(overallNrmse).toBeGreaterThanOrEqual(nrmse!);
      expect(unknownShare).toBeLessThan(0.02);
    });
  });
});
