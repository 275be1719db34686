import { expect, it } from "vitest";
import { computeCacheKeys } from "../../../src/study/store/cache-keys.ts";
import { scenarioOf } from "../../support/scenarios.ts";

it("the scenario's encoder determines the results of those that compare meanings, rivals with a semantic filter too", () => {
  const text = `
title: mesh
nodes: { count: 3 }
topology: line
sensor: vibration
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: sink
protocols: { resonance: {}, mqtt: {}, meshtastic: {}, filtered: { kind: meshtastic, report: { kind: semantic } } }
`;
  const { arms } = computeCacheKeys(scenarioOf(text), []);
  expect(arms.filter(({ entry }) => entry.encoder !== undefined).map(({ protocol }) => protocol)).toEqual([
    "resonance",
    "filtered",
  ]);
});
