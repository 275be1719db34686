import { describe, expect, it } from "vitest";
import { findSuppressionPairs } from "../../../src/platform/node/study-header.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const pairsIn = (protocols: string) =>
  findSuppressionPairs(
    scenarioOf(`
title: pairs
seed: "1"
duration: 1 min
nodes: { count: 2 }
topology: { kind: line }
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols: ${protocols}`).settings.protocols,
  );

describe("pairs of protocols that differ only in suppression", () => {
  it("are found by their settings, whatever their names and kinds", () => {
    expect(pairsIn("{ a: { kind: mqtt-sn }, b: { kind: mqtt-sn, delta: 6 Hz } }")).toEqual([
      { everyReading: "a", changes: "b" },
    ]);
    expect(pairsIn("{ mqtt-deadband: { delta: 6 Hz }, mqtt: }")).toEqual([
      { everyReading: "mqtt", changes: "mqtt-deadband" },
    ]);
    expect(pairsIn("{ send-all: , deadband: { delta: 6 Hz } }")).toEqual([
      { everyReading: "send-all", changes: "deadband" },
    ]);
  });

  it("are not found if another setting differs, or if both use suppression", () => {
    expect(pairsIn("{ a: { kind: mqtt-sn }, b: { kind: mqtt-sn, delta: 6 Hz, payload: compact } }")).toEqual([]);
    expect(pairsIn("{ mqtt-sn: , coap: { delta: 6 Hz } }")).toEqual([]);
    expect(pairsIn("{ a: { kind: mqtt-sn, delta: 3 Hz }, b: { kind: mqtt-sn, delta: 6 Hz } }")).toEqual([]);
  });
});
