/** Renders charts as HTML figures, and builds the data from which the page's script draws them. */
import type { Chart, PageChart } from "../charts/chart.ts";
import { compileChart, pictureWidthPx, vegaConfigForTheme } from "../charts/compile.ts";
import { selectorOptions } from "./controls.ts";
import { Html, html, keepUnitsTogether } from "./html.ts";

/** Total size limit of the no-script fallback SVGs, in characters. */
const MAX_FALLBACK_SVG_LENGTH = 300_000;

export interface PlacedChart extends PageChart {
  /** Replaces the chart's ID, which another chart of the page may have too. */
  readonly id?: string;
}

/** Renders a figure for each chart. */
export function renderFigures(charts: readonly PlacedChart[]): Html {
  if (charts.length === 0) return html``;
  let remaining = MAX_FALLBACK_SVG_LENGTH;
  const figures = charts.map(({ chart, svg, id = chart.id }) => {
    const fits = svg.length <= remaining;
    if (fits) remaining -= svg.length;
    return figure(id, chart, fits ? svg : undefined);
  });
  return html`<div class="figures">${figures}</div>`;
}

function figure(id: string, { title, description, isWide }: Chart, svg: string | undefined): Html {
  const picture =
    svg === undefined ? html`<p>This chart is in the file charts/${id}.svg.</p>` : new Html(inlineSvg(svg));
  return html`
<figure id="chart-${id}"${isWide === true ? new Html(' class="wide"') : ""} aria-labelledby="title-${id}" aria-describedby="about-${id}">
<h3 id="title-${id}">${title}</h3>
<div class="chart" data-chart="${id}"></div><noscript><div class="picture">${picture}</div></noscript>
<figcaption id="about-${id}">${keepUnitsTogether(description)}</figcaption>
${saveButtons(id, title)}
</figure>`;
}

function saveButtons(id: string, title: string): Html {
  const buttons = ["svg", "png"].map(
    (form) =>
      html`<button type="button" data-save="${form}" data-of="${id}" aria-label="Save “${title}” as ${form.toUpperCase()}">${form.toUpperCase()}</button>`,
  );
  return html`<p class="save" hidden>${buttons}</p>`;
}

/** A figure in the style for papers, which needs no script. */
export function paperFigure(id: string, title: string, svg: string): Html {
  // Every such figure numbers its clip paths from the start.
  const picture = inlineSvg(svg).replace(/ id="|="url\(#/g, (start) => `${start}${id.replace(/\W/g, "-")}-`);
  return html`<figure id="paper-${id}"><h3>${title}</h3>
<div class="paper" role="img" aria-label="${title}; the tables have its values">${new Html(picture)}</div>${saveButtons(id, title)}</figure>`;
}

/** Strips the XML declaration, and the inline styles that the page's CSP would block. */
function inlineSvg(svg: string): string {
  return svg.replace(/^[\s\S]*?(?=<svg)/, "").replace(/ style="[^"]*"/g, "");
}

/** Returns the client script's input: unthemed specifications, the themes and the signals. */
export function buildClientChartData(protocols: readonly string[], charts: readonly PlacedChart[]): object {
  return {
    protocols,
    choices: selectorOptions(charts),
    themes: { light: vegaConfigForTheme("light"), dark: vegaConfigForTheme("dark") },
    charts: charts.map(({ chart, svg, id = chart.id }) => {
      const { config: _theme, ...spec } = compileChart(chart, "light");
      const { title, signals, isWide } = chart;
      return { id, title, spec, signals: Object.keys(signals), width: pictureWidthPx(isWide), height: svgHeight(svg) };
    }),
  };
}

/** Used to reserve space until the chart is drawn. */
function svgHeight(svg: string): number {
  return Number(/<svg[^>]* height="([\d.]+)"/.exec(svg)?.[1] ?? 0);
}
