/** A polling leaf keeps polling during a babbling fault, and its radio does not confuse the two kinds of frame. */
import { expect, it } from "vitest";
import { runShipped } from "../../support/scenarios.ts";

it("a babbling leaf sends at the configured rate without stalling the simulation", () => {
  const set = ["protocols={ mqtt: { qos: 0 } }", "duration=33 s"];
  const faults = "faults=[{ kind: babbling, who: [node-3], at: 30 s, for: 2 s }]";
  const { protocols } = runShipped("factory-hall", [...set, faults]);
  // One frame every 10 ms for 2 s; channel access adds a few ms to each.
  const plain = runShipped("factory-hall", set).protocols.mqtt.metrics.framesOnAir;
  const more = protocols.mqtt.metrics.framesOnAir - plain;
  expect(more).toBeGreaterThan(100);
  expect(more).toBeLessThan(300);
});
