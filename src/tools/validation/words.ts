/** Formats comparisons as text. */
import { number } from "../../../models/base/number-format.ts";
import type { Comparison, KindSummary } from "./compare.ts";
import type { Kind } from "./published.ts";

/** Errors below this (0.001 %) are printed as zero. */
const NEGLIGIBLE = 1e-5;

/** A relative error: +3.5 %, −48 %, 0 %. */
export function errorText(relativeError: number): string {
  if (!Number.isFinite(relativeError)) return "n/a";
  const size = Math.abs(relativeError);
  if (size < NEGLIGIBLE) return "0 %";
  const percent = size * 100;
  return `${relativeError < 0 ? "−" : "+"}${percent >= 10 ? percent.toFixed(0) : Number(percent.toPrecision(2))} %`;
}

/** The size of a relative error, without a sign. */
export function sizeText(relativeError: number): string {
  return errorText(Math.abs(relativeError)).replace("+", "");
}

/** Formats a number; integers have no decimals. */
export function valueText(value: number): string {
  if (Number.isInteger(value)) return number(value).replace(/\.0+$/, "").replace("-", "−");
  return number(value).replace("-", "−");
}

/** A number as its source prints it, with a typographic minus and thousands separators. */
export function printedText(printed: string): string {
  const text = /^\d{4,}$/.test(printed) ? valueText(Number(printed)) : printed;
  return text.replace(/-/g, "−");
}

export const KIND_MEANS: { readonly [K in Kind]: string } = {
  exact:
    "follow from a formula, a format or a program: ours should agree to the last printed digit, or within the sampling error of a simulation",
  fitted: "have set constants of the model, so that they test its form only",
  restated: "were measured, but ours only reads a constant back or mostly repeats a fitted row",
  measured: "were measured, or simulated in more detail, and have set nothing: only these are predictions",
  control: "repeat a prediction with what was learnt of the measured hardware, to test the cause of a miss",
  calculated: "were reckoned by hand by who sells or built the node: agreement shows the same arithmetic",
};

/** The opening sentence: how many values are compared and how many agree. */
export function openingOf(compared: readonly Comparison[]): string {
  const missed = compared.filter(({ isMissed }) => isMissed).length;
  return `${compared.length} values that others published, computed again with today's models: ${compared.length - missed} met, ${missed} missed.`;
}

/** Summarises the errors of predictions only, since the other rows would flatter the models. */
export function predictionsText(compared: readonly Comparison[]): string {
  const predictions = compared.filter(({ kind }) => kind === "measured");
  const missed = predictions.filter(({ isMissed }) => isMissed).length;
  return predictions.length === 0
    ? "None is a prediction."
    : `Predictions: ${predictions.length}, of which ${missed} missed.`;
}

/** Summarises the errors of one kind of row. */
export function kindText({ kind, rows, medianError, worst }: KindSummary): string {
  return `${kind}: ${rows} rows, median error ${sizeText(medianError)}, worst ${sizeText(worst.relativeError)}`;
}

/** Describes a miss: its name, both values, and the reason if known. */
export function missText({ row, printed, ours, unit, relativeError, reason }: Comparison): string {
  const values = `${valueText(ours)} instead of ${printedText(printed)}${unit === "" ? "" : ` ${unit}`}`;
  return `${row}: ${values} (${errorText(relativeError)})${reason === undefined ? "" : `, since ${reason}`}`;
}
