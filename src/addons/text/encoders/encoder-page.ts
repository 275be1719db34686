/** HTML report of an encoder evaluation: conclusion, trade-off curves and tables. */

import { answerDetailsHtml, answerHtml } from "../../../../reports/answer/html.ts";
import type { Chart } from "../../../../reports/charts/chart.ts";
import { DASHES } from "../../../../reports/charts/palette.ts";
import {
  HOVER,
  HOVER_MARK,
  percentAxis,
  percentOf,
  tooltipEntries,
  vegaLiteSpec,
  wrappingLegend,
} from "../../../../reports/charts/spec-helpers.ts";
import { COLOUR_RANGE, SOFT_INK } from "../../../../reports/charts/theme.ts";
import { type CsvTable, formatCsv } from "../../../../reports/csv.ts";
import { dataFigure } from "../../../../reports/page/data-figure.ts";
import { buildClientChartData } from "../../../../reports/page/figures.ts";
import { type Html, html } from "../../../../reports/page/html.ts";
import { renderInteractivePage } from "../../../../reports/page/page-template.ts";
import { renderSvg } from "../../../../reports/render/svg.ts";
import type { EncodersResult } from "./encoder-results.ts";
import { encodersAnswer } from "./encoder-text.ts";

/** Height of the chart of missed changes against paraphrases sent, one curve per encoder. */
const CHART_HEIGHT_PX = 380;

function encodersChart({ encoders, mayMiss }: EncodersResult): Chart {
  const names = [...new Set(encoders.map(({ encoder }) => encoder))];
  const packings = [...new Set(encoders.map(({ packing }) => packing))];
  const values = encoders.flatMap(({ encoder, packing, curve }) =>
    curve.map(({ threshold, changesMissed, repeatsSent }) => ({
      ...{ encoder, packing, threshold },
      ...{ missed: changesMissed, sent: repeatsSent },
    })),
  );
  const title = "Changes missed against paraphrases sent, at every threshold";
  const share = { type: "quantitative", scale: { domain: [0, 1] }, axis: percentAxis() };
  const encoding = {
    x: { field: "missed", ...share, title: "changes in meaning missed" },
    y: { field: "sent", ...share, title: "paraphrases sent" },
  };
  return {
    id: "encoders" as Chart["id"],
    title,
    description: `The closer a line is to the lower left corner, the better its encoder separates changes from paraphrases. Random guessing follows the falling diagonal. The vertical line is the allowed miss rate.`,
    isWide: true,
    signals: {},
    spec: vegaLiteSpec({
      title,
      height: CHART_HEIGHT_PX,
      data: { values },
      transform: [
        { calculate: percentOf("datum.missed", ".2~%"), as: "shownMissed" },
        { calculate: percentOf("datum.sent", ".2~%"), as: "shownSent" },
      ],
      layer: [
        {
          data: { values: [0, 1].map((missed) => ({ missed, sent: 1 - missed })) },
          mark: { type: "line", color: SOFT_INK, strokeWidth: 0.75, strokeDash: [2, 2] },
          encoding,
        },
        {
          data: { values: [{ missed: mayMiss }] },
          mark: { type: "rule", color: SOFT_INK, strokeWidth: 1 },
          encoding: { x: encoding.x },
        },
        {
          mark: { type: "line", strokeWidth: 2 },
          encoding: {
            ...encoding,
            order: { field: "threshold", type: "quantitative" },
            color: {
              field: "encoder",
              type: "nominal",
              scale: { domain: names, range: COLOUR_RANGE.protocols },
              legend: wrappingLegend(names, { symbolType: "stroke" }),
            },
            strokeDash: {
              field: "packing",
              type: "nominal",
              scale: { domain: packings, range: packings.map((_, i) => DASHES[i % DASHES.length]) },
              legend: wrappingLegend(packings, { symbolType: "stroke" }),
            },
          },
        },
        {
          name: HOVER,
          mark: HOVER_MARK,
          encoding: {
            ...encoding,
            tooltip: [
              ...tooltipEntries({ encoder: "encoder", packing: "vector" }),
              { field: "threshold", type: "quantitative", title: "θ" },
              ...tooltipEntries({ shownMissed: "changes missed", shownSent: "paraphrases sent" }),
            ],
          },
        },
      ],
    }),
  };
}

const DATA_FILE = "encoders.csv";

/** Returns the page (`report.html`), its chart and its data, by path. */
export async function buildEncoderReportFiles(result: EncodersResult): Promise<{ readonly [path: string]: string }> {
  const chart = encodersChart(result);
  const picture = { chart, svg: await renderSvg(chart, "light") };
  const table = curvesTable(result);
  const answer = encodersAnswer(result);
  const page = renderInteractivePage({
    title: "Text encoders against similarity ratings",
    facts: [...answer.facts, answer.title],
    about: "",
    main: html`${answerHtml(answer)}
<section class="picture-part" aria-label="${chart.title}">${dataFigure(picture, { file: DATA_FILE, table, leftOut: [] })}</section>
${answerDetailsHtml(answer)}
${glossarySection()}`,
    chartData: buildClientChartData([], [picture]),
  });
  return { [`data/${DATA_FILE}`]: formatCsv(table), [`charts/${chart.id}.svg`]: picture.svg, "report.html": page };
}

function glossarySection(): Html {
  return html`<section class="rules" aria-labelledby="terms"><h2 id="terms">Definitions</h2>
<dl class="glossary"><dt>Change</dt><dd>A pair whose texts share some details at most: a score of 2 or less out of 5.</dd>
<dt>Paraphrase</dt><dd>A pair of which only unimportant details differ: 4 or more.</dd>
<dt>Missed, sent</dt><dd>A node suppresses a text while the cosine distance to the text it sent last is θ or less.</dd>
<dt>Correlation</dt><dd>Pearson’s, between the similarity of two vectors and the score of their texts.</dd>
<dt>Ops</dt><dd>Operations for encoding one text, on average; a multiply-accumulate is two.</dd></dl>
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
