/** HTML report of one run: the conclusion first, then the details needed to check it. */

import type { Answer } from "../../../reports/answer/answer.ts";
import { answerDetailsHtml, answerHtml } from "../../../reports/answer/html.ts";
import type { PageChart } from "../../../reports/charts/chart.ts";
import type { CsvCell, CsvTable } from "../../../reports/csv.ts";
import { renderChartControls } from "../../../reports/page/controls.ts";
import { dataLink } from "../../../reports/page/data-figure.ts";
import { type PageSimulator, simulatorSection } from "../../../reports/page/embedded-simulator.ts";
import { buildClientChartData, renderFigures } from "../../../reports/page/figures.ts";
import { type Html, html, renderBulletList } from "../../../reports/page/html.ts";
import { renderInteractivePage } from "../../../reports/page/page-template.ts";
import type { NamedProtocol } from "../../../reports/protocol-names.ts";
import { groupPaths, METRIC_COLUMNS } from "../../run/metrics/metric-columns.ts";
import type { RunResult } from "../../run/result.ts";
import { type RunRanking, rankRun } from "../conclusion/run-ranking.ts";
import { faultsSection } from "../faults/fault-table.ts";
import { costColumns, delayColumns, errorColumns, leadingColumns, loraColumns } from "../protocols/columns.ts";
import { type Provenance, reproduceSection } from "./reproduce-section.ts";
import { formatRunNotes, formatRunSummary } from "./run-notes.ts";
import { glossary, protocolTable } from "./tables-and-lists.ts";

export interface PageInput {
  readonly result: RunResult;
  readonly answer: Answer;
  /** In display order. */
  readonly charts: readonly PageChart[];
  readonly provenance: Provenance;
  /** The embedded simulator, or the reason for its absence. */
  readonly simulator?: PageSimulator | string | undefined;
}

/** The chart shown with the conclusion. */
const MAIN_CHART_ID = "trade-off";

/** Renders the complete page. */
export function renderPage({ result, answer, charts, provenance, simulator }: PageInput): string {
  const ranked = rankRun(result);
  const protocols = ranked.rows.map(({ named }) => named);
  const mainChart = charts.filter(({ chart }) => chart.id === MAIN_CHART_ID);
  const details = charts.filter(({ chart }) => chart.id !== MAIN_CHART_ID);
  return renderInteractivePage({
    title: result.scenario,
    facts: formatRunSummary(result),
    about: provenance.description,
    main: html`${answerHtml(answer)}
${renderFigures(mainChart)}
${answerDetailsHtml(answer)}
${simulatorSection(simulator)}
${faultsSection(result.broken)}
${protocolSection(ranked, metricsCsv(result, protocols))}
${chartSection(protocols, details)}
${assumptionsSection(result)}
${reproduceSection(result, provenance)}`,
    chartData: buildClientChartData(
      protocols.map(({ name }) => name),
      [...mainChart, ...details],
    ),
    simulator,
  });
}

function protocolSection({ rows, ineligible, hasObjective, metric }: RunRanking, data: CsvTable): Html {
  const caption = [
    hasObjective ? "Best first." : "",
    ineligible.size === 0 ? "" : "Bold rows are eligible.",
    metric.kind === "life" ? "Lifetime is the time to the first node death." : "",
  ];
  return html`<section aria-labelledby="figures"><h2 id="figures">Key figures</h2>
${protocolTable({
  caption: caption.filter((sentence) => sentence !== "").join(" "),
  rows,
  columns: [
    ...leadingColumns(metric, rows),
    ...errorColumns(rows),
    ...loraColumns(rows),
    ...delayColumns(rows),
    ...costColumns(metric),
  ],
  emphasised: new Set(ineligible.size === 0 ? [] : rows.filter((one) => !ineligible.has(one))),
})}
<p class="data">${dataLink("figures.csv", data)}</p>
${glossary(rows.flatMap(({ arm }) => [arm.kind, arm.of ?? []].flat()))}
</section>`;
}

function chartSection(protocols: readonly NamedProtocol[], charts: readonly PageChart[]): Html {
  if (charts.length === 0) return html``;
  return html`<section class="rest" aria-labelledby="charts"><h2 id="charts">Charts</h2>
${renderChartControls(protocols, charts)}
${renderFigures(charts)}
</section>`;
}

function assumptionsSection(result: RunResult): Html {
  const { assumptions } = result;
  const notes = formatRunNotes(result);
  return html`<section class="rest rules" aria-labelledby="rules"><h2 id="rules">Settings and assumptions</h2>${notes.length === 0 ? "" : html`<h3>What the settings mean</h3>${renderBulletList(notes)}`}
${assumptions.length === 0 ? "" : html`<details><summary>Assumptions (${String(assumptions.length)})</summary>${renderBulletList(assumptions)}</details>`}
</section>`;
}

/**
 * All metrics, one row per protocol, with the columns of `resonance results` for a sweep.
 * @param shown the protocols in row order
 */
function metricsCsv({ protocols }: RunResult, shown: readonly NamedProtocol[]): CsvTable {
  // Stored results may lack the metric.
  const groups = new Set(Object.values(protocols).flatMap(({ metrics }) => Object.keys(metrics.groups ?? {})));
  const paths = [...METRIC_COLUMNS.map(({ path }) => path), ...groupPaths(groups)];
  return {
    columns: ["protocol", "kind", "name", ...paths],
    rows: shown.map(({ protocol, name }) => {
      const { kind, metrics } = protocols[protocol]!;
      return [protocol, kind, name, ...paths.map((path) => valueAt(metrics, path))];
    }),
  };
}

function valueAt(metrics: object, path: string): CsvCell {
  const value = path.split(".").reduce<unknown>((from, name) => (from as { [name: string]: unknown })?.[name], metrics);
  return value as CsvCell;
}
