/** The charts of the findings. */
import type { TopLevelSpec } from "vega-lite";
import { PALETTES } from "../../../reports/charts/palette.ts";

const COLOURS = PALETTES.light.protocols;
const GREY = 7;
const SERIES_COLOURS = [0, 1, 2, 3, GREY];

const text = { labelFontSize: 11, titleFontSize: 11, titleFontWeight: "normal", labelLimit: 0 } as const;
const COMMON = {
  background: "white",
  padding: 10,
  config: { axis: { ...text, gridColor: "#e3e6ea" }, legend: { ...text, symbolOpacity: 1 }, view: { stroke: null } },
};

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
  /** For each series, an index into the protocols' palette. Default: in order. */
  readonly colours?: readonly number[];
  /** The height of a grey line. */
  readonly baseline: number;
  readonly points: readonly {
    readonly series: string;
    readonly dash?: string;
    readonly x: number;
    readonly y: number;
    /** The ends of its band, if one is drawn. */
    readonly low?: number;
    readonly high?: number;
  }[];
}

/** One line per series and dash. */
export function lineSpec({ x, y, yScale, legend, dashLegend, colours, baseline, points }: LineChart): TopLevelSpec {
  const series = { field: "series", type: "nominal", sort: null, title: legend } as const;
  const dash = { field: "dash", type: "nominal", sort: null, title: dashLegend ?? null } as const;
  const encoding = {
    x: { field: "x", type: "quantitative", scale: { type: "log", nice: false, padding: 10 }, axis: x },
    y: { field: "y", type: "quantitative", scale: { type: yScale, nice: false, padding: 10 }, axis: y },
    color: { ...series, scale: { range: (colours ?? SERIES_COLOURS).map((index) => COLOURS[index]) } },
  } as const;
  const intervals = {
    mark: { type: "area", opacity: 0.15 },
    encoding: { ...encoding, y: { ...encoding.y, field: "low" }, y2: { field: "high" } },
  } as const;
  return {
    ...COMMON,
    width: 340,
    height: 200,
    data: { values: [...points] },
    layer: [
      {
        data: { values: [{ y: baseline }] },
        mark: { type: "rule", color: COLOURS[GREY] },
        encoding: { y: encoding.y },
      },
      ...(points.some(({ low }) => low !== undefined) ? [intervals] : []),
      { mark: "line", encoding: { ...encoding, ...(dashLegend && { strokeDash: dash }) } },
      { mark: { type: "point", filled: true, size: 45, opacity: 1 }, encoding: { ...encoding, shape: series } },
    ],
  };
}

/** Charts side by side, by their titles. They share the y axis and the legend. */
export function panelsSpec(panels: { readonly [title: string]: TopLevelSpec }): TopLevelSpec {
  const hconcat = Object.entries(panels).map(([text, { background: _, padding: __, config: ___, ...panel }]) => ({
    ...panel,
    width: 260,
    title: { text, fontSize: 12 },
  }));
  return { ...COMMON, hconcat, resolve: { scale: { y: "shared" } } } as TopLevelSpec;
}

/** Points on logarithmic axes, with a band in which y is within a share of x. */
export function agreementSpec({
  x,
  y,
  points,
  tolerance,
}: Pick<LineChart, "x" | "y" | "points"> & { readonly tolerance: number }): TopLevelSpec {
  const scale = { type: "log", nice: false, padding: 10 } as const;
  const encoding = {
    x: { field: "x", type: "quantitative", scale, axis: x },
    y: { field: "y", type: "quantitative", scale, axis: y },
  } as const;
  const series = { field: "series", type: "nominal", sort: null, title: null } as const;
  const xs = points.map((point) => point.x);
  const band = [Math.min(...xs), Math.max(...xs)].map((x) => ({
    x,
    y: x * (1 - tolerance),
    high: x * (1 + tolerance),
  }));
  return {
    ...COMMON,
    width: 260,
    height: 260,
    layer: [
      {
        data: { values: band },
        mark: { type: "area", opacity: 0.2, color: COLOURS[GREY] },
        encoding: { ...encoding, y2: { field: "high" } },
      },
      {
        data: { values: [...points] },
        mark: { type: "point", filled: true, size: 35, opacity: 0.8 },
        encoding: {
          ...encoding,
          shape: series,
          color: { ...series, scale: { range: [0, 2, 1].map((i) => COLOURS[i]) } },
        },
      },
    ],
  };
}
