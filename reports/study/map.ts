/** Charts of a study's result by factor: a map of the best protocol (two or more factors), or a ratio line (one factor). */
import { isSettled } from "../../src/verdict/verdict.ts";
import type { Chart } from "../charts/chart.ts";
import { KIND_COLOUR, wrappingLegend, selectParam, vegaLiteSpec, tooltipEntries } from "../charts/parts.ts";
import { joinSentences } from "../charts/prose.ts";
import { INK, SOFT_INK } from "../charts/theme.ts";
import { kindColour, kindName } from "../protocols/names.ts";
import { ratioLabel } from "../verdict/compared.ts";
import { chartTitle } from "./drawn.ts";
import type { NamedAxis } from "./settings.ts";
import type { GridPoint, FactorGrid } from "./where.ts";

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
