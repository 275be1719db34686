/** Finds the rows of a log whose readings are far from the rest, and words the question about them. */

import { count } from "../../../../../models/base/number-format.ts";
import { joinList } from "../../../../../models/base/text-format.ts";
import { type FarLimits, findFarLimits, isFar } from "../../../../../models/sensor/far-readings.ts";
import type { Recording } from "./recording.ts";

export interface FarRows {
  readonly limits: FarLimits;
  /** Says where they are, and asks whether they are faults or events. */
  readonly question: string;
}

/** Our choice: the question then fits three lines. */
const MAX_LISTED = 5;

/**
 * @param subject names the readings: "log.csv", or "temperature in log.csv"
 * @returns `undefined` for an ordinary log
 */
export function findFarRows(nodes: readonly Omit<Recording, "timesUs">[], subject: string): FarRows | undefined {
  const limits = findFarLimits(nodes.map(({ values }) => values));
  if (limits === undefined) return undefined;
  const far: { readonly value: number; readonly line: number }[] = [];
  let low = Number.POSITIVE_INFINITY;
  let high = Number.NEGATIVE_INFINITY;
  for (const { values, lines } of nodes)
    values.forEach((value, at) => {
      if (isFar(value, limits)) far.push({ value, line: lines[at] });
      else [low, high] = [Math.min(low, value), Math.max(high, value)];
    });
  const distance = (value: number): number => Math.max(low - value, value - high);
  const listed = far
    .toSorted((a, b) => distance(b.value) - distance(a.value) || a.line - b.line)
    .slice(0, MAX_LISTED)
    .sort((a, b) => a.line - b.line)
    .map(({ value, line }) => `${value} on line ${line}`);
  const more = far.length > MAX_LISTED ? [`${count(far.length - MAX_LISTED)} more`] : [];
  const usual = low === high ? `are ${low}` : `lie between ${low} and ${high}`;
  const ask =
    far.length === 1
      ? "Is that a fault of the sensor, or a real event?"
      : "Are these faults of the sensor, or real events?";
  return {
    limits,
    question: `The readings of ${subject} ${usual}, except for ${joinList([...listed, ...more])}. ${ask}`,
  };
}
