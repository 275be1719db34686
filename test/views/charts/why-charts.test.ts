import { expect, it } from "vitest";
import { renderSvg } from "../../../reports/render/svg.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { energyChart, latencyPartsChart } from "../../../src/views/charts/breakdown-charts.ts";
import { estimateChart } from "../../../src/views/charts/estimate-chart.ts";
import { chooseLifetimeUnit } from "../../../src/views/charts/lifetimes.ts";
import { buildMapData } from "../../../src/views/charts/map-data.ts";
import { mapChart } from "../../../src/views/charts/network-map.ts";
import { whyCharts } from "../../../src/views/charts/run-charts.ts";
import { madeTables } from "../../reports/charts/synthetic.ts";

const protocols =
  "{ mqtt-deadband: { delta: 6 Hz }, resonance-aligned: { threshold: 0.1, alignment: { anchors: 32 } } }";
const set = ["duration=20 min", "warmup=0 s", "nodes.count=3", "encoder.dimensions=16", `protocols=${protocols}`];
const { result, tables } = run(
  loadScenario("scenarios/alignment.yaml", {
    set: [...set, "nodes.accelerator=slim-llama", "radio.listening=always-on"],
  }),
);

it("draws the explaining charts in order", async () => {
  const charts = whyCharts(result, tables);
  expect(charts.map(({ id }) => id)).toEqual([
    "energy",
    "battery",
    "map",
    "belief",
    "latency",
    "latency-parts",
    "alignment",
  ]);
  for (const chart of charts) expect(await renderSvg(chart, "light")).not.toContain("NaN");
});

it("only the map of a single node is trivial", () => {
  expect([1, 3].map((nodes) => mapChart({ ...result, nodes }, tables).isTrivial)).toEqual([true, false]);
});

it("the stages add up to the mean latency", () => {
  const [{ data }] = Reflect.get(latencyPartsChart(result)!.spec, "layer");
  for (const [name, { metrics }] of Object.entries(result.protocols)) {
    const sumS = data.values.filter(({ protocol }) => protocol === name).reduce((sum, { value }) => sum + value, 0);
    expect(sumS / metrics.updateLatencyS!.mean).toBeCloseTo(1, 2);
  }
});

it.each([
  [0.001, false],
  [0.1, true],
])("the stages are drawn only if two are visible: %f s of computing beside 1 s in the network", (computeS, isDrawn) => {
  const metrics = { deliveries: 1, encodingComputeS: computeS, networkLatencyS: { mean: 1 } };
  expect(latencyPartsChart({ ...result, protocols: { p: { metrics } } }).isTrivial).toBe(!isDrawn);
});

it("the alignment curve crosses 95 % at alignTimeS", () => {
  const { protocol, atS, alignedShare } = tables.alignment;
  const { metrics } = result.protocols["resonance-aligned"];
  const row = alignedShare.findIndex((share) => share >= 0.95);
  expect(new Set(protocol)).toEqual(new Set(["resonance-aligned"]));
  expect(atS[row - 1]).toBeLessThan(metrics.alignTimeS!);
  expect(atS[row]).toBeGreaterThanOrEqual(metrics.alignTimeS!);
  expect(alignedShare.at(-1)).toBe(metrics.alignedShare);
});

it("in a tie, the ring marks the node that the result names", () => {
  const [[name, own]] = Object.entries(result.protocols);
  const nodes = structuredClone(tables.nodes);
  const row = nodes.protocol.lastIndexOf(name);
  const node = nodes.node[row];
  nodes.lifeDays.fill(3652.5);
  const protocols = { [name]: { ...own, firstBattery: { node } } };
  const named = { ...result, protocols, warmupS: 0, verdict: { by: "max lifetime" } };
  const layersOf = (chart) => chart(named, { ...tables, nodes }).spec.layer;
  expect(layersOf(mapChart).map(({ data }) => data?.values)).toContainEqual([
    expect.objectContaining({ protocol: name, node }),
  ]);
});

it("without `firstBattery`, the map marks the first node to die, even among too many to draw, and none in a tie", () => {
  const made = madeTables({ protocols: ["mqtt"], nodes: 10_500 });
  made.nodes.lifeDays.fill(100);
  const tie = buildMapData(made)!;
  expect(tie.firstToDie).toEqual([]);
  const drawn = new Set(tie.nodes.map(({ node }) => node));
  const hidden = made.nodes.node.findIndex((name) => !drawn.has(name));
  made.nodes.lifeDays[hidden] = 99;
  expect(buildMapData(made)!.firstToDie).toMatchObject([{ node: made.nodes.node[hidden] }]);
});

it("the energy chart names the accelerator only where one works", () => {
  const partsOf = (one: typeof result) => Reflect.get(energyChart(one)!.spec, "layer")[0].encoding.color.scale.domain;
  const plain = structuredClone(result);
  for (const { metrics } of Object.values(plain.protocols)) Reflect.set(metrics, "acceleratorJ", null);
  expect(partsOf(result)).toContain("processor and accelerator");
  expect(partsOf(plain)).toContain("processor");
});

it("the signal opens after the warm-up, at a node's event", () => {
  const node = tables.beliefs.node.toSorted().at(-1)!;
  const [startS, endS, detected, delayS] = [660, 700, 1, 0].map((value) => Float64Array.of(value));
  const events = { protocol: ["mqtt-deadband"], node: [node], startS, endS, detected, delayS };
  const { params } = estimateChart({ ...result, warmupS: 600 }, { ...tables, events })!.spec;
  expect(Object.fromEntries(params!.map(({ name, value }) => [name, value]))).toMatchObject({ node, from: 10 });
});

it.each([
  [200, "days"],
  [500, "years"],
])("a network lifetime of %i days is drawn in %s", (days, unit) => {
  const { nodes } = madeTables({ protocols: ["mqtt"], nodes: 5 });
  nodes.lifeDays.fill(2000).fill(days, 4);
  expect(chooseLifetimeUnit(nodes).unit).toBe(unit);
});
