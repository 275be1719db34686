/** HTML report of the break-even study: one self-contained file without scripts. */
import { answerDetailsHtml, tableHtml } from "../../../reports/answer/html.ts";
import { html, keepUnitsTogether, line } from "../../../reports/page/html.ts";
import { breakEvenAnswer, costTables } from "./break-even-answer.ts";
import { breakEvenChart, phoneChart } from "./break-even-chart.ts";
import type { BreakEven } from "./break-even-result.ts";
import { PICTURE_STYLE, renderStaticChart } from "./static-chart.ts";
import { renderStaticPage } from "./static-page.ts";

const PAGE_STYLE = "@media screen and (min-width:40rem){.picture img{min-width:44rem}}";

/** Shown above the chart. */
const LEGEND =
  "Grey bands show what a message costs on each radio. Each bar is the message energy at which filtering breaks even, from 99 % of messages suppressed (left end) to 50 % (right end). An encoder saves energy on the radios to the right of its bar.";

const INTRODUCTION =
  "A semantic filter encodes each sample and compares it with the last one sent. That costs energy for every sample, and saves a message only for the samples that it suppresses.";

const NOTES = [
  "On scalar readings, a deadband suppresses as much as level hypervectors do, at almost no cost. Vectors are for texts and spectra.",
  "Power figures differ in scope (resonance list accelerators): figures for a core exclude its memory and are not comparable with those for a board. The flash from which a microcontroller reads large models is not counted.",
  "Neural network speeds are published measurements with 8-bit weights; most processors are slower with 32-bit weights. Other architectures differ by up to a factor of 1.5, so the conclusion names only radios for which that changes nothing. Ternary accelerators run only networks with ternary weights. A hypothetical one is given the operations of its float model.",
  "Computers and FPGAs are switched off or suspended between calls. Their wake-up time decides the result, and is mostly unpublished.",
];

/** Renders the complete page. */
export async function breakEvenPage(study: BreakEven): Promise<string> {
  const chart = breakEvenChart(study);
  const answer = breakEvenAnswer(study);
  const notes = { id: "assumptions", title: "Assumptions", lines: NOTES };
  const main = html`<section class="verdict" aria-labelledby="short"><h2 id="short">Result</h2>
${answer.sections.flatMap(({ lines }) => lines.map((sentence) => html`<p>${keepUnitsTogether(sentence)}</p>`))}
</section>
<section aria-labelledby="picture"><h2 id="picture">Message cost and break-even cost</h2>
<p>${keepUnitsTogether(LEGEND)}</p>
${await renderStaticChart(chart, phoneChart(study))}
${tableHtml(answer.tables[0])}
</section>
${answerDetailsHtml({ ...answer, tables: [...answer.tables, ...costTables(study)], sections: [notes] })}`;
  const facts = html`${line([answer.title, ...answer.facts].join(" · "))}`;
  return renderStaticPage(chart.title, facts, PICTURE_STYLE + PAGE_STYLE, main, INTRODUCTION);
}
