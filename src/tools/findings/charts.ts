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
    /** The ends of its confidence interval, if that is drawn. */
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

export interface Bar {
  readonly panel: string;
  readonly name: string;
  /** An index into the protocols' palette. */
  readonly colour: number;
  readonly value: number;
  readonly low: number;
  readonly high: number;
  readonly label: string;
  readonly isPale: boolean;
}

/** Horizontal bars with their intervals, in panels that share one scale. */
export function barSpec(title: string, bars: readonly Bar[]): TopLevelSpec {
  const scale = { domain: [0, Math.ceil(Math.max(...bars.map(({ high }) => high)))] };
  const x = (field: string) =>
    ({ field, type: "quantitative", scale, title, axis: { tickMinStep: 1, format: "d" } }) as const;
  const panels = Map.groupBy(bars, ({ panel }) => panel);
  return {
    ...COMMON,
    columns: 2,
    concat: Array.from(panels, ([panel, own]) => ({
      title: { text: panel, anchor: "start", frame: "group", fontSize: 12 },
      width: 220,
      height: 90,
      data: { values: own.map((one) => ({ ...one, colour: COLOURS[one.colour], opacity: one.isPale ? 0.3 : 1 })) },
      encoding: {
        y: { field: "name", type: "nominal", sort: null, title: null, axis: { ticks: false, labelPadding: 5 } },
      },
      layer: [
        {
          mark: { type: "bar", size: 13 },
          encoding: {
            x: x("value"),
            color: { field: "colour", type: "nominal", scale: null },
            opacity: { field: "opacity", type: "quantitative", scale: null },
          },
        },
        { mark: "rule", encoding: { x: x("low"), x2: { field: "high" } } },
        { mark: { type: "text", align: "left", dx: 4 }, encoding: { x: x("high"), text: { field: "label" } } },
      ],
    })),
  };
}
