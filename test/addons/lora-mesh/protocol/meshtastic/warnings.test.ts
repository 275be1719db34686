import { expect, it } from "vitest";
import { build } from "../../../../../src/run/setup/build.ts";
import { codesOf, valuesOf } from "../../../../support/diagnostics.ts";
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
  ).diagnostics;

it("warns of mesh settings that have no effect", () => {
  const codesWith = (settings: string) => codesOf(warningsOf(settings));
  expect(codesWith("favourites: [node-1]")).toContain("ignored-setting");
  expect(codesWith("favourites: [node-1], roles: { clientBase: [node-2] }")).not.toContain("ignored-setting");
  const twoRoles = warningsOf("roles: { sensor: [node-2], clientMute: [node-2] }");
  expect(valuesOf(twoRoles, "two-roles")).toEqual({ node: "node-2" });
  expect(() => warningsOf("messages: { to: node-1 }")).toThrow("never written");
});

it("warns if the report interval is shorter than the sampling period", () => {
  const limitOf = (settings: string) => valuesOf(warningsOf(settings), "slow-sensor");
  const limit = { samplePeriodUs: 900e6, everyUs: 60e6 };
  expect(limitOf("publicChannel: false, report: { interval: 1 min }")).toEqual(limit);
  expect(limitOf("kind: meshcore, report: { interval: 1 min }")).toEqual(limit);
  expect(limitOf("roles: { sensor: [node-2] }, publicChannel: false")).toMatchObject({ everyUs: 300e6 });
  // The public channel allows a report every 30 min only.
  expect(limitOf("report: { interval: 1 min }")).toBeUndefined();
  expect(warningsOf("publicChannel: false, report: { interval: 15 min }")).toEqual([]);
});
