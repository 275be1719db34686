/** Locale-independent formatting of numbers, shares, ratios and durations. */

import { formatDuration, groupThousands } from "./durations.ts";
import { US_PER_S } from "./units.ts";

/** Placeholder for an undefined quantity. */
export const NOT_AVAILABLE = "n/a";

const SIGNIFICANT_DIGITS = 4;

/** Formats an integer with thousands separators: 1,095. */
export function count(value: number | null): string {
  if (value === null || !Number.isFinite(value)) return NOT_AVAILABLE;
  return groupThousands(String(Math.round(value)));
}

/** Formats a number with four significant digits: 0.1235, 12.35, 1,235, 123,457. */
export function number(value: number | null): string {
  if (value === null || Number.isNaN(value)) return NOT_AVAILABLE;
  if (!Number.isFinite(value)) return value > 0 ? "∞" : "−∞";
  if (value === 0) return "0";
  const magnitude = Math.abs(value);
  if (magnitude >= 1000)
    return magnitude < 1e15 ? groupThousands(value.toFixed(0)) : value.toExponential(SIGNIFICANT_DIGITS - 1);
  if (magnitude < 0.0001) return value.toExponential(SIGNIFICANT_DIGITS - 1);
  return value.toPrecision(Math.max(SIGNIFICANT_DIGITS, digitsBelowHundred(value)));
}

/** The fewest significant digits with which a value just below 100 prints as less: 4 for 99.97. Other values need 1. */
export function digitsBelowHundred(value: number): number {
  let digits = 1;
  if (value < 100 - ROUNDING_TOLERANCE) while (Number(value.toPrecision(digits)) >= 100) digits++;
  return digits;
}

/**
 * Formats a fraction as a percentage with two significant digits: "0.35 %", "42 %", "250 %". A share below 1 never prints as 100, but gets
 * more digits: "99.6 %".
 * @param decimals a fixed number of decimals instead, for figures that readers compare: "85.3 %"
 */
export function formatShare(share: number, decimals?: number): string {
  const percent = 100 * share;
  const digits = Math.max(2, digitsBelowHundred(percent));
  if (decimals !== undefined) return `${percent.toFixed(Math.max(decimals, digits - 2))} %`;
  return `${Math.abs(percent) >= 100 ? count(percent) : Number(percent.toPrecision(digits))} %`;
}

/** {@link formatShare} without the sign, for a column or for the start of a range: "42". */
export function formatShareFigure(share: number, decimals?: number): string {
  return formatShare(share, decimals).replace(" %", "");
}

/** Formats a count with its noun: "1 node", "2,000 nodes". */
export function formatCountOf(amount: number, noun: string): string {
  return `${count(amount)} ${noun}${amount === 1 ? "" : "s"}`;
}

/** Formats with two significant digits, or as an integer from 10 up; predictions are no more precise. */
export function formatTwoDigits(value: number): string {
  return value >= 10 ? count(value) : String(Number(value.toPrecision(2)));
}

/** Tolerance for floating-point error around a round number. */
export const ROUNDING_TOLERANCE = 1e-6;

/** Rounds a range outward to `decimals` places, so that it never narrows. */
export function roundOutward(low: number, high: number, decimals: number): readonly [low: number, high: number] {
  const scale = Number(`1e${decimals}`);
  return [Math.floor(low * scale + ROUNDING_TOLERANCE) / scale, Math.ceil(high * scale - ROUNDING_TOLERANCE) / scale];
}

/** Smaller ratios are shown as fractions: 1/286. */
const SMALLEST_DECIMAL = 0.01;

/** Ratios beyond this or its inverse are shown as a bound. */
const MAX_RATIO = 10_000;

/** Formats value ÷ reference: 0.120×, 1/286, > 10,000×; "n/a" if either is missing or the reference is zero. */
export function ratio(value: number | null, reference: number | null): string {
  if (value === null || reference === null || reference === 0) return NOT_AVAILABLE;
  const quotient = value / reference;
  if (!Number.isFinite(quotient)) return NOT_AVAILABLE;
  if (quotient === 0) return "0×";
  if (quotient > MAX_RATIO) return `> ${groupThousands(String(MAX_RATIO))}×`;
  if (quotient < 1 / MAX_RATIO) return `< 1/${groupThousands(String(MAX_RATIO))}`;
  if (quotient >= 100) return `${groupThousands(quotient.toFixed(0))}×`;
  return quotient < SMALLEST_DECIMAL ? `1/${groupThousands((1 / quotient).toFixed(0))}` : `${quotient.toPrecision(3)}×`;
}

/** Formats a duration: 22 d 16 h, 1 min 30 s, 0.25 s. Rounds to minutes from one day up, and to seconds from one minute up. */
export function duration(seconds: number): string {
  const step = seconds >= 86_400 ? 60 : seconds >= 60 ? 1 : undefined;
  return formatDuration((step === undefined ? seconds : Math.round(seconds / step) * step) * US_PER_S);
}

/** A unit, with its count per base unit. */
export interface UnitScale {
  readonly unit: string;
  readonly perBase: number;
}

/** Returns the first unit in which the largest value is at least 1, or else the last. `scales` runs from large to small. */
export function fittingScale(values: readonly (number | null)[], scales: readonly UnitScale[]): UnitScale {
  const largest = Math.max(0, ...values.map((value) => Math.abs(value ?? 0)).filter(Number.isFinite));
  if (largest === 0) return scales[0];
  return scales.find(({ perBase }) => largest * perBase >= 1) ?? scales.at(-1)!;
}
