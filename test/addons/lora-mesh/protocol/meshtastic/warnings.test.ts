import { expect, it } from "vitest";
import { build } from "../../../../../src/run/setup/build.ts";
import { scenarioOf } from "../../../../support/scenarios.ts";

const warningsOf = (meshtastic: string) =>
  build(
    scenarioOf(`title: Roles
duration: 1 h
nodes: { count: 4, board: rak4631, placement: { kind: line, spacing: 100 m } }
radio: lora
sensor: { kind: vibration, every: 15 min }
audience: sink
protocols: { meshtastic: { ${meshtastic} } }`),
    () => "",
  ).warnings.join("\n");

it("settings of a mesh that do nothing are told", () => {
  const favourites = "favourites have no effect";
  expect(warningsOf("favourites: [node-1]")).toContain(favourites);
  expect(warningsOf("favourites: [node-1], roles: { clientBase: [node-2] }")).not.toContain(favourites);
  expect(warningsOf("roles: { sensor: [node-2], clientMute: [node-2] }")).toContain("node-2 has two roles");
  expect(() => warningsOf("messages: { to: node-1 }")).toThrow("never written");
});

it("a report more often than the sensor is read is told before the run", () => {
  const slow = "nodes report every 15 min, not every 1 min.";
  expect(warningsOf("publicChannel: false, report: { interval: 1 min }")).toContain(slow);
  expect(warningsOf("kind: meshcore, report: { interval: 1 min }")).toContain(slow);
  expect(warningsOf("roles: { sensor: [node-2] }, publicChannel: false")).toContain("not every 5 min");
  // The public channel allows a report every 30 min only.
  expect(warningsOf("report: { interval: 1 min }")).not.toContain("each reading is sent once");
  expect(warningsOf("publicChannel: false, report: { interval: 15 min }")).toBe("");
});
