/** The three kinds of chart in the paper. */
import type { TopLevelSpec } from "vega-lite";
import type { Value } from "./contest.ts";

/** From the palette of the reports. */
export const COLOURS = { resonance: "#d55e00", rival: "#0072b2", other: "#6b6f76" };
const SERIES_COLOURS = [COLOURS.rival, COLOURS.resonance, "#009e73", "#b55a96", COLOURS.other];
const RATIO_TICKS = [0.05, 0.1, 0.2, 0.3, 0.5, 0.7, 1, 1.5, 2, 3, 5, 10];
/** Space beside the outermost intervals, as a factor. */
const MARGIN = 1.1;

const text = { labelFontSize: 11, titleFontSize: 11, titleFontWeight: "normal", labelLimit: 0 } as const;
const COMMON = {
  background: "white",
  padding: 10,
  config: { axis: { ...text, gridColor: "#e3e6ea" }, legend: text, view: { stroke: null } },
};
const ROWS = {
  field: "label",
  type: "nominal",
  sort: null,
  title: null,
  axis: { ticks: false, labelPadding: 6 },
} as const;
const OWN_COLOUR = { field: "colour", type: "nominal", scale: null } as const;

interface Labelled {
  readonly label: string;
  readonly colour: string;
}

/** A forest plot: one ratio and its interval per row, on a logarithmic axis with a line at 1. */
export function forestSpec(title: readonly string[], rows: readonly (Value & Labelled)[]): TopLevelSpec {
  const domain = [
    Math.min(1, ...rows.map(({ low }) => low)) / MARGIN,
    Math.max(1, ...rows.map(({ high }) => high)) * MARGIN,
  ];
  const x = {
    type: "quantitative" as const,
    scale: { type: "log" as const, domain, nice: false },
    axis: { title: [...title], values: RATIO_TICKS, format: "~g" },
  };
  const row = { y: { ...ROWS, axis: { ...ROWS.axis, grid: true } }, color: OWN_COLOUR };
  return {
    ...COMMON,
    width: 340,
    height: { step: 20 },
    data: { values: [...rows] },
    layer: [
      { data: { values: [{ mean: 1 }] }, mark: "rule", encoding: { x: { ...x, field: "mean" } } },
      {
        mark: { type: "rule", strokeWidth: 2 },
        encoding: { ...row, x: { ...x, field: "low" }, x2: { field: "high" } },
      },
      { mark: { type: "circle", size: 55, opacity: 1 }, encoding: { ...row, x: { ...x, field: "mean" } } },
    ],
  };
}

/** Horizontal bars, each with its value. */
export function barSpec(title: string, rows: readonly (Labelled & { readonly value: number })[]): TopLevelSpec {
  return {
    ...COMMON,
    title: { text: title, fontSize: 11, fontWeight: "normal", anchor: "start", frame: "group" },
    width: 280,
    height: { step: 20 },
    data: { values: [...rows] },
    encoding: {
      y: { ...ROWS, axis: { ...ROWS.axis, minExtent: 150 } },
      x: { field: "value", type: "quantitative", axis: null, scale: { nice: false } },
    },
    layer: [
      { mark: { type: "bar", height: 14 }, encoding: { color: OWN_COLOUR } },
      { mark: { type: "text", align: "left", dx: 4 }, encoding: { text: { field: "value", format: ".1f" } } },
    ],
  };
}

interface Axis {
  readonly title: string;
  readonly values: number[];
  readonly format: string;
}

export interface LineChart {
  /** Logarithmic. */
  readonly x: Axis;
  readonly y: Axis;
  readonly yScale: "log" | "linear";
  readonly legend: string;
  /** The title of the legend for the points' `dash`, if they have one. */
  readonly dashLegend?: string;
  /** The height of a grey line. */
  readonly baseline: number;
  readonly points: readonly {
    readonly series: string;
    readonly dash?: string;
    readonly x: number;
    readonly y: number;
  }[];
}

/** One line per series and dash. */
export function lineSpec({ x, y, yScale, legend, dashLegend, baseline, points }: LineChart): TopLevelSpec {
  const series = { field: "series", type: "nominal", sort: null, title: legend } as const;
  const dash = { field: "dash", type: "nominal", sort: null, title: dashLegend ?? null } as const;
  const encoding = {
    x: { field: "x", type: "quantitative", scale: { type: "log", nice: false, padding: 10 }, axis: x },
    y: { field: "y", type: "quantitative", scale: { type: yScale, nice: false, padding: 10 }, axis: y },
    color: { ...series, scale: { range: SERIES_COLOURS } },
  } as const;
  return {
    ...COMMON,
    width: 340,
    height: 200,
    data: { values: [...points] },
    layer: [
      {
        data: { values: [{ y: baseline }] },
        mark: { type: "rule", color: COLOURS.other },
        encoding: { y: encoding.y },
      },
      { mark: "line", encoding: { ...encoding, ...(dashLegend && { strokeDash: dash }) } },
      { mark: { type: "point", filled: true, size: 45, opacity: 1 }, encoding: { ...encoding, shape: series } },
    ],
  };
}
