// Scenarios in which a shortcut of the engine once changed the result. The composition test holds the general law.
import { expect, it } from "vitest";
import { World } from "../../sim/world.ts";
import { build } from "../../src/run/setup/build.ts";
import { scenarioOf } from "../support/scenarios.ts";

const SENSOR = `sensor: { kind: episodes, every: 1 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 5 min, lasts: 1 min, magnitude: [15 Hz, 30 Hz] } }
radio: { kind: ieee802154, listening: always-on }
`;

const SCENARIOS = {
  "the mesh scope behind a slow accelerator": `duration: 2 min
nodes: { count: 10, accelerator: { kind: mcu-dsp, wakeUp: 200 ms }, placement: { kind: line, spacing: 10 m } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: all
protocols: { resonance: { threshold: 0.1, route: flood, filter: { scope: mesh } } }`,
  "a heartbeat that falls due at a reading": `duration: 2 min
nodes: { count: 2, clockDrift: 0 ppm, placement: { kind: line, spacing: 10 m } }
protocols: { bluetooth-mesh: { report: { kind: change, delta: 50 Hz, heartbeat: 10 s } } }`,
};

it.each(Object.entries(SCENARIOS))("%s sends the same readings without shortcuts", (_, text) => {
  const built = build(scenarioOf(SENSOR + text), () => "");
  const [quick, stepped] = [true, false].map((takesShortcuts) => {
    const sent: number[][] = [];
    const observer = { published: (node: number, ordinal: number) => void sent.push([node, ordinal]) };
    const world = new World({ ...built.world, takesShortcuts }, built.protocols[0].protocol, [observer]);
    world.run();
    return { sent, digest: world.digest.total() };
  });
  expect(stepped.sent.length).toBeGreaterThan(20);
  expect(quick).toEqual(stepped);
});
