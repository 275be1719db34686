import { expect, it } from "vitest";
import { searchSpace } from "../../../src/study/search/space/search-space.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const LOCKED = `
title: A flood that has been phase-locked for eight hours
seed: half-ppm
duration: 10 h
warmup: 8 h
nodes: { count: 7, gateways: 1, placement: { kind: line, spacing: 40 m, gateway: end } }
radio: { kind: ieee802154, ccaThreshold: 10 dB, listening: { kind: lpl, interval: 250 ms, phase: steered } }
sensor: { kind: vibration, every: 10 min }
audience: sink
protocols:
  flood: { kind: send-all, route: flood, ttl: 9, phase: { guard: 2 ms, beacon: 5 min } }
`;

it("a drift that stays within the guard between beacons costs a phase-locked flood no message", () => {
  const fault = "faults=[{ kind: clock, who: node-3, drift: 0.5 ppm, at: 8 h }]";
  expect(runText(LOCKED, [fault]).protocols.flood.metrics.deliveryRatio).toBe(1);
});

it("a drift changes nothing before it starts", () => {
  const energyJ = (faults: string) =>
    runText(LOCKED, ["duration=20 min", "warmup=0 s", `faults=[${faults}]`]).protocols.flood.metrics.energyJ;
  expect(energyJ("{ kind: clock, who: node-3, drift: 0.5 ppm, at: 1199.999 s }")).toBe(energyJ(""));
});

it("the beacon's ladder ends at 15 min, however long the run is", () => {
  const scenario = scenarioOf(LOCKED.replace(", beacon: 5 min", ""), ["warmup=1 h"]);
  const { parameters } = searchSpace(scenario, () => "", "flood", { latencyLimitUs: undefined, narrowed: {} });
  expect(Object.values(parameters.find(({ name }) => name === "phase.beacon")!.patches.at(-1)!)).toEqual(["15 min"]);
});
