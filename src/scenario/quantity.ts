/**
 * Parses and prints quantities with units ("125 ms", "2 %", "2000 mAh").
 * Decimals are converted exactly and rounded once, to the nearest double: "0.1 s" is 100000 µs, and {@link parseQuantity} reads the output
 * of {@link printQuantity} back as the same number.
 */
import * as BigDecimal from "effect/BigDecimal";
import * as Option from "effect/Option";
import { BoundedCache } from "../../models/base/bounded-cache.ts";
import { log10 } from "../../models/base/maths.ts";
import type { Dimension, Quantity } from "../../models/base/parameters.ts";
import { DIMENSIONS, unitsOf } from "./units.ts";
import { didYouMean, type InvalidValue } from "./value-error.ts";

/** A value with its unit as written (`undefined` if none), or an error. */
export type ParsedQuantity =
  | { readonly ok: true; readonly value: number; readonly unit: string | undefined }
  | { readonly ok: false; readonly fault: InvalidValue };

/** Far more than a double's 17 digits; bounds the parsing time. */
const LONGEST_TEXT = 100;
const NUMBER_AND_UNIT = /^([+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d{1,3})?)\s*(.*)$/u;
/** Sensor units: "Hz", "°C", "mm/s", "m/s²", "%". */
const SENSOR_UNIT = /^[\p{L}°%‰][\p{L}\p{N}°%/·²³^.*-]{0,15}$/u;
/** Factors to mW, for a power given in watts instead of dBm. */
const WATTS: { readonly [unit: string]: string } = { nW: "1e-6", uW: "0.001", µW: "0.001", mW: "1", W: "1000" };

/** Lists the units accepted for a dimension. */
export function acceptedUnits(dimension: Dimension): readonly string[] {
  return [...Object.keys(unitsOf(dimension).factors), ...(dimension === "power" ? Object.keys(WATTS) : [])];
}

/** Describes a dimension for messages: "a time such as 10 s". */
export function expectedQuantity(dimension: Dimension): string {
  const { noun, example } = unitsOf(dimension);
  return `${noun} such as ${example}`;
}

/** The dimensions that a setting accepts. */
export function dimensionsOf({ dimension, or }: Quantity): readonly Dimension[] {
  return or === undefined ? [dimension] : [dimension, or];
}

/** The first of some dimensions that has a value's unit. */
export function findDimension(dimensions: readonly Dimension[], input: string | number): Dimension | undefined {
  const unit = NUMBER_AND_UNIT.exec(normalize(input).slice(0, LONGEST_TEXT))?.[2] ?? "";
  return dimensions.find((dimension) => acceptedUnits(dimension).includes(unit));
}

function normalize(input: string | number): string {
  return typeof input === "number" ? String(input) : input.trim().replace(/^−/u, "-");
}

/**
 * Parses a text with a unit, or a bare number for fractions and sensor values. Checks the dimension's limits (whole µs and bytes, fractions
 * up to 1, no negative lengths …).
 * @param accepted all dimensions of the setting, for errors
 */
export function parseQuantity(
  dimension: Dimension,
  input: string | number,
  accepted: readonly Dimension[] = [dimension],
): ParsedQuantity {
  const expected = accepted.map(expectedQuantity).join(", or ");
  const text = normalize(input);
  const match = text.length <= LONGEST_TEXT ? NUMBER_AND_UNIT.exec(text) : null;
  if (match === null) return { ok: false, fault: { expected, ...commaHint(text) } };
  const [, digits, unit] = match as unknown as [string, string, string];
  if (unit === "")
    return unitsOf(dimension).bare
      ? checkRange(dimension, multiplyExactly(digits, "1"), undefined)
      : { ok: false, fault: { expected, hint: "add the unit" } };
  if (dimension === "sensor") {
    if (!SENSOR_UNIT.test(unit)) return { ok: false, fault: { expected, ...commaHint(text) } };
    return checkRange(dimension, multiplyExactly(digits, "1"), unit);
  }
  if (dimension === "power" && Object.hasOwn(WATTS, unit)) return fromWatts(multiplyExactly(digits, WATTS[unit]), unit);
  const { factors } = unitsOf(dimension);
  if (!Object.hasOwn(factors, unit)) return { ok: false, fault: { expected, ...unitHint(accepted, text, unit) } };
  return checkRange(dimension, multiplyExactly(digits, factors[unit]), unit);
}

/** Exact division is slow, and each cell of a sweep prints mostly the same quantities. The capacity is our choice. */
const printedQuantities = new BoundedCache<string>(1000);

/**
 * Prints a quantity in the unit that needs the fewest digits.
 * @param sensorUnit the scenario's sensor unit, if any
 * @returns a text, or a number for a sensor value without unit
 */
export function printQuantity(dimension: Dimension, value: number, sensorUnit?: string): string | number {
  if (dimension === "sensor") return sensorUnit === undefined ? value : `${value} ${sensorUnit}`;
  return printedQuantities.get(`${dimension} ${value}`, () => printInShortestUnit(dimension, value));
}

function printInShortestUnit(dimension: Exclude<Dimension, "sensor">, value: number): string {
  const { factors, printed, example } = unitsOf(dimension);
  if (value === 0) return example.replace(/^\S+/u, "0");
  const exact = BigDecimal.fromStringUnsafe(String(value));
  let best: { readonly digits: string; readonly unit: string; readonly length: number } | undefined;
  for (const unit of printed) {
    const factor = BigDecimal.fromStringUnsafe(factors[unit]);
    const amount = BigDecimal.divideUnsafe(exact, factor);
    const smallest = unit === printed[printed.length - 1];
    if (!BigDecimal.equals(BigDecimal.multiply(amount, factor), exact)) continue;
    if (Math.abs(BigDecimal.toNumberUnsafe(amount)) < 1 && !smallest) continue;
    const digits = BigDecimal.format(amount);
    const length = readingLength(digits);
    if (best === undefined || length < best.length) best = { digits, unit, length };
  }
  const { digits, unit } = best!; // the smallest unit always fits: its factor is a power of ten
  return `${digits} ${unit}`;
}

/** Character count, with integer digits beyond the fourth counted twice. */
function readingLength(digits: string): number {
  const [whole] = digits.split(".") as [string];
  return digits.length + Math.max(0, whole.length - 4);
}

function multiplyExactly(digits: string, factor: string): BigDecimal.BigDecimal {
  const amount = Option.getOrThrow(BigDecimal.fromString(digits));
  return BigDecimal.multiply(amount, BigDecimal.fromStringUnsafe(factor));
}

function checkRange(dimension: Dimension, exact: BigDecimal.BigDecimal, unit: string | undefined): ParsedQuantity {
  const { whole, noun, minimum, maximum } = unitsOf(dimension);
  const value = BigDecimal.toNumberUnsafe(exact) + 0; // + 0: no negative zero
  if (value < minimum || value > maximum) {
    const limits =
      value < minimum ? `at least ${quantityText(dimension, minimum)}` : `at most ${quantityText(dimension, maximum)}`;
    return { ok: false, fault: { expected: `${noun} of ${limits}` } };
  }
  if (whole && !BigDecimal.isInteger(exact)) {
    const step = dimension === "time" ? "whole microseconds" : "whole bytes";
    return { ok: false, fault: { expected: `${noun} in ${step}` } };
  }
  return { ok: true, value, unit };
}

function fromWatts(milliwatts: BigDecimal.BigDecimal, unit: string): ParsedQuantity {
  const mW = BigDecimal.toNumberUnsafe(milliwatts);
  if (!(mW > 0 && mW < Infinity)) return { ok: false, fault: { expected: "a power above 0 W, such as 1 mW or 0 dBm" } };
  return { ok: true, value: 10 * log10(mW) + 0, unit };
}

/** Like {@link printQuantity}, but always returns a string. */
export function quantityText(dimension: Dimension, value: number): string {
  return String(printQuantity(dimension, value));
}

function commaHint(text: string): { hint?: string } {
  return /^[+-]?\d+,\d/u.test(text) ? { hint: "write decimals with a point" } : {};
}

function unitHint(accepted: readonly Dimension[], text: string, unit: string): { hint?: string } {
  const comma = commaHint(text);
  if (comma.hint !== undefined) return comma;
  if (accepted.includes("time") && unit === "m") return { hint: "minutes are written min" };
  const units = `the units are ${accepted.flatMap((dimension) => unitsOf(dimension).printed.toReversed()).join(", ")}`;
  // The number was meant in that unit, so a similar spelling would give a wrong value.
  const other = findDimension(DIMENSIONS, text);
  if (other !== undefined) return { hint: `${text} is ${unitsOf(other).noun}; ${units}` };
  return { hint: didYouMean(unit, accepted.flatMap(acceptedUnits)) ?? units };
}

/**
 * Parses a time generated by the program itself.
 * @throws Error if it is invalid
 */
export function parseTimeUs(written: string): number {
  const time = parseQuantity("time", written);
  if (!time.ok) throw new Error(`"${written}" is not a time.`);
  return time.value;
}
