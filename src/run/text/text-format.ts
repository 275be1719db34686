/** Formats lists, numbers and counts for explanations. */
import type { BuiltWorld } from "../setup/world.ts";

/** "a", "a and b", "a, b and 3 more". */
export function formatNameList(names: readonly string[], maxNames = 3): string {
  const left = names.length - maxNames;
  const shown = left > 1 ? [...names.slice(0, maxNames), `${left} more`] : names;
  return shown.length < 2 ? (shown[0] ?? "") : `${shown.slice(0, -1).join(", ")} and ${shown.at(-1)}`;
}

/** At most four significant digits: "0.11", "58.25", "12,030". */
export function formatFigure(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 4 });
}

/** A reading with its unit: "58.25 Hz". */
export function formatReading(value: number, { context }: Pick<BuiltWorld, "context">): string {
  return `${formatFigure(value)}${context.sensorUnit === undefined ? "" : ` ${context.sensorUnit}`}`;
}

/** "1 message", "2,007 messages". */
export function formatCountOf(count: number, noun: string): string {
  return `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;
}

/** "once", "twice", "5 times". */
export function formatTimes(count: number): string {
  return count === 1 ? "once" : count === 2 ? "twice" : `${count.toLocaleString("en")} times`;
}
