import { expect, it } from "vitest";
import { buildRunCharts } from "../../../src/views/charts/run-charts.ts";
import { type Made, madeResult, madeTables } from "../../reports/charts/synthetic.ts";
import { messages } from "../../wording/reports.ts";

const hall: Made = { protocols: ["mqtt", "resonance"], nodes: 12 };

it("the map's caption mentions mains-powered nodes only if there are any", () => {
  const [all, some] = [madeTables(hall), madeTables(hall)];
  // A node without battery figures is mains-powered.
  for (const column of ["batteryLeft", "lifeDays"] as const) some.nodes[column][2] = Number.NaN;
  const [before, after] = [all, some].map(
    (tables) => buildRunCharts(madeResult(hall), tables).find(({ id }) => id === "map")!.description,
  );
  expect(messages.find(before, "mainsPoweredNodes")).toBeUndefined();
  expect(messages.find(after, "mainsPoweredNodes")).toBeDefined();
});
