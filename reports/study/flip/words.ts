/** The sensitivity analysis in sentences. */
import type { SweptValue } from "../../../src/experiment/sweep/study.ts";
import { STUDY_ALPHA } from "../../../src/verdict/verdict.ts";
import { count, formatCountWithNoun } from "../../number.ts";
import type { ArmNamer } from "../../protocols/arm-names.ts";
import { capital, joinList } from "../../protocols/words.ts";
import { percentOf } from "../../verdict/compared.ts";
import { findingSentence } from "../../verdict/worded.ts";
import { settingText } from "../settings.ts";
import { type Sensitivity, changesResult, type RangeResult, type Winner } from "./judge.ts";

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

export function sensitivityText(verdict: Sensitivity, nameOf: ArmNamer): SensitivityText {
  const { ranges, winner, isCertain, comparisons } = verdict;
  if (winner === undefined || comparisons === 0) {
    const headline =
      comparisons === 0
        ? "No protocol here depends on a setting that can be varied alone."
        : "There is no result yet that a setting could change.";
    return { headline, turning: [], others: [], confidence: "" };
  }
  const of = (...turns: readonly RangeResult["turn"][]) => ranges.filter(({ turn }) => turns.includes(turn));
  const [sure, likely, open, holding] = [of("turns", "ends"), of("may"), of("open"), of("holds")];
  const more = moreSeedsText([...likely, ...open]);
  return {
    headline: headlineText(sure.length, likely.length, { isCertain, isOpen: open.length > 0, more }),
    turning: [...sure, ...likely].map((range) => changeSentence(range, verdict, nameOf)),
    others: [
      ...(open.length === 0 ? [] : [`The result seems to hold, without certainty, for ${formatRanges(open)}.`]),
      ...(holding.length === 0 ? [] : [`The result holds for ${formatRanges(holding)}.`]),
    ],
    confidence: `Settings were varied one at a time. The ${count(comparisons)} comparisons hold jointly at ${percentOf(1 - STUDY_ALPHA)}, so each needs more seeds than the main result.`,
  };
}

interface Certainty {
  readonly isCertain: boolean;
  readonly isOpen: boolean;
  /** How many more seeds may settle it, as text. */
  readonly more: string;
}

function headlineText(sure: number, likely: number, { isCertain, isOpen, more }: Certainty): string {
  const result = isCertain ? "the result" : "the result, which is not yet certain itself";
  if (sure > 0)
    return `${formatCountWithNoun(sure, "setting")} would change ${result}${likely > 0 ? `, and ${count(likely)} more may` : ""}.`;
  if (likely > 0) return `${formatCountWithNoun(likely, "setting")} may change ${result}; ${more} may settle it.`;
  return isOpen
    ? `No setting tried seems to change ${result}; ${more} may settle it.`
    : `No setting tried changes ${result}.`;
}

/** "about 4 more seeds", if that can be predicted for every open step. */
function moreSeedsText(ranges: readonly RangeResult[]): string {
  const open = ranges.flatMap(({ steps }) => steps.filter(({ winner, isOwn }) => winner === undefined && !isOwn));
  const counts = open.map(({ finding }) => finding.moreWorlds ?? Number.NaN);
  const most = Math.max(...counts);
  return Number.isFinite(most) ? `about ${formatCountWithNoun(most, "more seed")}` : "more seeds";
}

/** "Listening interval 1 s or more: Resonance uses 0.930 times the energy of MQTT …." */
function changeSentence(range: RangeResult, { winner }: Sensitivity, nameOf: ArmNamer): string {
  const isSure = range.turn !== "may";
  const turned = range.steps.flatMap((step, i) => (changesResult(step, winner, isSure) ? [i] : []));
  const groups = Map.groupBy(turned, (i) => range.steps[i]![isSure ? "winner" : "likely"]);
  const parts = [...groups.values()].map((places) => {
    const nearest = places.reduce((a, b) => (Math.abs(b - range.own) < Math.abs(a - range.own) ? b : a));
    const at = places.length === 1 ? "" : ` (at ${formatStepValue(range.steps[nearest]!.value)})`;
    const { finding } = range.steps[nearest]!;
    return `${formatSteps(range, places)}${at}: ${findingSentence(finding, nameOf)}`;
  });
  return `${capital(range.name)} ${parts.join("; ")}${isSure ? nearerValueNote(range, winner, turned) : ""}.`;
}

/** A note if a value closer to the scenario's may already change the result. */
function nearerValueNote(range: RangeResult, winner: Winner | undefined, turned: readonly number[]): string {
  const { steps, own, isOrdered } = range;
  const distance = (place: number): number => Math.abs(place - own);
  const nearest = Math.min(...turned.map(distance));
  const sooner = steps.findIndex(
    (step, i) => isOrdered && step.winner === undefined && changesResult(step, winner, false) && distance(i) < nearest,
  );
  return sooner < 0 ? "" : `; ${formatStepValue(steps[sooner]!.value)} may already change the result`;
}

/** "1 s or more" for values at one end of the range; otherwise a list. */
function formatSteps({ steps, isOrdered, own }: RangeResult, places: readonly number[]): string {
  const [first, last] = [places[0]!, places.at(-1)!];
  const isWhole = isOrdered && places.length > 1 && last - first === places.length - 1;
  const isInterval = String(steps[own]!.value).startsWith("[");
  if (isWhole && last === steps.length - 1)
    return `${formatStepValue(steps[first]!.value)} or ${isInterval ? "wider" : "more"}`;
  if (isWhole && first === 0) return `${formatStepValue(steps[last]!.value)} or ${isInterval ? "narrower" : "less"}`;
  return joinList(places.map((place) => formatStepValue(steps[place]!.value)));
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
export function formatStepValue(value: SweptValue): string {
  return value === null ? "as in the scenario" : settingText(value);
}
