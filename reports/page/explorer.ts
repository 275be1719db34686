/** Data types and markup of the interactive explorer on a sweep's page. reports/page/client/explorer.mjs draws it. */
import { compile, type TopLevelSpec } from "vega-lite";
import { createVegaLogger } from "../charts/compile.ts";
import { MARKS } from "../figure/vega-specs.ts";
import { embeddedJson, type Html, html, line } from "./html.ts";

/** In a specification, this stands for the title of the chosen metric. */
export const METRIC_TITLE = "{metric}";
/** Likewise for the metric on the x axis. */
export const X_METRIC_TITLE = "{x metric}";

/** Panels that a figure shows at a time. */
export const PANELS_SHOWN = 9;

export interface ExplorerMetric {
  readonly path: string;
  /** With the unit. */
  readonly title: string;
  /** The method of its intervals. */
  readonly method: string;
  /** The factor from the metric's own unit, which a CSV has, to that of the title. */
  readonly perBase: number;
  /** The distinct qualifiers of its estimates, as the cells of CSV that follow the interval. */
  readonly qualifiers: readonly string[];
  /** By arm, an index into those; left out if there is only one. */
  readonly qualifierOf?: readonly number[];
  /** Names the protocols whose figure is capped, or lacks some seeds. */
  readonly note?: string;
  /** By arm: the mean and, where there is an interval, its ends; empty where it is infinite or undefined. */
  readonly estimates: readonly (readonly number[])[];
  /** By arm and seed; left out in large sweeps. */
  readonly bySeed?: readonly (readonly (number | null)[])[];
}

/** Where an arm is drawn: indices of arm, panel and line, then its position or label. */
export type MarkPosition = readonly [arm: number, panel: number, line: number, x: number | string | null, y?: string];

export interface ExplorerFigure {
  readonly spec: TopLevelSpec;
  /** The lines below it, which name the intervals. The key is the distinct `method`s of the shown metrics, sorted and joined by spaces. */
  readonly notes: { readonly [methods: string]: readonly string[] };
}

/** A figure's layout. It holds no values, so that its size does not grow with the number of metrics. */
export interface ExplorerView extends ExplorerFigure {
  /** A trade-off has a metric on each axis. */
  readonly kind: "lines" | "heat" | "trade-off";
  /** The parameter on the x axis; left out where the view does not depend on that choice. */
  readonly by?: string | undefined;
  /** Its name among the views with the same `kind` and `by`. */
  readonly variant: string;
  readonly panels: readonly string[];
  readonly lines: readonly string[];
  readonly places: readonly MarkPosition[];
  /** Replaces a figure of several panels on a phone. */
  readonly narrow?: ExplorerFigure;
}

export interface Explorer {
  /** Quoted for a shell. */
  readonly seeds: readonly string[];
  /** `gaps`: indices of the seeds without a result. */
  readonly arms: readonly {
    readonly label: string;
    /** Its cells under `csvHead`. */
    readonly csv: string;
    readonly cell?: number | undefined;
    readonly gaps: readonly number[];
  }[];
  /** The columns of CSV that name an arm. */
  readonly csvHead: string;
  /** Those of a metric's estimate, and of the one on the x axis. */
  readonly csvColumns: readonly string[];
  /** Those of the summary come first. */
  readonly metrics: readonly ExplorerMetric[];
  /** Shown at first: `metric` against `x`, a parameter or a metric, and `cost` against missed alarms. */
  readonly first: { readonly metric: string; readonly x: string | undefined; readonly cost: string };
  readonly axes: readonly { readonly path: string; readonly title: string }[];
  readonly views: readonly ExplorerView[];
  /** Whether metrics or views were left out to keep the page small. */
  readonly isReduced: boolean;
  /** The trade-off with its values, for a file; `undefined` where no alarm was missed. */
  readonly tradeOff: TopLevelSpec | undefined;
}

const CARDS = [
  { kind: "lines", title: "Chosen metric", variants: "Panels" },
  { kind: "heat", title: "Heat map", variants: "y axis" },
  { kind: "trade-off", title: "Trade-off against missed alarms", variants: "" },
] as const;

/** Renders the explorer's controls and figures, with their data. */
export function explorerSection({ tradeOff, ...explorer }: Explorer): Html {
  const { metrics, axes, views, first } = explorer;
  const options = (items: Explorer["axes"], selected = "") =>
    items.map(({ path, title }) => html`<option${path === selected ? html` selected` : ""}>${line(title)}</option>`);
  const select = (label: string, name: string, items: readonly Html[] = []) =>
    html`<label>${label} <select name="${name}">${items}</select></label>`;
  const hasView = (kind: ExplorerView["kind"]) => views.some((view) => view.kind === kind);
  const xOptions = [
    html`<optgroup label="Parameters">${options(axes.length === 0 ? [{ path: "", title: "protocol" }] : axes, first.x)}</optgroup>`,
    ...(hasView("trade-off") ? [html`<optgroup label="Metrics">${options(metrics, first.x)}</optgroup>`] : []),
  ];
  const log = html`<label><input type="checkbox" name="log"> Log scale</label>`;
  const cards = CARDS.filter(({ kind }) => hasView(kind) && (kind !== "trade-off" || tradeOff !== undefined)).map(
    ({ kind, title, variants }) => html`<figure data-view="${kind}" aria-label="${title}" hidden><h3>${title}</h3>
<form autocomplete="off">${kind === "trade-off" ? html`${select("y axis", "metric", options(metrics, first.cost))}${log}` : ""}${select(variants, "variant")}${select("Show", "page")}</form>
<div class="plot"></div><figcaption></figcaption><div class="runs" aria-live="polite"></div>
<p class="save"><button type="button" value="svg">SVG</button><button type="button" value="png">PNG</button><button type="button" value="csv">CSV</button></p></figure>`,
  );
  const logger = createVegaLogger("");
  const toVega = (figure: ExplorerFigure) => ({ ...figure, spec: compile(figure.spec, { logger }).spec });
  const compiled = views.map((view) => ({ ...toVega(view), narrow: view.narrow && toVega(view.narrow) }));
  const data = {
    ...explorer,
    views: compiled,
    placeholder: METRIC_TITLE,
    xPlaceholder: X_METRIC_TITLE,
    dataName: MARKS,
    panelsShown: PANELS_SHOWN,
  };
  const reducedNote = explorer.isReduced
    ? "This sweep is too large for the page to hold all metrics and layouts. "
    : "";
  const controls = html`<form class="controls" name="explorer" autocomplete="off" hidden>${select("Metric", "metric", options(metrics, first.metric))}${select("x axis", "by", xOptions)}${log}<span class="none">Click a point for the commands that repeat its runs.</span></form>`;
  return html`<section class="explorer" aria-labelledby="explorer"><h3 id="explorer">Explorer</h3>
${views.length === 0 ? "" : controls}<noscript><p>The explorer needs JavaScript.</p></noscript>
<div class="explorer-cards">${cards}</div>
<p class="data">${reducedNote}<code>npx resonance report <span data-file="">DIR</span> --metric METRIC</code> gives any metric as a table or figure.</p>
<script type="application/json" id="explorer-data">${embeddedJson(data)}</script></section>`;
}
