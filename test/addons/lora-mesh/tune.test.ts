import { expect, it } from "vitest";
import { builtInScenario } from "../../../src/loader/load.ts";
import { build } from "../../../src/run/setup/build.ts";

const SITE = `title: Hall
duration: 10 min
nodes: { count: 4, placement: { kind: random, width: 10 m, height: 10 m } }
radio: lora
sensor: { kind: vibration, every: 5 min }
verdict: { by: lifetime, require: [pdr >= 95 %] }
protocols: [meshtastic]
tune: auto
`;

it("tune gives Meshtastic no RPL, and no warning that routing is unused", () => {
  const scenario = builtInScenario(SITE, []);
  expect(scenario.settings.routing).toBe("known");
  expect(build(scenario, () => "").diagnostics.filter(({ path }) => path === "routing")).toEqual([]);
});
