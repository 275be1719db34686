/** Renders a study's HTML page (comparison, explorer, charts, assumptions) and the files beside it. */

import { diagnosticLines, storedDiagnostics } from "../../../models/base/diagnostics/diagnostic.ts";
import { answerDetailsHtml, answerHtml, validationHtml } from "../../../reports/answer/html.ts";
import type { PageChart } from "../../../reports/charts/chart.ts";
import { formatCsv } from "../../../reports/csv.ts";
import { count } from "../../../reports/number-format.ts";
import { dataFigure, dataLink } from "../../../reports/page/data-figure.ts";
import { type PageSimulator, simulatorSection } from "../../../reports/page/embedded-simulator.ts";
import { explorerSection } from "../../../reports/page/explorer.ts";
import { buildClientChartData, paperFigure } from "../../../reports/page/figures.ts";
import { type Html, html, keepUnitsTogether, line, renderBulletList } from "../../../reports/page/html.ts";
import { renderInteractivePage } from "../../../reports/page/page-template.ts";
import { renderSpec, renderSvg } from "../../../reports/render/svg.ts";
import type { Study } from "../../study/study.ts";
import { faultsSection } from "../faults/fault-table.ts";
import { answerColumns, costColumns, primaryColumns, settingsColumns } from "../protocols/columns.ts";
import { formatMissedCi, joinList, missedLabel } from "../protocols/metric-text.ts";
import { glossary, listSection, protocolTable } from "../run/tables-and-lists.ts";
import type { QuestionAndAnswer } from "./advice.ts";
import { FACTORS_FILE } from "./factors-csv.ts";
import { SETTINGS_FILE } from "./settings-csv.ts";
import { type StudyView, studySubtitle } from "./view.ts";

/** Most rows in the table of advice; the CSV file has all. */
const ROWS_MAX = 200;

/**
 * Renders the whole page.
 * @param rendered the view's rendered charts
 * @param simulator the embedded simulator, or the reason for its absence
 * @param paperSvgs the rendered `view.figures`, by name
 */
export function renderStudyPage(
  view: StudyView,
  rendered: readonly PageChart[],
  simulator?: PageSimulator | string,
  paperSvgs: ReadonlyMap<string, string> = new Map(),
): string {
  const { study, comparison } = view;
  const errorSvg = paperSvgs.get("error");
  const references = [...paperSvgs].filter(([name]) => name.startsWith("reference-"));
  // The comparison table and the explorer already show the primary metric.
  const shown = rendered.filter(({ chart }) => comparison === undefined || chart.id !== "battery");
  const figures = shown.map(
    (picture) =>
      html`<section class="picture-part" aria-label="${picture.chart.title}">${dataFigure(picture, view.charts[rendered.indexOf(picture)])}</section>`,
  );
  const result = comparison === undefined ? resultSection(view) : answerHtml(comparison);
  return renderInteractivePage({
    title: study.title,
    facts: studySubtitle(study),
    about: study.description ?? "",
    main: html`${references.map(([name, svg]) => paperFigure(name, "Simulation and reference", svg))}
${result}
${errorSvg === undefined ? "" : paperFigure("error", view.study.arms.some(({ worlds }) => worlds.some((run) => run?.accuracy != null)) ? "Cost against accuracy" : "Cost against error", errorSvg)}
${view.explorer === undefined ? "" : explorerSection(view.explorer, dataLink(SETTINGS_FILE, view.settings))}
${listSection("expected", "Expectations", view.expected)}
${figures}
${comparison === undefined ? "" : answerDetailsHtml(comparison)}
${simulatorSection(simulator)}
${comparison !== undefined && typeof simulator === "object" ? missedAlarmList(view) : ""}
${view.flip?.section ?? ""}
${faultsSection(view.broken)}
${comparison === undefined ? advisedSection(view) : ""}
${methodSection(study, comparison === undefined || view.silence !== undefined ? view.confidence : [])}
${repeatSection(study)}`,
    chartData: buildClientChartData([], shown),
    simulator,
  });
}

function resultSection({ answer, study }: StudyView): Html {
  const remarks = [
    ...diagnosticLines(storedDiagnostics(study), "warning").map((one) => `Warning: ${one}`),
    ...diagnosticLines(storedDiagnostics(study), "note"),
  ];
  const { headline, sentences, asked = [] } = answer;
  const failures = study.failures.length;
  const list = sentences.map((sentence) => html`<li>${keepUnitsTogether(sentence)}</li>`);
  if (failures > 0) {
    list.push(
      html`<li>${count(failures)} ${failures === 1 ? "run" : "runs"} failed and ${failures === 1 ? "is" : "are"} missing here: <a href="#rules">see why</a>.</li>`,
    );
  }
  return html`<section class="verdict" aria-labelledby="verdict"><h2 id="verdict">Result</h2>
<p class="headline">${keepUnitsTogether(headline)}</p>
${list.length === 0 ? "" : html`<ul>${list}</ul>`}
${asked.length === 0 ? "" : html`<dl class="asked">${asked.map(questionMarkup)}</dl>`}
${renderBulletList(remarks)}${validationHtml(study.validation?.text)}
</section>`;
}

function questionMarkup({ question, answer, lines = [] }: QuestionAndAnswer): Html {
  return html`<dt>${question}</dt><dd>${keepUnitsTogether(answer)}${renderBulletList(lines)}</dd>`;
}

/** The arms of a recommendation, for a page without the comparison table. */
function advisedSection({ study, sites: factorGroups, metric, answer }: StudyView): Html {
  const rows = factorGroups.flatMap(({ best }) => best).slice(0, ROWS_MAX);
  if (rows.length === 0) return html`<p>No run of this study has a result yet.</p>`;
  const seeds = study.seeds.length;
  // A page that answers several questions has no ranking.
  const caption = `${seeds === 1 ? "One seed" : "Medians over the seeds"}${answer.asked === undefined ? ", the best first" : ""}.`;
  const factors = new Map(factorGroups.flatMap(({ best, label }) => best.map((one) => [one, label])));
  const columns = [...primaryColumns(metric, formatMissedCi), ...settingsColumns(rows)];
  if (factorGroups[0].label !== "") columns.push({ title: "factors", isText: true, cell: (one) => factors.get(one)! });
  columns.push(...costColumns(metric), ...answerColumns(metric, rows));
  if (rows.some(({ worlds }) => worlds !== seeds))
    columns.push({ title: "seeds", cell: ({ worlds }) => `${worlds} of ${seeds}` });
  return html`<section aria-labelledby="best"><h2 id="best">What was compared</h2>
${protocolTable({ caption, rows, emphasised: new Set(), columns })}
</section>`;
}

/** The best settings that missed alarms. The page's simulator adds a button to each, which animates such a run. */
function missedAlarmList({ sites: factorGroups }: StudyView): Html {
  const items = factorGroups.flatMap(({ best, label: factors }) =>
    best
      .filter(({ missed }) => (missed?.missed ?? 0) > 0)
      .map(({ arm, named, settings, missed }) => {
        const name = [named.name, settings, factors].filter((part) => part !== "").join(", ");
        return html`<li data-arm="${arm.id}"><bdi>${line(name)}</bdi>: <span data-title="missed alarms">${missedLabel(missed)}</span></li>`;
      }),
  );
  if (items.length === 0) return html``;
  return html`<section aria-labelledby="missed"><h2 id="missed">Runs with missed alarms</h2><ul>${items.slice(0, SENTENCES_MAX)}</ul></section>`;
}

function methodSection({ arms, failures, assumptions }: Study, confidence: readonly string[]): Html {
  const failed =
    failures.length === 0
      ? ""
      : html`<div class="failed"><h3>${count(failures.length)} failed ${failures.length === 1 ? "run" : "runs"}</h3>${sentenceList(failures)}</div>`;
  const terms = glossary(arms.flatMap(({ kind, of }) => [kind, of ?? []].flat()));
  return html`<section class="rules" aria-labelledby="rules"><h2 id="rules">Method and assumptions</h2>${failed}
${confidence.length === 0 ? "" : html`<h3>Confidence</h3>${sentenceList(confidence)}`}
<div class="rest">${terms.markup === "" ? "" : html`<h3>Protocols</h3>${terms}`}
${assumptions.length === 0 ? "" : html`<details><summary>Assumptions (${count(assumptions.length)})</summary>${sentenceList(assumptions)}</details>`}</div>
</section>`;
}

/** Most sentences shown per list. */
const SENTENCES_MAX = 50;

function sentenceList(list: readonly string[]): Html {
  const items = list.slice(0, SENTENCES_MAX).map((sentence) => html`<li>${keepUnitsTogether(sentence)}</li>`);
  const left = list.length - items.length;
  return html`<ul>${items}${left > 0 ? html`<li>… and ${count(left)} more.</li>` : ""}</ul>`;
}

/** Most seeds listed. */
const SEEDS_MAX = 20;

function repeatSection({ command, code, added, ...study }: Study): Html {
  const seeds = [...study.seeds, ...(added?.seeds ?? [])];
  const named = seeds.slice(0, SEEDS_MAX).map(line);
  const all = seeds.length > named.length ? [...named, `${count(seeds.length - named.length)} more`] : named;
  return html`<section class="rest repeat" aria-labelledby="repeat"><h2 id="repeat">How to repeat it</h2>
<div class="command"><pre tabindex="0"><code id="command">${command}</code></pre><button type="button" data-copy="command" hidden>Copy</button></div>
<p>Seeds ${joinList(all)}; simulation code <code>${line(code)}</code>. The same seeds and code give the same results on every machine.</p>
</section>`;
}

/**
 * Renders the page, charts and CSV files, keyed by path.
 * @param simulator the embedded simulator, or the reason for its absence
 */
export async function renderStudyFiles(
  view: StudyView,
  simulator?: PageSimulator | string,
): Promise<{ readonly [path: string]: string | Uint8Array }> {
  const rendered: PageChart[] = [];
  for (const { chart } of view.charts) rendered.push({ chart, svg: await renderSvg(chart, "light") });
  const tradeOff = view.explorer?.tradeOff;
  const figures = new Map<string, string>();
  for (const [name, spec] of Object.entries({ ...(tradeOff && { "trade-off": tradeOff }), ...view.figures }))
    figures.set(name, await renderSpec(spec));
  return {
    [`data/${SETTINGS_FILE}`]: formatCsv(view.settings),
    ...(view.factors !== undefined && { [`data/${FACTORS_FILE}`]: formatCsv(view.factors) }),
    ...Object.fromEntries([...figures].map(([name, svg]) => [`charts/${name}.svg`, svg])),
    ...Object.fromEntries(view.charts.map(({ file, table }) => [`data/${file}`, formatCsv(table)])),
    ...(view.flip !== undefined && { [`data/${view.flip.file}`]: formatCsv(view.flip.table) }),
    ...Object.fromEntries(rendered.map(({ chart, svg }) => [`charts/${chart.id}.svg`, svg])),
    "report.html": renderStudyPage(view, rendered, simulator, figures),
  };
}
