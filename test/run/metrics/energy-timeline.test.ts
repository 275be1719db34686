import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { EnergyTimeline } from "../../../src/run/metrics/energy-timeline.ts";

/**
 * Energy of the busiest tenth, given the energy (J) that two battery nodes draw in each of 50 intervals. The gateway is
 * ignored.
 */
function busiestOf(parts) {
  const timeline = new EnergyTimeline();
  let drawnC = 0;
  const board = { supplyV: 2 };
  const nodes = [{ battery: {}, board }, { board }, { battery: {}, board }];
  const world = { spec: { nodes }, kernel: { nowUs: 1 }, chargeC: (node) => (node === 1 ? 1e9 : drawnC) };
  for (const [part, { reached }] of timeline.instants({ durationUs: 1000 }).entries()) {
    // Two nodes at 2 V.
    drawnC += parts[part] / 4;
    reached(world);
  }
  return timeline.busiestTenthJ;
}

describe("the energy of a run's busiest tenth", () => {
  it("is the sum of the five largest of fifty intervals, wherever they lie", () => {
    fc.assert(
      fc.property(fc.array(fc.nat(1000), { minLength: 50, maxLength: 50 }), (parts) => {
        const most = parts.toSorted((a, b) => b - a).slice(0, 5);
        expect(busiestOf(parts)).toBeCloseTo(
          most.reduce((a, b) => a + b),
          6,
        );
      }),
    );
  });

  it("is a tenth where energy is drawn evenly", () => {
    expect(busiestOf(new Array(50).fill(2))).toBeCloseTo(10, 9);
  });
});
