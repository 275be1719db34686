
import { EQUIVALENCE_MARGIN } from "../../src/verdict/need.ts";
import type { Chart } from "../charts/chart.ts";
import { vegaLiteSpec } from "../charts/parts.ts";
import { INK, SOFT_INK } from "../charts/theme.ts";
import { roundSignificant } from "../charts/values.ts";
import type { GridPoint, FactorGrid } from "./where.ts";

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
  const [low, high] = ends.every(Number.isFinite) ? ends.map((value) => roundSignificant(Math.exp(value))) : [null, null];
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
