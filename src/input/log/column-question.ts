/** A question about a log that only its owner can answer, as data for the terminal and the page. */

import { NONE } from "./log-hints.ts";

export interface ColumnQuestion {
  /** The flag that answers it, without its dashes. */
  readonly flag:
    | "timestamp"
    | "date-order"
    | "value"
    | "node"
    | "metric"
    | "event"
    | "decimal"
    | "far-readings"
    | "between-rows";
  readonly text: string;
  readonly choices: readonly ColumnChoice[];
  /** Present if it needs an answer only with these answers to other flags. */
  readonly onlyWith?: { readonly value?: string; readonly metric?: string; readonly node?: string };
}

export interface ColumnChoice {
  /** A column's name, or a word such as `none`. */
  readonly name: string;
  /** Sample cells of the column, or what the word means. */
  readonly about: string;
  /** Present if the answer names some of the column's values. */
  readonly values?: readonly string[];
  /** For `--value`: what is then read, which decides the later questions. */
  readonly holds?: keyof typeof LATER_FLAGS;
}

/** The questions that each kind of answer to `--value` leaves open. */
const LATER_FLAGS = {
  readings: ["node", "metric", "decimal", "far-readings", "between-rows"],
  messages: ["node", "event"],
  lines: [],
  nodes: ["decimal", "far-readings", "between-rows"],
} as const;

/**
 * What is left of a question after the earlier answers: the choices that it still has, or none if it is needless.
 * @param earlier the choices that were made for the questions before it
 * @param answers their values, by flag
 */
export function remainingChoices(
  { flag, choices, onlyWith = {} }: ColumnQuestion,
  earlier: readonly ColumnChoice[],
  answers: { readonly [flag: string]: string | undefined },
): readonly ColumnChoice[] {
  if (Object.entries(onlyWith).some(([other, answer]) => answers[other] !== answer)) return [];
  const holds = earlier.find(({ holds }) => holds !== undefined)?.holds;
  if (holds !== undefined && !LATER_FLAGS[holds].some((later) => later === flag)) return [];
  const isTaken = (name: string): boolean => earlier.some((choice) => choice.name === name);
  const left = choices.filter(({ name }) => name === NONE || !isTaken(name));
  return left.some(({ name }) => name !== NONE) ? left : [];
}

/** The flag's value for a choice. @param picked some of the choice's `values`; one for `--metric` */
export function toAnswer(flag: ColumnQuestion["flag"], { name }: ColumnChoice, picked: readonly string[]): string {
  if (picked.length === 0) return name;
  return flag === "metric" ? picked[0] : `${name}=${picked.join(",")}`;
}
