/** Value helpers for charts: rounding, formatting, time units, log ticks and row grouping. */
import { count, number } from "../../models/base/number-format.ts";

/** Sufficient, since a 1,000 px chart resolves three digits. */
const DIGITS = 4;

/** Rounds to significant digits; `null` if missing or not finite. */
export function roundSignificant(value: number | null | undefined, digits = DIGITS): number | null {
  if (value === null || value === undefined || !Number.isFinite(value)) return null;
  return Number(value.toPrecision(digits)) + 0;
}

/** Returns the value, or 0 if missing or not finite. */
export function orZero(value: number | null | undefined): number {
  return value !== null && value !== undefined && Number.isFinite(value) ? value : 0;
}

/** Groups a column's row indices by value. */
export function groupRowIndices(column: readonly string[]): ReadonlyMap<string, readonly number[]> {
  return Map.groupBy(column.keys(), (row) => column[row]);
}

/** Over more decades, only powers of ten get ticks. */
const DECADES_MAX = 3;

/** Fewer ticks do not show the scale. */
const TICKS_MIN = 3;

/**
 * Returns log-axis ticks within the range of the (positive) values: powers of ten, plus 2× and 5× for short ranges, and evenly spaced
 * values for the shortest.
 */
export function logTicks(values: readonly number[]): readonly number[] {
  const min = values.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const max = values.reduce((a, b) => Math.max(a, b), 0);
  if (!(min > 0) || !Number.isFinite(max)) return [];
  const first = Math.floor(Math.log10(min));
  const last = Math.ceil(Math.log10(max));
  const steps = Math.log10(max / min) > DECADES_MAX ? [1] : [1, 2, 5];
  const powers = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  const ticks = powers.flatMap((power) => steps.map((step) => Number(`${step}e${power}`)));
  const inRange = ticks.filter((tick) => tick >= min && tick <= max);
  return inRange.length >= TICKS_MIN ? inRange : evenTicks(min, max);
}

/** The multiples in a range of the largest round step that has at least {@link TICKS_MIN} there. */
function evenTicks(min: number, max: number): readonly number[] {
  if (min === max) return [min];
  const limit = (max - min) / TICKS_MIN;
  const power = 10 ** Math.floor(Math.log10(limit));
  const step = power * ([5, 2].find((factor) => factor * power <= limit) ?? 1);
  const first = Math.ceil(min / step);
  return Array.from(
    { length: Math.floor(max / step) - first + 1 },
    (_, i) => roundSignificant((first + i) * step, 12)!,
  );
}

export interface TimeUnit {
  readonly unit: "s" | "min" | "h" | "d";
  readonly seconds: number;
}

const UNITS: readonly TimeUnit[] = [
  { unit: "d", seconds: 86_400 },
  { unit: "h", seconds: 3_600 },
  { unit: "min", seconds: 60 },
  { unit: "s", seconds: 1 },
];

/** Returns the largest unit that fits at least three times into the duration. */
export function chooseTimeUnit(durationS: number): TimeUnit {
  return UNITS.find(({ seconds }) => durationS >= 3 * seconds) ?? UNITS.at(-1)!;
}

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
  const [prefix, factor] = PREFIXES.find(([, min]) => size >= min) ?? PREFIXES.at(-1)!;
  return `${Number((value / factor).toPrecision(3))} ${prefix}${unit}`;
}

/** Joins sentences with spaces, skipping empty ones. */
export function joinSentences(...parts: readonly string[]): string {
  return parts.filter((part) => part !== "").join(" ");
}
