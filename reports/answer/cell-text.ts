/** Formats the numbers of a table, identically for every output format. */
import { count, NOT_AVAILABLE, roundOutward } from "../number-format.ts";
import type { Cell, Column, Measured } from "./answer.ts";

const DIGITS = 3;
/** Extra decimals shown for a narrow interval. */
const EXTRA_DECIMALS_MAX = 1;
/** An interval whose two sides differ by at most this factor is shown as ± the longer one. Our choice. */
const SYMMETRIC = 1.5;
/** An interval whose longer side is within this fraction of the value is also shown with ±. Our choice. */
const NARROW = 0.1;

function decimalPlaces(value: number): number {
  return value === 0 ? 0 : Math.min(20, Math.max(0, DIGITS - 1 - Math.floor(Math.log10(Math.abs(value)))));
}

function fixed(value: number, decimals: number): string {
  if (!Number.isFinite(value)) return value > 0 ? "∞" : "−∞";
  if (value !== 0 && decimals > 6) return value.toExponential(1);
  const [whole, fraction] = Math.abs(value).toFixed(decimals).split(".");
  return `${value < 0 ? "−" : ""}${count(Number(whole))}${fraction === undefined ? "" : `.${fraction}`}`;
}

/** Three significant digits, or all before the point; a whole number has no decimals. */
export function significant(value: number): string {
  return fixed(value, Number.isInteger(value) ? 0 : decimalPlaces(value));
}

/** A value and the ends of its interval with the same decimals, the ends rounded outwards. */
export function formatMeasured({ value, low, high }: Measured): {
  value: string;
  low?: string;
  high?: string;
  radius?: string;
} {
  if (low === undefined || high === undefined) return { value: significant(value) };
  const radius = Math.max(value - low, high - value);
  if (radius === 0) return { value: significant(value), low: significant(low), high: significant(high), radius: "0" };
  const usual = decimalPlaces(value === 0 ? radius : value);
  const decimals = usual > 0 && radius < 10 ** -usual ? usual + EXTRA_DECIMALS_MAX : usual;
  const [from, to] = roundOutward(low, high, decimals);
  const isSymmetric = radius <= SYMMETRIC * Math.min(value - low, high - value) || radius <= NARROW * Math.abs(value);
  return {
    value: fixed(value, decimals),
    low: fixed(from, decimals),
    high: fixed(to, decimals),
    ...(isSymmetric && { radius: fixed(roundOutward(0, radius, decimals)[1], decimals) }),
  };
}

/**
 * A cell as plain text.
 * @param intervals `none`; `short`: "3.71 ±0.05" where that is about right; `full`: "3.71 [3.66, 3.76]"
 */
export function cellText(cell: Cell, intervals: "none" | "short" | "full"): string {
  if (cell === null) return NOT_AVAILABLE;
  if (typeof cell === "string") return cell;
  const { value, low, high, radius } = formatMeasured(intervals === "none" ? { value: cell.value } : cell);
  if (low === undefined) return value;
  return intervals === "short" && radius !== undefined ? `${value} ±${radius}` : `${value} [${low}, ${high}]`;
}

/** "latency (ms)". */
export function columnTitle({ title, unit }: Column): string {
  return unit === "" ? title : `${title} (${unit})`;
}
