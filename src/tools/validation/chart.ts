/** A chart of a model's rows: our value ÷ the published value, where 1 is exact agreement. */
import type { Chart } from "../../../reports/charts/chart.ts";
import { vegaLiteSpec } from "../../../reports/charts/spec-helpers.ts";
import { INK, SOFT_INK } from "../../../reports/charts/theme.ts";
import { wrap } from "../../../reports/terminal-text.ts";
import type { Comparison } from "./compare.ts";

/** The axis spans at least this relative error, so that rounding does not look like an error. */
const LEAST_SHOWN = 0.02;
/** Candidate tick positions, as relative errors. */
const TICKS = [-0.9, -0.75, -0.5, -0.25, -0.1, -0.05, -0.02, -0.01, 0, 0.01, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 3, 9];
const TICKS_A_SIDE = 2;

/** All lengths are in px. Charts are about as wide as they appear on the page, so that their text is not scaled. */
const WIDTH = 650;
const PHONE_WIDTH = 308;
/** Line height. */
const LINE = 14;
/** Mean character width. Names are drawn inside the chart, since the library would reserve too much room for them. */
const LETTER = 6.2;
/** Size of a dot, including padding. */
const DOT = 18;

/** The desktop chart, with names to the left of the dots. */
export function errorChart(title: string, compared: readonly Comparison[]): Chart {
  const longest = Math.max(...compared.map(({ row }) => row.length));
  return chartOf(title, compared, { width: WIDTH, from: Math.ceil(longest * LETTER) + DOT, textPx: 0 });
}

/** The phone chart, with wrapped names above the dots. */
export function phoneChart(title: string, compared: readonly Comparison[]): Chart {
  const lines = Math.max(...compared.map(({ row }) => linesOf(row).length));
  return chartOf(title, compared, { width: PHONE_WIDTH, from: 0, textPx: lines * LINE });
}

interface Layout {
  readonly width: number;
  /** Left end of the axis. */
  readonly from: number;
  /** Height of the text above a dot. */
  readonly textPx: number;
}

/** Rows without a finite value have no dot. */
function chartOf(title: string, compared: readonly Comparison[], { width, from, textPx }: Layout): Chart {
  const values = compared.map(({ row, relativeError, isMissed }) => ({
    row,
    name: textPx === 0 ? row : linesAbove(row, textPx),
    ratio: Number.isFinite(relativeError) && relativeError > -1 ? 1 + relativeError : null,
    outcome: isMissed ? "missed" : "met",
  }));
  const sizes = values.map(({ ratio }) => (ratio === null ? 1 : Math.max(ratio, 1 / ratio)));
  const reach = Math.max(1 + LEAST_SHOWN, ...sizes) ** 1.08;
  const missed = values.filter(({ outcome }) => outcome === "missed").length;
  const y = { field: "row", type: "nominal", sort: null, axis: null };
  const x = {
    field: "ratio",
    type: "quantitative",
    title: "ours against published",
    scale: { type: "log", domain: [1 / reach, reach], nice: false, range: [from, width] },
    axis: {
      values: ticksWithin(reach),
      labelExpr: "datum.value == 1 ? '0 %' : replace(format(datum.value - 1, '+.0%'), '%', ' %')",
      grid: textPx === 0,
    },
  };
  const color = {
    field: "outcome",
    type: "nominal",
    scale: { domain: ["met", "missed"] },
    legend: null,
  };
  const yOffset = textPx / 2;
  const size = textPx === 0 ? DOT : DOT / 2;
  const name = { align: "left", baseline: textPx === 0 ? "middle" : "top", lineHeight: LINE, clip: true, color: INK };
  return {
    id: `validation-${compared[0].model}` as Chart["id"],
    title,
    description: `Relative errors of ${compared.length} rows, ${missed} of them missed; the table has the numbers.`,
    signals: {},
    width,
    spec: vegaLiteSpec({
      data: { values },
      height: { step: textPx + DOT },
      layer: [
        {
          // In the desktop chart, these ticks join into one line.
          mark: { type: "tick", orient: "vertical", size, thickness: 1, color: SOFT_INK, opacity: 1, yOffset },
          encoding: { x: { datum: 1, type: "quantitative" }, y },
        },
        {
          mark: { type: "rule", color: SOFT_INK, opacity: 0.25, yOffset },
          encoding: { x: { datum: 1 / reach }, x2: { datum: reach }, y },
        },
        {
          mark: { type: "text", ...name, yOffset: textPx === 0 ? 0 : -(textPx + DOT) / 2 + 4 },
          encoding: { x: { value: 0 }, y, text: { field: "name" } },
        },
        { mark: { type: "rule", strokeWidth: 2, yOffset }, encoding: { x, y, x2: { datum: 1 }, color } },
        {
          mark: { type: "point", filled: true, size: 60, opacity: 1, yOffset },
          encoding: { x, y, color, shape: { ...color, scale: { ...color.scale, range: ["circle", "diamond"] } } },
        },
      ],
    }),
  };
}

/** Wraps a name to the width of a phone. */
function linesOf(name: string): readonly string[] {
  return wrap(name, Math.floor(PHONE_WIDTH / LETTER));
}

/** Wraps a name and pads it with leading empty lines, so that it is next to its dot. */
function linesAbove(name: string, textPx: number): readonly string[] {
  const lines = linesOf(name);
  return [...Array.from({ length: textPx / LINE - lines.length }, () => ""), ...lines];
}

/** Tick positions as ratios: 1, and the two largest errors that fit on each side. */
function ticksWithin(reach: number): readonly number[] {
  const fitting = TICKS.filter((error) => 1 + error > 1 / reach && 1 + error < reach);
  const below = fitting.filter((error) => error < 0).slice(0, TICKS_A_SIDE);
  const above = fitting.filter((error) => error > 0).slice(-TICKS_A_SIDE);
  return [...below, 0, ...above].map((error) => 1 + error);
}
