/** Charts of a study's result by factor: a map of the best protocol (two or more factors), or a ratio line (one factor). */

import type { Chart } from "../../../reports/charts/chart.ts";
import { joinSentences, roundSignificant } from "../../../reports/charts/chart-values.ts";
import {
  KIND_COLOUR,
  selectParam,
  tooltipEntries,
  vegaLiteSpec,
  wrappingLegend,
} from "../../../reports/charts/spec-helpers.ts";
import { INK, SOFT_INK } from "../../../reports/charts/theme.ts";
import type { CsvTable } from "../../../reports/csv.ts";
import type { NamedProtocol } from "../../../reports/protocol-names.ts";
import { kindColour, kindName, namedProtocols } from "../../../reports/protocol-names.ts";
import type { Verdict } from "../../study/conclusion/conclusion.ts";
import { isSettled } from "../../study/conclusion/conclusion.ts";
import { EQUIVALENCE_MARGIN } from "../../study/conclusion/cost-metric.ts";
import type { Finding } from "../../study/conclusion/finding.ts";
import type { Study, SweptAxis } from "../../study/study.ts";
import { ratioLabel } from "../conclusion/ratio-text.ts";
import { chartTitle } from "./cost-chart.ts";
import type { NamedAxis, SettingNames } from "./setting-names.ts";

/** The result at one combination of factors. */
interface GridPoint {
  readonly finding: Finding;
  /** Its step on each axis. */
  readonly steps: readonly number[];
  /** The leading protocol so far; `undefined` if nothing can be compared. */
  readonly leader: NamedProtocol | undefined;
  /** The leader's cost ÷ that of the runner-up. */
  readonly quotient: number | undefined;
}

/** The results at all combinations of factors. */
interface FactorGrid {
  /** The metric compared. */
  readonly kind: Verdict["kind"];
  readonly axes: readonly NamedAxis[];
  readonly places: readonly GridPoint[];
}

/** Places the results on the factor axes that have more than one step. */
export function factorGrid(study: Study, verdict: Verdict, words: SettingNames): FactorGrid {
  const swept = study.axes.filter(({ isChoice, steps }) => !isChoice && steps.length > 1);
  const names = namedProtocols(study.arms);
  const places = verdict.circumstances.flatMap((finding): GridPoint[] => {
    const steps = swept.map((axis) => stepAt(axis, finding));
    if (steps.includes(-1)) return [];
    const { comparison, rivals, outcome } = finding;
    const [first] = outcome === "alone" ? rivals.filter(({ state }) => state !== "out") : rivals;
    const mean = comparison?.mean ?? Number.NaN;
    return [
      {
        finding,
        steps,
        leader: outcome === "none" || first === undefined ? undefined : names.get(first.arm.protocol),
        quotient: Number.isNaN(mean) ? undefined : Math.exp(mean),
      },
    ];
  });
  return { kind: verdict.kind, axes: swept.map((axis) => words.axis(axis)), places };
}

function stepAt({ paths, steps }: SweptAxis, { circumstances }: Finding): number {
  return steps.findIndex((values) => values.every((value, i) => Object.is(circumstances[paths[i]!], value)));
}

/** The data behind the map and the ratio line. */
export function gridCsv(study: Study, { places }: FactorGrid): CsvTable {
  const paths = study.axes.filter(({ isChoice }) => !isChoice).flatMap((axis) => axis.paths);
  return {
    columns: [...paths, "outcome", "isSettled", "leader", "rival", "quotient", "quotientLow", "quotientHigh", "worlds"],
    rows: places.map(({ finding, quotient }) => {
      const { circumstances, outcome, rivals, comparison } = finding;
      const bound = (value: number | undefined) => (Number.isFinite(value) ? Math.exp(value!) : undefined);
      return [
        ...paths.map((path) => circumstances[path]),
        outcome,
        isSettled(finding),
        rivals[0]?.arm.protocol,
        rivals[1]?.arm.protocol,
        quotient,
        bound(comparison?.interval.low),
        bound(comparison?.interval.high),
        comparison?.worlds,
      ];
    }),
  };
}

const TITLE = "Best protocol by factor combination";

/** Row heights in px, for few and for many rows. */
const ROW = 40;
const LOW_ROW = 20;
const FEW_ROWS = 12;
/** Narrowest column that fits a number, px. */
const COLUMN_MIN = 50;

/** Padding between cells, as a fraction of their size. */
const GAPS = { paddingInner: 0.03, paddingOuter: 0 };

/** Diagonal stripes that mark an uncertain result, steep enough for both wide and narrow cells. */
const STRIPES = 14;
const STRIPE = "rgba(128,128,128,0.35)";
const GAP = "rgba(128,128,128,0)";
const HATCHING = {
  gradient: "linear",
  x1: 0,
  y1: 0,
  x2: 1.15,
  y2: 0.23,
  stops: Array.from({ length: 2 * STRIPES }, (_, i) => {
    const color = i % 2 === 0 ? GAP : STRIPE;
    return [i, i + 1].map((end) => ({ offset: end / (2 * STRIPES), color }));
  }).flat(),
};

/** The map, with drop-down lists for the axes if there are more than two; `undefined` for fewer than two. */
export function mapChart({ axes, places }: FactorGrid): Chart | undefined {
  if (axes.length < 2 || places.length === 0) return undefined;
  const hasMore = axes.length > 2;
  const columns = Math.max(...(hasMore ? axes : axes.slice(0, 1)).map(({ steps }) => steps.length));
  const isLow = axes.slice(1).some(({ steps }) => steps.length > FEW_ROWS);
  const place = (field: string, order: "ascending" | "descending") => ({
    field,
    type: "ordinal",
    sort: { field: `${field}Step`, op: "min", order },
    scale: GAPS,
  });
  const rest = axes.slice(2).map((axis) => `${axis.title} ${axis.steps[0]!}`);
  return {
    id: "map",
    title: TITLE,
    description: mapDescription(hasMore, places),
    isWide: true,
    signals: {},
    spec: vegaLiteSpec({
      ...chartTitle(TITLE, rest.join(", ")),
      height: { step: isLow ? LOW_ROW : ROW },
      params: [
        { name: "titles", value: axes.map((axis) => axis.title) },
        { name: "steps", value: axes.map(({ steps }) => steps) },
        ...axisParams(axes),
      ],
      data: { values: places.map((one) => ({ at: one.steps, ...mapCell(one) })) },
      transform: [
        ...(hasMore
          ? axes.map((_, i) => ({ filter: `across == ${i} || up == ${i} || steps[${i}][datum.at[${i}]] === at${i}` }))
          : []),
        { calculate: "datum.at[across]", as: "xStep" },
        { calculate: "datum.at[up]", as: "yStep" },
        { calculate: "steps[across][datum.at[across]]", as: "x" },
        { calculate: "steps[up][datum.at[up]]", as: "y" },
      ],
      encoding: {
        x: { ...place("x", "ascending"), axis: { title: { signal: "titles[across]" }, labelAngle: 0 } },
        y: { ...place("y", "descending"), axis: { title: { signal: "titles[up]" } } },
      },
      layer: [
        { mark: { type: "rect", opacity: 0.5 }, encoding: { color: { ...KIND_COLOUR, legend: leaderLegend(places) } } },
        { transform: [{ filter: "datum.look === 'equal'" }], mark: { type: "rect", color: SOFT_INK, opacity: 0.35 } },
        { transform: [{ filter: "datum.look === 'open'" }], mark: { type: "rect", color: HATCHING } },
        {
          transform: [{ calculate: `room / ${columns} < ${COLUMN_MIN} ? '' : datum.text`, as: "said" }],
          mark: { type: "text", color: INK, fontSize: 11 },
          encoding: { text: { field: "said", type: "nominal" } },
        },
        {
          mark: { type: "rect", fillOpacity: 0, strokeOpacity: 0 },
          encoding: {
            tooltip: [
              ...tooltipEntries({ leader: "needs less", lead: "than the other", look: "result" }),
              { field: "worlds", type: "quantitative", title: "seeds" },
            ],
          },
        },
      ],
    }),
  };
}

/** Vega parameters that select the two axes drawn, and a value for each other axis. */
function axisParams(axes: readonly NamedAxis[]): readonly object[] {
  if (axes.length === 2)
    return [
      { name: "across", value: 0 },
      { name: "up", value: 1 },
    ];
  const pairs = axes.flatMap((_, up) => axes.slice(0, up).map((__, across) => [across, up] as const));
  const names = pairs.map(([across, up]) => `${axes[across]!.title} × ${axes[up]!.title}`);
  return [
    { name: "pairs", value: names },
    selectParam("pair", "Axes", names),
    { name: "across", expr: `${JSON.stringify(pairs.map(([across]) => across))}[indexof(pairs, pair)]` },
    { name: "up", expr: `${JSON.stringify(pairs.map(([, up]) => up))}[indexof(pairs, pair)]` },
    ...axes.map(({ title, steps }, i) => selectParam(`at${i}`, title, steps)),
  ];
}

function mapCell({ finding, leader, quotient }: GridPoint) {
  const { kind, outcome, comparison } = finding;
  const lead = quotient === undefined ? "" : ratioLabel(Math.log(quotient), kind);
  const short = lead.split(" ")[0];
  return {
    colour: leader === undefined ? null : String(kindColour(leader.kind)),
    leader: leader?.name ?? "",
    lead,
    look: outcome === "equal" ? "equal" : isSettled(finding) ? "certain" : "open",
    text: outcome === "equal" || outcome === "alone" ? outcome : short,
    worlds: comparison?.worlds ?? 0,
  };
}

/** Legend of the kinds that lead anywhere; the scale's domain has only their colour indices. */
function leaderLegend(places: readonly GridPoint[]): object {
  const names = new Map(
    places.flatMap(({ leader }) => (leader ? [[kindColour(leader.kind), kindName(leader.kind)]] : [])),
  );
  const colours = [...names.keys()].sort((a, b) => a - b);
  const texts = colours.map((colour) => names.get(colour)!);
  const labelExpr = `${JSON.stringify(texts)}[indexof(${JSON.stringify(colours.map(String))}, datum.value)]`;
  return wrappingLegend(texts, { values: colours.map(String), labelExpr });
}

function mapDescription(hasMore: boolean, places: readonly GridPoint[]): string {
  const isOpen = places.some(({ finding }) => !isSettled(finding));
  return joinSentences(
    "Colours tell who needs less, numbers by how much.",
    isOpen ? "Hatched: not yet certain." : "",
    hasMore ? "Lists below the map choose its axes, and the values of those that it does not show." : "",
  );
}

/** Height of the ratio chart, px. */
const HEIGHT = 260;
/** Candidate ticks of the ratio axis. */
const TICKS = [0.1, 0.2, 0.33, 0.5, 0.67, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 2, 3, 5, 10];
/** The axis extends at least this factor on either side of 1. */
const REACH_MIN = 1.1;

/** Room beyond the last value. */
const HEADROOM = 1.03;

const NOUNS: { readonly [kind in FactorGrid["kind"]]: string } = {
  energy: "energy",
  power: "power",
  bytes: "bytes on air",
  tokenTime: "time for a token",
  firstBattery: "inverse network lifetime",
  batteries: "battery replacement rate",
};

/** The ratio of two protocols along one factor; `undefined` unless there is exactly one axis and a comparison. */
export function ratioChart({ kind, axes, places }: FactorGrid): Chart | undefined {
  const [axis] = axes;
  const pair = places
    .find(({ finding }) => finding.rivals.length === 2)
    ?.finding.rivals.map(({ side }) => side)
    .sort();
  if (axis === undefined || axes.length > 1 || pair === undefined) return undefined;
  const [second, first] = pair as [string, string];
  const rows = places.flatMap((place) => ratioRow(place, axis.steps[place.steps[0]!]!, first));
  const values = rows.flatMap(({ quotient, low, high, worlds }) => [
    quotient,
    low ?? quotient,
    high ?? quotient,
    ...worlds,
  ]);
  const reach = HEADROOM * Math.max(REACH_MIN, ...values.map((value) => Math.max(value, 1 / value)));
  const [a, b] = [first, second].map(sideLabel) as [string, string];
  const noun = NOUNS[kind];
  const x = {
    field: "step",
    type: "ordinal",
    sort: { field: "at", op: "min" },
    title: axis.title,
    axis: { labelAngle: 0 },
  };
  const y = {
    type: "quantitative",
    title: `${noun} of ${a} ÷ ${b}`,
    scale: { type: "log", domain: [1 / reach, reach], nice: false },
    axis: { values: TICKS.filter((tick) => tick <= reach && tick >= 1 / reach), format: "~r" },
  };
  const title = `${a} against ${b}, by ${axis.title}`;
  return {
    id: `ratio` as Chart["id"],
    title,
    description: `Below 1, ${a} needs less; within the grey band both are equal in practice. Dots are single seeds; bars are anytime-valid confidence sequences for the median${rows.some(({ low }) => low === null) ? "; a bar is missing where the seeds are too few" : ""}.`,
    isWide: true,
    signals: {},
    spec: vegaLiteSpec({
      title,
      height: HEIGHT,
      data: { values: rows },
      layer: [
        {
          data: { values: [{ from: 1 - EQUIVALENCE_MARGIN, to: 1 / (1 - EQUIVALENCE_MARGIN) }] },
          mark: { type: "rect", color: SOFT_INK, opacity: 0.2 },
          encoding: { y: { field: "from", ...y }, y2: { field: "to" } },
        },
        {
          transform: [{ filter: "datum.low !== null" }],
          mark: { type: "area", color: INK, opacity: 0.12 },
          encoding: { x, y: { field: "low", ...y }, y2: { field: "high" } },
        },
        {
          transform: [{ filter: "datum.low !== null" }],
          mark: { type: "rule", color: INK, strokeWidth: 1.5 },
          encoding: { x, y: { field: "low", ...y }, y2: { field: "high" } },
        },
        {
          transform: [{ flatten: ["worlds"], as: ["world"] }],
          mark: { type: "point", filled: true, size: 18, color: SOFT_INK, opacity: 0.6 },
          encoding: { x, y: { field: "world", ...y } },
        },
        {
          mark: { type: "line", color: INK, strokeWidth: 2, point: { filled: true, size: 70, color: INK } },
          encoding: { x, y: { field: "quotient", ...y } },
        },
      ],
    }),
  };
}

/** The ratio at one step, always with `first` as the numerator. */
function ratioRow({ finding, steps, quotient }: GridPoint, step: string, first: string) {
  const { comparison, rivals, ratios } = finding;
  if (quotient === undefined || comparison === undefined) return [];
  const sign = rivals[0]!.side === first ? 1 : -1;
  const ends = [comparison.interval.low, comparison.interval.high].map((value) => sign * value).sort((a, b) => a - b);
  const [low, high] = ends.every(Number.isFinite)
    ? ends.map((value) => roundSignificant(Math.exp(value)))
    : [null, null];
  return [
    {
      step,
      at: steps[0]!,
      quotient: roundSignificant(Math.exp(sign * Math.log(quotient)))!,
      low: low!,
      high: high!,
      worlds: ratios.map((ratio) => roundSignificant(Math.exp(sign * ratio))!),
    },
  ];
}

function sideLabel(side: string): string {
  return side === "other" ? "neither of both" : side;
}
