/** Compares a sweep with its scenario's reference curves: a table and a figure for each pair of axes. */

import type { TopLevelSpec } from "vega-lite";
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Measured, Table } from "../../../reports/answer/answer.ts";
import { columnTitle, significant } from "../../../reports/answer/cell-text.ts";
import { type CurveFigure, curveSpec, type Figure, figureSpec } from "../../../reports/figure/vega-specs.ts";
import { metricParts } from "../../run/metrics/registry.ts";
import type { ReferenceCurve } from "../../run/result/result.ts";
import { estimateMetric, intervalMethod } from "../../study/estimate.ts";
import { type Arm, armKey, parametersOf, type Study } from "../../study/study.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { columnFor, type ScaledColumn } from "../answer/index.ts";
import { buildCurvePlot, type CurvePlot, curveFigure } from "./curve-plot.ts";
import { metricOnXAxis, PlotError } from "./layout.ts";
import { buildPlot, checkFigureSize, figureNote, lineColours, plotFigure, unmeasuredError } from "./plot.ts";
import { marksKey } from "./point-marks.ts";
import { withReferences } from "./reference-marks.ts";

export interface ReferenceComparison {
  readonly tables: readonly Table[];
  /** By name: "reference-1". */
  readonly figures: { readonly [name: string]: TopLevelSpec };
  /** For each curve, a sentence with the largest difference from it. */
  readonly headline: readonly string[];
  /** Why curves are not shown. */
  readonly diagnostics: readonly Diagnostic[];
}

/** A figure with its reference curves, and what a table of it needs. */
interface Drawn {
  readonly figure: Figure | CurveFigure;
  readonly xTitle: string;
  /** The factor from a curve's x to the figure's. */
  readonly xPerBase: number;
  readonly y: ScaledColumn;
  readonly points: readonly { readonly line: string; readonly protocol: string }[];
}

export function compareWithCurves(study: Study): ReferenceComparison {
  const tables: Table[] = [];
  const headline: string[] = [];
  const warnings: string[] = [];
  const figures: { [name: string]: TopLevelSpec } = {};
  for (const curves of curvesByAxes(study)) {
    try {
      const id = `reference-${tables.length + 1}`;
      const drawn = draw(study, curves);
      const table = differenceTable(id, drawn, curves);
      tables.push(table);
      headline.push(...largestDifferences(table));
      figures[id] = "xTitle" in drawn.figure ? curveSpec(drawn.figure) : figureSpec(drawn.figure);
    } catch (error) {
      if (!(error instanceof PlotError)) throw error;
      warnings.push(
        `The reference curve "${curves[0].label}" is not shown, since a report with its metric and axis fails: ${error.message}`,
      );
    }
  }
  const protocols = new Set(study.arms.map(({ protocol }) => protocol));
  for (const { label, protocol } of study.curves ?? [])
    if (protocol !== undefined && !protocols.has(protocol))
      warnings.push(`The reference curve "${label}" is for the protocol ${protocol}, which was not simulated.`);
  return { tables, figures, headline, diagnostics: warnings.map((text) => diagnose("reference-not-shown", text)) };
}

function curvesByAxes({ curves = [] }: Study): Iterable<readonly ReferenceCurve[]> {
  return Map.groupBy(curves, ({ metric, against }) => `${metric} ${against}`).values();
}

/** The first figure of {@link compareWithCurves}, which also reports why others cannot be drawn. @param chosen get rings if x is a metric */
export function firstReferenceFigure(study: Study, chosen: readonly Arm[]): Figure | CurveFigure | undefined {
  for (const curves of curvesByAxes(study)) {
    try {
      return draw(study, curves, chosen).figure;
    } catch (error) {
      if (!(error instanceof PlotError)) throw error;
    }
  }
  return undefined;
}

function largestDifferences({ groups, columns, labelTitle }: Table): string[] {
  return groups.map(({ heading, rows }) => {
    const compared = rows.flatMap(({ label, cells }) => {
      const [difference, percent] = cells.slice(2).map((cell) => (cell as Measured | null)?.value);
      return difference === undefined ? [] : { label, difference, percent };
    });
    if (compared.length === 0) return `${heading}: no simulated value of ${labelTitle} lies within the curve's range.`;
    const { label, difference, percent } = compared.reduce((a, b) =>
      Math.abs(b.difference) > Math.abs(a.difference) ? b : a,
    );
    const { unit } = columns[2];
    const relative = percent === undefined || unit === "points" ? "" : ` (${significant(percent)} %)`;
    return `${heading}: the largest difference is ${`${significant(difference)} ${unit}`.trimEnd()}${relative}, at ${labelTitle} ${label}.`;
  });
}

/** @throws PlotError if the study lacks an axis */
function draw(study: Study, curves: readonly ReferenceCurve[], chosen: readonly Arm[] = []): Drawn {
  const [{ metric, against }] = curves;
  if (against === undefined) return drawDistribution(study, curves);
  const by = metricOnXAxis(study.axes, against);
  if (by !== undefined) {
    const plot = buildCurvePlot(study, metric, by);
    return {
      figure: ringedFigure(plot, chosen),
      xTitle: columnTitle(plot.x),
      xPerBase: plot.x.perBase,
      y: plot.y,
      points: plot.points,
    };
  }
  const plot = buildPlot(study, { metric, by: against, facets: [] });
  const figure = plotFigure(plot);
  if (!("values" in figure.x)) throw new PlotError(`The values of ${against} are not numbers.`);
  return { figure, xTitle: figure.x.title, xPerBase: 1, y: plot.column, points: plot.points };
}

function ringedFigure(plot: CurvePlot, chosen: readonly Arm[]): CurveFigure {
  const figure = curveFigure(plot);
  const keys = new Set(chosen.map(armKey));
  const points = plot.points.filter(({ arm }) => keys.has(armKey(arm)));
  const rings = figure.marks
    .filter((mark) =>
      points.some(({ panel, line, order }) => mark.panel === panel && mark.line === line && mark.order === order),
    )
    .map((mark) => ({ ...mark, isChosen: true as const }));
  return rings.length === 0
    ? figure
    : { ...figure, marks: [...figure.marks, ...rings], note: `${marksKey(rings)} ${figure.note}` };
}

/** The cumulative distribution of a metric whose parts are `below10`, `below20` and so on, with a line for each arm. */
function drawDistribution(study: Study, curves: readonly ReferenceCurve[]): Drawn {
  const [{ metric }] = curves;
  // A part without a number, such as `reach.all`, is no point of the distribution.
  const parts = metricParts(metric).filter((part) => /\d$/.test(part));
  const names = new ArmNames(study);
  const y = { ...columnFor(parts[0], []), title: `messages with less ${metric}` };
  const points = study.arms.map((arm) => ({
    arm,
    protocol: arm.protocol,
    line: names.label({ protocol: arm.protocol, settings: parametersOf(arm) }),
  }));
  const marks = points.flatMap(({ arm, line }) =>
    parts.flatMap((part, order) => {
      const { mean, interval } = estimateMetric(arm, part, intervalMethod(study)) ?? {};
      const ends = interval && { low: interval.low * y.perBase, high: interval.high * y.perBase };
      const x = Number(/\d+$/.exec(part));
      return mean === undefined ? [] : { panel: "", line, order, x, mean: mean * y.perBase, ...ends };
    }),
  );
  if (marks.length === 0) throw unmeasuredError(metric);
  const xTitle = `${metric} (%)`;
  const frame = { panels: [""], lines: points.map(({ line }) => line), colours: lineColours(study, points) };
  checkFigureSize(frame);
  const figure = { ...frame, xTitle, yTitle: columnTitle(y), marks, note: figureNote(study, parts[0]) };
  return { figure: withReferences(figure, curves, { x: 1, y: y.perBase }), xTitle, xPerBase: 1, y, points };
}

/** A curve's value at `x`, interpolated linearly; `undefined` outside its range. */
export function curveAt({ points }: Pick<ReferenceCurve, "points">, x: number): number | undefined {
  const next = points.findIndex(([at]) => at >= x);
  if (next <= 0) return points[next]?.[0] === x ? points[0][1] : undefined;
  const [x0, y0] = points[next - 1];
  const [x1, y1] = points[next];
  return y0 + ((y1 - y0) * (x - x0)) / (x1 - x0);
}

/** Each simulated point beside the curves that apply to its protocol. */
function differenceTable(
  id: string,
  { figure, xTitle, xPerBase, y, points }: Drawn,
  curves: readonly ReferenceCurve[],
): Table {
  const simulated = figure.marks.filter(({ isReference, x }) => !isReference && typeof x === "number");
  const protocols = new Map(points.map(({ line, protocol }) => [line, protocol]));
  const groups = [...Map.groupBy(simulated, ({ panel, line }) => `${panel}\n${line}`).values()].flatMap((marks) => {
    const [{ panel, line }] = marks;
    const own = curves.filter(({ protocol = protocols.get(line) }) => protocol === protocols.get(line));
    return own.map((curve) => ({
      heading: `${[line, panel].filter(Boolean).join(", ")} against ${curve.label}`,
      rows: marks
        .toSorted((a, b) => Number(a.x) - Number(b.x))
        .map(({ x, mean, low, high }) => {
          const reference = (curveAt(curve, Number(x) / xPerBase) ?? Number.NaN) * y.perBase;
          const compared = [reference, mean - reference, 100 * (mean / reference - 1)];
          const cells = compared.map((value) => (Number.isFinite(value) ? { value } : null));
          const ends = low !== undefined && high !== undefined && { low, high };
          return {
            label: Number.isInteger(x) ? String(x) : significant(Number(x)),
            cells: [{ value: mean, ...ends }, ...cells],
          };
        }),
    }));
  });
  const { unit } = y;
  return {
    id,
    caption: `Reference curves for ${y.title}`,
    labelTitle: xTitle,
    columns: [
      { title: "simulated", unit, showsIntervals: true },
      { title: "reference", unit },
      { title: "difference", unit: unit === "%" ? "points" : unit },
      { title: "relative", unit: "%" },
    ],
    groups,
    notes: [...new Set(curves.map(({ label, source }) => `${label}: ${source.replace(/\.$/, "")}.`))],
  };
}
