// A node with a babbling fault sends junk frames continuously. Here it is a leaf of the shipped scenario factory-hall, which also polls
// its parent: the radio must not confuse the two kinds of frame.
import { expect, it } from "vitest";
import { runShipped } from "../../support/scenarios.ts";

it("a babbling leaf sends at the configured rate without stalling the simulation", () => {
  const overrides = ["protocols={ mqtt: { qos: 0 } }", "duration=33 s"];
  const faults = "faults=[{ kind: babbling, who: [node-3], at: 30 s, for: 2 s }]";
  const { protocols } = runShipped("factory-hall", [...overrides, faults]);
  // One frame every 10 ms for 2 s; channel access adds a few ms to each.
  const framesWithoutFault = runShipped("factory-hall", overrides).protocols.mqtt.metrics.framesOnAir;
  const extraFrames = protocols.mqtt.metrics.framesOnAir - framesWithoutFault;
  expect(extraFrames).toBeGreaterThan(100);
  expect(extraFrames).toBeLessThan(300);
});
