/** Sentences about the numbers of a chart. */
import { count, number } from "../number.ts";

const PREFIXES = [
  ["G", 1e9],
  ["M", 1e6],
  ["k", 1e3],
  ["", 1],
  ["m", 1e-3],
  ["µ", 1e-6],
] as const;

/** Formats a quantity with an SI prefix (159.6 J, 36.2 MB), or as a count if it has no unit (1,095). */
export function formatSiQuantity(value: number, unit: string): string {
  if (unit === "") return count(value);
  const size = Math.abs(value);
  // No millibytes.
  const isBelowUnit = size < 1 && unit.startsWith("B");
  if (size === 0 || !Number.isFinite(size) || isBelowUnit) return `${number(value)} ${unit}`;
  const [prefix, factor] = PREFIXES.find(([, least]) => size >= least) ?? PREFIXES.at(-1)!;
  return `${Number((value / factor).toPrecision(3))} ${prefix}${unit}`;
}

/** Joins sentences with spaces, skipping empty ones. */
export function joinSentences(...parts: readonly string[]): string {
  return parts.filter((part) => part !== "").join(" ");
}
