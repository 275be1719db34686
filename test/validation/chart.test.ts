import { expect, it } from "vitest";
import { renderSvg } from "../../reports/render/svg.ts";
import { errorChart, phoneChart } from "./chart.ts";
import { compare } from "./compare.ts";

const LONG = "Zigbee thermometer with display (LYWSD03MMC), polls every 10 s: mean current";
const compared = compare({
  ...{ name: "m", title: "M", about: "" },
  rows: ["short", LONG].map((row) => ({
    ...{ row, published: "10", unit: "", source: "nobody's table", kind: "measured", ours: () => 12 },
  })),
});
const pictureOf = (chart) => renderSvg(chart, "light");
const widthOf = (svg: string) => Number(/ width="([\d.]+)"/.exec(svg)![1]);

it("an error chart stays under 700 px wide with long row names, so that its text is not scaled down", async () => {
  const broad = await pictureOf(errorChart("M", compared));
  expect(widthOf(broad)).toBeLessThan(700);
  expect(broad).toContain(LONG);
});

it("the phone version of an error chart wraps long row names", async () => {
  const phone = await pictureOf(phoneChart("M", compared));
  expect(widthOf(phone)).toBeLessThan(360);
  expect(phone).not.toContain(LONG);
  for (const word of LONG.split(" ")) expect(phone).toContain(word);
});
