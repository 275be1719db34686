import { expect, it } from "vitest";
import { modelWork } from "../../../models/encoder/model-cost.ts";
import { nodeMemoryWarnings } from "../../../src/run/checks/node-memory.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SITE = `duration: 10 min
nodes: { count: 2, board: nrf52840 }
topology: line
sensor: { kind: episodes, every: 60 s, episode: { every: 1 h, lasts: 2 min } }
encoder: { kind: level-hdc, dimensions: 96, range: [20, 80] }
protocols: { resonance: { threshold: 0.15 } }
`;
const buildWith = (set: string[]) => build(scenarioOf(SITE, set), () => "");
const model = (size: string) => ["encoder.operations=1000", "encoder.weights=ternary", `encoder.size=${size}`];
const aligned = (settings = "") => `protocols.resonance.alignment={ ${settings} }`;
const CHIP = "nodes.accelerator=slim-llama";

it.each([
  [[...model("2.65 MB"), CHIP], ["weights-reloaded"]],
  [[...model("1 MB"), CHIP], []],
  [[...model("2.65 MB"), CHIP, "nodes.board=esp32"], []],
  [[...model("2.65 MB"), "nodes.accelerator=memristor"], []],
  [[...model("2.65 MB"), "nodes.accelerator=tellme"], []],
  [[...model("2.65 MB"), "nodes.accelerator=cortex-m4"], ["weights-reloaded"]],
  [[...model("500 kB"), "nodes.groups=[{ who: [node-1], board: telosb }]"], ["weights-reloaded"]],
  [[...model("500 kB"), "nodes.groups=[{ who: [node-1], board: telosb, sensor: none }]"], []],
  [[aligned()], []],
  // These matrices would fit the flash, but not the RAM.
  [[aligned(), "encoder.dimensions=128"], ["alignment-memory"]],
  [[aligned(), "encoder.dimensions=128", "nodes.accelerator=memristor"], ["alignment-memory"]],
  [[aligned(), "encoder.dimensions=128", "nodes.board=esp32"], []],
  [[aligned("with: gateway"), "protocols.resonance.route=tree", "encoder.dimensions=128"], ["alignment-memory"]],
  [[aligned("with: nobody"), "encoder.dimensions=128"], []],
  [[aligned(), "nodes.groups=[{ who: leaves, board: telosb }]"], ["alignment-memory"]],
  [[aligned("anchors: 1000"), ...model("1 MB")], ["alignment-memory"]],
  [[aligned("anchors: 1000"), ...model("900 kB")], []],
])("%j warns of %j", (set, expected) => {
  const codes = buildWith(set).diagnostics.map(({ code }) => code);
  expect(codes.filter((code) => /-memory|-reloaded/.test(code))).toEqual(expected);
});

it.each([
  [414e3, [], true],
  [414e3, ["nodes.board=telosb"], false],
  [2e6, [], false],
  [2e6, [CHIP], false],
  [2e6, ["nodes.board=esp32"], true],
  [2e6, ["nodes.accelerator=memristor"], true],
])("a table of %d bytes with %j fits: %s", (tableBytes, set, fits) => {
  const work = { ...modelWork({ operations: 1000, weights: "ternary", size: 1000 }), tableBytes };
  const needs = {
    workOf: () => work,
    takesSamples: () => true,
    hasTokenTable: () => false,
    sizePath: "encoder",
    alignment: undefined,
  };
  expect(nodeMemoryWarnings(needs, buildWith(set).world.nodes)).toMatchObject(
    fits ? [] : [{ code: "table-memory", path: "encoder.pieces", values: { tableBytes } }],
  );
});
