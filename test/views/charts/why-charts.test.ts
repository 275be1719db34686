import { expect, it } from "vitest";
import { renderSvg } from "../../../reports/render/svg.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { latencyPartsChart } from "../../../src/views/charts/breakdown-charts.ts";
import { buildMapData } from "../../../src/views/charts/map-data.ts";
import { whyCharts } from "../../../src/views/charts/run-charts.ts";
import { madeTables } from "../../reports/charts/synthetic.ts";

const protocols =
  "{ mqtt-deadband: { delta: 6 Hz }, resonance-aligned: { threshold: 0.1, alignment: { anchors: 32 } } }";
const set = ["duration=20 min", "nodes.count=3", "encoder.dimensions=16", `protocols=${protocols}`];
const { result, tables } = run(loadScenario("scenarios/alignment.yaml", { set }));

it("draws the explaining charts in order", async () => {
  const charts = whyCharts(result, tables);
  expect(charts.map(({ id }) => id)).toEqual(["energy", "battery", "map", "belief", "latency-parts", "alignment"]);
  for (const chart of charts) expect(await renderSvg(chart, "light")).not.toContain("NaN");
});

it("the stages add up to the mean latency", () => {
  const [{ data }] = Reflect.get(latencyPartsChart(result)!.spec, "layer");
  for (const [name, { metrics }] of Object.entries(result.protocols)) {
    const sumS = data.values.filter(({ protocol }) => protocol === name).reduce((sum, { value }) => sum + value, 0);
    expect(sumS / metrics.latencyS!.mean).toBeCloseTo(1, 2);
  }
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

it("the map marks the first node to die, even among too many to draw, and none in a tie", () => {
  const made = madeTables({ protocols: ["mqtt"], nodes: 2500 });
  made.nodes.lifeDays.fill(100);
  const tie = buildMapData(made)!;
  expect(tie.firstToDie).toEqual([]);
  const drawn = new Set(tie.nodes.map(({ node }) => node));
  const hidden = made.nodes.node.findIndex((name) => !drawn.has(name));
  made.nodes.lifeDays[hidden] = 99;
  expect(buildMapData(made)!.firstToDie).toMatchObject([{ node: made.nodes.node[hidden] }]);
});
