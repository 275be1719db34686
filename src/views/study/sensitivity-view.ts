/** Presents the sensitivity analysis as sentences, an HTML section (no script or colour needed), CSV and JSON. */

import { type CsvTable, csvTable } from "../../../reports/csv.ts";
import { count, formatCountWithNoun } from "../../../reports/number-format.ts";
import { dataLink } from "../../../reports/page/data-figure.ts";
import { type Html, html, keepUnitsTogether, renderBulletList } from "../../../reports/page/html.ts";
import { type Decision, type GroupFinding, STUDY_ALPHA } from "../../study/conclusion/index.ts";
import type {
  RangeEffect,
  RangeResult,
  Sensitivity,
  StepResult,
  VariationWinner,
} from "../../study/sensitivity-analysis.ts";
import { analyseSensitivity, changesResult } from "../../study/sensitivity-analysis.ts";
import type { FlipRange, SweptValue } from "../../study/study.ts";
import { sweptCell, toCommonUnit } from "../../study/swept-values.ts";
import { findingTerms, percentOf, ratioLabel } from "../conclusion/ratio-text.ts";
import { findingSentence } from "../conclusion/result-text.ts";
import { type ArmNamer, armNames } from "../protocols/arm-names.ts";
import { capital, joinList } from "../protocols/metric-text.ts";
import { settingText } from "./setting-names.ts";

export interface SensitivityText {
  /** Whether anything changes the result. */
  readonly headline: string;
  /** One for each setting that changes it or may, the nearest value first. */
  readonly turning: readonly string[];
  /** A sentence or two on the settings that do not change it. */
  readonly others: readonly string[];
  /** A note on the method; "" if there is no result. */
  readonly confidence: string;
}

/** The sensitivity analysis as plain data. */
export interface SensitivityData extends SensitivityText {
  readonly winner: VariationWinner | undefined;
  readonly isCertain: boolean;
  readonly comparisons: number;
  readonly ranges: (Pick<FlipRange, "name" | "source" | "isOrdered" | "own"> & {
    readonly turn: RangeEffect;
    readonly steps: (Pick<GroupFinding, "outcome" | "kind" | "comparison"> & {
      readonly value: SweptValue;
      readonly isOwn: boolean;
      readonly winner: VariationWinner | undefined;
      readonly rivals: (Pick<GroupFinding["rivals"][number], "side" | "state"> & { id: string; protocol: string })[];
    })[];
  })[];
}

export interface SensitivityView {
  readonly data: SensitivityData;
  readonly section: Html;
  /** The name of the table's CSV file. */
  readonly file: string;
  readonly table: CsvTable;
}

function sensitivityText(verdict: Sensitivity, nameOf: ArmNamer): SensitivityText {
  const { ranges, winner, isCertain, comparisons } = verdict;
  if (winner === undefined || comparisons === 0) {
    const headline =
      comparisons === 0
        ? "No protocol here depends on a setting that can be varied alone."
        : "There is no result yet that a setting could change.";
    return { headline, turning: [], others: [], confidence: "" };
  }
  const withEffect = (...turns: readonly RangeResult["turn"][]) => ranges.filter(({ turn }) => turns.includes(turn));
  const [sure, likely] = [withEffect("turns", "ends"), withEffect("may")];
  const [open, holding] = [withEffect("open"), withEffect("holds")];
  const result = isCertain ? "the result" : "the result, which this stricter test has yet to confirm";
  const settle = `; ${moreSeedsText([...likely, ...open])} may settle it`;
  const headline = (): string => {
    const more = likely.length > 0 ? `, and ${count(likely.length)} more may` : "";
    if (sure.length > 0) return `${formatCountWithNoun(sure.length, "setting")} would change ${result}${more}.`;
    if (likely.length > 0) return `${formatCountWithNoun(likely.length, "setting")} may change ${result}${settle}.`;
    return `No setting tried ${open.length > 0 ? `seems to change ${result}${settle}` : `changes ${result}`}.`;
  };
  return {
    headline: headline(),
    turning: [...sure, ...likely].map((range) => changeSentence(range, verdict, nameOf)),
    others: [
      ...(open.length === 0 ? [] : [`The result seems to hold, but is unconfirmed, for ${formatRanges(open)}.`]),
      ...(holding.length === 0 ? [] : [`The result holds for ${formatRanges(holding)}.`]),
    ],
    confidence: `Settings were varied one at a time. The ${count(comparisons)} comparisons hold jointly at ${percentOf(1 - STUDY_ALPHA)}, so each needs more seeds than the main result.`,
  };
}

/** "about 4 more seeds", if that can be predicted for every open step. */
function moreSeedsText(ranges: readonly RangeResult[]): string {
  const open = ranges.flatMap(({ steps }) => steps.filter(({ winner, isOwn }) => winner === undefined && !isOwn));
  const counts = open.map(({ finding }) => finding.moreWorlds ?? Number.NaN);
  const maxSeeds = Math.max(...counts);
  return Number.isFinite(maxSeeds) ? `about ${formatCountWithNoun(maxSeeds, "more seed")}` : "more seeds";
}

/** "Listening interval 1 s or more: Resonance uses 0.930 times the energy of MQTT …." */
function changeSentence(range: RangeResult, { winner }: Sensitivity, nameOf: ArmNamer): string {
  const isSure = range.turn !== "may";
  const changed = range.steps.flatMap((step, i) => (changesResult(step, winner, isSure) ? [i] : []));
  const groups = Map.groupBy(changed, (i) => range.steps[i]![isSure ? "winner" : "likely"]);
  const parts = [...groups.values()].map((indices) => {
    const nearest = indices.reduce((a, b) => (Math.abs(b - range.own) < Math.abs(a - range.own) ? b : a));
    const at = indices.length === 1 ? "" : ` (at ${formatStepValue(range.steps[nearest]!.value)})`;
    const { finding } = range.steps[nearest]!;
    return `${formatSteps(range, indices)}${at}: ${findingSentence(finding, nameOf)}`;
  });
  return `${capital(range.name)} ${parts.join("; ")}${isSure ? nearerValueNote(range, winner, changed) : ""}.`;
}

/** A note if a value closer to the scenario's may already change the result. */
function nearerValueNote(range: RangeResult, winner: VariationWinner | undefined, changed: readonly number[]): string {
  const { steps, own, isOrdered } = range;
  const distance = (index: number): number => Math.abs(index - own);
  const nearest = Math.min(...changed.map(distance));
  const nearer = steps.findIndex(
    (step, i) => isOrdered && step.winner === undefined && changesResult(step, winner, false) && distance(i) < nearest,
  );
  return nearer < 0 ? "" : `; ${formatStepValue(steps[nearer]!.value)} may already change the result`;
}

/** "1 s or more" for values at one end of the range; otherwise a list. */
function formatSteps({ steps, isOrdered, own }: RangeResult, indices: readonly number[]): string {
  const [first, last] = [indices[0]!, indices.at(-1)!];
  const isWhole = isOrdered && indices.length > 1 && last - first === indices.length - 1;
  const isInterval = String(steps[own]!.value).startsWith("[");
  if (isWhole && last === steps.length - 1)
    return `${formatStepValue(steps[first]!.value)} or ${isInterval ? "wider" : "more"}`;
  if (isWhole && first === 0) return `${formatStepValue(steps[last]!.value)} or ${isInterval ? "narrower" : "less"}`;
  return joinList(indices.map((index) => formatStepValue(steps[index]!.value)));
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

function sensitivitySection(verdict: Sensitivity, words: SensitivityText, table: CsvTable): Html {
  const items = verdict.ranges.map((range) => rangeItem(range, verdict));
  return html`<section class="flip" aria-labelledby="flip"><h3 id="flip">Sensitivity</h3>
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
  return html`<li><h4>${capital(range.name)}</h4><ul class="steps">${steps}</ul><small>Why these values: ${keepUnitsTogether(range.source)}.</small></li>`;
}

/** "Resonance, 0.900× energy", with a question mark if not significant. */
function stepText({ finding, winner, likely }: StepResult): string {
  const leader = winner ?? likely;
  const doubt = winner === undefined ? "?" : "";
  if (leader === undefined) return "not known yet";
  if (leader === "equal") return `equal${doubt}`;
  if (leader === "none") return `none meets the target${doubt}`;
  const name = leader === "other" ? "neither" : leader;
  const isAlone = finding.outcome === "alone" || finding.rivals.some(({ state }) => state !== "counts");
  if (isAlone) return `only ${name}${doubt}`;
  if (finding.ratios.length === 0) return name + doubt;
  return `${name}, ${ratioLabel(finding.comparison!.mean, findingTerms(finding))}${doubt}`;
}

/** Builds the view; `undefined` if no setting was varied alone. */
export function sensitivityView(decision: Decision): SensitivityView | undefined {
  const { study } = decision;
  const analysis = analyseSensitivity(decision);
  if (analysis === undefined) return undefined;
  const arms = [...study.arms, ...(study.flip?.arms ?? [])];
  const words = sensitivityText(analysis, armNames({ arms, axes: study.axes }));
  const table = sensitivityCsv(analysis);
  const section = sensitivitySection(analysis, words, table);
  return { data: sensitivityData(analysis, words), section, file: SENSITIVITY_FILE, table };
}

function sensitivityData(verdict: Sensitivity, words: SensitivityText): SensitivityData {
  const { ranges, winner, isCertain, comparisons } = verdict;
  return {
    ...words,
    winner,
    isCertain,
    comparisons,
    ranges: ranges.map(({ steps, ...range }) => ({
      ...range,
      steps: steps.map(({ value, isOwn, winner, finding: { outcome, kind, rivals, comparison } }) => ({
        value,
        isOwn,
        winner,
        outcome,
        kind,
        rivals: rivals.map(({ side, state, arm: { id, protocol } }) => ({ side, state, id, protocol })),
        comparison,
      })),
    })),
  };
}

function sensitivityCsv({ ranges, winner }: Sensitivity): CsvTable {
  const all = ranges.flatMap(({ name, steps }) => {
    const { unit, values = [] } = toCommonUnit(steps.map(({ value }) => value)) ?? {};
    return steps.map((step, i) => ({ name, step, number: values[i], unit, ...step.finding }));
  });
  const bound = (value: number | undefined) => (Number.isFinite(value) ? Math.exp(value!) : undefined);
  return csvTable(all, {
    setting: ({ name }) => name,
    value: ({ step }) => sweptCell(step.value),
    isOwn: ({ step }) => step.isOwn,
    turns: ({ step }) => changesResult(step, winner, true),
    outcome: ({ outcome }) => outcome,
    first: ({ rivals }) => rivals[0]?.arm.protocol,
    second: ({ rivals }) => rivals[1]?.arm.protocol,
    quotient: ({ comparison }) => bound(comparison?.mean),
    quotientLow: ({ comparison }) => bound(comparison?.interval.low),
    quotientHigh: ({ comparison }) => bound(comparison?.interval.high),
    worlds: ({ comparison }) => comparison?.worlds,
    number: ({ number }) => number,
    unit: ({ unit }) => unit,
  });
}
