import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { EnergyTimeline } from "../../../src/run/recorders/energy-timeline.ts";

/** The energy of a run's busiest tenth, given the energy (J) that all battery nodes together draw in each of its 50 intervals. */
function busiestOf(intervalsJ) {
  const timeline = new EnergyTimeline();
  let drawnC = 0;
  const board = { supplyV: 2 };
  // A stand-in for the simulation: two battery nodes, and a mains-powered gateway whose large consumption must be ignored.
  const GATEWAY = 1;
  const nodes = [{ battery: {}, board }, { board }, { battery: {}, board }];
  const world = { spec: { nodes }, kernel: { nowUs: 1 }, chargeC: (node) => (node === GATEWAY ? 1e9 : drawnC) };
  // `reached` is the callback for the end of an interval.
  for (const [interval, { reached }] of timeline.instants({ durationUs: 1000 }).entries()) {
    drawnC += intervalsJ[interval] / 2 / board.supplyV;
    reached(world);
  }
  return timeline.busiestTenthJ;
}

describe("the energy of a run's busiest tenth", () => {
  it("is the sum of the five largest of fifty intervals, wherever they lie", async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(1000), { minLength: 50, maxLength: 50 }), (intervalsJ) => {
        const most = intervalsJ.toSorted((a, b) => b - a).slice(0, 5);
        expect(busiestOf(intervalsJ)).toBeCloseTo(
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
