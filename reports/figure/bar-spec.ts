/** A figure of horizontal bars with their intervals and values. */
import type { TopLevelSpec } from "vega-lite";
import { cellText } from "../answer/cell-text.ts";
import { PALETTES } from "../charts/palette.ts";
import { shortenLabels } from "../charts/short-labels.ts";
import { lineStyles } from "./line-styles.ts";
import { CHARACTER_WIDTH, type Figure, type FigureMark, framedSpec, valueAxis } from "./vega-specs.ts";

/** A bar, coloured by its `line`. An infinite mean gets an outline that is longer than any bar, and NaN, for unknown, only a text. */
export interface BarMark extends Omit<FigureMark, "x"> {
  readonly label: string;
  /** The heading of its group; "" for none. */
  readonly heading: string;
  readonly isFaded: boolean;
}

export interface BarFigure extends Pick<Figure, "lines" | "colours" | "yTitle" | "note"> {
  readonly marks: readonly BarMark[];
}

const WIDTH_PX = 265;
const ROW_PX = { min: 10.5, max: 18 };
/** Rows shrink to keep this height. */
const HEIGHT_PX = 140;
const GAP_PX = 4;
/** Longer labels stand above their bars. */
const LABEL_MAX_PX = 145;
/** The characters that fit the width. Headings are bold, and so wider. */
const LENGTH_MAX = { label: 60, heading: 54 };
/** The outline of an infinite mean, as a multiple of the longest bar. Our choice. */
const INFINITE_LENGTH = 1.3;
const OUTLINE = { filled: false, strokeWidth: 1, strokeDash: [3, 2] };
/** A halo keeps it visible on any bar. */
const WHISKER = [
  { type: "rule", strokeWidth: 2.2, color: PALETTES.light.background },
  { type: "rule", strokeWidth: 1 },
];

const widthOf = (texts: readonly string[]) =>
  CHARACTER_WIDTH * Math.max(...texts.map(({ length }) => length)) + 3 * GAP_PX;

/** The bars in the order given, from zero. */
export function barSpec({ marks: bars, lines, yTitle, ...frame }: BarFigure): TopLevelSpec {
  const [names, headings] = (["label", "heading"] as const).map((key) =>
    shortenLabels(
      bars.map((bar) => bar[key]),
      LENGTH_MAX[key],
    ),
  );
  const labels = bars.map(({ mark = "" }, i) => `${names[i]} ${mark}`.trimEnd());
  const isStacked = widthOf(labels) > LABEL_MAX_PX;
  const beyond = INFINITE_LENGTH * Math.max(0, ...bars.map(({ mean, high = mean }) => high).filter(Number.isFinite));
  let rows = 0;
  const marks = bars.map((bar, i) => {
    const { mean, high = mean } = bar;
    const heading = bar.heading === bars[i - 1]?.heading ? "" : headings[i];
    const headingRow = heading === "" ? rows : rows++;
    const labelRow = isStacked ? rows++ : rows;
    const text = cellText(Number.isNaN(mean) ? null : { ...bar, value: mean, mark: "" }, "short");
    const end = Number.isFinite(high) ? Math.max(0, high) : 0;
    const infinite = mean === Infinity && { end: beyond, isInfinite: true };
    return { ...bar, heading, headingRow, label: labels[i], labelRow, row: rows++, text, end, ...infinite };
  });
  const rowPx = Math.max(ROW_PX.min, Math.min(ROW_PX.max, HEIGHT_PX / rows));
  const range = [isStacked ? 0 : widthOf(labels), WIDTH_PX - widthOf(marks.map(({ text }) => text))];
  const x = (field: string) => ({ ...valueAxis(field, yTitle), scale: { zero: true, nice: false, range } });
  const y = (field: string) => ({ value: { expr: `(datum.${field} + 0.5) * ${rowPx}` } });
  const text = { type: "text", align: "left" };
  const layer = [
    {
      mark: { type: "bar", orient: "horizontal", height: 0.65 * rowPx, opacity: { expr: "datum.isFaded ? 0.35 : 1" } },
      encoding: {
        x: { ...x("mean"), stack: null, axis: { ...x("mean").axis, grid: false } },
        y: y("row"),
        color: lineStyles(lines, frame).color,
      },
    },
    ...(bars.some(({ mean }) => mean === Infinity)
      ? [
          {
            transform: [{ filter: "datum.isInfinite" }],
            mark: { type: "bar", orient: "horizontal", height: 0.65 * rowPx, ...OUTLINE },
            encoding: { x: { ...x("end"), stack: null }, y: y("row"), color: lineStyles(lines, frame).color },
          },
        ]
      : []),
    ...(marks.some(({ low }) => low !== undefined)
      ? WHISKER.map((mark) => ({ mark, encoding: { x: x("low"), x2: { field: "high" }, y: y("row") } }))
      : []),
    { mark: { ...text, dx: GAP_PX }, encoding: { x: x("end"), y: y("row"), text: { field: "text" } } },
    { mark: { ...text, x: 0 }, encoding: { y: y("labelRow"), text: { field: "label" } } },
    {
      mark: { ...text, x: 0, fontWeight: "bold" },
      encoding: { y: y("headingRow"), text: { field: "heading" } },
    },
  ];
  return framedSpec({
    ...frame,
    panels: [""],
    size: { width: WIDTH_PX, height: rows * rowPx },
    marks,
    entries: [],
    layer,
  });
}
