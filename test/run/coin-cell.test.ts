import { expect, it } from "vitest";
import { peakCurrents } from "../../sim/energy/peak-load.ts";
import { World } from "../../sim/world.ts";
import { run } from "../../src/run/run.ts";
import { build } from "../../src/run/setup/build.ts";
import { scenarioOf } from "../support/scenarios.ts";

const TEXT = `title: A coin cell
duration: 30 min
nodes: { count: 2, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, txPower: 8 dBm, listening: sleepy-leaf }
battery: { kind: cr2032 }
sensor: { kind: vibration, every: 1 min }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { resonance: { threshold: 0.02 } }
`;
const BUFFERED = "battery.buffered=true";
const FAILING = "battery.cutOff=2.85 V";
const builtWith = (set: readonly string[]) => build(scenarioOf(TEXT, set), () => "");
const resultWith = (...set: string[]) => run(scenarioOf(TEXT, set), () => "").result.protocols.resonance!;
const daysWith = (...set: string[]) => resultWith(...set).metrics.lifeDays!.firstDead;

it.each([
  [[], [16.4, 16.4]],
  [["radio.txPower=-20 dBm"], [6.5, 6.5]],
  [["nodes.groups=[{ who: [node-1], txPower: 4 dBm }]"], [11.2, 16.4]],
  [["nodes.draws=[2 mA]"], [18.4, 18.4]],
  [["nodes.draws=[bme680]"], [16.4, 16.4]],
  [["nodes.draws=[bme680, { sample: 10 mA, for: 1 s }]"], [22, 22]],
  [["protocols.resonance.accelerator=slim-llama"], [27.4, 27.4]],
  [
    ["nodes.accelerator=slim-llama", "protocols={ mqtt: }"],
    [16.4, 16.4],
  ],
])("finds each node's peak current: %j", (set, expectedMa) => {
  const {
    world,
    protocols: [{ protocol }],
  } = builtWith(set);
  const { spec } = new World(world, protocol);
  const peakA = peakCurrents(spec, protocol);
  const peaksMa = spec.nodes.flatMap(({ battery }, node) => (battery ? Math.round(1e4 * peakA(node)) / 10 : []));
  expect(peaksMa).toEqual(expectedMa);
});

it("loses 13 % at 8 dBm, and nothing behind a capacitor", () => {
  expect(daysWith() / daysWith(BUFFERED)).toBeCloseTo(0.87, 2);
  expect(daysWith(BUFFERED)).toBe(daysWith("battery={ kind: linear, capacity: 225 mAh, selfDischarge: 1.5 % }"));
});

it("has no lifetime if it fails when fresh, but the same traffic", () => {
  const [failing, buffered] = [resultWith(FAILING), resultWith(FAILING, BUFFERED)];
  expect(failing.metrics).toMatchObject({ lifeDays: { firstDead: 0 }, lifeAtWorstDays: { firstDead: 0 }, deaths: 0 });
  expect(buffered.metrics.lifeDays!.firstDead).toBeGreaterThan(100);
  expect(failing.digest).toBe(buffered.digest);
});

it("follows a life without the nodes that fail when fresh", () => {
  const group = "nodes.groups=[{ who: [node-1], battery: { kind: cr2032, cutOff: 2.85 V } }]";
  const { firstDead, lastDead } = resultWith(group, "lifetime=followed").metrics.lifeDays!;
  expect(firstDead).toBe(0);
  expect(lastDead).toBeGreaterThan(100);
});

it.each([
  [[], []],
  [[FAILING], [{ level: "warning", values: { count: 2, share: 0, currentA: 0.0164 } }]],
  [[FAILING, BUFFERED], []],
  [[FAILING, "nodes.groups=[{ who: [node-1], battery: cr2450 }]"], [{ values: { count: 1, node: "node-2" } }]],
  [["nodes.draws=[{ sample: 100 mA, for: 1 ms }]"], [{ level: "note" }]],
  [["nodes.accelerator=tellme", "protocols.mqtt={}"], [{ level: "warning", protocol: "resonance" }]],
])("reports a cell that fails or loses most of its charge: %j", (set, expected) => {
  expect(builtWith(set).diagnostics.filter(({ code }) => code === "cell-sags")).toMatchObject(expected);
});

it.each([[[]], [[BUFFERED]], [["battery.cutOff=2.75 V"]]])(
  "has no longer worst case at a stated temperature: %j",
  (set) => {
    const worstDays = (...more: string[]) => resultWith(...set, ...more).metrics.lifeAtWorstDays!.firstDead;
    for (const celsius of [-10, 20, 60])
      expect(worstDays(`battery.temperature=${celsius} °C`) / worstDays()).toBeLessThan(1 + 1e-6);
  },
);

it.each(["linear", "kibam", "ls14500"])("refuses a capacitor on %s, which does not sag", (kind) => {
  expect(() => builtWith([`battery={ kind: ${kind}, buffered: true }`])).toThrow(/buffered/);
});
