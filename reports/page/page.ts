/** HTML report of one run: the conclusion first, then the details needed to check it. */
import { METRIC_COLUMNS } from "../../src/experiment/metrics/columns.ts";
import type { RunResult } from "../../src/experiment/result.ts";
import type { Answer } from "../answer/answer.ts";
import { answerDetailsHtml, answerHtml } from "../answer/html.ts";
import type { PageChart } from "../charts/chart.ts";
import { faultsSection } from "../faults/section.ts";
import { factsOf, notesOf } from "../notes.ts";
import { carryingColumns, decidingColumns, delayColumns, needColumns } from "../protocols/columns.ts";
import type { NamedProtocol } from "../protocols/names.ts";
import { compare } from "../rows.ts";
import type { Cell, CsvTable } from "../study/csv.ts";
import { dataLink } from "../study/data-figure.ts";
import { type RunAnswer, runAnswerOf } from "../verdict/run.ts";
import { controlsOf } from "./controls.ts";
import { drawingsOf, figuresOf } from "./figures.ts";
import { bullets, type Html, html } from "./html.ts";
import { glossary, sentencesUnder } from "./lists.ts";
import { type Provenance, repeatOf } from "./repeat.ts";
import { pageWith } from "./shell.ts";
import { type PageSimulator, simulatorSection } from "./simulator.ts";
import { protocolTable, tableOf } from "./tables.ts";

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
const PICTURE = "trade-off";

/** Renders the complete page. */
export function renderPage({ result, answer, charts, provenance, simulator }: PageInput): string {
  const ranked = runAnswerOf(result);
  const protocols = ranked.rows.map(({ named }) => named);
  const picture = charts.filter(({ chart }) => chart.id === PICTURE);
  const details = charts.filter(({ chart }) => chart.id !== PICTURE);
  return pageWith({
    title: result.scenario,
    facts: factsOf(result),
    about: provenance.description,
    main: html`${answerHtml(answer)}
${figuresOf(picture)}
${answerDetailsHtml(answer)}
${simulatorSection(simulator)}
${faultsSection(result.broken)}
${protocolSection(ranked, runData(result, protocols))}
${chartSection(protocols, details)}
${checkSection(result, protocols)}
${rules(result)}
${repeatOf(result, provenance)}`,
    drawings: drawingsOf(
      protocols.map(({ name }) => name),
      [...picture, ...details],
    ),
    simulator,
  });
}

function protocolSection({ rows, unable, gauge }: RunAnswer, data: CsvTable): Html {
  const caption = [
    unable.size === 0 ? "The best first." : "The best first; bold rows meet the reliability target.",
    gauge.kind === "life" ? "Network lifetime is the time to the first node death." : "",
  ];
  return html`<section aria-labelledby="figures"><h2 id="figures">Key figures</h2>
${protocolTable({
  caption: caption.filter((sentence) => sentence !== "").join(" "),
  rows,
  columns: [...decidingColumns(gauge), ...carryingColumns(rows), ...delayColumns(rows), ...needColumns(gauge)],
  strong: new Set(unable.size === 0 ? [] : rows.filter((one) => !unable.has(one))),
  withShortName: true,
})}
<p class="data">${dataLink("figures.csv", data)}</p>
${glossary(rows.map(({ arm }) => arm.kind))}
</section>`;
}

function chartSection(protocols: readonly NamedProtocol[], charts: readonly PageChart[]): Html {
  if (charts.length === 0) return html``;
  return html`<section class="rest" aria-labelledby="charts"><h2 id="charts">Charts</h2>
${controlsOf(protocols, charts)}
${figuresOf(charts)}
</section>`;
}

/** What an engineer checks: every figure. */
function checkSection(result: RunResult, protocols: readonly NamedProtocol[]): Html {
  const comparison = compare(result);
  const rows = comparison.sections.reduce((sum, section) => sum + section.rows.length, 0);
  return html`<section class="rest" aria-labelledby="all"><h2 id="all">To check</h2>
<details><summary>All figures (${String(rows)} rows)</summary>${tableOf(comparison, protocols)}</details>
</section>`;
}

function rules(result: RunResult): Html {
  const { assumptions } = result;
  return html`<section class="rest rules" aria-labelledby="rules"><h2 id="rules">Settings and assumptions</h2>${sentencesUnder("What the settings mean", notesOf(result))}
${assumptions.length === 0 ? "" : html`<details><summary>Assumptions (${String(assumptions.length)})</summary>${bullets(assumptions)}</details>`}
</section>`;
}


/**
 * All metrics, one row per protocol, with the columns of `resonance results` for a sweep.
 * @param shown the protocols in row order
 */
function runData({ protocols }: RunResult, shown: readonly NamedProtocol[]): CsvTable {
  return {
    columns: ["protocol", "kind", "name", ...METRIC_COLUMNS.map(({ path }) => path)],
    rows: shown.map(({ protocol, name }) => {
      const { kind, metrics } = protocols[protocol]!;
      return [protocol, kind, name, ...METRIC_COLUMNS.map(({ path }) => valueAt(metrics, path))];
    }),
  };
}

function valueAt(metrics: object, path: string): Cell {
  const value = path.split(".").reduce<unknown>((from, name) => (from as { [name: string]: unknown })?.[name], metrics);
  return value as Cell;
}
