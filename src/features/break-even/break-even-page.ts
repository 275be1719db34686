/** HTML report of the break-even study: one self-contained file without scripts. */

import { duration, number } from "../../../reports/number-format.ts";
import { type Html, html, keepUnitsTogether, line } from "../../../reports/page/html.ts";
import { renderStaticPage } from "../../../reports/page/static-page.ts";
import { PICTURE_STYLE, renderStaticChart } from "../../../reports/render/static-chart.ts";
import { breakEvenChart, phoneChart } from "./break-even-chart.ts";
import type { BreakEven, DecisionCost } from "./break-even-result.ts";
import {
  batchNotes,
  formatBreakEvenFindings,
  processorText,
  rangeText,
  requiredSuppression,
  samplingText,
  scenarioDecisionJ,
  shareText,
} from "./break-even-text.ts";

const PAGE_STYLE =
  "@media screen and (min-width:40rem){.picture img{min-width:44rem}}td.words{text-align:left;white-space:normal;min-width:20rem}";

/** Shown above the chart. */
const LEGEND =
  "Grey bands show what a message costs on each radio. Each bar is the message energy at which filtering breaks even, from 99 % of messages suppressed (left end) to 50 % (right end). An encoder saves energy on the radios to the right of its bar.";

const INTRODUCTION =
  "A node can decide about each sample whether it is worth a message. Deciding means encoding the sample and comparing it with the last one sent. That takes energy for each sample, and saves a message only where the node stays silent.";

const NOTES = [
  "Of single numbers, a deadband leaves out as many as level hypervectors do, and takes next to nothing. Vectors are for texts and spectra.",
  "Powers differ in what they cover (resonance list accelerators): those of a core alone leave out the memory that feeds it, and do not compare with those of a board. Flash from which a microcontroller reads large models is not counted.",
  "Neural networks are as fast as others measured with 8-bit weights; with 32-bit ones most processors are slower. Other shapes of networks take up to half as much more or less, so that the answer names only radios for which that changes nothing. Circuits for ternary weights take networks that were trained for such weights; they are shown with the same number of operations.",
  "Computers and programmable logic are switched off or suspended between calls. How long they take to wake up is mostly unpublished, and decides.",
  "* Too slow for the shortest times between samples, which are left out.",
];

/** Renders the complete page. */
export async function breakEvenPage(study: BreakEven): Promise<string> {
  const chart = breakEvenChart(study);
  const facts = html`${line(study.scenario)} · encoding on ${processorText(study)} · ${samplingText(study)}`;
  const main = html`<section class="verdict" aria-labelledby="short"><h2 id="short">In short</h2>
${formatBreakEvenFindings(study).map((sentence) => html`<p>${keepUnitsTogether(sentence)}</p>`)}
</section>
<section aria-labelledby="picture"><h2 id="picture">What messages cost, and what they have to cost</h2>
<p>${keepUnitsTogether(LEGEND)}</p>
${await renderStaticChart(chart, phoneChart(study))}
</section>
${suppressionTable(study)}
${decisionTable(study)}
${priceTable(study)}
<section aria-labelledby="notes"><h2 id="notes">How to read this</h2><ul>${[...batchNotes(study), ...NOTES].map((note) => html`<li>${keepUnitsTogether(note)}</li>`)}</ul></section>`;
  return renderStaticPage(chart.title, facts, PICTURE_STYLE + PAGE_STYLE, main, INTRODUCTION);
}

function suppressionTable(study: BreakEven): Html {
  const rows = study.encoders.map((encoder) => {
    const decisionJ = scenarioDecisionJ(encoder, study);
    const cells = study.messages.map((message) =>
      decisionJ === null ? "too slow" : shareText(requiredSuppression(decisionJ, message)),
    );
    return [encoder.name, ...cells];
  });
  const head = ["", ...study.messages.map(({ name }) => name)];
  return tableSection(
    "silence",
    `What share of its messages a node has to save, encoding on ${processorText(study)}`,
    head,
    rows,
  );
}

function decisionTable({ encoders, everyS, board }: BreakEven): Html {
  const rows = encoders[0]!.decisions.map((decision, at) => [
    processorLabel(decision, board),
    ...encoders.map(({ decisions }) => energiesText(decisions[at]!)),
  ]);
  const times = [...everyS].sort((a, b) => a - b);
  const title = `What one decision takes, with a sample every ${duration(times[0]!)} to ${duration(times.at(-1)!)}`;
  return tableSection("decisions", title, ["", ...encoders.map(({ name }) => name)], rows);
}

function priceTable({ messages, encoders }: BreakEven): Html {
  const prices = messages.map(({ name, energyJ, source }) => [name, rangeText(energyJ), source]);
  const works = encoders.map(({ name, operations, bytes, modelBytes, about }) => [
    name,
    ...[operations, bytes, modelBytes].map((amount) => number(amount).replace(/\.0+$/, "")),
    about,
  ]);
  return html`${tableSection("prices", "What a message costs", ["Radio", "A message", "Source"], prices)}
${tableSection("work", "What encoders do for a sample", ["Encoder", "Operations", "Bytes moved", "of these the model", "Sample"], works)}`;
}

function tableSection(id: string, title: string, head: readonly string[], rows: readonly (readonly string[])[]): Html {
  return html`<section aria-labelledby="${id}"><h2 id="${id}">${title}</h2>
<div class="scroll" tabindex="0" role="region" aria-label="${title}"><table>
<thead><tr>${head.map((cell) => html`<th scope="col">${cell}</th>`)}</tr></thead>
<tbody>${rows.map(([first, ...cells]) => html`<tr><th scope="row">${first!}</th>${cells.map(renderCell)}</tr>`)}</tbody></table></div></section>`;
}

/** Cells this long are prose, not numbers: left-aligned and wrapped. */
const MIN_PROSE_LENGTH = 24;

function renderCell(text: string): Html {
  return text.length < MIN_PROSE_LENGTH
    ? html`<td>${keepUnitsTogether(text)}</td>`
    : html`<td class="words">${keepUnitsTogether(text)}</td>`;
}

function processorLabel({ processor, power, isHypothetical }: DecisionCost, board: string): string {
  return `${processor === "cpu" ? board : processor} (${isHypothetical ? "hypothetical" : power})`;
}

/** Energy range over all sampling intervals, with an asterisk if the processor is too slow for some. */
function energiesText({ energyJ }: DecisionCost): string {
  const known = energyJ.filter((one) => one !== null);
  if (known.length === 0) return "too slow";
  const text = rangeText([Math.min(...known), Math.max(...known)]);
  return known.length < energyJ.length ? `${text}*` : text;
}
