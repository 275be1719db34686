import { expect, it } from "vitest";
import { build } from "../../../../../src/run/setup/build.ts";
import { scenarioOf } from "../../../../support/scenarios.ts";
import { messages } from "../../wording.ts";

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

it("warns of mesh settings that have no effect", () => {
  const codesOf = (settings: string) => messages.codes(warningsOf(settings));
  expect(codesOf("favourites: [node-1]")).toContain("unusedFavourites");
  expect(codesOf("favourites: [node-1], roles: { clientBase: [node-2] }")).not.toContain("unusedFavourites");
  const twoRoles = warningsOf("roles: { sensor: [node-2], clientMute: [node-2] }");
  expect(messages.find(twoRoles, "twoRoles")).toEqual({ node: "node-2" });
  expect(() => warningsOf("messages: { to: node-1 }")).toThrow("never written");
});

it("warns if the report interval is shorter than the sampling period", () => {
  const limitOf = (settings: string) => messages.find(warningsOf(settings), "limitedBySampling");
  const limit = { actual: "15 min", requested: "1 min" };
  expect(limitOf("publicChannel: false, report: { interval: 1 min }")).toEqual(limit);
  expect(limitOf("kind: meshcore, report: { interval: 1 min }")).toEqual(limit);
  expect(limitOf("roles: { sensor: [node-2] }, publicChannel: false")).toMatchObject({ requested: "5 min" });
  // The public channel allows a report every 30 min only.
  expect(limitOf("report: { interval: 1 min }")).toBeUndefined();
  expect(warningsOf("publicChannel: false, report: { interval: 15 min }")).toBe("");
});
