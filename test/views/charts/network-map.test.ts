import { expect, it } from "vitest";
import { buildRunCharts } from "../../../src/views/charts/run-charts.ts";
import { type Made, madeResult, madeTables } from "../../reports/charts/synthetic.ts";

const hall: Made = { protocols: ["mqtt", "resonance"], nodes: 12 };

it("the map tells which nodes are mains-powered", () => {
  const [all, some] = [madeTables(hall), madeTables(hall)];
  for (const column of ["batteryLeft", "lifeDays"] as const) some.nodes[column][2] = Number.NaN;
  const [before, after] = [all, some].map(
    (tables) => buildRunCharts(madeResult(hall), tables).find(({ id }) => id === "map")!.description,
  );
  expect(before).not.toContain("mains-powered");
  expect(after).toContain("Nodes without a colour are mains-powered");
});
