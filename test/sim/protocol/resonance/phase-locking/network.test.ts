// Phase locking in full simulations with drifting clocks. Nodes exchange beacons to align their periodic schedules, and count as locked
// while their offsets stay within the guard time. The order parameter is Kuramoto's: 1 if all phases are equal.
import { describe, expect, it } from "vitest";
import { wrapPhaseDifference } from "../../../../../sim/protocol/resonance/phase-locking/phase-math.ts";
import { por } from "../../../../../sim/protocol/resonance/phase-locking/por-protocol.ts";
import { World } from "../../../../../sim/world.ts";
import { runText } from "../../../../support/scenarios.ts";
import { PLAIN, worldOf } from "../../../../support/worlds.ts";

const RULES = ["mean", "kuramoto", "pulse"] as const;

const ring = (settings: string, { drift = "20 ppm", latency = "30 ms" } = {}) => `
title: A ring in step
seed: a
duration: 20 min
nodes: { count: 8, gateways: 0, clockDrift: ${drift} }
topology: { kind: ring, link: { kind: ideal, latency: ${latency} } }
sensor: { kind: vibration, every: 60 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: all
protocols: { por: ${settings} }`;
const metricsOf = (text: string) => runText(text).protocols.por.metrics;

describe("a network of oscillators", () => {
  it.each(RULES)("locks from random phases on a ring of drifting clocks: %s", (coupling) => {
    const { orderParameter, lockTimeS, residualJitterUs, facts } = metricsOf(ring(`{ coupling: ${coupling} }`));
    expect(orderParameter!).toBeGreaterThan(0.97);
    expect(lockTimeS!).toBeLessThan(120);
    // Uncompensated latencies of 30 ms would exceed this bound.
    expect(residualJitterUs!).toBeLessThan(5000);
    // This counts lock acquisitions: at least one for each of the 8 nodes.
    expect(facts["in-step"]).toBeGreaterThanOrEqual(8);
  });

  it("keeps the error from drifting clocks far below the guard time", () => {
    const jitterUs = (ppm: number) =>
      metricsOf(ring("{ coupling: pulse, guard: 20 ms }", { drift: `${ppm} ppm` })).residualJitterUs!;
    const [withoutDrift, at20Ppm, at80Ppm] = [0, 20, 80].map(jitterUs);
    expect(withoutDrift).toBeLessThan(10);
    expect(at20Ppm).toBeGreaterThan(2 * withoutDrift);
    expect(at20Ppm).toBeLessThan(100);
    expect(at80Ppm).toBeLessThan(1000);
  });

  it("of two nodes without drift halves the phase difference with each received beacon", () => {
    const settings = {
      coupling: "mean",
      strength: 0.5,
      beacon: 1e9,
      search: 1e6,
      guard: 125_000,
      period: 125_000,
    } as const;
    const spec = worldOf({ ...PLAIN, nodes: 2, samples: 0 });
    const protocol = por.build(settings, { encoder: undefined, epochMs: spec.epochMs, audience: "all" });
    const beats = [Number.NaN, Number.NaN];
    // The phase difference after each update of a node, divided by that before.
    const ratios: number[] = [];
    const world = new World({ ...spec, durationUs: 15e6 }, protocol, [
      {
        // Called when a node sets its schedule; `beatUs` is the start of one of its periods.
        keptRhythm(node, beatUs, periodUs, guardUs) {
          const phaseDifference = () => Math.abs(wrapPhaseDifference((beats[0] - beats[1]) / periodUs));
          const before = phaseDifference();
          beats[node] = beatUs;
          // Once locked, nodes also correct their clock rates.
          if (before > 1e-4 && guardUs === undefined) ratios.push(phaseDifference() / before);
        },
      },
    ]);
    world.run();
    // A round without a new beacon leaves the difference unchanged.
    const shares = new Set(ratios.map((share) => share.toFixed(2)));
    expect([...shares].sort()).toEqual(["0.50", "1.00"]);
  });

  it("in a line locks in a time that grows at most linearly with its length", () => {
    const line = (nodes: number) =>
      metricsOf(ring("{}").replace("count: 8", `count: ${nodes}`).replace("kind: ring", "kind: line")).lockTimeS!;
    const [few, many] = [line(10), line(400)];
    // By averaging alone it would take 1,600 times as long.
    expect(many).toBeLessThan(40 * few);
  });

  it("has less jitter and a longer lock time with root coupling, which needs a gateway", () => {
    const text = (settings: string) => ring(settings).replace("gateways: 0", "gateways: 1");
    const [root, mean] = [metricsOf(text("{ coupling: root, beacon: 30 s }")), metricsOf(text("{}"))];
    // A regression on exact timestamps finds a constant drift, so only rounding is left.
    expect(root.residualJitterUs!).toBeLessThan(2);
    expect(mean.residualJitterUs!).toBeGreaterThan(root.residualJitterUs!);
    expect(mean.residualJitterUs!).toBeLessThan(150);
    expect(root.lockTimeS!).toBeGreaterThan(mean.lockTimeS!);
    expect(metricsOf(ring("{ coupling: root }")).lockTimeS).toBeNull();
  });
});
