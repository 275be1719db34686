/** Draws the figures of the paper and the README from the summaries. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TopLevelSpec } from "vega-lite";
import { survivalSpec } from "../../../reports/figure/survival-spec.ts";
import { renderPng } from "../../../reports/render/png.ts";
import { renderSpec } from "../../../reports/render/svg.ts";
import { DAYS_PER_YEAR } from "../../study/conclusion/index.ts";
import { root } from "../project.ts";
import { type Bar, barSpec, lineSpec } from "./charts.ts";
import type { EntrySummary, GroupSummary } from "./conclusion-summary.ts";
import { DAYS_PER_OUTAGE, PUBLISHED_PROTOCOLS } from "./definitions/follow-ups.ts";
import { COLUMNS, SITE_LABELS } from "./definitions/map.ts";
import { capitalise, limitName, limitValue } from "./format.ts";
import { HEADLINE_SITES } from "./headlines.ts";
import { groupOf, listMissedLimits, nameOf, publishedNameOf } from "./standings.ts";
import type { Results } from "./summary.ts";
import { TOPICS } from "./topics/index.ts";

/** Sharp at twice the width at which the pages show a figure. */
const PNG_SCALE = 2;

/** Indices into the protocols' palette. Each protocol has the hue of its kind in the reports. */
const COLOURS: { readonly [protocol: string]: number } = {
  mqtt: 5,
  "mqtt-deadband": 5,
  "mqtt-sn": 3,
  tree: 1,
  resonance: 1,
  "full-stack": 9,
  flood: 2,
  "unlocked-flood": 4,
};
const [UNFILTERED_COLOUR, FIXED_ROUTES_COLOUR] = [0, 11];

const coloursOf = (points: readonly { readonly protocol: string }[]): readonly number[] =>
  Array.from(new Set(points.map(({ protocol }) => protocol)), (protocol) => COLOURS[protocol]);

function inYears({ objective }: EntrySummary) {
  const { mean, low = mean, high = mean } = objective!;
  return { y: mean / DAYS_PER_YEAR, low: Math.max(0, low) / DAYS_PER_YEAR, high: high / DAYS_PER_YEAR };
}

const LIFETIME_TITLE = "Years until the first battery is empty";

function headlinesSpec(results: Results): TopLevelSpec {
  const bars = HEADLINE_SITES.flatMap((site) => {
    const { protocols } = groupOf(results[site]);
    const isPublished = site === "published";
    const names: readonly string[] = isPublished ? PUBLISHED_PROTOCOLS : COLUMNS.filter((one) => one in protocols);
    return names.map((protocol): Bar => {
      const { y: value, ...interval } = inYears(protocols[protocol]);
      const missed = listMissedLimits(protocols[protocol]).map((limit) => `${limitName(limit)} ${limitValue(limit)}`);
      return {
        panel: isPublished ? "The published benchmark" : SITE_LABELS[site],
        name: capitalise((isPublished ? publishedNameOf : nameOf)(protocol)),
        colour: isPublished && protocol === "mqtt" ? UNFILTERED_COLOUR : COLOURS[protocol],
        value,
        ...interval,
        label: value.toFixed(2) + (missed.length > 0 ? `, but ${missed.at(-1)}` : ""),
        isPale: missed.length > 0,
      };
    });
  });
  return barSpec(LIFETIME_TITLE, bars);
}

/** The lifetimes of some combinations of factors, in the order of the paper's columns. */
function lifetimePoints(groups: readonly GroupSummary[], xs: readonly number[]) {
  return COLUMNS.filter((one) => one in groups[0].protocols).flatMap((protocol) =>
    groups.map(({ protocols }, at) => ({
      protocol,
      series: capitalise(nameOf(protocol)),
      x: xs[at],
      ...inYears(protocols[protocol]),
    })),
  );
}

const LIFETIME_CHART = {
  y: { title: LIFETIME_TITLE, values: [0, 1, 2, 3, 4, 5, 6, 7], format: "d" },
  yScale: "linear" as const,
  legend: "",
  baseline: 0,
};

function sizesSpec({ sizes, campus }: Results): TopLevelSpec {
  const counts = [...sizes.groups.map(({ factors }) => Number(factors["nodes.count"])), campus.nodes];
  const points = lifetimePoints([...sizes.groups, groupOf(campus)], counts);
  const x = { title: "Nodes, with a gateway for every 25", values: counts, format: ",d" };
  return lineSpec({ ...LIFETIME_CHART, x, colours: coloursOf(points), points });
}

function outagesSpec(results: Results): TopLevelSpec {
  const counts = DAYS_PER_OUTAGE.map((days) => Math.round(DAYS_PER_YEAR / days));
  const [points, fixed] = [results.outages, results["outages-fixed-routes"]].map(({ groups }) =>
    lifetimePoints(groups, counts),
  );
  return lineSpec({
    ...LIFETIME_CHART,
    x: { title: "Outages a year, which add up to 1 % of the time", values: counts, format: "d" },
    colours: [FIXED_ROUTES_COLOUR, ...coloursOf(points)],
    points: [...fixed.map((one) => ({ ...one, series: `${one.series}, fixed routes` })), ...points],
  });
}

function filteringSpec({ filtering }: Results): TopLevelSpec {
  const periodsS = [...new Set(filtering.points.map(({ everyS }) => everyS))];
  return lineSpec({
    x: { title: "Time between samples, s", values: periodsS, format: "~g" },
    y: { title: "Lifetime, filtered ÷ every sample", values: [1, 1.5, 2, 3, 5, 7, 10], format: "~g" },
    yScale: "log",
    legend: "Filter",
    colours: coloursOf(filtering.points),
    baseline: 1,
    points: filtering.points.map(({ protocol, everyS, gain: { mean, ...interval } }) => ({
      series: protocol === "tree" ? "semantic" : "deadband",
      x: everyS,
      y: mean,
      ...interval,
    })),
  });
}

/** The figure that `report --metric alive --by time` draws. */
function lifeSpec({ life: { livingNodes } }: Results): TopLevelSpec {
  const marks = livingNodes.flatMap(({ protocol, days, mean, low, high }) =>
    days.map((day, i) => ({
      panel: "",
      line: capitalise(nameOf(protocol)),
      x: day / DAYS_PER_YEAR,
      mean: 100 * mean[i],
      low: 100 * low[i],
      high: 100 * high[i],
    })),
  );
  return survivalSpec({
    xTitle: "Time, years",
    yTitle: "Living nodes, %",
    panels: [""],
    panelsPerCase: 1,
    lines: livingNodes.map(({ protocol }) => capitalise(nameOf(protocol))),
    colours: coloursOf(livingNodes),
    marks,
    note: "",
    size: { width: 330, height: 140 },
  });
}

/** Rewrites docs/figures. */
export async function writeFigures(results: Results): Promise<void> {
  const specs = {
    headlines: headlinesSpec(results),
    sizes: sizesSpec(results),
    outages: outagesSpec(results),
    filtering: filteringSpec(results),
    life: lifeSpec(results),
  };
  const ofTopics = TOPICS.flatMap(({ write }) => Object.entries(write(results).figures ?? {}));
  for (const [name, spec] of [...Object.entries(specs), ...ofTopics])
    writeFileSync(join(root, `docs/figures/${name}.png`), await renderPng(await renderSpec(spec), PNG_SCALE));
}
