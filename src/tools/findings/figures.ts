/** Draws the paper's figures. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TopLevelSpec } from "vega-lite";
import { renderPng } from "../../../reports/render/png.ts";
import { renderSpec } from "../../../reports/render/svg.ts";
import { root } from "../project.ts";
import type { Value } from "./contest.ts";

/** Sharp at twice the width at which the pages show a figure. */
const PNG_SCALE = 3;
const TICKS = [0.05, 0.1, 0.2, 0.5, 1, 2, 3, 5, 10];
/** Space beside the outermost intervals, as a factor. */
const MARGIN = 1.15;

export async function writeFigure(name: string, spec: TopLevelSpec): Promise<void> {
  writeFileSync(join(root, `docs/figures/${name}.png`), await renderPng(await renderSpec(spec), PNG_SCALE));
}

/** A forest plot: one ratio and its interval per row, on a logarithmic axis with a line at 1. */
export function forestSpec(title: string, rows: readonly (Value & { readonly label: string })[]): TopLevelSpec {
  const domain = [
    Math.min(1, ...rows.map(({ low }) => low)) / MARGIN,
    Math.max(1, ...rows.map(({ high }) => high)) * MARGIN,
  ];
  const x = {
    type: "quantitative" as const,
    scale: { type: "log" as const, domain, nice: false },
    axis: { title: [title, "(95 % CI, paired by seed)"], values: TICKS, format: "~g" },
  };
  const y = { field: "label", type: "nominal", sort: null, title: null } as const;
  const color = "#d55e00";
  return {
    width: 170,
    height: { step: 13 },
    background: "white",
    data: { values: [...rows] },
    layer: [
      { data: { values: [{ mean: 1 }] }, mark: "rule", encoding: { x: { ...x, field: "mean" } } },
      { mark: { type: "rule", color }, encoding: { y, x: { ...x, field: "low" }, x2: { field: "high" } } },
      { mark: { type: "circle", color, size: 20, opacity: 1 }, encoding: { y, x: { ...x, field: "mean" } } },
    ],
    config: { axis: { labelFontSize: 8, titleFontSize: 8, titleFontWeight: "normal", labelLimit: 0, grid: true } },
  };
}
