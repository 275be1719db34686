/** Living and served nodes against time, at each protocol's chosen settings, as a figure, a table and CSV. */
import type { TopLevelSpec } from "vega-lite";
import { S_PER_DAY } from "../../../models/base/units.ts";
import { type Answer, createAnswer } from "../../../reports/answer/answer.ts";
import { significant } from "../../../reports/answer/cell-text.ts";
import { chooseTimeUnit } from "../../../reports/charts/chart-values.ts";
import type { CsvTable } from "../../../reports/csv.ts";
import { type SurvivalFigure, survivalSpec } from "../../../reports/figure/survival-spec.ts";
import { toCommonUnit } from "../../loader/sweep/numeric-steps.ts";
import { type Decision, hasChoice, isEligible } from "../../study/conclusion/index.ts";
import { statisticOf } from "../../study/estimate.ts";
import { type Arm, completedRuns, type Measures, omitPaths, type Parameters } from "../../study/study.ts";
import { sweptCell } from "../../study/swept-values.ts";
import { followedLifeNotes, isFollowed, quotedArms } from "../../views/conclusion/life-notes.ts";
import { ESTIMATE_COLUMNS, estimateCells, unitOf } from "../../views/estimate-cells.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { SURVIVAL_TITLE } from "../../views/study/pictures.ts";
import { answerDiagnostics, columnFor, estimateCell, methodText, studyFacts } from "../answer/index.ts";
import { facetNameParts, findFacetAxes, PlotError } from "./layout.ts";
import { axisPaths, checkFigureSize, lineColours, pickParameters } from "./plot.ts";
import { INELIGIBLE, markField, marksKey } from "./point-marks.ts";
import { estimateSurvival, listLosses, type SurvivalPoint } from "./survival-curve.ts";

/** The stored metric behind each curve. */
const SOURCES = { alive: "deadByDays", served: "unservedByDays" } as const;

interface SurvivalCurve {
  readonly metric: keyof typeof SOURCES;
  readonly arm: Arm;
  readonly protocol: string;
  readonly factors: Parameters;
  readonly panel: string;
  readonly line: string;
  /** The footnote marks of its row in the summary. */
  readonly mark?: string;
  readonly points: readonly SurvivalPoint[];
}

export interface SurvivalPlot {
  readonly decision: Decision;
  /** For files. */
  readonly name: string;
  readonly curves: readonly SurvivalCurve[];
}

const hasLoss = (run: Measures): boolean => listLosses({ lostByDays: run.deadByDays }).length > 0;

const quotedRuns = (decision: Decision): readonly Measures[] => quotedArms(decision).flatMap(completedRuns);

/** The duration of an arm's ordinary runs; up to its last loss, if a swept duration is no plain quantity. */
function ordinaryDays({ study }: Decision, arm: Arm): number {
  const { duration } = arm.circumstances;
  const days = duration === undefined ? study.durationS / S_PER_DAY : toCommonUnit(["1 d", duration])?.values[1];
  const losses = completedRuns(arm).flatMap((run) => listLosses({ lostByDays: run.deadByDays }));
  return losses.reduce((latest, loss) => Math.max(latest, loss.days), days ?? 0);
}

/**
 * @param facets the factors that get panels, while the others get lines; empty: all
 * @throws {PlotError} if no node died, or a facet is no factor
 */
export function buildSurvivalPlot(decision: Decision, facets: readonly string[] = []): SurvivalPlot {
  const { study, groups, rule } = decision;
  const runs = quotedRuns(decision);
  if (!runs.some(hasLoss)) throw noDeathError(runs);
  const facetAxes = findFacetAxes(study.axes, facets);
  const tuned = facetAxes.find(({ isChoice }) => isChoice);
  if (tuned !== undefined)
    throw new PlotError(
      `--facet ${tuned.paths[0]} is a tuned parameter, and --by time shows its chosen value: name a factor, or omit --facet.`,
    );
  const names = new ArmNames(study);
  const served = runs.some(({ audienceMembers }) => audienceMembers! > 1) ? "pairs served" : "nodes served";
  const titles = { alive: "nodes alive", served };
  const hasService = runs.some((run) => run.expectedDeliveries > 0 && run.serviceDays !== undefined);
  const metrics = hasService ? (["alive", "served"] as const) : (["alive"] as const);
  const order = [...new Set(study.arms.map(({ protocol }) => protocol))];
  const curves = groups.flatMap(({ factors, entries }) => {
    const ofPanel = facets.length === 0 ? factors : pickParameters(factors, facetAxes);
    const ofLine = omitPaths(factors, Object.keys(ofPanel));
    const ordered = entries.toSorted((a, b) => order.indexOf(a.arm.protocol) - order.indexOf(b.arm.protocol));
    return metrics.flatMap((metric) =>
      ordered.map((entry): SurvivalCurve => {
        const { quoted: arm } = entry;
        const { protocol } = arm;
        const days = ordinaryDays(decision, arm);
        const records = completedRuns(arm).map((run) => ({
          lostByDays: run[SOURCES[metric]],
          observedDays: run.followedDays ?? days,
          size: metric === "alive" || run.audienceMembers === 1 ? run.nodes : undefined,
        }));
        return {
          metric,
          arm,
          protocol,
          factors,
          panel: [names.factors(ofPanel), titles[metric]].filter(Boolean).join(", "),
          line: names.label({ protocol, settings: { ...ofLine, ...(rule.comparesSettings && arm.choices) } }),
          ...markField(decision.isAsked && !isEligible(entry) ? INELIGIBLE : "", arm.hasFailed),
          points: estimateSurvival(records, rule.method),
        };
      }),
    );
  });
  const name = ["alive-by-time", ...(facets.length === 0 ? [] : facetNameParts(facetAxes))].join("-");
  return { decision, name: name.replace(/[^\w.-]/g, "_"), curves: curves.filter(({ points }) => points.length > 0) };
}

function noDeathError(runs: readonly Measures[]): PlotError {
  if (runs.some((run) => run.deaths > 0 && run.serviceDays === undefined))
    return new PlotError(
      "These results lack the times of death, since an earlier release wrote them: simulate them again.",
    );
  const remedy = runs.some(isFollowed)
    ? "With `lifetime: followed`, the life ended at its horizon or with the data: raise lifetime.horizon."
    : "Set `lifetime: followed` in the scenario, which follows the network until its batteries are empty.";
  return new PlotError(`No battery-powered node died, so there is no curve of living nodes. ${remedy}`);
}

/** The unit of the time axis: that of lifetimes in tables, unless the curves end within days. */
function chooseAxisUnit({ curves }: SurvivalPlot): { readonly unit: string; readonly perBase: number } {
  const ends = curves.map(({ points }) => points.at(-1)!.days);
  const { unit, seconds } = chooseTimeUnit(Math.max(...ends) * S_PER_DAY);
  return unit === "d" ? columnFor("lifeDays.firstDead", ends) : { unit, perBase: S_PER_DAY / seconds };
}

/** What the lines and bands are, and then what they are of. */
function describePlot({ decision, curves }: SurvivalPlot): readonly string[] {
  const { method } = decision.rule;
  const counts = curves.map(({ points }) => points[0].estimate.n);
  const seeds = `${Math.min(...counts) < Math.max(...counts) ? "up to " : ""}${Math.max(...counts)} seeds`;
  const hasBands = curves.some(({ points }) => points.some(({ estimate }) => estimate.interval));
  const kind = method === "student" ? "confidence intervals (Student's t)" : "anytime-valid confidence sequences";
  const lines = `Lines are ${statisticOf(method)}s over ${seeds}${hasBands ? `, and bands pointwise 95 % ${kind}` : ""}`;
  const chosen = hasChoice(decision) && !decision.rule.comparesSettings;
  const served = curves.find(({ metric }) => metric === "served")?.panel;
  const unit = served?.endsWith("pairs served") ? "A pair of sensor and subscriber" : "A node";
  return [
    `${Math.max(...counts) > 1 ? lines : "Lines show one seed"}${chosen ? ", at each protocol's chosen settings" : ""}.`,
    ...followedLifeNotes([...new Set(curves.map(({ arm }) => arm))]).slice(0, 1),
    ...(served === undefined ? [] : [`${unit} is served until the last of its packets arrives.`]),
  ];
}

/** @throws {PlotError} where it would be unreadable */
export function survivalFigure(plot: SurvivalPlot): SurvivalFigure {
  const { unit, perBase } = chooseAxisUnit(plot);
  // A line has one entry in the key, so it gets only the marks that it has in all panels.
  const byLine = Map.groupBy(plot.curves, ({ line }) => line);
  const curves = plot.curves.map(({ mark = "", ...curve }) => {
    const shared = byLine.get(curve.line)!.every((curve) => curve.mark === mark) ? mark : "";
    return { ...curve, mark: shared, line: `${curve.line} ${shared}`.trimEnd() };
  });
  const [panels, lines] = (["panel", "line"] as const).map((key) => [...new Set(curves.map((curve) => curve[key]))]);
  checkFigureSize({ panels, lines }, "--facet");
  const marks = curves.flatMap(({ panel, line, points }) =>
    points.map(({ days, estimate: { mean, interval } }) => ({
      panel,
      line,
      x: days * perBase,
      mean: 100 * mean,
      ...(interval && { low: 100 * interval.low, high: 100 * interval.high }),
    })),
  );
  return {
    xTitle: `time, ${unit}`,
    yTitle: panels.length === 1 ? `${panels[0]}, %` : "share, %",
    panels,
    panelsPerCase: new Set(curves.map(({ metric }) => metric)).size,
    lines,
    colours: lineColours(plot.decision.study, curves),
    marks,
    note: [...describePlot(plot), marksKey(curves, false)].filter(Boolean).join(" "),
  };
}

/** A page draws at most so many combinations of factors, and contenders in each. Our choices. */
const PAGE_MAX = { groups: 6, entries: 12 };

/** The figure of a page; `undefined` if no node died. */
export function survivalPageFigure(decision: Decision): TopLevelSpec | undefined {
  const withLosses = decision.groups.filter((group) => quotedRuns({ ...decision, groups: [group] }).some(hasLoss));
  const candidates = decision.groups.length > PAGE_MAX.groups ? withLosses : decision.groups;
  const groups = candidates.slice(0, PAGE_MAX.groups).map((group) => {
    const share = decision.rule.comparesSettings ? Math.min(PAGE_MAX.groups, candidates.length) : 1;
    return { ...group, entries: group.entries.slice(0, PAGE_MAX.entries / share) };
  });
  const drawn = { ...decision, groups };
  if (!quotedRuns(drawn).some(hasLoss)) return undefined;
  const figure = survivalFigure(buildSurvivalPlot(drawn));
  const [shown, all] = [drawn, decision].map((decision) => decision.groups.flatMap(({ entries }) => entries).length);
  const rest = shown < all ? ` ${shown} of the table's ${all} rows are drawn; --metric alive --by time has all.` : "";
  return survivalSpec({ ...figure, note: figure.note + rest, isWide: true });
}

/** A row for each step of each curve, unrounded. */
export function survivalCsv({ decision: { study, rule }, curves }: SurvivalPlot): CsvTable {
  const paths = axisPaths(study.axes);
  const rows = curves.flatMap(({ metric, arm, factors, points }) => {
    const parameters = { ...factors, ...arm.choices };
    return points.map(({ days, estimate }) => [
      arm.protocol,
      ...paths.map((path) => sweptCell(parameters[path])),
      days,
      ...estimateCells(metric, estimate, rule.method, unitOf(metric, study)),
    ]);
  });
  return { columns: ["protocol", ...paths, "timeDays", ...ESTIMATE_COLUMNS], rows };
}

const TABLE_STEPS = 10;

/** A table with a row for each of a few evenly spaced times, and a column for each line. */
export function survivalAnswer(plot: SurvivalPlot): Answer {
  const { decision, curves } = plot;
  const { study, rule } = decision;
  const { unit, perBase } = chooseAxisUnit(plot);
  const lines = [...new Set(curves.map(({ line }) => line))];
  const endDays = Math.max(...curves.map(({ points }) => points.at(-1)!.days));
  const times = Array.from({ length: TABLE_STEPS }, (_, i) => endDays * ((i + 1) / TABLE_STEPS));
  const cellAt = (days: number, points: readonly SurvivalPoint[] = []) => {
    const last = points.findLast((point) => point.days <= days);
    const isUnobserved = last === points.at(-1) && last?.days !== days && last?.estimate.mean !== 0;
    return isUnobserved ? null : estimateCell(last?.estimate, 100);
  };
  const groups = Array.from(
    Map.groupBy(curves, ({ panel }) => panel),
    ([heading, own]) => ({
      heading,
      rows: times.map((days) => ({
        label: `after ${significant(days * perBase)} ${unit}`,
        cells: lines.map((line) => cellAt(days, own.find((curve) => curve.line === line)?.points)),
      })),
    }),
  );
  const arms = [...new Set(curves.map(({ arm }) => arm))];
  const columns = lines.map((title) => ({ title, unit: "%", showsIntervals: true as const }));
  const notes = describePlot(plot).slice(1);
  return createAnswer({
    title: study.title,
    facts: studyFacts(study),
    tables: [{ id: plot.name, caption: SURVIVAL_TITLE, columns, groups, notes }],
    method: methodText(rule.method, []),
    ...answerDiagnostics(study, [], arms),
    validation: study.validation?.text,
  });
}
