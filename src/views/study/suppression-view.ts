/** The lifetime gain from report by exception over two swept settings, as sentences, a heat map and a table. */

import { count, formatCountOf, formatShare } from "../../../models/base/number-format.ts";
import { simpleTable } from "../../../reports/answer/answer.ts";
import { tableHtml } from "../../../reports/answer/html.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import { joinSentences, roundSignificant } from "../../../reports/charts/chart-values.ts";
import { tooltipEntries, vegaLiteSpec } from "../../../reports/charts/spec-helpers.ts";
import { COLOUR_RANGE, SOFT_INK } from "../../../reports/charts/theme.ts";
import type { CsvTable } from "../../../reports/csv.ts";
import type { StudyChart } from "../../../reports/page/data-figure.ts";
import { folded, type Html, line } from "../../../reports/page/html.ts";
import {
  buildSuppressionMap,
  EQUIVALENCE_MARGIN,
  findCellArms,
  LIFE_HORIZON_YEARS,
  type SilenceCell,
  type SilenceMap,
  type SuppressionEffect,
} from "../../study/conclusion/index.ts";
import type { Study } from "../../study/study.ts";
import { numberColumns, sweptCell, valuesByPath } from "../../study/swept-values.ts";
import { findGain, type Objection } from "../../study/versus/objection.ts";
import { formatYears, short } from "../protocols/primary-metric.ts";
import { objectionClause } from "../versus/objection-text.ts";
import type { NamedAxis, SettingNames } from "./setting-names.ts";

export interface SuppressionText {
  readonly headline: string;
  /** Where it gains little or nothing, and whether the seeds agree. */
  readonly sentences: readonly string[];
}

export interface SuppressionView {
  readonly map: SilenceMap;
  readonly words: SuppressionText;
  /** A note on the method. */
  readonly method: string;
  readonly chart: StudyChart;
}

/** The names of the map's axes: across, then up. */
type Axes = readonly [NamedAxis, NamedAxis];

/** A cell with the objection to its factor, if there is one. */
type JudgedCell = SilenceCell & { readonly objection?: Objection | undefined };
type JudgedMap = Omit<SilenceMap, "cells"> & { readonly cells: readonly JudgedCell[] };

const isCompared = ({ failing, objection }: JudgedCell): boolean => failing === undefined && objection === undefined;

/** The two sides of a cell, in the order of its arms. */
const SIDES = ["sending every reading", "report by exception"];

const TITLE = "How much longer batteries last when only changes are reported";

/** Row height for two lines, px. */
const ROW_PX = 44;
/** Narrowest column that fits "3.2 → 5.8 y", px. */
const COLUMN_MIN_PX = 84;
/** The colour scale spans at least this factor on either side of 1, so that small differences look small. */
const MIN_COLOUR_FACTOR = 2;
/** Dark on every colour of the ramp, in both themes. */
const TEXT_COLOUR = "#16181d";

function gainChart({ cells }: JudgedMap, [x, y]: Axes): Chart {
  const logRange = Math.log(Math.max(MIN_COLOUR_FACTOR, ...cells.map(({ factor }) => Math.max(factor, 1 / factor))));
  const axisEncoding = (field: "across" | "up", { title, steps }: NamedAxis) => ({
    field,
    type: "ordinal",
    title,
    sort: field === "across" ? "ascending" : "descending",
    scale: { paddingInner: 0.03, paddingOuter: 0 },
    axis: { labelAngle: 0, labelExpr: `${JSON.stringify(steps)}[datum.value]` },
  });
  const text = (field: string, mark: object) => ({
    mark: { type: "text", color: TEXT_COLOUR, tooltip: null, ...mark },
    encoding: { text: { field, type: "nominal" } },
  });
  return {
    id: "silence",
    title: TITLE,
    description: chartDescription(cells),
    isWide: true,
    signals: {},
    spec: vegaLiteSpec({
      title: TITLE,
      height: { step: ROW_PX },
      data: { values: cells.map(chartCell) },
      transform: [
        { calculate: `room / ${x.steps.length + 1} < ${COLUMN_MIN_PX} ? '' : datum.lives`, as: "shownLives" },
      ],
      encoding: { x: axisEncoding("across", x), y: axisEncoding("up", y) },
      layer: [
        {
          transform: [{ filter: "datum.log === null" }],
          mark: { type: "rect", color: SOFT_INK, opacity: 0.35 },
        },
        {
          transform: [{ filter: "datum.log !== null" }],
          mark: { type: "rect" },
          encoding: {
            color: {
              field: "log",
              type: "quantitative",
              scale: { domain: [-logRange, logRange], range: COLOUR_RANGE.ramp, interpolate: "lab", nice: false },
              legend: null,
            },
            tooltip: [
              ...tooltipEntries({ factor: "times as long", lives: "every reading → only changes" }),
              { field: "worlds", type: "quantitative", title: "seeds" },
            ],
          },
        },
        text("factor", {
          fontSize: 13,
          fontWeight: "bold",
          dy: { expr: `room / ${x.steps.length + 1} < ${COLUMN_MIN_PX} ? 0 : -8` },
        }),
        text("shownLives", { fontSize: 10, dy: 9 }),
      ],
    }),
  };
}

function chartCell(cell: JudgedCell) {
  const { across, up, factor, effect, isAgreed, worlds, ...years } = cell;
  return {
    across,
    up,
    // Differences within the margin get the neutral colour.
    log: !isCompared(cell) ? null : effect === "same" ? 0 : roundSignificant(Math.log(factor)),
    factor: isCompared(cell) ? `${formatGain(factor)}${isAgreed ? "" : " ?"}` : "unfair",
    lives: `${shortYears(years.yearsWithAll)} → ${shortYears(years.yearsWithChanges)} y`,
    worlds,
  };
}

/** "1.0 ×", "1.8 ×", "12 ×". */
function formatGain(factor: number): string {
  return `${inTenths(factor)} ×`;
}

function shortYears(years: number): string {
  return inTenths(Math.min(years, LIFE_HORIZON_YEARS));
}

/** "1.0", "4.6", "12": one decimal below 10, so that values align. */
function inTenths(value: number): string {
  return value < 9.95 ? value.toFixed(1) : short(value);
}

function chartDescription(cells: readonly SilenceCell[]): string {
  return joinSentences(
    "Each cell gives the ratio of network lifetimes, and below it the years without and with filtering.",
    "Blue: filtering extends the lifetime. Pale: no practical difference.",
    cells.some(({ effect }) => effect === "costs") ? "Orange: filtering shortens it." : "",
    cells.some(({ isAgreed }) => !isAgreed) ? "A question mark: the seeds disagree." : "",
    cells.every(isCompared) ? "" : "Grey: the lifetimes are not compared.",
  );
}

/** The method and its limits. */
const SUPPRESSION_METHOD = `Lifetimes are capped at ${LIFE_HORIZON_YEARS} years, and count as equal within ${formatShare(EQUIVALENCE_MARGIN)}. Both protocols see the same readings and losses.`;

function suppressionText(map: JudgedMap, axes: Axes): SuppressionText {
  const comparable = map.cells.filter(isCompared);
  const withEffect = (effect: SuppressionEffect) => comparable.filter((cell) => cell.effect === effect);
  const gains = withEffect("pays");
  const losses = withEffect("costs");
  const sentences = [
    ...(losses.length === 0 ? [] : [lossSentence(losses, axes)]),
    ...failureSentences(map, axes),
    agreementSentence(map),
  ];
  if (comparable.length === 0) return { headline: "In no case can the lifetimes be compared.", sentences };
  if (gains.length === 0) return { headline: "Report by exception never extends the network lifetime.", sentences };
  const best = gains.reduce((a, b) => (b.factor > a.factor ? b : a));
  const now = formatYears(best.yearsWithChanges);
  const before = formatYears(best.yearsWithAll);
  const maxGain = `by a median factor of up to ${short(best.factor)}, from ${before} to ${now} (${cellSettings(best, axes)})`;
  const ends = [...noGainEnds(axes[0], map.cells, "across"), ...noGainEnds(axes[1], map.cells, "up")];
  const noGain = ends.length === 0 ? "" : ` It gains nothing where ${ends.join(", and where ")}.`;
  const where =
    gains.length === comparable.length ? "every case" : `${count(gains.length)} of ${count(comparable.length)} cases`;
  return { headline: `Report by exception extends the network lifetime in ${where}, ${maxGain}.${noGain}`, sentences };
}

/** "sampling interval 10 s, polling interval 20 s". */
function cellSettings({ across, up }: SilenceCell, [x, y]: Axes): string {
  return `${x.title} ${x.steps[across]}, ${y.title} ${y.steps[up]}`;
}

/** The ends of an axis without a gain: "the sampling interval is 5 min or more". */
function noGainEnds({ title, steps }: NamedAxis, cells: readonly SilenceCell[], axis: "across" | "up"): string[] {
  // A cell that is not compared is no evidence against a gain.
  const mayGain = steps.map((_, step) =>
    cells.some((cell) => cell[axis] === step && (cell.effect === "pays" || !isCompared(cell))),
  );
  const first = mayGain.indexOf(true);
  const last = mayGain.lastIndexOf(true);
  const describeEnd = (step: number, more: string, isEnd: boolean) =>
    `the ${title} is ${steps[step]}${isEnd ? "" : ` or ${more}`}`;
  return [
    ...(first > 0 ? [describeEnd(first - 1, "less", first === 1)] : []),
    ...(last < steps.length - 1 ? [describeEnd(last + 1, "more", last === steps.length - 2)] : []),
  ];
}

function lossSentence(losses: readonly SilenceCell[], axes: Axes): string {
  const worst = losses.reduce((a, b) => (b.factor < a.factor ? b : a));
  return `In ${formatCountOf(losses.length, "case")} it shortens the lifetime, by a factor down to ${short(worst.factor)} (${cellSettings(worst, axes)}).`;
}

/** Says where the lifetimes are not compared, and why. */
function failureSentences({ cells }: JudgedMap, axes: Axes): readonly string[] {
  const clauseOf = ({ failing, objection }: JudgedCell): string =>
    failing ? `${SIDES[Number(failing.isQuiet)]} misses the reliability target` : objectionClause(objection!, SIDES);
  return Array.from(
    Map.groupBy(
      cells.filter((cell) => !isCompared(cell)),
      clauseOf,
    ),
    ([clause, matching]) =>
      `In ${formatCountOf(matching.length, "case")} ${clause}: ${cellSettings(matching[0], axes)}${matching.length > 1 ? " and others" : ""}.`,
  );
}

/** Whether another seed may change a cell. */
function agreementSentence({ cells }: SilenceMap): string {
  const seeds = Math.max(...cells.map(({ worlds }) => worlds));
  if (seeds === 1) return "One seed was simulated; another may change some cells.";
  const open = cells.filter(({ isAgreed }) => !isAgreed).length;
  return open === 0
    ? `All ${count(seeds)} seeds agree on each cell.`
    : `The ${count(seeds)} seeds disagree in ${count(open)} of ${count(cells.length)} cells, which have a question mark in the report's map.`;
}

/** Builds the view; `undefined` if the study does not measure this gain. */
export function suppressionView(study: Study, words: SettingNames): SuppressionView | undefined {
  const built = buildSuppressionMap(study);
  if (built === undefined) return undefined;
  const cells = built.cells.map((cell): JudgedCell => {
    const { objection } = findGain(
      study,
      findCellArms(study, built, cell).map((arm) => ({ arm })),
    );
    return objection ? { ...cell, objection } : cell;
  });
  const map = { ...built, cells };
  const axes = [words.axis(map.across), words.axis(map.up)] as const;
  const chart = {
    chart: gainChart(map, axes),
    file: "silence.csv",
    table: gainCsv(map),
    leftOut: [],
    more: gainTable(map, axes),
  };
  return { map, words: suppressionText(map, axes), method: SUPPRESSION_METHOD, chart };
}

function gainCsv({ across, up, cells }: SilenceMap): CsvTable {
  const plain = ["factor", "effect", "isAgreed", "worlds", "yearsWithAll", "yearsWithChanges"] as const;
  const numbers = numberColumns(valuesByPath([across, up]));
  const stepOf = ({ paths, steps }: typeof across, at: number) => paths.map((path, i) => [path, steps[at][i]]);
  return {
    columns: [across.paths[0], up.paths[0], ...plain, "failing", ...numbers.names],
    rows: cells.map((cell) => [
      sweptCell(across.steps[cell.across][0]),
      sweptCell(up.steps[cell.up][0]),
      ...plain.map((name) => cell[name]),
      cell.failing && `${cell.failing.isQuiet ? "changes" : "every reading"}: ${cell.failing.why}`,
      ...numbers.cells(Object.fromEntries([...stepOf(across, cell.across), ...stepOf(up, cell.up)])),
    ]),
  };
}

/** The heat map as a table, for screen readers. */
function gainTable({ cells }: JudgedMap, [x, y]: Axes): Html {
  const caption = `Gain in network lifetime from send-on-delta, by ${x.title} and ${y.title}`;
  const rows = y.steps.map((step, up) => {
    const matching = x.steps.map((_, across) => cells.find((cell) => cell.across === across && cell.up === up));
    return [
      line(step),
      ...matching.map((cell) => (cell && isCompared(cell) ? formatGain(cell.factor) : "n/a")),
    ] as const;
  });
  return folded("The map as a table", tableHtml(simpleTable("gain", ["", ...x.steps.map(line)], rows, { caption })));
}
