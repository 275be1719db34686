/** Formats the numbers of a table, identically for every output format. */
import { count, NOT_AVAILABLE, roundOutward } from "../number-format.ts";
import type { Cell, Column, Measured } from "./answer.ts";

const DIGITS = 3;
/** Extra decimals shown for a narrow interval. */
const EXTRA_DECIMALS_MAX = 1;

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
  return fixed(value, Number.isInteger(value) ? 0 : decimalPlaces(Number(value.toPrecision(DIGITS))));
}

/** A value and the ends of its interval with the same decimals, the ends rounded outwards. */
export function formatMeasured(measured: Measured, extraDecimals = EXTRA_DECIMALS_MAX): MeasuredText {
  const text = formatNumbers(measured, extraDecimals);
  return { ...text, value: text.value + (measured.mark ?? "") };
}

interface MeasuredText {
  readonly value: string;
  readonly low?: string;
  readonly high?: string;
  /** "±0.05"; "+0.10−0.19" if the two sides differ. */
  readonly margin?: string;
}

function formatNumbers({ value, low, high }: Measured, extraDecimals: number): MeasuredText {
  if (low === undefined || high === undefined) return { value: significant(value) };
  const radius = Math.max(value - low, high - value);
  if (radius === 0) return { value: significant(value), low: significant(low), high: significant(high), margin: "±0" };
  const baseDecimals = decimalPlaces(value === 0 ? radius : value);
  const decimals =
    Math.abs(value) < 10 ** DIGITS && radius < 10 ** -baseDecimals ? baseDecimals + extraDecimals : baseDecimals;
  const [from, to] = roundOutward(low, high, decimals);
  const side = (length: number) => fixed(roundOutward(0, length, decimals)[1], decimals);
  // From the printed value, so that the sum is the printed end: a share never passes 100 %.
  const toEnd = (end: number) =>
    fixed(Math.abs(end - Number(value.toFixed(decimals))), decimals).replace(/^0\.0+$/, "0");
  const halfDigit = 10 ** -decimals / 2;
  const margin =
    radius < halfDigit
      ? `±${side(halfDigit)}`
      : Math.abs(high + low - 2 * value) < halfDigit
        ? `±${side(radius)}`
        : toEnd(to) === toEnd(from)
          ? `±${toEnd(to)}`
          : `+${toEnd(to)}−${toEnd(from)}`;
  return {
    value: fixed(value, decimals),
    low: fixed(from, decimals),
    high: fixed(to, decimals),
    margin,
  };
}

/**
 * A cell as plain text.
 * @param intervals `none`; `short`: "3.71 ±0.05"; `rounded`: the same, never with an extra decimal; `full`: "3.71 [3.66, 3.76]"
 */
export function cellText(cell: Cell, intervals: "none" | "short" | "rounded" | "full"): string {
  if (cell === null) return NOT_AVAILABLE;
  if (typeof cell === "string") return cell;
  const { value, low, high, margin } = formatMeasured(
    intervals === "none" ? { value: cell.value, mark: cell.mark ?? "" } : cell,
    intervals === "rounded" ? 0 : EXTRA_DECIMALS_MAX,
  );
  if (low === undefined) return value;
  return intervals !== "full" ? `${value} ${margin}` : `${value} [${low}, ${high}]`;
}

/** "latency (ms)". */
export function columnTitle({ title, unit }: Column): string {
  return unit === "" ? title : `${title} (${unit})`;
}
