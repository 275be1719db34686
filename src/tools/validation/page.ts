/** The validation page. */
import { tableHtml } from "../../../reports/answer/html.ts";
import { type Html, html, keepUnitsTogether } from "../../../reports/page/html.ts";
import { PICTURE_STYLE, renderStaticChart } from "../../features/break-even/static-chart.ts";
import { renderStaticPage } from "../../features/break-even/static-page.ts";
import { errorChart, phoneChart } from "./chart.ts";
import { type Comparison, type KindSummary, MISSED_FROM, missesOf, summaries } from "./compare.ts";
import type { Kind, PublishedModel } from "./published.ts";
import { checkRanges, coverageText, rangeTable } from "./ranges.ts";
import {
  errorText,
  KIND_MEANS,
  missText,
  openingOf,
  predictionsText,
  printedText,
  sizeText,
  valueText,
} from "./words.ts";

/** What the validation page adds to the style of all pages. */
const VALIDATION_STYLE = `
a{color:var(--c0)}
nav{margin-top:2rem}
nav ul{columns:2;column-gap:3rem}
thead th{min-width:0}
section>h3{margin-top:1.5rem}
.picture{background:var(--background);border:1px solid var(--grid);border-radius:.75rem;padding:.6rem;max-width:44rem}
.scroll tbody th{white-space:normal}
.scroll td.text{min-width:0}
td.tags{white-space:normal}
tr.group th{text-align:left;font-weight:700;padding-top:1rem}
.missed{font-weight:600}
td.meaning{text-align:left;white-space:normal;min-width:16rem}
.kinds{margin:0 0 1.6rem}
.sources{font-size:.85rem;color:var(--soft-ink);margin:.8rem 0 0;padding-left:1.6rem}
.sources li{max-width:none;overflow-wrap:anywhere}
@media (max-width:40rem){nav ul{columns:1}th,td{padding:.45rem .3rem}tbody th{min-width:6rem}td.meaning{white-space:nowrap}}
@media print{.picture{break-inside:avoid}nav{display:none}}
`;

/** A model with its rows compared. */
export interface ComparedModel {
  readonly model: PublishedModel;
  readonly compared: readonly Comparison[];
}

/** The whole page, UTF-8. */
export async function renderValidation(models: readonly ComparedModel[]): Promise<string> {
  const sections: Html[] = [];
  for (const model of models) sections.push(await sectionOf(model));
  return renderStaticPage(
    "How far off the models are",
    html`resonance-sim · validation`,
    PICTURE_STYLE + VALIDATION_STYLE,
    html`${overview(models)}
${rangeSection(models)}
<nav aria-label="Models"><ul>${models.map(({ model }) => html`<li><a href="#${model.name}">${model.title}</a></li>`)}</ul></nav>
${sections}`,
  );
}

function overview(models: readonly ComparedModel[]): Html {
  const compared = models.flatMap((model) => model.compared);
  const misses = missesOf(compared);
  return html`<section class="verdict" aria-labelledby="overview"><h2 id="overview">In short</h2>
<p class="headline">${keepUnitsTogether(openingOf(compared))} ${predictionsText(compared)}</p>
${kindTable(summaries(compared))}
${misses.length === 0 ? "" : html`<h3>The worst miss of each model</h3><ul>${worstOfEach(models, misses)}</ul>`}
</section>`;
}

function rangeSection(models: readonly ComparedModel[]): Html {
  const ranges = checkRanges(models.map(({ model }) => model));
  if (ranges.length === 0) return html``;
  return html`<section aria-labelledby="ranges"><h2 id="ranges">Do the printed lifetime ranges hold?</h2>
<p>${coverageText(ranges)}</p>
${tableHtml(rangeTable(ranges))}
</section>`;
}

/** For each model with misses, the name of the worst and the number of others. @param misses sorted worst first */
function worstOfEach(models: readonly ComparedModel[], misses: readonly Comparison[]): readonly Html[] {
  return [...new Set(misses.map((miss) => miss.model))].map((name) => {
    const { title } = models.find(({ model }) => model.name === name)!.model;
    const [worst, ...others] = misses.filter((miss) => miss.model === name);
    const more = others.length === 0 ? "" : ` (${others.length} more)`;
    return html`<li><a href="#${name}">${title.replace(/:.*/, "")}</a>: ${keepUnitsTogether(missText(worst))}${more}</li>`;
  });
}

function kindTable(kinds: readonly KindSummary[]): Html {
  const rows = kinds.map(
    ({ kind, rows, missed, medianError, worst }) =>
      html`<tr><th scope="row">${kind}</th><td>${sizeText(medianError)}</td><td>${sizeText(worst.relativeError)}</td><td>${String(rows)}</td><td>${String(missed)}</td><td class="meaning">${KIND_MEANS[kind]}</td></tr>`,
  );
  return html`<div class="scroll kinds" tabindex="0" role="region" aria-label="Errors by kind"><table>
<caption><span>Relative errors by kind of value. Fitted and measured ones count as missed from ${sizeText(MISSED_FROM)} on, unless a row has its own tolerance. Both are our choice.</span></caption>
<thead><tr><th scope="col">Kind</th><th scope="col">Median</th><th scope="col">Worst</th><th scope="col">Rows</th><th scope="col">Missed</th><td class="meaning">These values …</td></tr></thead>
<tbody>${rows}</tbody></table></div>`;
}

async function sectionOf({ model, compared }: ComparedModel): Promise<Html> {
  const { name, title, about } = model;
  const sources = [...new Set(compared.map(({ source }) => source))];
  return html`<section aria-labelledby="${name}"><h2 id="${name}">${title}</h2>
<p>${keepUnitsTogether(about)}</p>
${await renderStaticChart(errorChart(title, compared), phoneChart(title, compared))}
<div class="scroll" tabindex="0" role="region" aria-label="${title}"><table>
<thead><tr><th scope="col">Value</th><th scope="col">Published</th><th scope="col">Ours</th><th scope="col">Error</th><td>Kind</td><td>Simulated with</td><td>Source</td></tr></thead>
${groupsOf(compared, sources)}</table></div>
<ol class="sources">${sources.map((source, i) => html`<li id="${name}-${String(i + 1)}">${source}</li>`)}</ol>
${reasonsOf(compared)}
</section>`;
}

/** The headings of a model's rows, with the kinds under each. */
const GROUPS: readonly (readonly [heading: string, kinds: readonly Kind[]])[] = [
  ["Predictions", ["measured"]],
  ["Controls", ["control"]],
  ["Fitted, or restating an input", ["fitted", "restated"]],
  ["Formulas and calculations", ["exact", "calculated"]],
];

function groupsOf(compared: readonly Comparison[], sources: readonly string[]): readonly Html[] {
  return GROUPS.flatMap(([heading, kinds]) => {
    const rows = compared.filter(({ kind }) => kinds.includes(kind)).map((comparison) => rowOf(comparison, sources));
    if (rows.length === 0) return [];
    return [html`<tbody><tr class="group"><th scope="rowgroup" colspan="7">${heading}</th></tr>${rows}</tbody>`];
  });
}

function rowOf(comparison: Comparison, sources: readonly string[]): Html {
  const { model, row, unit, printed, ours, relativeError, kind, source, isMissed, tags } = comparison;
  const simulatedWith = [tags.radio, tags.listening, tags.board, tags.protocol].flatMap((tag) => tag ?? []).join(", ");
  const ordinal = String(sources.indexOf(source) + 1);
  const label = unit === "" ? html`${row}` : html`${row} <small>${unit}</small>`;
  const error = isMissed
    ? html`<td class="missed">${errorText(relativeError)}<small>missed</small></td>`
    : html`<td>${errorText(relativeError)}</td>`;
  return html`<tr><th scope="row">${label}</th><td>${printedText(printed)}</td><td>${valueText(ours)}</td>${error}<td>${kind}</td><td class="tags">${simulatedWith}</td><td><a href="#${model}-${ordinal}" aria-label="Source ${ordinal}">${ordinal}</a></td></tr>`;
}

function reasonsOf(compared: readonly Comparison[]): Html {
  const reasons = new Set(missesOf(compared).flatMap(({ reason }) => (reason === undefined ? [] : [reason])));
  if (reasons.size === 0) return html``;
  return html`<h3>Why rows are missed</h3><ul>${[...reasons].map((reason) => html`<li>${keepUnitsTogether(reason)}</li>`)}</ul>`;
}
