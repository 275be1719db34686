// Charts of a synthetic result. `size` scales its values, so that the axes need different SI prefixes.

import { describe, expect, it } from "vitest";
import { renderSvg } from "../../../reports/render/svg.ts";
import { buildRunCharts } from "../../../src/views/charts/run-charts.ts";
import { type Made, madeResult, madeTables } from "./synthetic.ts";

const hall: Made = { protocols: ["mqtt", "resonance"], nodes: 12 };

/** Renders a chart and returns its text labels. */
async function textsOf(id: string, made: Made, sensorUnit: string | null = null): Promise<readonly string[]> {
  const chart = buildRunCharts({ ...madeResult(made), sensorUnit }, madeTables(made)).find((one) => one.id === id)!;
  return [...(await renderSvg(chart, "light")).matchAll(/<text[^>]*>([^<]*)<\/text>/g)].map(([, text]) => text!);
}

describe("numbers in charts", () => {
  it.each([
    // [chart, scale, one label that must appear]
    ["energy", 1, "500 mJ"],
    ["energy", 1e8, "100 MJ"],
    ["energy", 1e5, "100 kJ"],
    ["bytes", 1, "400 kB"],
    ["bytes", 1e-5, "8 B"],
    ["latency", 1, "100 ms"],
    ["latency", 1e3, "100 s"],
    ["latency", 1, "60 %"],
    ["trade-off", 1, "none missed"],
    ["battery", 1, "100 %"],
    ["losses", 1, "20"],
  ])("have a space before their unit: %s chart, values scaled by %d", async (id, size, label) => {
    const texts = await textsOf(id, { ...hall, size });
    expect(texts).toContain(label);
    expect(texts.filter((text) => /^[\d.,−-]+(%|[kMGmµ]?[JBs](\/s)?)$/.test(text))).toEqual([]);
  });

  it("without a space before the unit match the pattern that detects them (negative control)", () => {
    expect("100J").toMatch(/^[\d.,−-]+(%|[kMGmµ]?[JBs](\/s)?)$/);
  });
});

describe("the chart of ground truth and the sink's estimate", () => {
  it.each([
    ["°C", "value, °C"],
    [null, "value"],
  ])("has the sensor unit %s in its axis title", async (unit, title) => {
    expect(await textsOf("belief", hall, unit)).toContain(title);
  });
});
