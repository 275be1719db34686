/** Formats readings and counts for explanations. */

import type { ProtocolContext } from "../../../sim/protocol/framework/protocol-model.ts";

/** At most four significant digits: "0.11", "58.25", "12,030". */
export function formatFigure(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 4 });
}

/** A reading with its unit: "58.25 Hz". */
export function formatReading(
  value: number,
  { context }: { readonly context: Pick<ProtocolContext, "sensorUnit"> },
): string {
  return `${formatFigure(value)}${context.sensorUnit === undefined ? "" : ` ${context.sensorUnit}`}`;
}

/** "once", "twice", "5 times". */
export function formatTimes(count: number): string {
  return count === 1 ? "once" : count === 2 ? "twice" : `${count.toLocaleString("en")} times`;
}
