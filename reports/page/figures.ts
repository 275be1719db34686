/** Renders charts as HTML figures, and builds the data from which the page's script draws them. */
import type { Chart, PageChart } from "../charts/chart.ts";
import { compileChart, vegaConfigOf, widthOf } from "../charts/compile.ts";
import { choicesOf } from "./controls.ts";
import { Html, html, tight } from "./html.ts";

/** Total size limit of the no-script fallback SVGs, in characters. */
const PICTURES_MAX = 300_000;

/** Renders a figure for each chart. */
export function figuresOf(charts: readonly PageChart[]): Html {
  let room = PICTURES_MAX;
  const figures = charts.map(({ chart, svg }) => {
    const fits = svg.length <= room;
    if (fits) room -= svg.length;
    return figure(chart, fits ? svg : undefined);
  });
  return html`<div class="figures">${figures}</div>`;
}

function figure({ id, title, description, isWide }: Chart, svg: string | undefined): Html {
  const picture =
    svg === undefined ? html`<p>This chart is in the file charts/${id}.svg.</p>` : new Html(inlineSvg(svg));
  return html`
<figure id="chart-${id}"${isWide === true ? new Html(' class="wide"') : ""} aria-labelledby="title-${id}" aria-describedby="about-${id}">
<h3 id="title-${id}">${title}</h3>
<div class="chart" data-chart="${id}"></div><noscript><div class="picture">${picture}</div></noscript>
<figcaption id="about-${id}">${tight(description)}</figcaption>
<p class="save" hidden><button type="button" data-save="svg" data-of="${id}" aria-label="Save “${title}” as SVG">SVG</button><button type="button" data-save="png" data-of="${id}" aria-label="Save “${title}” as PNG">PNG</button></p>
</figure>`;
}

/** Strips the XML declaration, and the inline styles that the page's CSP would block. */
function inlineSvg(svg: string): string {
  return svg.replace(/^[\s\S]*?(?=<svg)/, "").replace(/ style="[^"]*"/g, "");
}

/** Returns the client script's input: unthemed specifications, the themes and the signals. */
export function drawingsOf(protocols: readonly string[], charts: readonly PageChart[]): object {
  return {
    protocols,
    choices: choicesOf(charts),
    themes: { light: vegaConfigOf("light"), dark: vegaConfigOf("dark") },
    charts: charts.map(({ chart, svg }) => {
      const { config: _theme, ...spec } = compileChart(chart, "light");
      const { id, title, signals, isWide } = chart;
      return { id, title, spec, signals: Object.keys(signals), width: widthOf(isWide), height: heightOf(svg) };
    }),
  };
}

/** Used to reserve space until the chart is drawn. */
function heightOf(svg: string): number {
  return Number(/<svg[^>]* height="([\d.]+)"/.exec(svg)?.[1] ?? 0);
}
