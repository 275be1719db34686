/** Words one contrast between two protocols, with two significant digits. */

import { count } from "../../../models/base/number-format.ts";
import { formatMeasured } from "../../../reports/answer/cell-text.ts";
import type { Aspect, Contrast } from "../../study/versus/claim.ts";
import type { ScaledColumn } from "../protocols/metric-column.ts";

/** From this ratio on, a change is a multiple instead of a percentage. */
const FAR_RATIO = 1.995;
const DIGITS_MAX = 6;

function withDigits(value: number, digits: number): string {
  const rounded = Number(value.toPrecision(digits));
  return rounded === 0 || rounded >= 10 ** (digits - 1) ? count(rounded) : rounded.toPrecision(digits);
}

/** Two significant digits, or as many as tell the figures from each other and a percentage from 100. */
export function distinctFigures(values: readonly number[], unit: string, digits = 2): readonly string[] {
  const texts = values.map((value) => withDigits(value, digits));
  const seemsWhole = unit === "%" && texts.some((text, i) => Number(text) === 100 && values[i] < 100);
  const isUnclear = seemsWhole || new Set(texts).size < new Set(values).size;
  return isUnclear && digits < DIGITS_MAX ? distinctFigures(values, unit, digits + 1) : texts;
}

/** By cost, the words after a multiple, an increase and a decrease. */
const CHANGES: { readonly [aspect in Aspect]?: readonly [string, string, string] } = {
  lifetime: ["as long", "longer", "shorter"],
  current: ["as much", "more", "less"],
  energy: ["as much", "more", "less"],
  bytes: ["as many", "more", "fewer"],
  messages: ["as many", "more", "fewer"],
};

/** Whether a contrast is of a cost, which can lack a ratio, as where one side sends nothing. */
export const isCost = ({ aspect }: Contrast): boolean => aspect in CHANGES;

/** A contrast that a sentence may state of two protocols at once. */
export interface SharedContrast extends Contrast {
  /** The second protocol's figures against the same rival. They lie on the same side of it. */
  readonly twin?: Pick<Contrast, "values" | "ratio">;
}

/** "2.4 to 2.8", or the one figure if they are equal. */
function figureRange(figures: readonly string[]): string {
  const toNumber = (figure: string): number => Number(figure.replaceAll(",", ""));
  return [...new Set(figures)].sort((a, b) => toNumber(a) - toNumber(b)).join(" to ");
}

/** "2.2 times as long", "34 % longer" or "95 % fewer", for a cost with a ratio. */
function changeText({ aspect, ratio, twin }: SharedContrast): string {
  const [multiple, more, less] = CHANGES[aspect]!;
  const { mean } = ratio!;
  const means = [mean, twin?.ratio?.mean ?? mean];
  if (mean >= FAR_RATIO) return `${figureRange(means.map((factor) => withDigits(factor, 2)))} times ${multiple}`;
  const percents = means
    .map((factor) => 100 * Math.abs(factor - 1))
    .map((percent) => (percent < 10 ? `${Math.round(percent)}` : distinctFigures([percent], "%")[0]));
  return `${figureRange(percents)} % ${mean > 1 ? more : less}`;
}

/** "2.03 to 2.29", rounded as in a table; "" if the ratio has no interval. */
export function intervalText({ ratio }: Contrast): string {
  if (ratio?.interval === undefined) return "";
  const { low, high } = formatMeasured({ value: ratio.mean, ...ratio.interval });
  return `${low} to ${high}`;
}

/** "0.68 to 1.36 times as long", for costs whose means are alike but whose seeds prove no tie; otherwise "". */
export function rangeText(cost: Contrast): string {
  const range = cost.outcome === "alike" && cost.isUncertain && intervalText(cost);
  return range ? `${range} times ${CHANGES[cost.aspect]![0]}` : "";
}

/** By main cost, the verb and its object. */
const PREDICATES: { readonly [aspect in Aspect]?: readonly [string, string] } = {
  lifetime: ["last", ""],
  current: ["draw", " current"],
  bytes: ["send", " bytes"],
};

/** What stands between the two names: "lasts 34 % longer than". */
export function predicateText(cost: Contrast, isPlural = false): string {
  const { aspect, outcome, ratio, isUncertain } = cost;
  const [verb, object] = PREDICATES[aspect]!;
  const range = rangeText(cost);
  const present = isPlural ? verb : `${verb}s`;
  if (range) return `${present} ${range}${object} as`;
  const does = isUncertain ? `may ${verb}` : present;
  if (outcome === "alike") return `${does} about ${CHANGES[aspect]![0]}${object} as`;
  return `${does} ${changeText(cost).replace("shorter", "less")}${object} ${ratio!.mean >= FAR_RATIO ? "as" : "than"}`;
}

/** By quality, the words for a higher and a lower value. */
const QUALITY_WORDS: { readonly [aspect in Aspect]?: readonly [string, string] } = {
  pdr: ["a higher PDR", "a lower PDR"],
  missed: ["more missed alarms", "fewer missed alarms"],
  error: ["more error", "less error"],
  accuracy: ["more accuracy", "less accuracy"],
  latency: ["more latency", "less latency"],
  commandPdr: ["a higher command PDR", "a lower command PDR"],
  commandLatency: ["slower commands", "faster commands"],
};

/** A gain or a price: "95 % fewer bytes", "more error (4.3 against 0.81 %)". */
export function clauseText(contrast: SharedContrast, { title, unit, perBase }: ScaledColumn): string {
  const { aspect, values, isUncertain } = contrast;
  const doubt = isUncertain ? "perhaps " : "";
  const words = QUALITY_WORDS[aspect];
  if (words === undefined) return `${doubt}${changeText(contrast)} ${aspect === "bytes" ? aspect : title}`;
  const print = (pair: readonly number[]) =>
    distinctFigures(
      pair.map((value) => value * perBase),
      unit,
    );
  const [own, other] = print(values);
  const [twin] = print(contrast.twin?.values ?? values);
  return `${doubt}${words[values[0] > values[1] ? 0 : 1]} (${figureRange([own, twin])} against ${`${other} ${unit}`.trimEnd()})`;
}

/** A change in the head-to-head table: a cost's ratio, or a quality's difference, which is judged only if it is notable. */
export function outcomeText(contrast: Contrast | undefined, { unit, perBase }: ScaledColumn): string {
  if (contrast === undefined || (contrast.outcome === undefined && contrast.aspect !== "saved")) return "";
  const { values, ratio, outcome = "alike", isUncertain } = contrast;
  const doubt = isUncertain ? "perhaps " : "";
  if (ratio !== undefined) return doubt + (outcome === "alike" ? "about equal" : changeText(contrast));
  const [own, other] = values.map((value) => value * perBase);
  if (withDigits(own, 3) === withDigits(other, 3)) return "equal";
  const amount = `${withDigits(Math.abs(own - other), 2)} ${unit === "%" ? "points" : unit}`;
  return outcome === "alike" ? `${own > other ? "+" : "−"}${amount}` : `${doubt}${outcome} by ${amount}`;
}
