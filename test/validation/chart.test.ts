/** Charts of our models' errors against published values, with one row per value. */
import { expect, it } from "vitest";
import { renderSvg } from "../../reports/render/svg.ts";
import { errorChart, phoneChart } from "../../src/tools/validation/chart.ts";
import { compare } from "../../src/tools/validation/compare.ts";

const LONG_ROW_NAME = "Zigbee thermometer with display (LYWSD03MMC), polls every 10 s: mean current";
const compared = compare({
  ...{ name: "m", title: "M", about: "" },
  rows: ["short", LONG_ROW_NAME].map((row) => ({
    ...{ row, published: "10", unit: "", source: "nobody's table", kind: "measured", ours: () => 12 },
  })),
});
const pictureOf = (chart) => renderSvg(chart, "light");
const widthOf = (svg: string) => Number(/ width="([\d.]+)"/.exec(svg)![1]);

it("an error chart stays under 700 px wide with long row names, so that its text is not scaled down", async () => {
  const desktop = await pictureOf(errorChart("M", compared));
  expect(widthOf(desktop)).toBeLessThan(700);
  expect(desktop).toContain(LONG_ROW_NAME);
});

it("the phone version of an error chart wraps long row names", async () => {
  const phone = await pictureOf(phoneChart("M", compared));
  expect(widthOf(phone)).toBeLessThan(360);
  expect(phone).not.toContain(LONG_ROW_NAME);
  for (const word of LONG_ROW_NAME.split(" ")) expect(phone).toContain(word);
});
