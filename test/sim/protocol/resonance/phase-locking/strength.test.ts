// What the coupling strength does, and what a quiet lock costs.
import { describe, expect, it } from "vitest";
import { meanOf } from "../../../../../models/base/sums.ts";
import { wrapPhaseDifference } from "../../../../../sim/protocol/resonance/phase-locking/phase-math.ts";
import { por } from "../../../../../sim/protocol/resonance/phase-locking/por-protocol.ts";
import { World } from "../../../../../sim/world.ts";
import { runText } from "../../../../support/scenarios.ts";
import { PLAIN, worldOf } from "../../../../support/worlds.ts";

const BEACON_S = 120;
const PERIOD_US = 125_000;

/** Two nodes with exact clocks. Their guard time is so long that only the coupling moves them. */
function twoNodes(seed: string, settings: object, observer: object, clockDriftPpm = 0): World {
  const spec = worldOf({ ...PLAIN, seed, nodes: 2, samples: 0, clockDriftPpm });
  const times = { beacon: BEACON_S * 1e6, search: 5e6, guard: 2 * PERIOD_US, period: PERIOD_US };
  const context = { encoder: undefined, epochMs: spec.epochMs, audience: "all" };
  const protocol = por.build({ coupling: "mean", strength: 0.5, ...times, ...settings }, context);
  return new World({ ...spec, durationUs: 86_400e6 }, protocol, [observer]);
}

describe("the coupling strength", () => {
  // Each node closes a share K of the gap in each round in which it has heard a beacon. Rounds are jittered by ±50 %, so a sixth have none.
  it.each([0.02, 0.05, 0.1])("of %f closes the gap of two nodes with the predicted time constant", (strength) => {
    const predictedS = (1.2 * BEACON_S) / (-2 * Math.log(1 - strength));
    const decays = Array.from({ length: 16 }, (_, seed) => {
      const beatsUs = [0, 0];
      const world = twoNodes(`${seed}`, { strength }, { keptRhythm: (node, beatUs) => (beatsUs[node] = beatUs) });
      const [before, after] = [600, 600 + 4 * predictedS].map((atS) => {
        world.runUntil(Math.round(atS * 1e6));
        return Math.abs(wrapPhaseDifference((beatsUs[0] - beatsUs[1]) / PERIOD_US));
      });
      return Math.log(before / after);
    });
    expect(Math.abs(4 / meanOf(decays) - 1)).toBeLessThan(0.04);
  });

  it("lowers the settled jitter, the offset between neighbours and the settling time, but not the time to lock", () => {
    const site = `
seed: 1
duration: 10 h
warmup: 8 h
nodes: { count: 9, gateways: 0, placement: { kind: grid, spacing: 25 m }, clockDrift: 40 ppm }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
protocols: { weak: { kind: por, strength: 0.05 }, medium: { kind: por, strength: 0.2 }, strong: { kind: por, strength: 1 } }`;
    const [weak, medium, strong] = Object.values(runText(site).protocols).map(({ metrics }) => metrics);
    for (const metric of ["residualJitterUs", "neighbourOffsetUs"]) {
      expect(weak[metric], metric).toBeGreaterThan(2 * medium[metric]);
      expect(medium[metric], metric).toBeGreaterThan(2 * strong[metric]);
    }
    expect(weak.settlingTimeS).toBeGreaterThan(2 * medium.settlingTimeS);
    expect(medium.settlingTimeS).toBeGreaterThan(strong.settlingTimeS);
    expect(strong.residualJitterUs).toBeLessThan(2);
    expect(weak.lockTimeS).toBeCloseTo(strong.lockTimeS, 0);
  });
});

describe.each(["mean", "root"])("a quiet lock with the coupling %s", (coupling) => {
  it("has no events but its beacons: a timer, and an arrival", () => {
    let beacons = 0;
    const noted = (_, fact) => (beacons += Number(fact === "beacon"));
    const world = twoNodes("a", { coupling, guard: 5000 }, { noted }, 40);
    world.run();
    expect(beacons).toBeGreaterThan(86_400 / BEACON_S);
    // A timer that is rounded to whole microseconds can be one early, and is then set again.
    expect(world.kernel.fired).toBeLessThan(3 * beacons);
  });
});
