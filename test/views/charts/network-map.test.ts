import { expect, it } from "vitest";
import { renderSvg } from "../../../reports/render/svg.ts";
import { upgradeRun } from "../../../src/run/store/upgrade-run.ts";
import { buildMapData } from "../../../src/views/charts/map-data.ts";
import { deliveryMapChart, mapChart } from "../../../src/views/charts/network-map.ts";
import { buildRunCharts } from "../../../src/views/charts/run-charts.ts";
import { type Made, madeResult, madeTables } from "../../reports/charts/synthetic.ts";

const hall: Made = { protocols: ["mqtt", "resonance"], nodes: 12 };

it("the map's caption mentions mains-powered nodes only if there are any", () => {
  // Synthetic results, in which every sensor node has a battery.
  const tables = madeTables(hall);
  const caption = () => buildRunCharts(madeResult(hall), tables).find(({ id }) => id === "map")!.description;
  expect(caption()).not.toContain("mains");
  // A node without battery figures is mains-powered.
  for (const column of ["batteryLeft", "lifeDays"] as const) tables.nodes[column][2] = Number.NaN;
  expect(caption()).toContain("mains");
});

it("the map is dated only if nodes move", () => {
  const title = (tables) => buildRunCharts(madeResult(hall), tables).find(({ id }) => id === "map")!.title;
  const zero = Float64Array.of(0);
  const positions = { node: ["node-1"], atS: zero, xM: zero, yM: zero };
  expect(title({ ...madeTables(hall), positions })).toContain("time 0");
  expect(title(madeTables(hall))).not.toContain("time 0");
});

it("the map of moving nodes has the links of time 0, without the routes and hop counts of the end", () => {
  const tables = madeTables(hall);
  tables.nodes.hopsToGateway[3] = Number.NaN;
  const zero = Float64Array.of(0);
  const standing = buildMapData(tables)!;
  const positions = { node: ["node-1"], atS: zero, xM: zero, yM: zero };
  const moving = buildMapData({ ...tables, positions })!;
  expect(standing).toMatchObject({ routes: { length: 2 }, hasHopCounts: true, unroutedNodes: [1, 0] });
  expect(moving).toMatchObject({ routes: [], hasHopCounts: false, unroutedNodes: [0, 0] });
  expect(moving.links).toEqual(standing.links);
  expect(moving.links.length).toBeGreaterThan(12);
  // A table that lists only the routes' links leaves none to draw.
  const dense = madeTables({ protocols: ["mqtt"], nodes: 300 });
  dense.links.isRoute.fill(1);
  expect(buildMapData({ ...dense, positions })).toMatchObject({ routes: [], links: [], areLinksLeftOut: true });
});

/** Renders the map with one protocol selected, and returns its routes' number and its hop counts. */
async function drawnWith(protocol: string, tables, result = madeResult(hall)) {
  const chart = mapChart(result, tables)!;
  chart.spec.params.find(({ name }) => name === "protocol").value = protocol;
  const svg = await renderSvg(chart, "light");
  const [labels] = /<g class="mark-text role-mark.*?<\/g>/.exec(svg)!;
  return {
    routes: svg.match(/<line[^>]*stroke-opacity="0.75"/g)?.length ?? 0,
    hops: [...labels.matchAll(/>(\d+)<\/text>/g)].map(([, hops]) => Number(hops)),
  };
}

it("the map draws the selected protocol's routes and hop counts, and no routes of a flood", async () => {
  const tables = madeTables(hall);
  const { parent, hopsToGateway } = tables.nodes;
  // With the second protocol, five nodes reach the gateway directly, and the others have no route.
  parent.fill("gateway", -12).fill("", -7);
  hopsToGateway.fill(1, -12).fill(Number.NaN, -7);
  expect(await drawnWith("mqtt", tables)).toEqual({ routes: 12, hops: [...hopsToGateway.slice(1, 13)] });
  expect(await drawnWith("resonance", tables)).toEqual({ routes: 5, hops: [1, 1, 1, 1, 1] });
  const flooded = madeResult(hall);
  flooded.protocols.resonance.routing = "broadcast";
  expect(await drawnWith("resonance", tables, flooded)).toMatchObject({ routes: 0 });
});

it("the map of a table without parents draws routes only for the first protocol", async () => {
  const tables = madeTables(hall);
  const { parent: _, ...nodes } = tables.nodes;
  const older = upgradeRun({ result: madeResult(hall), tables: { ...tables, nodes } }).tables;
  expect(await drawnWith("mqtt", older)).toMatchObject({ routes: 12 });
  expect(await drawnWith("resonance", older)).toMatchObject({ routes: 0, hops: { length: 12 } });
  expect([tables, older].map((one) => buildMapData(one)!.lacksRoutes)).toEqual([false, true]);
});

const mapOf = (nodes: number) => {
  const made = { protocols: ["mqtt"], nodes };
  const tables = madeTables(made);
  return { chart: mapChart(madeResult(made), tables)!, data: buildMapData(tables)! };
};

it("the map has all of 10,000 nodes and their gateway, in under 600 kB", () => {
  const { chart, data } = mapOf(10_000);
  expect(data.nodes).toHaveLength(10_001);
  expect(chart.title + chart.description).not.toContain("sample");
  expect(JSON.stringify(chart.spec).length).toBeLessThan(600_000);
});

it("the title and caption of a sample give both numbers, and nodes without a route are all counted", () => {
  const made = { protocols: ["mqtt"], nodes: 12_000 };
  const tables = madeTables(made);
  tables.nodes.hopsToGateway.fill(Number.NaN, 1, 601);
  const { title, description } = mapChart(madeResult(made), tables)!;
  for (const text of [title, description]) expect(text).toMatch(/10,000 of 12,000/);
  expect(buildMapData(tables)).toMatchObject({ nodes: { length: 10_001 }, unroutedNodes: [600] });
});

it.each([
  [12, true, true],
  [200, true, false],
  [3_001, false, false],
])("the caption of %i nodes names lines and numbers only if they are drawn", async (nodes, hasLines, hasNumbers) => {
  const { chart } = mapOf(nodes);
  const svg = await renderSvg(chart, "light");
  const marks = (type: string) =>
    svg.match(new RegExp(`<g class="mark-${type} role-mark[^>]*[^/]>(.*?)</g>`, "g")) ?? [];
  expect(marks("symbol")[0]!.match(/<path/g)).toHaveLength(nodes + 1);
  expect([marks("rule").length > 0, marks("text").length > 0]).toEqual([hasLines, hasNumbers]);
  expect([/lines/.test(chart.description), /numbers/.test(chart.description)]).toEqual([hasLines, hasNumbers]);
  expect(chart.description.split(". ").length).toBeLessThanOrEqual(3);
});

it("a second map has each protocol's PDR by node, if the nodes differ in it", () => {
  const tables = madeTables(hall);
  const { settledDeliveryRatio, protocol } = tables.nodes;
  settledDeliveryRatio.fill(0.99);
  expect(deliveryMapChart(madeResult(hall), tables)).toBeUndefined();
  settledDeliveryRatio[protocol.indexOf("resonance") + 3] = 0.4;
  const { data } = deliveryMapChart(madeResult(hall), tables).spec.layer.find(({ layer }) => layer?.[0].encoding.fill);
  expect(data.values.map((one) => [one.protocol, one.shade[3]])).toEqual([
    ["mqtt", 0.99],
    ["resonance", 0.4],
  ]);
});
