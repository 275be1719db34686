/** Renders a study's HTML page and the files beside it. */

import { diagnosticLines } from "../../../models/base/diagnostics/diagnostic.ts";
import { count, formatCountOf } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { type Answer, createAnswer, section, type Table } from "../../../reports/answer/answer.ts";
import type { PageChart } from "../../../reports/charts/chart.ts";
import { formatCsv } from "../../../reports/csv.ts";
import { renderChartControls } from "../../../reports/page/controls.ts";
import { dataFigure } from "../../../reports/page/data-figure.ts";
import type { PageSimulator } from "../../../reports/page/embedded-simulator.ts";
import { explorerSection } from "../../../reports/page/explorer.ts";
import { buildClientChartData, type PlacedChart, paperFigure, renderFigures } from "../../../reports/page/figures.ts";
import { folded, type Html, html, keepUnitsTogether, line, renderBulletList } from "../../../reports/page/html.ts";
import { renderReport } from "../../../reports/page/report-layout.ts";
import { renderPicture, renderSpec } from "../../../reports/render/svg.ts";
import { ignoresBatteries } from "../../study/conclusion/index.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import type { Study } from "../../study/study.ts";
import { DERIVED_TITLE, derivedLines } from "../derived-text.ts";
import { faultsSection } from "../faults/fault-table.ts";
import { radioOf, titledFailures } from "../protocols/arm-names.ts";
import { explainColumns } from "../protocols/column-meanings.ts";
import { answerColumns, costColumns, primaryColumns, settingsColumns, tabulate } from "../protocols/columns.ts";
import { glossary, missedAlarmList } from "../protocols/lists.ts";
import { formatMissedCi } from "../protocols/metric-text.ts";
import { copyableCommand, LOCAL_FOLDER, localFilePath } from "../run/reproduce-section.ts";
import { basisText } from "../summary/basis-text.ts";
import type { QuestionAndAnswer } from "./advice.ts";
import { FACTORS_FILE } from "./factors-csv.ts";
import { CURVES_TITLE, listStudyPictures, SEARCH_TITLE, SURVIVAL_TITLE } from "./pictures.ts";
import { SETTINGS_FILE } from "./settings-csv.ts";
import { type StudyView, studySubtitle } from "./view.ts";

/** Most rows in the table of advice; the CSV file has all. */
const ROWS_MAX = 200;

/**
 * Renders the whole page.
 * @param rendered the view's rendered charts
 * @param simulator the embedded simulator, or the reason for its absence
 * @param paperSvgs the rendered `view.figures` by name, `view.answerFigure` as "answer", and `view.narrowCurves` as "curves-narrow"
 * @param exampleCharts the rendered charts of `view.example`
 */
export function renderStudyPage(
  view: StudyView,
  rendered: readonly PageChart[],
  simulator?: PageSimulator | string,
  paperSvgs: ReadonlyMap<string, string> = new Map(),
  exampleCharts: readonly PlacedChart[] = [],
): string {
  const { study, comparison, explorer } = view;
  const answer = comparison ?? adviceAnswer(view);
  // The answer's figure and the summary already show the primary metric.
  const shown = rendered.filter(({ chart }) => comparison === undefined || chart.id !== "battery");
  const charts = shown.map((picture) => dataFigure(picture, view.charts[rendered.indexOf(picture)]));
  const ordered = orderFigures(view, charts, paperSvgs);
  // Without an answer, the curves open the page. They do not show what texts save against what they miss.
  const chart = answer.headline.length === 0 && paperSvgs.has("curves") && !study.hasTexts ? undefined : ordered.at(0);
  const moreCharts = ordered.filter((section) => section !== chart);
  const protocols = view.sites.flatMap(({ best }) => best.map(({ named }) => named));
  const exampleNames = [...new Set(exampleCharts.flatMap(({ chart }) => chart.signals.protocols ?? []))];
  const toggles = exampleNames.map((name) => protocols.find((protocol) => protocol.name === name) ?? { name });
  const figure = (name: string, title: string) =>
    paperSvgs.has(name) ? paperFigure(name, title, paperSvgs.get(name)!) : "";
  return renderReport({
    title: study.title,
    facts: comparison ? [...comparison.facts, `resonance-sim ${study.version}`] : studySubtitle(study),
    about: study.description ?? "",
    answer: { ...answer, sections: [...section("expectations", "Expectations", view.expected), ...answer.sections] },
    reasons: comparison === undefined ? adviceReasons(view) : undefined,
    summaryCsv: view.summaryCsv,
    omitsLog: view.omitsLog,
    chart,
    curves: html`${figure("curves", CURVES_TITLE)}${figure("curves-narrow", CURVES_TITLE)}`,
    colours: new Map(protocols.map(({ protocol, colour }) => [protocol, colour])),
    explainColumns,
    tables: html`${protocols.length === 0 ? html`<p>No run of this study has a result yet.</p>` : ""}${faultsSection(view.broken)}
${folded("More charts", html`${moreCharts}`)}`,
    why: html`${figure("alive", SURVIVAL_TITLE)}${exampleSection(view, renderChartControls(toggles, exampleCharts), exampleCharts)}${view.flip?.section ?? ""}`,
    explore: html`${typeof simulator === "object" ? missedAlarmList(view.sites, view.metric) : ""}
${explorer === undefined ? "" : explorerSection(explorer)}`,
    method: html`${folded("Progress of the search", html`${figure("search", SEARCH_TITLE)}`)}
${methodParts(study, comparison === undefined || view.silence !== undefined ? view.confidence : [])}`,
    chartData: buildClientChartData(exampleNames, [...shown, ...exampleCharts]),
    simulator,
  });
}

/** The page's figures, first the one that the conclusion is about. */
function orderFigures(view: StudyView, charts: readonly Html[], svgs: ReadonlyMap<string, string>): readonly Html[] {
  const rendered = listStudyPictures(view).filter(({ name }) => svgs.has(name));
  const figures = [/^answer$/, /^reference-/, /^error$/].flatMap((pattern) =>
    rendered.filter(({ name }) => pattern.test(name)),
  );
  return [...charts, ...figures.map(({ name, title }) => paperFigure(name, title, svgs.get(name)!))];
}

function exampleSection({ example }: StudyView, controls: Html, charts: readonly PlacedChart[]): Html {
  if (example === undefined || charts.length === 0) return html``;
  const { seed, factors, settings, cells, options } = example;
  const targets = cells?.options.map((option) => html`${LOCAL_FOLDER} ${option}`) ?? [
    html`${localFilePath(SCENARIO_FILE)} ${options}`,
  ];
  return html`<div class="rest"><p>These charts show ${line(settings)} at seed “${line(seed)}”${factors === "" ? "" : `, with ${factors}`}:</p>
${targets.map((target, at) => copyableCommand(at === 0 ? "example" : `example-${at}`, html`npx resonance run ${target}`))}
${cells?.hasCopies === false ? html`<p class="none">The folder has no copies of the scenario’s input files, so run this in the directory in which the sweep was started.</p>` : ""}
${controls}${renderFigures(charts)}</div>`;
}

/** A recommendation, for a page without a comparison. */
function adviceAnswer(view: StudyView): Answer {
  return createAnswer({
    headline: [view.answer.headline],
    tables: adviceTables(view),
    warnings: diagnosticLines(view.study.diagnostics, "warning"),
    sections: section("notes", "Notes", diagnosticLines(view.study.diagnostics, "note"), true),
    validation: view.study.validation?.text,
    basis: basisText(view.study, !ignoresBatteries(view.study)),
  });
}

function adviceReasons({ answer: { sentences, asked = [] }, study }: StudyView): Html {
  const failures = study.failures.length;
  const list = sentences.map((sentence) => html`<li>${keepUnitsTogether(sentence)}</li>`);
  if (failures > 0) {
    list.push(
      html`<li>${formatCountOf(failures, "run")} failed and ${failures === 1 ? "is" : "are"} missing here: <a href="#failed">see why</a>.</li>`,
    );
  }
  return html`${list.length === 0 ? "" : html`<ul>${list}</ul>`}
${asked.length === 0 ? "" : html`<dl class="asked">${asked.map(questionMarkup)}</dl>`}`;
}

function questionMarkup({ question, answer, lines = [] }: QuestionAndAnswer): Html {
  return html`<dt>${question}</dt><dd>${keepUnitsTogether(answer)}${renderBulletList(lines)}</dd>`;
}

/** The arms of a recommendation, for a page without the comparison table. */
function adviceTables({ study, sites: factorGroups, metric, answer }: StudyView): readonly Table[] {
  const rows = factorGroups.flatMap(({ best }) => best).slice(0, ROWS_MAX);
  if (rows.length === 0) return [];
  const seeds = study.seeds.length;
  // A page that answers several questions has no ranking.
  const caption = `${seeds === 1 ? "One seed" : "Medians over the seeds"}${answer.asked === undefined ? ", the best first" : ""}.`;
  const factors = new Map(factorGroups.flatMap(({ best, label }) => best.map((summary) => [summary, label])));
  const columns = [...primaryColumns(metric, formatMissedCi), ...settingsColumns(rows)];
  if (factorGroups[0].label !== "")
    columns.push({ title: "factors", isText: true, cell: (summary) => factors.get(summary)! });
  columns.push(...costColumns(metric), ...answerColumns(metric, rows));
  if (rows.some(({ worlds }) => worlds !== seeds))
    columns.push({ title: "seeds", cell: ({ worlds }) => `${worlds} of ${seeds}` });
  return [{ id: "best", isSummary: true, caption, ...tabulate(rows, columns), notes: [] }];
}

function methodParts(study: Study, confidence: readonly string[]): Html {
  const { arms, failures, assumptions } = study;
  const failed = folded(
    `${count(failures.length)} failed ${failures.length === 1 ? "run" : "runs"}`,
    html`<div class="failed" id="failed">${sentenceList(titledFailures(study))}</div>`,
  );
  return html`${failures.length === 0 ? "" : failed}
${folded("Confidence", sentenceList(confidence))}
${glossary(arms, radioOf(study))}
${study.derived ? folded(DERIVED_TITLE, sentenceList(derivedLines(study.derived))) : ""}
${folded(`Assumptions (${count(assumptions.length)})`, sentenceList(assumptions))}
${folded("How to repeat it", repeatSection(study))}`;
}

/** Most sentences shown per list. */
const SENTENCES_MAX = 50;

function sentenceList(list: readonly string[]): Html {
  if (list.length === 0) return html``;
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
  return html`${copyableCommand("command", html`${command}`)}
<p>Seeds ${joinList(all)}; simulation code <code>${line(code)}</code>. The same seeds and code give the same results on every machine.</p>`;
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
  const examples: PlacedChart[] = [];
  const figures = new Map<string, string>();
  for (const picture of listStudyPictures(view)) {
    const svg = await renderPicture(picture);
    if ("spec" in picture) figures.set(picture.name, svg);
    else if (picture.name === picture.chart.id) rendered.push({ chart: picture.chart, svg });
    else examples.push({ id: picture.name, chart: picture.chart, svg });
  }
  const onPage = new Map(figures);
  const shownExamples = examples.filter(({ chart }) => !chart.isTrivial);
  if (view.narrowCurves !== undefined) onPage.set("curves-narrow", await renderSpec(view.narrowCurves));
  return {
    [`data/${SETTINGS_FILE}`]: formatCsv(view.settings),
    ...(view.factors !== undefined && { [`data/${FACTORS_FILE}`]: formatCsv(view.factors) }),
    ...Object.fromEntries([...figures].map(([name, svg]) => [`charts/${name}.svg`, svg])),
    ...Object.fromEntries(view.charts.map(({ file, table }) => [`data/${file}`, formatCsv(table)])),
    ...(view.flip !== undefined && { [`data/${view.flip.file}`]: formatCsv(view.flip.table) }),
    ...Object.fromEntries(rendered.map(({ chart, svg }) => [`charts/${chart.id}.svg`, svg])),
    ...Object.fromEntries(examples.map(({ id, svg }) => [`charts/${id}.svg`, svg])),
    "report.html": renderStudyPage(view, rendered, simulator, onPage, shownExamples),
  };
}
