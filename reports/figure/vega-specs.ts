/** Vega-Lite specifications of figures for papers. One px is one pt in print; dashes and shapes distinguish lines in greyscale. */
import type { TopLevelSpec } from "vega-lite";
import { PALETTES } from "../charts/palette.ts";
import { SCHEMA } from "../charts/spec-helpers.ts";
import { baseConfig } from "../charts/theme.ts";
import { proseLines } from "../terminal-text.ts";
import { lineStyles } from "./line-styles.ts";

/** The footnote's mark that a point shows as an open symbol: beside it, a dagger would look like an error bar. */
export const OPEN_MARK = "†";

export interface FigureMark {
  readonly panel: string;
  readonly line: string;
  /** `null` where the line does not depend on x: it is horizontal. */
  readonly x: number | string | null;
  readonly mean: number;
  readonly low?: number;
  readonly high?: number;
  /** A footnote's mark, drawn beside the point, except for {@link OPEN_MARK}. */
  readonly mark?: string;
  /** A point of a reference curve, which is drawn as a line only. */
  readonly isReference?: true;
  /** The limit on its metric, which is drawn as a horizontal line. */
  readonly limit?: number;
  /** The answer changes at this point, which gets a vertical line. */
  readonly isBoundary?: true;
}

export interface FigureStyle {
  /** For each line, an index into the protocols' palette. Default: in order. */
  readonly colours?: readonly number[] | undefined;
  /** Three panels in a row, for a screen. Default: as wide as one column of a paper, unless there are over eight panels. */
  readonly isWide?: boolean | undefined;
  /** The size in px of a figure's only panel. */
  readonly size?: { readonly width: number; readonly height: number };
}

export interface Figure extends FigureStyle {
  readonly x: { readonly title: string } & (
    | {
        readonly values: readonly number[];
        /** Settings that change together with x, with their text for each value. */
        readonly paired?: Steps;
      }
    | { readonly categories: readonly string[] }
  );
  readonly yTitle: string;
  /** Each panel has its own metric, and so its own scale. */
  readonly hasOwnY?: boolean;
  readonly panels: readonly string[];
  readonly lines: readonly string[];
  readonly marks: readonly FigureMark[];
  /** The points whose value is infinite, as where an event never came. Each gets "∞" above its panel's values. */
  readonly infinite?: readonly Pick<FigureMark, "panel" | "line" | "x">[];
  /** Printed below: the method of the intervals. */
  readonly note: string;
}

const { background, ink, softInk } = PALETTES.light;
const FONT_SIZE = 8;
const SMALL_FONT_SIZE = 7;
/** Average character width, for wrapping text before it is measured. */
export const CHARACTER_WIDTH = 0.55 * FONT_SIZE;
const NOTE_CHARACTER_WIDTH = 0.47 * SMALL_FONT_SIZE;
const PANEL_GAP = 12;
const KEY = { height: 11, sample: 26, gap: 5 };
/** Positive values that span this factor get a logarithmic axis. Our choice. */
const LOG_SPAN = 50;
/** Two values are nearly equal within this share of their size and of the axis. Our choice. */
const NEAR_SHARE = 0.05;
/** With at most this many x values, each gets a tick. */
const TICKS_MAX = 7;
/** Without a precision, Vega would label a tick at 0.15 with "0.1". */
const TICK_FORMAT = ",.10~r";

export function isLogarithmic(values: readonly number[]): boolean {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[0] > 0 && sorted.at(-1)! >= LOG_SPAN * sorted[0];
}

/** Name of a figure's data set, so that a page can replace it. */
export const MARKS = "marks";
const POINT = { type: "point", filled: true, size: 26, opacity: 1 };
const GUIDE = { type: "rule", strokeWidth: 0.7, strokeDash: [3, 2] };
const INFINITY = {
  type: "text",
  text: "∞",
  y: -3,
  fontSize: 1.5 * FONT_SIZE,
  dx: { expr: `${FONT_SIZE} * datum.infinite` },
};
/** Hides the points of reference curves. */
const pointMark = (marks: readonly Pick<FigureMark, "isReference">[]) =>
  marks.some(({ isReference }) => isReference) ? { ...POINT, opacity: { expr: "datum.isReference ? 0 : 1" } } : POINT;
const isSimulated = (line: string, marks: readonly Pick<FigureMark, "line" | "isReference">[]) =>
  marks.some((mark) => mark.line === line && !mark.isReference);

/** A quantitative position whose scale fits the data. */
export function valueAxis(field: string, title: string, isLog = false) {
  return {
    field,
    type: "quantitative",
    title: isLog ? `${title}, log scale` : title,
    scale: isLog ? { type: "log", nice: false, padding: 6 } : { zero: false, nice: false, padding: 6 },
    axis: { tickCount: isLog ? 4 : 5, format: TICK_FORMAT },
  };
}

/** With its axis, a figure of up to eight panels fills a column of 3.5 in (252 pt); a larger or wide one fills the text width. */
function panelGrid({ panels: { length }, isWide, size }: Pick<Frame, "panels" | "isWide" | "size">) {
  if (length === 1) return { columns: 1, width: 200, height: 125, ...size };
  if (isWide ?? length > 8) return { columns: length === 4 ? 2 : Math.min(3, length), width: 140, height: 125 };
  return length <= 3 ? { columns: 1, width: 200, height: 70 } : { columns: 2, width: 96, height: 70 };
}

/** A scale covers at least this fraction of its largest value, so that negligible differences look small. Our choice. */
const SPAN_MIN = 0.01;

/** An invisible mark that extends the scale of an encoding of `mean` to {@link SPAN_MIN}. */
function minimumSpanLayer(encoding: object) {
  return {
    transform: [
      { aggregate: [{ op: "max", field: "mean", as: "top" }] },
      { calculate: `${1 - SPAN_MIN} * datum.top`, as: "mean" },
    ],
    mark: { type: "text", text: "" },
    encoding,
  };
}

/** Hollows the points that have {@link OPEN_MARK}. */
function hollowLayer(encoding: object) {
  return {
    transform: [{ filter: `indexof(datum.mark || '', '${OPEN_MARK}') >= 0 && datum.x !== null` }],
    mark: { ...POINT, size: 10, color: background },
    encoding,
  };
}

/** Draws the other footnote marks of points, and all those of horizontal lines, which have no symbol. */
function footnoteLayer(position: object, transform: readonly object[] = []) {
  return {
    transform: [
      ...transform,
      { filter: "isValid(datum.mark)" },
      { calculate: `datum.x === null ? datum.mark : replace(datum.mark, '${OPEN_MARK}', '')`, as: "footnote" },
    ],
    mark: { type: "text", align: "right", dx: -4, dy: -5, fontSize: FONT_SIZE },
    encoding: { ...position, text: { field: "footnote" } },
  };
}

/** One metric against one parameter, with its data and style inside. */
export function figureSpec({ x, yTitle, lines, infinite = [], ...frame }: Figure): TopLevelSpec {
  const { marks } = frame;
  const { width } = panelGrid(frame);
  const { color, strokeDash, shape } = lineStyles(lines, frame);
  const isAxisOfLines = marks.every((mark) => mark.x === mark.line);
  const isLogY =
    !frame.hasOwnY &&
    isLogarithmic(marks.map(({ mean }) => mean)) &&
    marks.every(({ low = 1, limit = 1 }) => low > 0 && limit > 0);
  const y = (field: string) => valueAxis(field, yTitle, isLogY);
  const interval = { y: y("low"), y2: { field: "high" }, color };
  const varying = [{ filter: "datum.x !== null" }];
  const constant = [{ filter: "datum.x === null" }];
  const varyingLines = new Set(marks.filter((mark) => mark.x !== null).map(({ line }) => line));
  const position =
    "values" in x
      ? { x: numericAxis(x.title, x.values, width, x.paired) }
      : {
          x: categoricalAxis(x.title, x.categories, width),
          ...(!isAxisOfLines && {
            xOffset: { field: "line", scale: { domain: lines.filter((line) => varyingLines.has(line)) } },
          }),
        };
  const layer = [
    { transform: constant, mark: { type: "rect", opacity: 0.15 }, encoding: interval },
    {
      transform: varying,
      // The line describes the data to a screen reader. A band's ends may be unknown.
      mark: "values" in x ? { type: "area", opacity: 0.2, aria: false } : { type: "rule" },
      encoding: { ...position, ...interval },
    },
    { transform: constant, mark: "rule", encoding: { y: y("mean"), color, strokeDash } },
    ...("values" in x
      ? [{ transform: varying, mark: "line", encoding: { ...position, y: y("mean"), color, strokeDash } }]
      : []),
    { transform: varying, mark: pointMark(marks), encoding: { ...position, y: y("mean"), color, shape } },
  ];
  const hasMarks = ({ transform }: (typeof layer)[number]) =>
    marks.some((mark) => (mark.x === null) === (transform === constant));
  const footnoteLayers = [varying, constant]
    .filter((transform) => marks.some(({ x, mark }) => mark && (x === null) === (transform === constant)))
    .map((transform) => footnoteLayer({ ...(transform === varying && position), y: y("mean"), color }, transform));
  const hollowLayers = marks.some(({ x, mark }) => mark && x !== null)
    ? [hollowLayer({ ...position, y: y("mean"), shape })]
    : [];
  const guideLayers = (["limit", "isBoundary"] as const)
    .filter((field) => marks.some((mark) => field in mark))
    .map((field) => ({
      transform: [{ filter: `isValid(datum.${field})` }],
      mark: GUIDE,
      encoding: field === "limit" ? { y: y(field) } : { ...position, color },
    }));
  const beyond = infinite
    .filter(({ panel }) => frame.panels.includes(panel))
    .map(({ panel, line, x }, at, all) => ({
      ...{ panel, line, x },
      // Those of several lines stand side by side.
      infinite: all.slice(0, at).filter((other) => other.panel === panel && other.x === x).length,
    }));
  const infiniteLayers = [varying, constant]
    .filter((transform) => beyond.some(({ x }) => (x === null) === (transform === constant)))
    .map((transform) => ({
      transform: [...transform, { filter: "isValid(datum.infinite)" }],
      mark: { ...INFINITY, ...(transform === constant && { x: FONT_SIZE }) },
      encoding: { ...(transform === varying && position), color },
    }));
  const entries = lines.map((line) => ({
    line,
    hasShape: varyingLines.has(line) && isSimulated(line, marks),
    hasDash: "values" in x || marks.some((mark) => mark.line === line && mark.x === null),
  }));
  return framedSpec({
    ...frame,
    marks: [...marks, ...beyond],
    entries: isAxisOfLines ? [] : entries,
    layer: [
      minimumSpanLayer({ y: y("mean") }),
      ...guideLayers,
      ...layer.filter(hasMarks),
      ...hollowLayers,
      ...footnoteLayers,
      ...infiniteLayers,
    ],
  });
}

interface Frame extends FigureStyle {
  readonly panels: readonly string[];
  readonly marks: readonly { readonly panel: string }[];
  readonly note: string;
  /** Legend entries; empty for no legend. */
  readonly entries: readonly { readonly line: string; readonly hasShape: boolean; readonly hasDash: boolean }[];
  /** What each panel draws. */
  readonly layer: readonly object[];
  /** Applied to the marks of all panels together. */
  readonly transform?: readonly object[];
  /** Each panel has its own y scale. */
  readonly hasOwnY?: boolean;
  /** The columns of panels, and the size of each in px. Default: by their number. */
  readonly grid?: ReturnType<typeof panelGrid> | undefined;
}

/** The frame of every figure: legend, panels with common scales, note and style. */
export function framedSpec(frame: Frame): TopLevelSpec {
  const { panels, marks, note, entries, layer, transform, hasOwnY } = frame;
  const { columns, width, height } = frame.grid ?? panelGrid(frame);
  const fullWidth = columns * width + (columns - 1) * PANEL_GAP;
  const lines = entries.map(({ line }) => line);
  const { color, strokeDash, shape } = lineStyles(lines, frame);
  // Panels share their axes, so each needs a border.
  const body = { width, height, layer, ...(panels.length > 1 && { view: { stroke: softInk, strokeWidth: 0.5 } }) };
  const header = { title: null, labelExpr: "split(datum.value, ', ')", labelPadding: 3 };
  const chart =
    panels.length === 1
      ? body
      : {
          facet: { field: "panel", type: "nominal", sort: { field: "rank", op: "min" }, header },
          columns,
          // Panels with their own y axes would otherwise be shifted by the widths of their labels.
          align: "all",
          spacing: columns === 1 ? PANEL_GAP / 2 : PANEL_GAP,
          spec: body,
          resolve: {
            // A shared axis would be missing below an incomplete last row.
            ...(panels.length % columns !== 0 && { axis: { x: "independent" } }),
            ...(hasOwnY && { scale: { y: "independent" } }),
          },
        };

  // Vega's own legend shows either the dash or the shape of a line, so the key is a small chart.
  const keyWidth = KEY.sample + 3 * KEY.gap + CHARACTER_WIDTH * Math.max(...lines.map(({ length }) => length));
  const keysInRow = Math.max(1, Math.floor(fullWidth / keyWidth));
  const keys = entries.map((entry, i) => ({
    ...entry,
    left: (i % keysInRow) * keyWidth,
    top: (Math.floor(i / keysInRow) + 0.5) * KEY.height,
  }));
  const at = (offset: number) => ({
    x: { value: { expr: `datum.left + ${offset}` } },
    y: { value: { expr: "datum.top" } },
  });
  const key = {
    data: { values: keys },
    width: fullWidth,
    height: Math.ceil(lines.length / keysInRow) * KEY.height,
    layer: [
      {
        transform: [{ filter: "datum.hasDash" }],
        mark: "rule",
        encoding: { ...at(0), x2: at(KEY.sample).x, color, strokeDash },
      },
      { transform: [{ filter: "datum.hasShape" }], mark: POINT, encoding: { ...at(KEY.sample / 2), color, shape } },
      {
        mark: { type: "text", align: "left", fontSize: FONT_SIZE },
        encoding: { ...at(KEY.sample + KEY.gap), text: { field: "line" } },
      },
    ],
  };

  const base = baseConfig("light", FONT_SIZE);
  const values = marks.map((mark) => ({ ...mark, rank: panels.indexOf(mark.panel) }));
  const spec = {
    $schema: SCHEMA,
    title: { text: proseLines(note, "", Math.floor(fullWidth / NOTE_CHARACTER_WIDTH)), orient: "bottom" },
    spacing: 6,
    vconcat: [
      ...(entries.length === 0 ? [] : [key]),
      { data: { name: MARKS, values }, ...(transform && { transform }), ...chart },
    ],
    config: {
      ...base,
      padding: 3,
      axis: { ...base.axis, tickSize: 3, labelOverlap: "greedy", labelSeparation: 3 },
      text: { color: ink, fontSize: FONT_SIZE },
      line: { strokeWidth: 1.3 },
      rule: { color: ink, strokeWidth: 1.3 },
      title: { fontSize: SMALL_FONT_SIZE, fontWeight: "normal", color: softInk, anchor: "start", offset: 6 },
    },
  };
  // The compiler's types cannot follow encodings that are assembled from parts.
  return spec as unknown as TopLevelSpec;
}

/** Gives each swept value a tick. Where their labels would collide, the scale becomes logarithmic, or else they are rotated. */
function numericAxis(name: string, values: readonly number[], width: number, paired?: Steps) {
  const sorted = values.toSorted((a, b) => a - b);
  const padding = 10;
  const pairedText = (value: number) => paired?.steps[values.indexOf(value)] ?? "";
  const labelLength = (value: number) => Math.max(String(value).length, paired ? pairedText(value).length + 2 : 0);
  const labelsFit = (scale: (value: number) => number) => {
    const perUnit = (width - 2 * padding) / (scale(sorted.at(-1)!) - scale(sorted[0]));
    const room = (i: number) => (scale(sorted[i + 1]) - scale(sorted[i])) * perUnit;
    return sorted
      .slice(1)
      .every((next, i) => room(i) >= (CHARACTER_WIDTH * (labelLength(sorted[i]) + 1 + labelLength(next))) / 2);
  };
  // The nearly equal filters of two protocols would share a tick on any scale.
  const isClustered = sorted.some(
    (value, i) => value > 0 && value - sorted[i - 1] < NEAR_SHARE * Math.min(value, sorted.at(-1)! - sorted[0]),
  );
  const hasOwnTicks = (sorted.length <= TICKS_MAX && !isClustered) || paired !== undefined;
  const isCrowded = hasOwnTicks && !labelsFit(Number);
  const isLog = isLogarithmic(sorted) || (isCrowded && sorted[0] > 0 && labelsFit(Math.log));
  const isRotated = hasOwnTicks && !labelsFit(isLog ? Math.log : Number);
  const title = isLog ? `${name}, log scale` : name;
  // JSON's strings are valid literals of Vega's expressions, so the text stays text.
  const pairedLabel = `'(' + ${JSON.stringify(paired?.steps)}[indexof(${JSON.stringify(values)}, datum.value)] + ')'`;
  return {
    field: "x",
    type: "quantitative",
    title: paired === undefined ? title : [title, `(in parentheses: ${paired.title})`],
    scale: { ...(isLog ? { type: "log" } : { zero: false }), nice: false, padding },
    axis: {
      ...(hasOwnTicks ? { values: sorted } : { tickCount: 5 }),
      ...(isRotated && { labelAngle: -90 }),
      ...(paired && { labelExpr: isRotated ? `datum.label + ' ' + ${pairedLabel}` : `[datum.label, ${pairedLabel}]` }),
      grid: false,
      format: TICK_FORMAT,
      labelFlush: false,
      labelSeparation: 0,
    },
  };
}

/** Slanted labels that are closer than this overlap. */
const SLANTED_PITCH = 1.6 * FONT_SIZE;

function categoricalAxis(title: string, categories: readonly string[], width: number) {
  const fits = categories.every(({ length }) => length * CHARACTER_WIDTH <= width / categories.length);
  return {
    field: "x",
    type: "nominal",
    title,
    scale: { domain: categories, paddingInner: 0.4, paddingOuter: 0.2 },
    axis: {
      labelAngle: fits ? 0 : width / categories.length < SLANTED_PITCH ? -90 : -40,
      labelOverlap: false,
      labelLimit: 0,
    },
  };
}

type FrameData = Pick<Frame, "panels" | "marks" | "note"> & FigureStyle;
type LineFrameData = FrameData & { readonly lines: readonly string[]; readonly xTitle: string };

interface Steps {
  readonly title: string;
  readonly steps: readonly string[];
}

/** Cells show their values up to this many columns and rows. */
const LABELLED_MAX = { x: 5, y: 10 };

/** Marks have `x`, `y` and `mean`. Viridis is monotonic in lightness, so it survives greyscale. */
export function heatMapSpec(frame: FrameData, x: Steps, y: Steps, title: string): TopLevelSpec {
  const xAxis = categoricalAxis(x.title, x.steps, panelGrid(frame).width);
  const position = {
    x: { ...xAxis, scale: { domain: x.steps }, axis: { ...xAxis.axis, labelOverlap: "greedy" } },
    y: { field: "y", type: "nominal", title: y.title, scale: { domain: y.steps.toReversed() } },
  };
  const legend = { orient: "top", gradientLength: 180, gradientThickness: 7, format: ",.4~r", offset: 6 };
  const fill = { field: "mean", type: "quantitative", title, scale: { scheme: "viridis", zero: false }, legend };
  const numbers = {
    mark: {
      type: "text",
      fontSize: SMALL_FONT_SIZE,
      color: { expr: "luminance(scale('fill', datum.mean)) > 0.25 ? 'black' : 'white'" },
    },
    encoding: { ...position, text: { field: "mean", format: ",.3~r" } },
  };
  const hasRoom = x.steps.length <= LABELLED_MAX.x && y.steps.length <= LABELLED_MAX.y;
  const layer = [
    minimumSpanLayer({ fill }),
    { mark: "rect", encoding: { ...position, fill } },
    ...(hasRoom ? [numbers] : []),
  ];
  return framedSpec({ ...frame, entries: [], layer });
}

/** About the extents of the trade-off's axes. */
const EXTENTS = [
  { calculate: "datum.xHigh || datum.x", as: "farRight" },
  { calculate: `min(datum.low || datum.mean, ${1 - SPAN_MIN} * datum.mean)`, as: "farDown" },
  { calculate: "datum.high || datum.mean", as: "farUp" },
  { joinaggregate: [{ op: "max", field: "farRight", as: "right" }] },
  {
    groupby: ["panel"],
    joinaggregate: [
      { op: "min", field: "farDown", as: "bottom" },
      { op: "max", field: "farUp", as: "top" },
    ],
  },
];

/** A label's size as a fraction of the axes. */
const LABEL_SIZE = { width: 0.3, height: 0.09 };
const ALONG_ROW = { groupby: ["row"], sort: [{ field: "x" }, { field: "arm" }] };

/** Puts labels in the rows above their marks, and merges those that would overlap there: "0.05–0.2", of the first line among them. The marks do not move. */
const MERGED_LABELS = [
  { filter: "datum.y !== ''" },
  { calculate: `${LABEL_SIZE.height} * (datum.top - datum.bottom)`, as: "pitch" },
  { calculate: "datum.bottom + datum.pitch * (ceil((datum.mean - datum.bottom) / datum.pitch) || 0)", as: "row" },
  { window: [{ op: "lag", field: "x", as: "xBefore" }], ...ALONG_ROW },
  {
    calculate: `datum.xBefore === null || datum.x - datum.xBefore > ${LABEL_SIZE.width} * datum.right ? 1 : 0`,
    as: "isFirst",
  },
  { window: [{ op: "sum", field: "isFirst", as: "cluster" }], ...ALONG_ROW },
  {
    joinaggregate: ["argmin", "argmax"].map((op) => ({ op, field: "arm", as: op })),
    groupby: ["line", "row", "cluster"],
  },
  { filter: "datum.isFirst" },
  { calculate: "datum.argmin.y + (datum.argmin.arm === datum.argmax.arm ? '' : '–' + datum.argmax.y)", as: "label" },
];

interface TradeOffFrame extends LineFrameData {
  /** A footnote's mark, and the values of `arm` that get it. */
  readonly footnote: { readonly mark: string; readonly arms: readonly number[] };
}

/**
 * Marks have the cost as `mean`, `low` and `high`, missed alarms as `x`, `xLow` and `xHigh`, and their settings as `y`.
 * @param joined the lines whose marks are connected, in the order of `arm`
 */
export function tradeOffSpec(
  { lines, xTitle, footnote, ...frame }: TradeOffFrame,
  yTitle: string,
  joined: readonly string[],
) {
  const { color, strokeDash, shape } = lineStyles(lines, frame);
  const x = (field: string) => valueAxis(field, xTitle);
  // The padding leaves room for labels.
  const y = (field: string) => ({ ...valueAxis(field, yTitle), scale: { zero: false, nice: false, padding: 12 } });
  const position = { x: x("x"), y: y("mean"), color };
  const bar = { type: "rule", strokeWidth: 0.7 };
  const text = { type: "text", align: "left", dx: 4, dy: -5, fontSize: SMALL_FONT_SIZE };
  const label = { x: x("x"), y: y("row"), text: { field: "label" } };
  const layer = [
    minimumSpanLayer({ y: y("mean") }),
    { mark: bar, encoding: { ...position, x: x("xLow"), x2: { field: "xHigh" } } },
    { mark: bar, encoding: { ...position, y: y("low"), y2: { field: "high" } } },
    {
      transform: [{ filter: { field: "line", oneOf: joined } }],
      mark: "line",
      encoding: { ...position, strokeDash, order: { field: "arm" } },
    },
    {
      transform: MERGED_LABELS,
      // A halo keeps a label readable over error bars.
      layer: [
        { mark: { ...text, stroke: background, strokeWidth: 2, strokeJoin: "round" }, encoding: label },
        { mark: text, encoding: { ...label, color } },
      ],
    },
    // The points come last, so that no halo hides one.
    { mark: POINT, encoding: { ...position, shape } },
    ...(footnote.arms.length > 0 ? [hollowLayer({ x: position.x, y: position.y, shape })] : []),
  ];
  const entries = lines.map((line) => ({ line, hasShape: true, hasDash: joined.includes(line) }));
  // The specification holds the footnotes, because a page replaces the marks.
  const calculate = `indexof(${JSON.stringify(footnote.arms)}, datum.arm) < 0 ? null : ${JSON.stringify(footnote.mark)}`;
  // Factors often change the cost more than settings do; a common scale would pile up each panel's points and labels.
  return framedSpec({ ...frame, entries, layer, hasOwnY: true, transform: [...EXTENTS, { calculate, as: "mark" }] });
}

/** A point of a curve of one metric against another. */
export interface CurveMark extends Omit<FigureMark, "x"> {
  readonly x: number;
  readonly xLow?: number;
  readonly xHigh?: number;
  /** Its position along the curve. */
  readonly order: number;
  /** Drawn beside the point. */
  readonly label?: string;
  /** It gets a ring, and is not joined to its curve, since it may come from other seeds. */
  readonly isChosen?: true;
}

export interface CurveFigure extends Omit<Figure, "x" | "marks"> {
  readonly xTitle: string;
  readonly marks: readonly CurveMark[];
  readonly limit?: AxisLimit | undefined;
}

/** A limit on the x axis. */
export interface AxisLimit {
  readonly x: number;
  readonly label: string;
}

/** A vertical line with its label above the panel. */
function limitLayer(limit: AxisLimit, x: object) {
  return {
    data: { values: [limit] },
    encoding: { x },
    layer: [
      { mark: GUIDE },
      { mark: { type: "text", y: -2, baseline: "bottom" }, encoding: { text: { field: "label" } } },
    ],
  };
}

const LABEL = { type: "text", align: "left", dx: 4, dy: -6, fontSize: SMALL_FONT_SIZE };
const RING = { type: "point", filled: false, size: 120, strokeWidth: 1, opacity: 1 };

/** One metric against another, with error bars in both directions. */
export function curveSpec({ lines, xTitle, yTitle, limit, ...frame }: CurveFigure): TopLevelSpec {
  const { marks } = frame;
  const { color, strokeDash, shape } = lineStyles(lines, frame);
  const isLogX =
    isLogarithmic(marks.map(({ x }) => x)) && marks.every(({ xLow = 1 }) => xLow > 0) && (limit?.x ?? 1) > 0;
  const isLogY = isLogarithmic(marks.map(({ mean }) => mean)) && marks.every(({ low = 1 }) => low > 0);
  const x = (field: string) => valueAxis(field, xTitle, isLogX);
  const y = (field: string) => valueAxis(field, yTitle, isLogY);
  const position = { x: x("x"), y: y("mean") };
  const bar = { type: "rule", strokeWidth: 0.7 };
  const layer = [
    minimumSpanLayer({ y: y("mean") }),
    ...(marks.some(({ xLow }) => xLow !== undefined)
      ? [{ mark: bar, encoding: { ...position, x: x("xLow"), x2: { field: "xHigh" }, color } }]
      : []),
    ...(marks.some(({ low }) => low !== undefined)
      ? [{ mark: bar, encoding: { ...position, y: y("low"), y2: { field: "high" }, color } }]
      : []),
    ...(limit ? [limitLayer(limit, x("x"))] : []),
    {
      transform: [{ filter: "!datum.isChosen" }],
      mark: "line",
      encoding: { ...position, color, strokeDash, order: { field: "order" } },
    },
    ...(marks.some(({ isChosen }) => isChosen)
      ? [{ transform: [{ filter: "datum.isChosen" }], mark: RING, encoding: { ...position, color } }]
      : []),
    { mark: pointMark(marks), encoding: { ...position, color, shape } },
    ...(marks.some(({ label }) => label)
      ? [{ mark: LABEL, encoding: { ...position, color, text: { field: "label" } } }]
      : []),
    ...(marks.some(({ mark }) => mark)
      ? [hollowLayer({ ...position, shape }), footnoteLayer({ ...position, color })]
      : []),
  ];
  const hasDash = (line: string) => marks.some((mark) => mark.line === line && mark.order > 0);
  return framedSpec({
    ...frame,
    entries: lines.map((line) => ({ line, hasShape: isSimulated(line, marks), hasDash: hasDash(line) })),
    layer,
  });
}
