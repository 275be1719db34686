import { describe, expect, it } from "vitest";
import { missingCharacters, missingCharacterWarnings } from "../../../reports/render/missing-characters.ts";
import { renderPng } from "../../../reports/render/png.ts";
import { renderSvg } from "../../../reports/render/svg.ts";
import { buildRunCharts } from "../../../src/views/charts/run-charts.ts";
import { type Made, madeResult, madeTables } from "../charts/synthetic.ts";

const made: Made = { protocols: ["mqtt", `<"a.b">`, "c\u0001d"], nodes: 6 };
const charts = buildRunCharts(madeResult(made), madeTables(made));

describe("a rendered chart", () => {
  it("contains its title, is deterministic and depends on the theme", async () => {
    for (const chart of charts) {
      const svg = await renderSvg(chart, "light");
      expect(svg).toContain(`>${chart.title}<`);
      expect(await renderSvg(chart, "light")).toBe(svg);
      expect(await renderSvg(chart, "dark")).not.toBe(svg);
    }
  });

  it("escapes markup and omits control characters in protocol names", async () => {
    const svg = await renderSvg(charts.find(({ id }) => id === "energy")!, "light");
    expect(svg).toContain(`&lt;"a.b"&gt;`);
    expect(svg).not.toContain("\u0001");
  });

  it("as PNG has the dimensions of the SVG times the scale, and the same bytes twice", async () => {
    const svg = await renderSvg(charts[0]!, "dark");
    const [, width, height] = /width="(\d+)" height="(\d+)"/.exec(svg)!;
    for (const scale of [1, 2]) {
      const png = renderPng(svg, scale);
      const view = new DataView(png.buffer, png.byteOffset);
      // A PNG's header has the width at byte 16 and the height at byte 20.
      expect(view.getUint32(16)).toBe(Number(width) * scale);
      expect(view.getUint32(20)).toBe(Number(height) * scale);
      expect(Buffer.compare(png, renderPng(svg, scale))).toBe(0);
    }
  });

  it("as PNG draws text with the bundled font", () => {
    const drawn = (text: string) =>
      renderPng(
        `<svg xmlns="http://www.w3.org/2000/svg" width="60" height="20"><text y="15" font-family="DejaVu Sans, sans-serif">${text}</text></svg>`,
        1,
      );
    expect(Buffer.compare(drawn("text"), drawn(""))).not.toBe(0);
  });
});

describe("the characters that the bundled font lacks", () => {
  it("are found in a chart's text, each once", async () => {
    const named = { protocols: ["mqtt", "工厂 Δ≈ж 工𠀀\ufe0f"], nodes: 3 };
    const chart = buildRunCharts(madeResult(named), madeTables(named)).find(({ id }) => id === "energy");
    const svg = await renderSvg(chart, "light");
    expect(missingCharacters(svg)).toEqual(["工", "厂", "𠀀"]);
    expect(missingCharacterWarnings(svg)).toEqual([expect.stringContaining("工 厂 𠀀")]);
  });

  it("include those in further lines of a text, but not those that are not drawn", () => {
    expect(missingCharacters("<text><tspan>a</tspan><tspan>厂</tspan></text>")).toEqual(["厂"]);
    expect(missingCharacterWarnings('<text aria-label="工">µs ÷ θ</text>')).toEqual([]);
  });
});
