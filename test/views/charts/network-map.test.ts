import { expect, it } from "vitest";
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
