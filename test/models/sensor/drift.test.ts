import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { cycleShift, risenShift } from "../../../models/sensor/drift.ts";
import { loadScenario } from "../../../src/index.ts";
import { build } from "../../../src/run/setup/build.ts";

describe("a rise time", () => {
  const episodes = { windows: [[100, 400] as const], offsets: [6] };

  it("turns an episode's edges into ramps", () => {
    expect([100, 130, 160, 400, 430, 460].map((atUs) => risenShift(episodes, 60, atUs))).toEqual([0, 3, 6, 6, 3, 0]);
  });

  it("keeps an episode's area, even if the episode is shorter", async () => {
    let shorter = 0;
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 900 }), (riseUs) => {
        if (riseUs > 300) shorter++;
        const shifts = Array.from({ length: 1400 }, (_, atUs) => risenShift(episodes, riseUs, atUs));
        expect(shifts.reduce((sum, shift) => sum + shift)).toBeCloseTo(6 * 300, 6);
      }),
      { seed: 196, numRuns: 30 },
    );
    expect(shorter).toBeGreaterThan(5);
  });
});

it("a cycle has its amplitude after a quarter of its period", () => {
  expect([0, 25, 50, 75].map((atUs) => Math.round(cycleShift({ amplitude: 3, every: 100 }, 0, atUs)) + 0)).toEqual([
    0, 3, 0, -3,
  ]);
});

it("a drifting sensor has no labelled events, and a phase of its own at each node", () => {
  const episode = { every: "1000 d", lasts: "1 h" };
  const seriesOf = (cycle?: object) => {
    const sensor = { kind: "episodes", every: "1 min", noise: 0, episode, cycle };
    const site = { duration: "1 d", nodes: { count: 2 }, topology: "line", sensor, protocols: ["send-all"] };
    const { scenario, text } = loadScenario(site as never);
    return build(scenario, text).world.nodes.flatMap((node) => node.sensor ?? []);
  };
  expect(seriesOf()[0].windows).toEqual([]);
  const readings = seriesOf({ amplitude: 2 }).map((series) => {
    expect(series.windows).toBeUndefined();
    const values = new Float64Array(series.count);
    series.read(0, series.count, values, new Uint8Array(series.count));
    expect([Math.min(...values), Math.max(...values)]).toEqual([expect.closeTo(48, 2), expect.closeTo(52, 2)]);
    return values[0];
  });
  expect(Math.abs(readings[0] - readings[1])).toBeGreaterThan(0.05);
});
