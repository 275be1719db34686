import { bullets, type Html, html, tight } from "../../page/html.ts";
import { capital } from "../../protocols/words.ts";
import type { CsvTable } from "../csv.ts";
import { dataLink } from "../data-figure.ts";
import { type FlipVerdict, isTurned, type JudgedRange, type JudgedStep, leadWords } from "./judge.ts";
import { type FlipWords, valueWords } from "./words.ts";

export interface FlipView {
  readonly verdict: FlipVerdict;
  readonly words: FlipWords;
  readonly table: CsvTable;
}

export const FLIP_FILE = "flip.csv";

export function flipSection({ verdict, words, table }: FlipView): Html {
  const items = verdict.ranges.map((range) => rangeItem(range, verdict));
  return html`<section class="flip" aria-labelledby="flip"><h2 id="flip">Sensitivity</h2>
<p><strong>${tight(words.headline)}</strong></p>
${bullets([...words.turning, ...words.others])}
<ol class="ranges">${items}</ol>
<p>${tight(words.confidence)} Values in bold change the result; a question mark means that the difference is not significant. “Only MQTT” means that the others miss the reliability target, by missed alarms or PDR.</p>
<p class="data">${dataLink(FLIP_FILE, table)}</p>
</section>`;
}

function rangeItem(range: JudgedRange, verdict: FlipVerdict): Html {
  const steps = range.steps.map((step) => {
    const text = html`<span>${tight(valueWords(step.value))}${step.isOwn && step.value !== null ? " (as in the scenario)" : ""}</span> ${tight(stepWords(step))}`;
    return isTurned(step, verdict.winner, true) ? html`<li><strong>${text}</strong></li>` : html`<li>${text}</li>`;
  });
  return html`<li><h3>${capital(range.name)}</h3><ul class="steps">${steps}</ul><small>Why these values: ${tight(range.source)}.</small></li>`;
}

/** "Resonance, 0.900× energy", with a question mark if not significant. */
function stepWords({ finding, winner, likely }: JudgedStep): string {
  const who = winner ?? likely;
  const doubt = winner === undefined ? "?" : "";
  if (who === undefined) return "not known yet";
  if (who === "equal") return `equal${doubt}`;
  if (who === "none") return `none meets the target${doubt}`;
  const name = who === "other" ? "neither" : who;
  const isAlone = finding.outcome === "alone" || finding.rivals.some(({ state }) => state !== "counts");
  if (isAlone) return `only ${name}${doubt}`;
  return `${name}, ${leadWords(finding)}${doubt}`;
}
