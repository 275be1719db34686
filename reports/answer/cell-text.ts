/** Formats the numbers of a table, identically for every output format. */
import { count, digitsBelowHundred, NOT_AVAILABLE, roundOutward } from "../../models/base/number-format.ts";
import type { Cell, Column, Measured } from "./answer.ts";

const DIGITS = 3;

function decimalPlaces(value: number): number {
  return value === 0 ? 0 : Math.min(20, Math.max(0, DIGITS - 1 - Math.floor(Math.log10(Math.abs(value)))));
}

function fixed(value: number, decimals: number): string {
  if (!Number.isFinite(value)) return value > 0 ? "∞" : "−∞";
  if (value !== 0 && decimals > 6) return value.toExponential(1);
  const [whole, fraction] = Math.abs(value).toFixed(decimals).split(".");
  return `${value < 0 ? "−" : ""}${count(Number(whole))}${fraction === undefined ? "" : `.${fraction}`}`;
}

/** The digits beyond three that keep a share below 100 % from printing as 100. */
function extraDigits(value: number): number {
  return Math.max(0, digitsBelowHundred(value) - DIGITS);
}

/** Three significant digits, or all before the point; a whole number has no decimals. */
export function significant(value: number): string {
  const extra = extraDigits(value);
  return fixed(value, Number.isInteger(value) ? 0 : decimalPlaces(Number(value.toPrecision(DIGITS + extra))) + extra);
}

/** At most three significant digits: 17,300. */
export function threeDigits(value: number): string {
  return significant(Math.abs(value) < 10 ** DIGITS ? value : Number(value.toPrecision(DIGITS)));
}

/**
 * A value and the ends of its interval, which are rounded outwards.
 * @param isPrecise for details: all digits before the point; otherwise three digits. Smaller values are rounded alike everywhere.
 */
export function formatMeasured(measured: Measured, isPrecise = false): MeasuredText {
  if (measured.objection !== undefined) return { value: NOT_AVAILABLE };
  const text = formatNumbers(measured, isPrecise && Math.abs(measured.value) >= 10 ** DIGITS);
  const { isNearLimit, mark = "", remark } = measured;
  const value =
    (isNearLimit ? Number(measured.value.toPrecision(Math.max(5, digitsBelowHundred(measured.value)))) : text.value) +
    mark;
  return { ...text, value: remark === undefined ? value : `${value} (${remark})` };
}

interface MeasuredText {
  readonly value: string;
  readonly low?: string;
  readonly high?: string;
  /** "±0.05"; absent if the two sides differ. */
  readonly margin?: string;
}

/** The decimal place of a value's third digit; negative from 1,000 up. */
function thirdDigitPlace(value: number): number {
  const size = Math.abs(value);
  return size < 10 ** DIGITS || !Number.isFinite(size)
    ? decimalPlaces(size)
    : DIGITS - 1 - Math.floor(Math.log10(size));
}

function formatNumbers({ value, low, high }: Measured, isPrecise: boolean): MeasuredText {
  const plain = isPrecise ? significant : threeDigits;
  if (low === undefined || high === undefined) return { value: plain(value) };
  const radius = Math.max(value - low, high - value);
  if (radius === 0) return { value: plain(value), low: plain(low), high: plain(high), margin: "±0" };
  const size = value === 0 ? radius : value;
  // A share of 100 % keeps the decimal of its lower end.
  const extra = extraDigits(value);
  const decimals = isPrecise ? 0 : thirdDigitPlace(0.999 * size) + extra;
  const placeOf = (figure: number) =>
    isPrecise || figure === 0 ? decimals : Math.min(decimals, thirdDigitPlace(figure) + extra);
  const print = (figure: number) => fixed(figure, Math.max(0, placeOf(figure)));
  const roundUp = (figure: number) => roundOutward(0, figure, placeOf(figure))[1];
  const from = -roundUp(-low);
  const to = roundUp(high);
  const shown = Number(isPrecise ? value.toFixed(decimals) : value.toPrecision(DIGITS + extra));
  const side = (length: number) => print(roundUp(length));
  // From the printed value, so that the sum is the printed end: a share never passes 100 %.
  const toEnd = (end: number) => side(Math.abs(end - shown)).replace(/^0\.0+$/, "0");
  const halfDigit = 10 ** -decimals / 2;
  const margin =
    radius < halfDigit
      ? `±${side(halfDigit)}`
      : Math.abs(high + low - 2 * value) < halfDigit
        ? `±${side(radius)}`
        : toEnd(to) === toEnd(from)
          ? `±${toEnd(to)}`
          : undefined;
  return { value: print(isPrecise ? value : shown), low: print(from), high: print(to), ...(margin && { margin }) };
}

/**
 * A cell as plain text.
 * @param intervals `none`; `short`: "3.71 ±0.05", or like `full` if it is lopsided; `full`: "3.71 [3.66, 3.76]"
 * @param isPrecise see {@link formatMeasured}
 */
export function cellText(cell: Cell, intervals: "none" | "short" | "full", isPrecise = false): string {
  return cellParts(cell, intervals, isPrecise).filter(Boolean).join(" ");
}

/** The value and the interval of {@link cellText}; the latter is "" if there is none. */
export function cellParts(
  cell: Cell,
  intervals: "none" | "short" | "full",
  isPrecise = false,
): readonly [string, string] {
  if (cell === null) return [NOT_AVAILABLE, ""];
  if (typeof cell === "string") return [cell, ""];
  const { low: _, high: __, ...point } = cell;
  const { value, low, high, margin } = formatMeasured(intervals === "none" ? point : cell, isPrecise);
  if (low === undefined) return [value, ""];
  if (intervals === "full") return [value, `[${low}, ${high}]`];
  // Room is scarce, so the ends have three digits, and zero has one.
  const ends = formatMeasured(cell);
  return [value, margin ?? `[${[ends.low!, ends.high!].map((end) => end.replace(/^0\.0+$/, "0")).join(", ")}]`];
}

/** A mean would mislead without an interval whose half-width exceeds this share of it, or for a PDR or missed alarms this many points. Our choices. */
const WIDE_SHARE = 0.5;
const WIDE_POINTS = 5;

/** Whether a cell's interval is wide enough to change what a reader concludes from its value. */
export function hasWideInterval(cell: Cell, { isInPoints }: Pick<Column, "isInPoints">): boolean {
  if (cell === null || typeof cell === "string") return false;
  const { value, low = value, high = value } = cell;
  return value !== 0 && (high - low) / 2 > (isInPoints ? WIDE_POINTS : WIDE_SHARE * Math.abs(value));
}

/** "latency (ms)". */
export function columnTitle({ title, unit }: Column): string {
  return unit === "" ? title : `${title} (${unit})`;
}
