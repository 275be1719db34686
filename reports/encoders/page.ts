/** HTML report of an encoder evaluation: conclusion, trade-off curves and tables. */
import type { EncodersResult } from "../../src/experiment/meaning/result.ts";
import { buildClientChartData } from "../page/figures.ts";
import { renderBulletList, type Html, html, keepUnitsTogether } from "../page/html.ts";
import { renderInteractivePage } from "../page/shell.ts";
import { renderSvg } from "../render/svg.ts";
import { type CsvTable, formatCsv } from "../study/csv.ts";
import { dataFigure } from "../study/data-figure.ts";
import type { TextColumn } from "../text.ts";
import { encodersChart } from "./chart.ts";
import { ENCODER_COLUMNS, encoderConclusion, describeTextPairs, observerColumns, observerSentences } from "./words.ts";

const DATA_FILE = "encoders.csv";

/** Returns the page (`report.html`), its chart and its data, by path. */
export async function buildEncoderReportFiles(result: EncodersResult): Promise<{ readonly [path: string]: string }> {
  const chart = encodersChart(result);
  const picture = { chart, svg: await renderSvg(chart, "light") };
  const table = curvesTable(result);
  const page = renderInteractivePage({
    title: "Do encoders notice what people notice?",
    facts: describeTextPairs(result),
    about: "",
    main: html`${answerSection(result)}
<section class="picture-part" aria-label="${chart.title}">${dataFigure(picture, { file: DATA_FILE, table, leftOut: [] })}</section>
${tableSection(result)}
${observerSection(result)}
${glossarySection()}`,
    drawings: buildClientChartData([], [picture]),
  });
  return { [`data/${DATA_FILE}`]: formatCsv(table), [`charts/${chart.id}.svg`]: picture.svg, "report.html": page };
}

function answerSection(result: EncodersResult): Html {
  const { headline, sentences } = encoderConclusion(result);
  return html`<section class="verdict" aria-labelledby="verdict"><h2 id="verdict">Answer</h2>
<p class="headline">${keepUnitsTogether(headline)}</p>
${renderBulletList(sentences)}
</section>`;
}

function tableSection({ encoders }: EncodersResult): Html {
  return html`<section aria-labelledby="all"><h2 id="all">Each encoder at the wanted threshold</h2>
${renderTable({
  label: "Each encoder at the wanted threshold",
  caption:
    "In brackets: what other pairs of this kind may give, with 95 %; for repeats, at the threshold that suits those pairs.",
  columns: ENCODER_COLUMNS,
  rows: encoders,
})}
</section>`;
}

/** Empty unless the observer analysis was requested. */
function observerSection({ observers = [] }: EncodersResult): Html {
  if (observers.length === 0) return html``;
  return html`<section aria-labelledby="observer"><h2 id="observer">What an observer reads</h2>
${observerSentences(observers).map((sentence) => html`<p>${keepUnitsTogether(sentence)}</p>`)}
${renderTable({
  label: "What an observer reads",
  caption: "Texts that he names, by how many he knows; in brackets: of other texts, with 95 %.",
  columns: observerColumns(observers),
  rows: observers,
})}
</section>`;
}

interface Table<Row> {
  readonly label: string;
  readonly caption: string;
  readonly columns: readonly TextColumn<Row>[];
  readonly rows: readonly Row[];
}

function renderTable<Row>({ label, caption, columns, rows }: Table<Row>): Html {
  const head = columns.map(({ title }) => html`<th scope="col">${title}</th>`);
  const body = rows.map((one) => html`<tr>${columns.map(({ cell }) => html`<td>${keepUnitsTogether(cell(one))}</td>`)}</tr>`);
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${label}"><table>
<caption><span>${caption}</span></caption>
<thead><tr>${head}</tr></thead><tbody>${body}</tbody></table></div>`;
}

function glossarySection(): Html {
  return html`<section class="rules" aria-labelledby="terms"><h2 id="terms">What the words mean</h2>
<dl class="glossary"><dt>Change</dt><dd>A pair whose texts share some details at most: a score of 2 or less out of 5.</dd>
<dt>Repeat</dt><dd>A pair of which only unimportant details differ: 4 or more.</dd>
<dt>Missed, sent</dt><dd>A node stays silent while the cosine distance to the text it sent last is θ or less.</dd>
<dt>Correlation</dt><dd>Pearson’s, between the likeness of two vectors and the score of their texts.</dd>
<dt>Operations</dt><dd>Of encoding one text, on average; a multiply-accumulate is two.</dd></dl>
</section>`;
}

function curvesTable({ encoders }: EncodersResult): CsvTable {
  return {
    columns: ["encoder", "vector", "threshold", "changesMissed", "repeatsSent"],
    rows: encoders.flatMap(({ encoder, packing, curve }) =>
      curve.map((at) => [encoder, packing, at.threshold, at.changesMissed, at.repeatsSent]),
    ),
  };
}
