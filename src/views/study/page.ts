/** Renders a study's HTML page (comparison, explorer, charts, assumptions) and the files beside it. */

import { answerDetailsHtml, answerHtml } from "../../../reports/answer/html.ts";
import type { PageChart } from "../../../reports/charts/chart.ts";
import { formatCsv } from "../../../reports/csv.ts";
import { count } from "../../../reports/number-format.ts";
import { dataFigure, dataLink } from "../../../reports/page/data-figure.ts";
import { type PageSimulator, simulatorSection } from "../../../reports/page/embedded-simulator.ts";
import { explorerSection } from "../../../reports/page/explorer.ts";
import { buildClientChartData } from "../../../reports/page/figures.ts";
import { type Html, html, keepUnitsTogether, line, renderBulletList } from "../../../reports/page/html.ts";
import { renderInteractivePage } from "../../../reports/page/page-template.ts";
import { renderSpec, renderSvg } from "../../../reports/render/svg.ts";
import { STUDY_ALPHA } from "../../study/conclusion/conclusion.ts";
import type { Study } from "../../study/study.ts";
import { percentOf } from "../conclusion/ratio-text.ts";
import { faultsSection } from "../faults/fault-section.ts";
import type { ArmSummary } from "../protocols/arm-summary.ts";
import { answerColumns, costColumns, primaryColumns, settingsColumns, type TableColumn } from "../protocols/columns.ts";
import { formatMissedCi, joinList } from "../protocols/metric-text.ts";
import { glossary, listSection, protocolTable } from "../run/tables-and-lists.ts";
import type { Answered, StudyAnswer } from "./advice.ts";
import { SENSITIVITY_FILE, sensitivitySection } from "./flip/report.ts";
import { SETTINGS_FILE } from "./settings-csv.ts";
import { type StudyView, studySubtitle } from "./view.ts";

/** Most rows in the settings table; the CSV file has all. */
const ROWS_MAX = 200;

/**
 * Renders the whole page.
 * @param pictures the view's rendered charts
 * @param simulator the embedded simulator, or the reason for its absence
 */
export function renderStudyPage(
  view: StudyView,
  pictures: readonly PageChart[],
  simulator?: PageSimulator | string,
): string {
  const { study, answer, comparison } = view;
  const figures = pictures.map(
    (picture, i) =>
      html`<section class="picture-part" aria-label="${picture.chart.title}">${dataFigure(picture, view.charts[i]!)}</section>`,
  );
  return renderInteractivePage({
    title: study.title,
    facts: studySubtitle(study),
    about: study.description ?? "",
    main: html`${comparison === undefined ? resultSection(answer, study.failures.length) : answerHtml(comparison)}
${view.explorer === undefined ? "" : explorerSection(view.explorer, dataLink(SETTINGS_FILE, view.settings))}
${listSection("expected", "Expectations", view.expected)}
${figures}
${comparison === undefined ? "" : answerDetailsHtml(comparison)}
${simulatorSection(simulator)}
${view.flip === undefined ? "" : sensitivitySection(view.flip)}
${faultsSection(view.broken)}
${savingsSection(view)}
${bestSection(view)}
${settingsSection(view)}
${methodSection(study, view.confidence)}
${repeatSection(study)}`,
    drawings: buildClientChartData([], pictures),
    simulator,
  });
}

function resultSection({ headline, sentences, asked = [] }: StudyAnswer, failures: number): Html {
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
</section>`;
}

function questionMarkup({ question, answer, lines = [] }: Answered): Html {
  return html`<dt>${question}</dt><dd>${keepUnitsTogether(answer)}${renderBulletList(lines)}</dd>`;
}

function savingsSection({ savings }: StudyView): Html {
  if (savings.length === 0) return html``;
  return html`<section aria-labelledby="savings"><h2 id="savings">Sources of the savings</h2>
<p>Each line compares two protocols that differ in one thing, paired by seed and with about as many missed alarms. The family-wise error rate is at most ${percentOf(STUDY_ALPHA)}.</p>${sentenceList(savings.map(({ sentence }) => sentence))}
</section>`;
}

function bestSection(view: StudyView): Html {
  const [site] = view.sites;
  if (site === undefined || site.best.length === 0) return html`<p>No run of this study has a result yet.</p>`;
  const where = site.label === "" ? "" : ` With ${site.label}.`;
  // A page that answers several questions has no ranking.
  const isAsked = view.answer.asked !== undefined;
  const values = view.study.seeds.length === 1 ? "" : "Medians over the seeds";
  const order = isAsked ? "" : `${values === "" ? "The" : ", the"} best first`;
  const caption = `${values}${order}${values + order === "" ? "" : "."}${where}`;
  const isOfSettings = site.best.some(({ label, settings }) => label === settings);
  const title = isAsked
    ? "What was compared"
    : isOfSettings
      ? `${site.best[0]!.named.name} with each setting`
      : view.gauge.kind === "speed"
        ? "Each way to run the model"
        : "Each protocol at its best setting";
  return html`<section aria-labelledby="best"><h2 id="best">${title}</h2>
${protocolTable({ caption, rows: site.best, strong: new Set(), withShortName: true, columns: tableColumns(view) })}
</section>`;
}

function tableColumns({ study, sites, gauge }: StudyView, more: readonly TableColumn[] = []): readonly TableColumn[] {
  const seeds = study.seeds.length;
  const rows = sites.flatMap(({ arms }) => arms);
  const isWhole = rows.every(({ worlds }) => worlds === seeds);
  return [
    ...primaryColumns(gauge, formatMissedCi),
    ...settingsColumns(rows),
    ...more,
    ...costColumns(gauge),
    ...answerColumns(gauge, rows),
    ...(isWhole ? [] : [{ title: "seeds", cell: ({ worlds }: ArmSummary) => `${worlds} of ${seeds}` }]),
  ];
}

function settingsSection(view: StudyView): Html {
  const { sites } = view;
  const arms = sites.flatMap((site) => site.arms);
  const best = new Set(sites.flatMap((site) => site.best));
  if (sites.length === 1 && arms.every((arm) => best.has(arm))) return html``;
  const shown = arms.length <= ROWS_MAX ? arms : [...best, ...arms.filter((arm) => !best.has(arm))].slice(0, ROWS_MAX);
  const left = arms.length - shown.length;
  const caption = `Best settings are bold.${left > 0 ? ` ${count(left)} more rows are in the data.` : ""}`;
  const labels = new Map(sites.flatMap((site) => site.arms.map((arm) => [arm, site.label] as const)));
  const circumstances: TableColumn = { title: "factors", isText: true, cell: (arm) => labels.get(arm)! };
  const columns = tableColumns(view, sites.length > 1 ? [circumstances] : []);
  return html`<section class="rest" aria-labelledby="all"><h2 id="all">All settings</h2>
<details><summary>${left > 0 ? `The first ${count(shown.length)} of ${count(arms.length)} rows` : `All ${count(arms.length)} rows`}</summary>${protocolTable({ caption, rows: shown, strong: best, columns })}</details>
</section>`;
}

function methodSection({ arms, failures, warnings, assumptions }: Study, confidence: readonly string[]): Html {
  const failed =
    failures.length === 0
      ? ""
      : html`<div class="failed"><h3>${count(failures.length)} failed ${failures.length === 1 ? "run" : "runs"}</h3>${sentenceList(failures)}</div>`;
  const terms = glossary(arms.map(({ kind }) => kind));
  return html`<section class="rules" aria-labelledby="rules"><h2 id="rules">Method and assumptions</h2>${failed}
${confidence.length === 0 ? "" : html`<h3>Confidence</h3>${sentenceList(confidence)}`}
<div class="rest">${terms.markup === "" ? "" : html`<h3>Protocols</h3>${terms}`}
${warnings.length === 0 ? "" : html`<h3>Warnings</h3>${sentenceList(warnings)}`}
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

function repeatSection({ command, code, seeds }: Study): Html {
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
  const pictures = await renderPictures(view);
  const tradeOff = view.explorer?.tradeOff;
  return {
    [`data/${SETTINGS_FILE}`]: formatCsv(view.settings),
    ...(tradeOff !== undefined && { "charts/trade-off.svg": await renderSpec(tradeOff) }),
    ...Object.fromEntries(view.charts.map(({ file, table }) => [`data/${file}`, formatCsv(table)])),
    ...(view.flip !== undefined && { [`data/${SENSITIVITY_FILE}`]: formatCsv(view.flip.table) }),
    ...Object.fromEntries(pictures.map(({ chart, svg }) => [`charts/${chart.id}.svg`, svg])),
    "report.html": renderStudyPage(view, pictures, simulator),
  };
}

async function renderPictures({ charts }: StudyView): Promise<readonly PageChart[]> {
  const pictures: PageChart[] = [];
  for (const { chart } of charts) pictures.push({ chart, svg: await renderSvg(chart, "light") });
  return pictures;
}
