/** The explorer's layouts, which place a study's arms in panels and on lines. */

import type { TopLevelSpec } from "vega-lite";
import { joinSentences } from "../../../reports/charts/chart-values.ts";
import { noteLines } from "../../../reports/figure/picture.ts";
import { type FigureStyle, figureSpec, heatMapSpec, tradeOffSpec } from "../../../reports/figure/vega-specs.ts";
import {
  type ExplorerFigure,
  type ExplorerMetric,
  type ExplorerView,
  type MarkPosition,
  METRIC_TITLE,
  PANELS_SHOWN,
  X_METRIC_TITLE,
} from "../../../reports/page/explorer.ts";
import { MISSED_ALARMS } from "../../run/metrics/registry.ts";
import { factorAxes } from "../../study/conclusion/index.ts";
import { buildSeries, parameterKey, type SeriesPoint } from "../../study/series.ts";
import { type Arm, type Parameters, parametersOf, type Study, type SweptAxis } from "../../study/study.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { SettingNames } from "../../views/study/setting-names.ts";
import {
  axisPaths,
  buildPlot,
  figureNote,
  figurePositions,
  INELIGIBLE,
  LINES_MAX,
  lineColours,
  marksKey,
  pickParameters,
} from "../plot/index.ts";

/** The most marks of all layouts together, which keeps them to about 300 kB. Our choice. */
export const POSITIONS_MAX = 12_000;

/** A metric that every run has, so its series has every point. */
export const ANY_METRIC = "transmissions";

interface LabelledPoint {
  readonly point: SeriesPoint;
  readonly panel: string;
  readonly line: string;
  readonly x: MarkPosition[3];
  readonly y?: string;
}

/** Whether each protocol can be placed at every combination, also of parameters that it does not read. */
export function fitsFullGrid({ axes, arms }: Study): boolean {
  const protocols = new Set(arms.map(({ protocol }) => protocol)).size;
  return axes.reduce((product, { steps }) => product * steps.length, protocols) <= POSITIONS_MAX / 3;
}

/** Makes the layouts of a study. */
export class ViewBuilder {
  readonly names: ArmNames;
  readonly settingNames: SettingNames;
  readonly points: readonly SeriesPoint[];
  /** About how many marks a view has at most. */
  readonly positionsPerView: number;
  readonly #study: Study;
  /** One metric for each method of intervals. */
  readonly #metricByMethod: ReadonlyMap<string, string>;
  readonly #arms: ReadonlyMap<string, number>;

  /** @param metrics those that the views can show */
  constructor(study: Study, metrics: readonly ExplorerMetric[]) {
    this.#study = study;
    this.#metricByMethod = new Map(metrics.map(({ method, path }) => [method, path]));
    this.names = new ArmNames(study);
    this.settingNames = new SettingNames(study);
    this.points = fitsFullGrid(study)
      ? buildSeries(study, ANY_METRIC).points
      : study.arms.map((arm) => ({
          ...arm,
          parameters: parametersOf(arm),
          read: parametersOf(arm),
          estimate: undefined,
        }));
    const isCrossed = panelAxes(study, study.axes).length === study.axes.length;
    this.positionsPerView = isCrossed ? this.points.length : study.arms.length;
    this.#arms = new Map(study.arms.map((arm, i) => [this.#key({ ...arm, read: parametersOf(arm) }), i]));
  }

  /** A metric against `x`: one view, or one for each protocol if together they have too many points or lines. */
  lines(x: SweptAxis | undefined, facet?: SweptAxis): readonly ExplorerView[] {
    const study = [x, facet].filter((axis) => axis !== undefined).reduce(restrictToAxis, this.#study);
    const joint = this.#linesOf(study, x, facet);
    if (joint !== undefined) return [joint];
    if (facet !== undefined) return [];
    return [...Map.groupBy(study.arms, ({ protocol }) => protocol)].flatMap(([protocol, arms]) => {
      const view = this.#linesOf(restrictToArms(study, arms), x);
      return view === undefined ? [] : { ...view, variant: this.names.protocol(protocol) };
    });
  }

  #linesOf(study: Study, x: SweptAxis | undefined, facet?: SweptAxis): ExplorerView | undefined {
    const by = x?.paths[0];
    const isDrawn =
      [x!, facet ?? x!].every((axis) => study.axes.includes(axis)) &&
      study.arms.some(({ worlds }) => worlds.some(Boolean));
    if (x !== undefined && !(isDrawn && fitsFullGrid(study))) return undefined;
    const plot = buildPlot(study, { metric: ANY_METRIC, by, facets: [] });
    const rest = plot.layout.panels;
    const panels = facet === undefined ? panelAxes(study, rest) : [facet];
    const points = plot.points.map((point) => ({ ...point, ...this.#place(point, rest, panels) }));
    const lines = [...new Set(points.map(({ line }) => line))];
    if (panels.length < rest.length && lines.length > LINES_MAX) return undefined;
    const { x: axis, positioned } = figurePositions({ ...plot, points, lines });
    const layout = this.#layout(positioned.map((point) => ({ ...point, point })));
    // One mark of each sort gives the figure its layers and its key.
    const marks = [
      ...new Map(
        positioned.map(({ panel, line, x }) => [`${x === null}${line}`, { panel, line, x, mean: 0 }]),
      ).values(),
    ];
    return {
      ...layout,
      kind: "lines",
      by,
      variant: facet === undefined ? "other parameters" : this.settingNames.axis(facet).title,
      ...this.#figures(layout, (style, metrics) =>
        figureSpec({
          ...layout,
          ...style,
          x: axis,
          yTitle: METRIC_TITLE,
          marks,
          note: figureNote(this.#study, ...metrics),
        }),
      ),
    };
  }

  heat(x: SweptAxis, y: SweptAxis): ExplorerView {
    const rest = this.#study.axes.filter((axis) => axis !== x && axis !== y);
    const layout = this.#layout(
      this.points
        .filter(({ read }) => has(read, x) && has(read, y))
        .map((point) => ({
          point,
          panel: this.names.label({ protocol: point.protocol, settings: pickParameters(point.read, rest) }),
          line: "",
          x: this.settingNames.step(x, point.parameters),
          y: this.settingNames.step(y, point.parameters),
        })),
    );
    const xAxis = this.settingNames.axis(x);
    const yAxis = this.settingNames.axis(y);
    const figures = this.#figures(layout, (style, metrics) =>
      heatMapSpec(
        { ...layout, ...style, marks: [], note: figureNote(this.#study, ...metrics) },
        xAxis,
        yAxis,
        METRIC_TITLE,
      ),
    );
    return { ...layout, kind: "heat", by: x.paths[0], variant: yAxis.title, ...figures };
  }

  /** The view of one metric against another and, if alarms were missed, its first panels with the cost against those. */
  tradeOff(missed: ExplorerMetric | undefined, cost: ExplorerMetric, ineligibleIds: ReadonlySet<string>) {
    const { axes, arms } = this.#study;
    const factors = panelAxes(this.#study, factorAxes(this.#study));
    const tuned = axes.filter((axis) => !factors.includes(axis));
    const layout = this.#byProtocol(
      ({ parameters }) => pickParameters(parameters, factors),
      ({ read }) =>
        Object.entries(pickParameters(read, tuned))
          .map(([path, value]) => this.settingNames.value(path, value))
          .join(" / "),
    );
    const tunedIn = (arm: number) => tuned.filter((axis) => has(parametersOf(arms[arm]), axis));
    const connectedLines = [
      ...new Set(layout.places.flatMap(([arm, , line]) => (tunedIn(arm).length === 1 ? layout.lines[line] : []))),
    ];
    const labels =
      tuned.length === 0
        ? ""
        : `Labels: ${[...new Set(tuned.map((axis) => this.settingNames.axis(axis).title))].join(", ")}`;
    const footnote = { mark: INELIGIBLE, arms: arms.flatMap(({ id }, i) => (ineligibleIds.has(id) ? i : [])) };
    // The keys share a sentence, so that the method still fits in a caption.
    const noteOf = (labelKey: string, metrics: readonly string[]) => {
      const key = [labelKey, marksKey(footnote.arms.length > 0 ? [footnote] : []).slice(0, -1)]
        .filter(Boolean)
        .join("; ");
      return joinSentences(key && `${key}.`, figureNote(this.#study, ...metrics));
    };
    // Labels of several settings hide the points, and the page has tooltips.
    const isLabelled = layout.places.every(([arm]) => tunedIn(arm).length <= 1);
    const places = isLabelled
      ? layout.places
      : layout.places.map(([arm, panel, line, x]): MarkPosition => [arm, panel, line, x, ""]);
    const figures = this.#figures(layout, (style, metrics) => {
      const note = noteOf(isLabelled ? labels : "", metrics);
      return tradeOffSpec(
        { ...layout, ...style, xTitle: X_METRIC_TITLE, note, marks: [], footnote },
        METRIC_TITLE,
        connectedLines,
      );
    });
    const view: ExplorerView = { ...layout, places, kind: "trade-off", variant: "", ...figures };
    if (missed === undefined || !missed.estimates.some(([mean]) => mean > 0)) return { view, spec: undefined };
    const frame = { ...layout, xTitle: missed.title, note: noteOf(labels, [MISSED_ALARMS, cost.path]), footnote };
    const marks = layout.places.flatMap(([arm, panel, line, , y]) => {
      const [mean, low, high] = cost.estimates[arm];
      const [x, xLow, xHigh] = missed.estimates[arm];
      return panel < PANELS_SHOWN
        ? { arm, panel: layout.panels[panel], line: layout.lines[line], mean, low, high, x, xLow, xHigh, y }
        : [];
    });
    return { view, spec: tradeOffSpec({ ...frame, marks }, cost.title, connectedLines) };
  }

  /**
   * A view's figure for each width of screen, with its note for any one or two metrics.
   * @param draw gets the metrics whose intervals its note must name
   */
  #figures(
    { panels }: Pick<ExplorerView, "panels">,
    draw: (style: FigureStyle, metrics: readonly string[]) => TopLevelSpec,
  ): Pick<ExplorerView, "spec" | "notes" | "narrow"> {
    const methods = [...this.#metricByMethod.keys()].sort();
    const pairs = methods.flatMap((first, i) => methods.slice(i).map((second) => [...new Set([first, second])]));
    const figureIn = (style: FigureStyle): ExplorerFigure => {
      const notesOf = (pair: readonly string[]) =>
        noteLines(
          draw(
            style,
            pair.map((method) => this.#metricByMethod.get(method)!),
          ),
        );
      return { spec: draw(style, []), notes: Object.fromEntries(pairs.map((pair) => [pair.join(" "), notesOf(pair)])) };
    };
    return { ...figureIn({ isWide: true }), ...(panels.length > 1 && { narrow: figureIn({ isWide: false }) }) };
  }

  /** A point's panel and line. Those of `axes` that give no panels give lines to the protocols that read them. */
  #place({ protocol, parameters, read }: SeriesPoint, axes: readonly SweptAxis[], panels: readonly SweptAxis[]) {
    const lines = axes.filter((axis) => !panels.includes(axis));
    return {
      panel: this.names.settings(pickParameters(parameters, panels)),
      line: this.names.label({ protocol, settings: pickParameters(read, lines) }),
    };
  }

  #byProtocol(panelOf: (point: SeriesPoint) => Parameters, labelOf: (point: SeriesPoint) => string) {
    return this.#layout(
      this.points.map((point) => ({
        point,
        panel: this.names.settings(panelOf(point)),
        line: this.names.protocol(point.protocol),
        x: null,
        y: labelOf(point),
      })),
    );
  }

  /** Names become indices, and points that repeat an arm in the same place are dropped. */
  #layout(points: readonly LabelledPoint[]): Pick<ExplorerView, "panels" | "lines" | "places"> & FigureStyle {
    const indices = (names: readonly string[]) => new Map([...new Set(names)].map((name, i) => [name, i]));
    const panels = indices(points.map(({ panel }) => panel));
    const lines = indices(points.map(({ line }) => line));
    const positions = points.map(
      ({ point, panel, line, x, y = "" }): MarkPosition => [
        this.#arms.get(this.#key(point))!,
        panels.get(panel)!,
        lines.get(line)!,
        x,
        y,
      ],
    );
    const distinct = new Map(positions.map((position) => [JSON.stringify(position), position]));
    const colours = lineColours(
      this.#study,
      points.map(({ line, point }) => ({ line, protocol: point.protocol })),
    );
    return {
      panels: [...panels.keys()],
      lines: [...lines.keys()],
      places: [...distinct.values()],
      colours,
      isWide: true,
    };
  }

  #key({ protocol, read }: Pick<SeriesPoint, "protocol" | "read">): string {
    return protocol + parameterKey(read, axisPaths(this.#study.axes));
  }
}

/** Whether the parameters include a value on an axis. */
export const has = (parameters: Parameters, { paths }: SweptAxis) => paths.some((path) => path in parameters);

const reads = (arm: Arm, axis: SweptAxis) => has(parametersOf(arm), axis);

/** Some arms, with the axes that they read. */
function restrictToArms(study: Study, arms: readonly Arm[]): Study {
  return { ...study, arms, axes: study.axes.filter((axis) => arms.some((arm) => reads(arm, axis))) };
}

/** The arms that read `x` and, as baselines, those that vary in no further parameter. */
function restrictToAxis(study: Study, x: SweptAxis): Study {
  const readers = study.arms.filter((arm) => reads(arm, x));
  const unrelated = study.axes.filter((axis) => axis.steps.length > 1 && !readers.some((arm) => reads(arm, axis)));
  const arms = study.arms.filter((arm) => !unrelated.some((axis) => reads(arm, axis)));
  return restrictToArms(study, arms);
}

/** Those of `axes` that may be crossed into panels: all if one protocol reads them all, otherwise those that every protocol reads. */
function panelAxes({ arms }: Study, axes: readonly SweptAxis[]): readonly SweptAxis[] {
  const byProtocol = [...Map.groupBy(arms, ({ protocol }) => protocol).values()].map((own) =>
    axes.filter((axis) => axis.steps.length === 1 || own.some((arm) => reads(arm, axis))),
  );
  if (byProtocol.some((own) => own.length === axes.length)) return axes;
  return axes.filter((axis) => byProtocol.every((own) => own.includes(axis)));
}
