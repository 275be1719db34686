import { LIFE_HORIZON_YEARS } from "../../../src/verdict/need.ts";
import type { SilenceCell, SilenceMap } from "../../../src/verdict/silence-map.ts";
import type { Chart } from "../../charts/chart.ts";
import { vegaLiteSpec, tooltipEntries } from "../../charts/parts.ts";
import { joinSentences } from "../../charts/prose.ts";
import { COLOUR_RANGE, SOFT_INK } from "../../charts/theme.ts";
import { roundSignificant } from "../../charts/values.ts";
import { short } from "../../protocols/gauge.ts";
import type { NamedAxis } from "../settings.ts";

const TITLE = "How much longer batteries last when only changes are reported";

/** Row height for two lines, px. */
const ROW = 44;
/** Narrowest column that fits "3.2 → 5.8 y", px. */
const COLUMN_MIN = 84;
/** The colour scale spans at least this factor on either side of 1, so that small differences look small. */
const REACH_MIN = 2;
/** Dark on every colour of the ramp, in both themes. */
const TEXT = "#16181d";

export function gainChart({ cells }: SilenceMap, [x, y]: readonly [NamedAxis, NamedAxis]): Chart {
  const reach = Math.log(Math.max(REACH_MIN, ...cells.map(({ factor }) => Math.max(factor, 1 / factor))));
  const place = (field: "across" | "up", { title, steps }: NamedAxis) => ({
    field,
    type: "ordinal",
    title,
    sort: field === "across" ? "ascending" : "descending",
    scale: { paddingInner: 0.03, paddingOuter: 0 },
    axis: { labelAngle: 0, labelExpr: `${JSON.stringify(steps)}[datum.value]` },
  });
  const text = (field: string, mark: object) => ({
    mark: { type: "text", color: TEXT, tooltip: null, ...mark },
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
      height: { step: ROW },
      data: { values: cells.map(chartCell) },
      transform: [{ calculate: `room / ${x.steps.length + 1} < ${COLUMN_MIN} ? '' : datum.lives`, as: "shownLives" }],
      encoding: { x: place("across", x), y: place("up", y) },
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
              scale: { domain: [-reach, reach], range: COLOUR_RANGE.ramp, interpolate: "lab", nice: false },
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
          dy: { expr: `room / ${x.steps.length + 1} < ${COLUMN_MIN} ? 0 : -8` },
        }),
        text("shownLives", { fontSize: 10, dy: 9 }),
      ],
    }),
  };
}

function chartCell({ across, up, factor, effect, isAgreed, failing, worlds, ...years }: SilenceCell) {
  return {
    across,
    up,
    // Differences within the margin get the neutral colour.
    log: failing !== undefined ? null : effect === "same" ? 0 : roundSignificant(Math.log(factor)),
    factor: failing === undefined ? `${formatGain(factor)}${isAgreed ? "" : " ?"}` : "unfair",
    lives: formatLifetimes(years),
    worlds,
  };
}

/** "1.0 ×", "1.8 ×", "12 ×". */
export function formatGain(factor: number): string {
  return `${inTenths(factor)} ×`;
}

/** "3.2 → 5.8 y". */
function formatLifetimes({
  yearsWithAll,
  yearsWithChanges,
}: Pick<SilenceCell, "yearsWithAll" | "yearsWithChanges">): string {
  return `${shortYears(yearsWithAll)} → ${shortYears(yearsWithChanges)} y`;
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
    cells.some(({ failing }) => failing !== undefined) ? "Grey: one of the two misses the reliability target." : "",
  );
}
