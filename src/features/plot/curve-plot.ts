/** One metric against another, with a curve for each protocol: as a table, as CSV and as a figure. */

import { type Answer, createAnswer } from "../../../reports/answer/answer.ts";
import { columnTitle } from "../../../reports/answer/cell-text.ts";
import type { CsvTable } from "../../../reports/csv.ts";
import type { CurveFigure, CurveMark } from "../../../reports/figure/vega-specs.ts";
import { buildCurves, type CurveSetting } from "../../study/curves.ts";
import { type Estimate, estimateMetric, intervalMethod, isMeasuredIn } from "../../study/estimate.ts";
import { axisCombinations } from "../../study/series.ts";
import { type Arm, ownerOf, parametersOf, type Study } from "../../study/study.ts";
import { numberColumns, sweptCell, valuesByPath } from "../../study/swept-values.ts";
import { lifeNotes } from "../../views/conclusion/life-notes.ts";
import { BY_COLUMNS, ESTIMATE_COLUMNS, estimateCells, referenceCells, unitOf } from "../../views/estimate-cells.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { remarkOn } from "../../views/protocols/metric-column.ts";
import { SettingNames } from "../../views/study/setting-names.ts";
import { estimateCell, FAILED_NOTE, gridFacts, type ScaledColumn, studyColumn } from "../answer/index.ts";
import { facetNameParts, figureName, findFacetAxes, PlotError } from "./layout.ts";
import {
  axisPaths,
  checkFigureSize,
  figureNote,
  lineColours,
  pickParameters,
  plotMethod,
  plotWarnings,
  unmeasuredError,
} from "./plot.ts";
import { INELIGIBLE, markField, marksKey, remarksNote } from "./point-marks.ts";
import { curvesOf, withReferences } from "./reference-marks.ts";

interface CurvePoint {
  readonly arm: Arm;
  readonly protocol: string;
  readonly panel: string;
  readonly line: string;
  /** Its position along the curve, and the curve's setting there, such as "delta 2 Hz". */
  readonly order: number;
  readonly setting: string;
  readonly x: Estimate | undefined;
  readonly y: Estimate | undefined;
}

export interface CurvePlot {
  readonly study: Study;
  /** For files and labels: "lifeDays.firstDead-by-rmse". */
  readonly name: string;
  readonly x: ScaledColumn;
  readonly y: ScaledColumn;
  /** The names of the settings that the curves follow. */
  readonly settings: readonly string[];
  readonly points: readonly CurvePoint[];
  readonly panels: readonly string[];
  readonly lines: readonly string[];
}

/**
 * Builds the curves of `metric` against `by`, both paths. Parameters that all protocols share get panels, unless `facets` names others.
 * @throws {PlotError} where a facet is not swept, or no result has one of the metrics
 */
export function buildCurvePlot(study: Study, metric: string, by: string, facets: readonly string[] = []): CurvePlot {
  const facetAxes = findFacetAxes(study.axes, facets);
  const curves = buildCurves(study, by, facetAxes);
  const varied = study.axes.filter(({ steps }) => steps.length > 1);
  const shared = varied.filter(
    (axis) =>
      axis.paths.some((path) => ownerOf(path) === undefined) && curves.every(({ setting }) => setting?.axis !== axis),
  );
  const panelAxes = facets.length > 0 ? facetAxes : shared;
  const lineAxes = varied.filter((axis) => !panelAxes.includes(axis));
  const names = new ArmNames(study);
  const settingNames = new SettingNames(study);
  const method = intervalMethod(study);
  const followedPaths = ({ axis, path }: CurveSetting) =>
    axis.paths.filter((axisPath) => axisPath === path || ownerOf(axisPath) === undefined);
  const settingText = (setting: CurveSetting) =>
    followedPaths(setting)
      .map((path) => settingNames.name(path))
      .join(" with ");
  const points = curves.flatMap(({ protocol, fixed, setting, points }) => {
    const line = names.label({ protocol, settings: pickParameters(fixed, lineAxes) });
    const own = Object.entries(pickParameters(fixed, panelAxes));
    // A protocol that does not read a panel's parameter appears in each of its panels.
    const panels = axisCombinations(panelAxes).filter((parameters) =>
      own.every(([path, value]) => parameters[path] === value),
    );
    return points.flatMap(({ arm }, order) => {
      const [x, y] = [by, metric].map((path) => estimateMetric(arm, path, method));
      const text =
        setting === undefined
          ? ""
          : names.settings(Object.fromEntries(followedPaths(setting).map((path) => [path, parametersOf(arm)[path]])));
      return panels.map((panel) => ({ arm, protocol, panel: names.settings(panel), line, order, setting: text, x, y }));
    });
  });
  const column = (path: string, axis: "x" | "y") => {
    const means = points.flatMap((point) => point[axis]?.mean ?? []);
    if (!isMeasuredIn(study.arms, path)) throw unmeasuredError(path);
    return studyColumn(study, path, means);
  };
  const facetNames = facets.length === 0 ? [] : facetNameParts(facetAxes);
  return {
    study,
    name: figureName([metric, "by", by, ...facetNames]),
    x: column(by, "x"),
    y: column(metric, "y"),
    settings: [...new Set(curves.flatMap(({ setting }) => (setting ? settingText(setting) : [])))],
    points,
    panels: [...new Set(points.map(({ panel }) => panel))],
    lines: [...new Set(points.map(({ line }) => line))],
  };
}

/** A table with a row for each point, and a group of rows for each panel. */
export function curveAnswer({ study, name, x, y, points, panels }: CurvePlot): Answer {
  const row = ({ arm, line, setting, ...point }: CurvePoint) => ({
    label: [line, setting].filter((part) => part !== "").join(", "),
    cells: [estimateCell(point.x, x.perBase, arm.hasFailed), estimateCell(point.y, y.perBase, arm.hasFailed)],
  });
  const table = {
    id: name,
    caption: `Results for ${columnTitle(y)} by ${columnTitle(x)}`,
    columns: [x, y].map(({ title, unit }) => ({ title, unit, showsIntervals: true as const })),
    groups: panels.map((heading) => ({ heading, rows: points.filter(({ panel }) => panel === heading).map(row) })),
    notes: [...(points.some(({ arm }) => arm.hasFailed) ? [FAILED_NOTE] : []), ...lifeNotes(study, study.arms)],
  };
  const metrics = [x.metric, y.metric];
  return createAnswer({
    title: study.title,
    facts: gridFacts(study),
    tables: [table],
    method: plotMethod(study, metrics),
    ...plotWarnings(
      study,
      metrics,
      points.flatMap((point) => [point.x, point.y]),
    ),
    validation: study.validation?.text,
  });
}

/** A row for each point, unrounded and in the metrics' own units. Settings that a protocol does not read are empty. */
export function curveCsv({ study, x, y, points }: CurvePlot): CsvTable {
  const paths = axisPaths(study.axes);
  const numbers = numberColumns(valuesByPath(study.axes));
  const method = intervalMethod(study);
  const [xUnit, yUnit] = [x, y].map(({ metric }) => unitOf(metric, study));
  const rows = [...new Map(points.map((point) => [point.arm, point])).values()].map(({ arm, ...point }) => [
    arm.protocol,
    ...paths.map((path) => sweptCell(parametersOf(arm)[path])),
    ...estimateCells(y.metric, point.y, method, yUnit),
    ...estimateCells(x.metric, point.x, method, xUnit),
    ...numbers.cells(parametersOf(arm)),
  ]);
  const references = curvesOf(study, y.metric, x.metric).flatMap(({ label, points: own }) =>
    own.map(([across, up]) => [
      label,
      ...paths.map(() => undefined),
      ...referenceCells(y.metric, up, yUnit),
      ...referenceCells(x.metric, across, xUnit),
      ...numbers.cells({}),
    ]),
  );
  const columns = ["protocol", ...paths, ...ESTIMATE_COLUMNS, ...BY_COLUMNS, ...numbers.names];
  return { columns, rows: [...rows, ...references] };
}

/**
 * The plot as a figure, without values that are infinite.
 * @param ineligibleIds the arms to mark
 * @throws {PlotError} where it would be unreadable or empty
 */
export function curveFigure(plot: CurvePlot, ineligibleIds: ReadonlySet<string> = new Set()): CurveFigure {
  const { study, x, y, settings, points, panels, lines } = plot;
  checkFigureSize(plot);
  const marks = points.flatMap(({ arm, panel, line, order, x: across, y: up }): CurveMark[] => {
    if (across === undefined || up === undefined || !Number.isFinite(across.mean + up.mean)) return [];
    const wide = across.interval && { xLow: across.interval.low * x.perBase, xHigh: across.interval.high * x.perBase };
    const tall = up.interval && { low: up.interval.low * y.perBase, high: up.interval.high * y.perBase };
    const mark = markField(ineligibleIds.has(arm.id) ? INELIGIBLE : "", arm.hasFailed);
    return [{ panel, line, order, x: across.mean * x.perBase, mean: up.mean * y.perBase, ...wide, ...tall, ...mark }];
  });
  if (marks.length === 0) throw new PlotError("No point has finite values of both metrics: use --format table.");
  const notes = [
    figureNote(study, x.metric, y.metric),
    marksKey(marks),
    settings.length > 0 && `Each curve follows the swept ${settings.join(" or ")}.`,
    marks.length < points.length && "Infinite and undefined values are not drawn.",
    remarksNote(
      points.flatMap(({ line, setting, x, y }) =>
        [x, y].map((estimate) => ({ line: [line, setting].filter(Boolean).join(", "), ...remarkOn(estimate) })),
      ),
    ),
  ];
  const note = notes.filter(Boolean).join(" ");
  const figure = {
    xTitle: columnTitle(x),
    yTitle: columnTitle(y),
    panels,
    lines,
    colours: lineColours(study, points),
    marks,
    note,
  };
  return withReferences(figure, curvesOf(study, y.metric, x.metric), { x: x.perBase, y: y.perBase });
}
