/** Presents the sensitivity analysis as sentences, an HTML section (no script or colour needed), CSV and JSON. */

import { count, formatCountOf, formatShare } from "../../../models/base/number-format.ts";
import { capital, joinList } from "../../../models/base/text-format.ts";
import { significant } from "../../../reports/answer/cell-text.ts";
import type { CsvTable } from "../../../reports/csv.ts";
import { dataLink } from "../../../reports/page/data-figure.ts";
import { type Html, html, keepUnitsTogether, renderBulletList } from "../../../reports/page/html.ts";
import {
  type Decision,
  type DecisionEntry,
  isEligible,
  needsLongerRuns,
  STUDY_ALPHA,
} from "../../study/conclusion/index.ts";
import {
  analyseSensitivity,
  changesResult,
  hasCertainEffect,
  hasCertainLeaders,
  type RangeResult,
  type Sensitivity,
  type StepResult,
} from "../../study/sensitivity-analysis.ts";
import type { SweptValue } from "../../study/study.ts";
import { findGain } from "../../study/versus/objection.ts";
import { atPlace } from "../conclusion/answer-forms.ts";
import { entryName, writeAnswer } from "../conclusion/headline.ts";
import { objectiveTerms } from "../conclusion/ratio-text.ts";
import { barredSentence } from "../conclusion/result-text.ts";
import { ArmNames, armNames } from "../protocols/arm-names.ts";
import { type SensitivityData, type SensitivityText, sensitivityCsv, sensitivityData } from "./sensitivity-data.ts";
import { settingText } from "./setting-names.ts";

export interface SensitivityView {
  readonly data: SensitivityData;
  readonly section: Html;
  /** The name of the table's CSV file. */
  readonly file: string;
  readonly table: CsvTable;
}

function sensitivityText({ ranges, baseline, comparisons }: Sensitivity, decision: Decision): SensitivityText {
  if (baseline.leaders === undefined || comparisons === 0) {
    const headline =
      comparisons === 0
        ? "No protocol here depends on a setting that can be varied alone."
        : "There is no result yet that a setting could change.";
    return { headline, turning: [], others: [], confidence: "" };
  }
  const withEffect = (...turns: readonly RangeResult["turn"][]) => ranges.filter(({ turn }) => turns.includes(turn));
  const sure = withEffect("turns", "ends");
  const likely = withEffect("may");
  const open = withEffect("open");
  const holding = withEffect("holds");
  const result = hasCertainLeaders(baseline) ? "the result" : "the result, which this stricter test has yet to confirm";
  const settle = `; ${moreSeedsText([...likely, ...open])} may settle it`;
  const headline = (): string => {
    const more = likely.length > 0 ? `, and ${count(likely.length)} more may` : "";
    if (sure.length > 0) return `${formatCountOf(sure.length, "setting")} would change ${result}${more}.`;
    if (likely.length > 0) return `${formatCountOf(likely.length, "setting")} may change ${result}${settle}.`;
    return `No setting tried ${open.length > 0 ? `seems to change ${result}${settle}` : `changes ${result}`}.`;
  };
  return {
    headline: headline(),
    turning: [...sure, ...likely].map((range) => changeText(range, decision)),
    others: [
      ...(open.length === 0 ? [] : [`The result seems to hold, but is unconfirmed, for ${formatRanges(open)}.`]),
      ...(holding.length === 0 ? [] : [`The result holds for ${formatRanges(holding)}.`]),
    ],
    confidence: `Settings were varied one at a time. The ${count(comparisons)} comparisons hold jointly at ${formatShare(1 - STUDY_ALPHA)}, so each needs more seeds than the main result.`,
  };
}

/** "about 4 more seeds", if that can be predicted for every open step. */
function moreSeedsText(ranges: readonly RangeResult[]): string {
  const open = ranges.flatMap(({ steps }) => steps.filter((step) => !hasCertainEffect(step) && !step.isOwn));
  const counts = open.map(
    ({ group: { leads, contender } }) => (contender && leads.get(contender)!.forecastSeeds()) ?? Number.NaN,
  );
  const maxSeeds = Math.max(...counts);
  return Number.isFinite(maxSeeds) ? `about ${formatCountOf(maxSeeds, "more seed")}` : "more seeds";
}

/** "Poll interval 2.5 s or less (at 2.5 s): csl lasts 3.16 years, 23 % longer than polling …." */
function changeText(range: RangeResult, decision: Decision): string {
  const isSure = range.turn !== "may";
  const changed = range.steps.flatMap((step, i) => (changesResult(step, isSure) ? [i] : []));
  const groups = Map.groupBy(changed, (i) => leaderNames(range.steps[i], decision).toSorted().join());
  const parts = [...groups.values()].map((indices) => {
    const nearest = range.steps[indices.reduce((a, b) => (Math.abs(b - range.own) < Math.abs(a - range.own) ? b : a))];
    const at = indices.length === 1 ? "" : ` (at ${formatStepValue(nearest.value)})`;
    const place = `${capital(range.name)} ${formatSteps(range, indices)}${at}`;
    return atPlace([place, hasCertainLeaders(nearest) ? "" : "unconfirmed"], stepAnswer(nearest, decision));
  });
  return parts.join(" ") + (isSure ? nearerValueNote(range, changed) : "");
}

/** The answer at a value. An undecided one quotes its likely leaders, since "too close to call" would hide what may change. */
function stepAnswer({ group, leaders = [] }: StepResult, decision: Decision): string {
  const withoutLeader = group.entries.some(needsLongerRuns) ? "undecided" : "none";
  const outcome = leaders.length === 0 ? withoutLeader : leaders.length === 1 ? "winner" : "tie";
  const [answer] = writeAnswer({ ...decision, rule: group.rule, groups: [{ ...group, outcome, leaders }] });
  const hasLed = ({ arm }: DecisionEntry): boolean =>
    decision.groups[0].leaders.some((leader) => leader.arm.protocol === arm.protocol);
  // Without leaders, the answer has its own reason.
  const barred = leaders.length === 0 ? [] : group.entries.filter((entry) => !isEligible(entry) && hasLed(entry));
  return [answer, ...barred.map((entry) => barredSentence(entry, armNames(decision.study)))].join(" ");
}

function leaderNames({ leaders = [] }: StepResult, decision: Decision): readonly string[] {
  const names = new ArmNames(decision.study);
  return leaders.map((entry) => entryName(entry, decision, names));
}

/** A note if a value closer to the scenario's may already change the result. */
function nearerValueNote(range: RangeResult, changed: readonly number[]): string {
  const { steps, own, isOrdered } = range;
  const distance = (index: number): number => Math.abs(index - own);
  const nearest = Math.min(...changed.map(distance));
  const nearer = steps.findIndex((step, i) => isOrdered && step.effect === "may" && distance(i) < nearest);
  return nearer < 0 ? "" : ` The result may already change at ${formatStepValue(steps[nearer].value)}.`;
}

/** "1 s or more" for values at one end of the range; otherwise a list. */
function formatSteps({ steps, isOrdered, own }: RangeResult, indices: readonly number[]): string {
  const first = indices[0];
  const last = indices.at(-1)!;
  const isWhole = isOrdered && indices.length > 1 && last - first === indices.length - 1;
  const isInterval = String(steps[own].value).startsWith("[");
  if (isWhole && last === steps.length - 1)
    return `${formatStepValue(steps[first].value)} or ${isInterval ? "wider" : "more"}`;
  if (isWhole && first === 0) return `${formatStepValue(steps[last].value)} or ${isInterval ? "narrower" : "less"}`;
  return joinList(indices.map((index) => formatStepValue(steps[index].value)));
}

/** "keep-alive (1 min to 18 h) and payload (json, compact, binary)". */
function formatRanges(ranges: readonly RangeResult[]): string {
  return joinList(
    ranges.map(({ name, steps, isOrdered }) => {
      const values = steps.flatMap(({ value }) => (value === null ? [] : formatStepValue(value)));
      return `${name} (${isOrdered ? `${values[0]} to ${values.at(-1)}` : values.join(", ")})`;
    }),
  );
}

/** `null` stands for values that differ among protocols. */
function formatStepValue(value: SweptValue): string {
  return value === null ? "as in the scenario" : settingText(value);
}

const SENSITIVITY_FILE = "flip.csv";

function sensitivitySection(
  { ranges }: Sensitivity,
  decision: Decision,
  words: SensitivityText,
  table: CsvTable,
): Html {
  const items = ranges.map((range) => rangeItem(range, decision));
  return html`<section class="flip" aria-labelledby="flip"><h3 id="flip">Sensitivity</h3>
<p><strong>${keepUnitsTogether(words.headline)}</strong></p>
${renderBulletList([...words.turning, ...words.others])}
<ol class="ranges">${items}</ol>
<p>${keepUnitsTogether(words.confidence)} Values in bold change the result; a question mark means that the difference is not significant. “Only MQTT” means that the others miss a limit or the reliability target. A ratio compares the winner with the runner-up.</p>
<p class="data">${dataLink(SENSITIVITY_FILE, table)}</p>
</section>`;
}

function rangeItem(range: RangeResult, decision: Decision): Html {
  const steps = range.steps.map((step) => {
    const text = html`<span>${keepUnitsTogether(formatStepValue(step.value))}${step.isOwn && step.value !== null ? " (as in the scenario)" : ""}</span> ${keepUnitsTogether(stepText(step, decision))}`;
    return changesResult(step, true) ? html`<li><strong>${text}</strong></li>` : html`<li>${text}</li>`;
  });
  return html`<li><h4>${capital(range.name)}</h4><ul class="steps">${steps}</ul><small>Why these values: ${keepUnitsTogether(range.source)}.</small></li>`;
}

/** "Resonance, 0.900× energy", with a question mark if not significant. */
function stepText(step: StepResult, decision: Decision): string {
  const { leaders, group } = step;
  if (leaders === undefined) return "not known yet";
  const doubt = hasCertainLeaders(step) ? "" : "?";
  if (leaders.length === 0) return `none meets the limits${doubt}`;
  const name = joinList(leaderNames(step, decision));
  if (leaders.length > 1) return `${name} tie${doubt}`;
  if (group.entries.length === 1) return `the limits hold${doubt}`;
  if (!isEligible(group.entries[1])) return `only ${name}${doubt}`;
  const { ratio } = findGain(decision.study, group.entries, group.leads.get(group.entries[1])!.ratio);
  if (ratio === undefined) return name + doubt;
  return `${name}, ${significant(ratio.mean)}× ${objectiveTerms(group.rule.question.objective).noun}${doubt}`;
}

/** Builds the view; `undefined` if no setting was varied alone. */
export function sensitivityView(decision: Decision): SensitivityView | undefined {
  const analysis = analyseSensitivity(decision);
  if (analysis === undefined) return undefined;
  const words = sensitivityText(analysis, decision);
  const table = sensitivityCsv(analysis, decision.study);
  const section = sensitivitySection(analysis, decision, words, table);
  return { data: sensitivityData(analysis, decision.study, words), section, file: SENSITIVITY_FILE, table };
}
