import { expect, it } from "vitest";
import { cells } from "../../../models/battery/cells.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: A cell for small currents
duration: 1 h
nodes: { count: 2, placement: { kind: line, spacing: 5 m } }
battery: ls14500
sensor: { kind: vibration, every: 1 min }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { resonance: { threshold: 0.2 } }
`;
const FPGA = "nodes.accelerator=tellme";
const builtWith = (set: readonly string[]) => build(scenarioOf(TEXT, set), () => "");

it.each([
  [[FPGA], [{ load: "accelerator", currentA: 1.6, pulseA: 0.25, count: 2 }]],
  [["protocols.resonance.accelerator=tellme"], [{ load: "accelerator" }]],
  [[FPGA, "nodes.groups=[{ who: [node-1], battery: li-ion-18650 }]"], [{ node: "node-2", count: 1 }]],
  [["nodes.currents={ transmit: 800 mA }"], [{ load: "radio" }]],
  [["nodes.currents={ transmit: 700 mA }"], []],
  [[FPGA, "battery=cr2032"], []],
  [[FPGA, "battery=li-ion-18650"], []],
  [[FPGA, "battery=linear"], []],
  [[FPGA, "protocols={ mqtt: }"], []],
  [["nodes.accelerator=slim-llama", "radio.txPower=8 dBm"], []],
])("warns only of a load far above the cell's pulse current: %j", (set, expected) => {
  const warnings = builtWith(set).diagnostics.filter(({ code }) => code === "pulse-current");
  expect(warnings.map(({ values }) => values)).toMatchObject(expected);
});

it.each(Object.keys(cells))("%s has either a pulse current or a resistance", (cell) => {
  const { pulseA, atPeak } = builtWith([`battery=${cell}`]).world.nodes.find(({ battery }) => battery)!.battery!;
  expect([pulseA, atPeak].filter(Boolean)).toHaveLength(1);
});
