/**
 * Form controls of a report page: visible protocols, selected node, theme and print mode.
 * A page's forms have no autocompletion: after Back, the browser would restore their choices without telling the script.
 */
import type { ChartSignals, PageChart } from "../charts/chart.ts";
import { type Html, html, line } from "./html.ts";

/** Renders the chart controls, which stay hidden until scripts run. */
export function renderChartControls(
  protocols: readonly { readonly name: string; readonly colour?: number }[],
  charts: readonly PageChart[],
): Html {
  const toggles = protocols.map(
    ({ name, colour }) =>
      html`<label><input type="checkbox" name="protocol-shown" checked>${colour === undefined ? "" : html`<span class="swatch c${String(colour)}"></span>`}<bdi>${line(name)}</bdi></label>`,
  );
  return html`<form class="controls" autocomplete="off" hidden aria-label="What the charts show">
<fieldset><legend>Protocols</legend>${toggles}</fieldset>
${renderSelect("node", "Node", selectorOptions(charts).node)}
${renderSelect("protocol", "Map of", selectorOptions(charts).protocol)}
</form>`;
}

function renderSelect(name: string, label: string, options: readonly string[]): readonly Html[] {
  if (options.length < 2) return [];
  const items = options.map((option) => html`<option>${line(option)}</option>`);
  return [html`<label class="choice">${label} <select name="${name}">${items}</select></label>`];
}

/** Returns the options of the drop-down lists, by signal. */
export function selectorOptions(charts: readonly PageChart[]): {
  readonly [S in "node" | "protocol"]: readonly string[];
} {
  return { node: signalOptions(charts, "node"), protocol: signalOptions(charts, "protocol") };
}

function signalOptions(charts: readonly PageChart[], signal: keyof ChartSignals): readonly string[] {
  return [...new Set(charts.flatMap(({ chart }) => chart.signals[signal] ?? []))];
}

/** Theme and print selectors. Without scripts, the page follows the system theme and prints only the conclusion. */
export const VIEW_CONTROLS: Html = html`<form class="theme" autocomplete="off" hidden><label>Theme <select name="theme"><option value="system">as the system</option><option value="light">light</option><option value="dark">dark</option></select></label> <label>Print <select name="print"><option value="answer">the answer</option><option value="all">everything</option></select></label></form>`;
