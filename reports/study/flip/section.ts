import { renderBulletList, type Html, html, keepUnitsTogether } from "../../page/html.ts";
import { capital } from "../../protocols/words.ts";
import type { CsvTable } from "../csv.ts";
import { dataLink } from "../data-figure.ts";
import { type Sensitivity, changesResult, type RangeResult, type StepResult, formatLead } from "./judge.ts";
import { type SensitivityText, formatStepValue } from "./words.ts";

export interface SensitivityView {
  readonly verdict: Sensitivity;
  readonly words: SensitivityText;
  readonly table: CsvTable;
}

export const SENSITIVITY_FILE = "flip.csv";

export function sensitivitySection({ verdict, words, table }: SensitivityView): Html {
  const items = verdict.ranges.map((range) => rangeItem(range, verdict));
  return html`<section class="flip" aria-labelledby="flip"><h2 id="flip">Sensitivity</h2>
<p><strong>${keepUnitsTogether(words.headline)}</strong></p>
${renderBulletList([...words.turning, ...words.others])}
<ol class="ranges">${items}</ol>
<p>${keepUnitsTogether(words.confidence)} Values in bold change the result; a question mark means that the difference is not significant. “Only MQTT” means that the others miss the reliability target, by missed alarms or PDR.</p>
<p class="data">${dataLink(SENSITIVITY_FILE, table)}</p>
</section>`;
}

function rangeItem(range: RangeResult, verdict: Sensitivity): Html {
  const steps = range.steps.map((step) => {
    const text = html`<span>${keepUnitsTogether(formatStepValue(step.value))}${step.isOwn && step.value !== null ? " (as in the scenario)" : ""}</span> ${keepUnitsTogether(stepText(step))}`;
    return changesResult(step, verdict.winner, true) ? html`<li><strong>${text}</strong></li>` : html`<li>${text}</li>`;
  });
  return html`<li><h3>${capital(range.name)}</h3><ul class="steps">${steps}</ul><small>Why these values: ${keepUnitsTogether(range.source)}.</small></li>`;
}

/** "Resonance, 0.900× energy", with a question mark if not significant. */
function stepText({ finding, winner, likely }: StepResult): string {
  const who = winner ?? likely;
  const doubt = winner === undefined ? "?" : "";
  if (who === undefined) return "not known yet";
  if (who === "equal") return `equal${doubt}`;
  if (who === "none") return `none meets the target${doubt}`;
  const name = who === "other" ? "neither" : who;
  const isAlone = finding.outcome === "alone" || finding.rivals.some(({ state }) => state !== "counts");
  if (isAlone) return `only ${name}${doubt}`;
  return `${name}, ${formatLead(finding)}${doubt}`;
}
