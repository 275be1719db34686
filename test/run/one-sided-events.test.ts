/** A gas only rises: the direction of synthetic events, and what a run says of events that go both ways. */
import { expect, it } from "vitest";
import { build } from "../../src/run/setup/build.ts";
import { withComparison } from "../../src/study/versus/versus.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";

const GAS = `
duration: 6 h
nodes: { count: 6, gateways: 1, placement: { kind: line, spacing: 10 m } }
sensor: { kind: episodes, every: 20 s, baseline: 8, noise: 1, episode: { every: 30 min, lasts: 10 min, magnitude: [30, 80] } }
encoder: { kind: level-hdc, dimensions: 96, range: [0, 100] }
audience: { who: sink, tolerance: 10, alarm: { above: 30 }, grace: 30 s }
protocols: { mqtt-sn: { delta: 10 }, resonance: { threshold: 0.1 } }`;
const QUANTITIES = [
  "sensor={ kind: quantities, quantities: [{ name: a, range: [0, 100] }, { name: b, range: [0, 100] }], machine: { every: 20 s, fault: { every: 10 min, lasts: 10 min, shift: [0.3, 0.4] } } }",
  "encoder=null",
  "audience=sink",
  "protocols={ p: { kind: send-all } }",
];

/** The sides to which the readings leave the band of their noise. */
function sidesOf(set, centre, band) {
  const sides = new Set<number>();
  for (const { sensor } of build(scenarioOf(GAS, set), () => "").world.nodes) {
    const [values, labels] = [new Float64Array(1000), new Uint8Array(1000)];
    sensor?.read(0, 1000, values, labels);
    const readings = sensor?.quantities
      ? [...values].flatMap((value) => [...sensor.quantities.readingsOf(value)])
      : values;
    for (const reading of sensor ? readings : [])
      if (Math.abs(reading - centre) > band) sides.add(Math.sign(reading - centre));
  }
  return [...sides].sort();
}

it.each([
  ["both", [-1, 1]],
  ["up", [1]],
  ["down", [-1]],
])("shifts own episodes, shared ones and quantities %s", (direction, sides) => {
  const own = `sensor.episode.direction=${direction}`;
  expect(sidesOf([own], 8, 15)).toEqual(sides);
  expect(sidesOf([own, "sensor.episode.radius=20 m"], 8, 15)).toEqual(sides);
  expect(sidesOf([...QUANTITIES, `sensor.machine.fault.direction=${direction}`], 50, 15)).toEqual(sides);
});

it.each([
  [[], [true, undefined]],
  [["sensor.episode.direction=up"], [undefined, undefined]],
  [
    ["encoder.range=[-80, 100]", "protocols.resonance.threshold=0.2"],
    [undefined, undefined],
  ],
])("with %j, misses no harmless episode, and blames clipping for the error of %j", (set, blames) => {
  const result = runText(GAS, set);
  expect(result.protocols["mqtt-sn"].metrics.missedEvents).toBeLessThan(
    0.1 * result.protocols["mqtt-sn"].metrics.events!,
  );
  expect(withComparison(result).versus.pairs[0].sides.map(({ errsByClipping }) => errsByClipping)).toEqual(blames);
});

it("takes a difference in K for one in °C, but no reading", () => {
  const unitOf = (...set) => scenarioOf(GAS, set).sensorUnit;
  expect(unitOf("sensor.baseline=8 °C", "protocols.mqtt-sn.delta=0.2 K")).toBe("°C");
  expect(unitOf("sensor.noise=1 K", "audience.alarm.above=30 °C")).toBe("°C");
  expect(unitOf("sensor.baseline=280 K", "sensor.noise=1 K")).toBe("K");
  expect(() => unitOf("sensor.baseline=8 °C", "audience.alarm.above=300 K")).toThrow("audience.alarm.above");
  expect(() => unitOf("sensor.baseline=280 K", "audience.alarm.above=30 °C")).toThrow("audience.alarm.above");
});
