import type { TopLevelSpec } from "vega-lite";
import { categoricalAxis, FONT_SIZE, type Frame, framedSpec, POINT, panelWidth, lineStyles, valueAxis } from "./spec.ts";

type FrameData = Pick<Frame, "panels" | "marks" | "note">;
type LineFrameData = FrameData & { readonly lines: readonly string[]; readonly xTitle: string };

interface Steps {
  readonly title: string;
  readonly steps: readonly string[];
}

/** Cells show their values up to this many columns and rows. */
const LABELLED_MAX = { x: 5, y: 10 };

/** Marks have `x`, `y` and `mean`. Viridis is monotonic in lightness, so it survives greyscale. */
export function heatMapSpec(frame: FrameData, x: Steps, y: Steps, title: string): TopLevelSpec {
  const across = categoricalAxis(x.title, x.steps, panelWidth(frame.panels));
  const position = {
    x: { ...across, scale: { domain: x.steps }, axis: { ...across.axis, labelOverlap: "greedy" } },
    y: { field: "y", type: "nominal", title: y.title, scale: { domain: y.steps.toReversed() } },
  };
  const legend = { orient: "top", gradientLength: 180, gradientThickness: 7, format: ",.4~r", offset: 6 };
  const fill = { field: "mean", type: "quantitative", title, scale: { scheme: "viridis", zero: false }, legend };
  const numbers = {
    mark: {
      type: "text",
      fontSize: FONT_SIZE - 2,
      color: { expr: "luminance(scale('fill', datum.mean)) > 0.25 ? 'black' : 'white'" },
    },
    encoding: { ...position, text: { field: "mean", format: ",.3~r" } },
  };
  const hasRoom = x.steps.length <= LABELLED_MAX.x && y.steps.length <= LABELLED_MAX.y;
  const layer = [{ mark: "rect", encoding: { ...position, fill } }, ...(hasRoom ? [numbers] : [])];
  return framedSpec({ ...frame, entries: [], layer });
}

/** Marks have a latency as `mean`, and the percentage of deliveries up to it as `y`. */
export function cdfSpec({ lines, xTitle, ...frame }: LineFrameData, isLog: boolean): TopLevelSpec {
  const { color, strokeDash, shape } = lineStyles(lines);
  const x = valueAxis("mean", xTitle, isLog);
  const position = {
    x: { ...x, axis: { ...x.axis, grid: false } },
    y: valueAxis("y", "deliveries (cumulative %)"),
    color,
  };
  const layer = [
    { mark: "line", encoding: { ...position, strokeDash, order: { field: "y" } } },
    { mark: POINT, encoding: { ...position, shape } },
  ];
  return framedSpec({ ...frame, entries: lines.map((line) => ({ line, hasShape: true, hasDash: true })), layer });
}

const EXTENTS = {
  joinaggregate: [
    { op: "max", field: "x", as: "right" },
    { op: "min", field: "mean", as: "bottom" },
    { op: "max", field: "mean", as: "top" },
  ],
};

const ALONG_LINE = { groupby: ["line"], sort: [{ field: "arm" }] };

/** Merges the labels of neighbouring marks that are closer than a label's size: "0.05–0.2". The marks do not move. */
const MERGED_LABELS = [
  { window: ["x", "mean"].map((field) => ({ op: "lag", field, as: `${field}Before` })), ...ALONG_LINE },
  {
    // The distance from the mark before, in widths and heights of a label.
    calculate:
      "datum.xBefore === null ? 0 : hypot((datum.x - datum.xBefore) / (0.2 * datum.right) || 0, (datum.mean - datum.meanBefore) / (0.08 * (datum.top - datum.bottom)) || 0)",
    as: "step",
  },
  { window: [{ op: "sum", field: "step", as: "distance" }], ...ALONG_LINE },
  { calculate: "floor(datum.distance)", as: "cluster" },
  { joinaggregate: ["argmin", "argmax"].map((op) => ({ op, field: "arm", as: op })), groupby: ["line", "cluster"] },
  { filter: "datum.arm === datum.argmin.arm" },
  { calculate: "datum.arm === datum.argmax.arm ? datum.y : datum.y + '–' + datum.argmax.y", as: "label" },
];

/**
 * Marks have the cost as `mean`, `low` and `high`, missed alarms as `x`, `xLow` and `xHigh`, and their settings as `y`.
 * @param joined the lines whose marks are connected, in the order of `arm`
 */
export function tradeOffSpec({ lines, xTitle, ...frame }: LineFrameData, yTitle: string, joined: readonly string[]) {
  const { color, strokeDash, shape } = lineStyles(lines);
  const x = (field: string) => valueAxis(field, xTitle);
  // The padding leaves room for labels, which alternate above and below a line.
  const y = (field: string) => ({ ...valueAxis(field, yTitle), scale: { zero: false, nice: false, padding: 13 } });
  const position = { x: x("x"), y: y("mean"), color };
  const bar = { type: "rule", strokeWidth: 0.7 };
  const layer = [
    { mark: bar, encoding: { ...position, x: x("xLow"), x2: { field: "xHigh" } } },
    { mark: bar, encoding: { ...position, y: y("low"), y2: { field: "high" } } },
    {
      transform: [{ filter: { field: "line", oneOf: joined } }],
      mark: "line",
      encoding: { ...position, strokeDash, order: { field: "arm" } },
    },
    { mark: POINT, encoding: { ...position, shape } },
    {
      transform: MERGED_LABELS,
      mark: { type: "text", align: "left", dx: 3, dy: { expr: "datum.cluster % 2 ? 7 : -6" }, fontSize: FONT_SIZE - 2 },
      encoding: { ...position, text: { field: "label" } },
    },
  ];
  const entries = lines.map((line) => ({ line, hasShape: true, hasDash: joined.includes(line) }));
  return framedSpec({ ...frame, entries, layer, transform: [EXTENTS] });
}
