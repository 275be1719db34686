/**
 * Parses ranges: `0.05..0.3:0.05`, `10 s..60 s:10 s`, `1..5` (step 1), `1 s..64 s:x2` (factor 2). Arithmetic is decimal, so 0.1 + 0.2 is
 * 0.3.
 */
import * as BigDecimal from "effect/BigDecimal";
import { log10 } from "../../../models/base/maths.ts";
import type { Dimension } from "../../../models/base/parameters.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { SweptValue } from "../../scenario/sweep/axis.ts";
import { UNITS } from "../../scenario/units.ts";
import type { InvalidValue } from "../../scenario/value-error.ts";

export type ParsedRange =
  { readonly ok: true; readonly values: readonly SweptValue[] } | ({ readonly ok: false } & InvalidValue);

/** Per swept setting. */
export const MAXIMUM_VALUES = 100_000;

/** Significant digits with a fractional factor: 1, 1.5, 2.25, 3.38. */
const GEOMETRIC_DIGITS = 3;
/** Working precision of a geometric series. */
const DIGITS_CARRIED = 40;

const NUMBER = String.raw`[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d{1,2})?`;
const UNIT = String.raw`[\p{L}°%‰][\p{L}\p{N}°%‰/·²³^*-]*`;
const AMOUNT = String.raw`(${NUMBER})\s*(${UNIT})?`;
const RANGE = new RegExp(String.raw`^${AMOUNT}\s*\.\.\s*${AMOUNT}(?:\s*:\s*(?:[x×*]\s*(${NUMBER})|${AMOUNT}))?$`, "u");
const LIKE_A_RANGE = /^[+-]?\.?\d.*\.\.\s*[+-]?\.?\d/u;
const LONGEST_TEXT = 200;

/** The syntax, for error messages. */
export const RANGE_EXPECTED = "a range such as 10 s..60 s:10 s, 1..5, or 1 s..64 s:x2 to double each step";

/** Parses a range, including its end if a step lands on it; `undefined` if the text is not a range. */
export function readRange(input: string): ParsedRange | undefined {
  const text = input.trim().replaceAll("−", "-");
  if (text.length > LONGEST_TEXT || !LIKE_A_RANGE.test(text)) return undefined;
  const match = RANGE.exec(text);
  if (match === null) return { ok: false, expected: RANGE_EXPECTED };
  const [, from, fromUnit, to, toUnit, factor, step = "1", stepUnit] = match as (string | undefined)[];
  const unit = fromUnit ?? toUnit ?? stepUnit;
  // A range in dBm has steps in dB.
  const units = [unit, toUnit ?? unit, stepUnit === "dB" && unit === "dBm" ? unit : (stepUnit ?? unit)];
  const scale = commonScale(units);
  if (scale === undefined) return { ok: false, expected: "a range whose ends and step have compatible units" };
  const low = scale.read(from!, units[0]);
  const high = scale.read(to!, units[1]);
  if (BigDecimal.isGreaterThan(low, high))
    return { ok: false, expected: "a range from the smaller value to the larger" };
  const values =
    factor === undefined
      ? arithmeticSeries(low, high, scale.read(step, units[2]))
      : geometricSeries(low, high, decimal(factor));
  return "expected" in values ? { ok: false, ...values } : { ok: true, values: values.map(scale.write) };
}

type Decimal = BigDecimal.BigDecimal;

function arithmeticSeries(low: Decimal, high: Decimal, step: Decimal): readonly Decimal[] | InvalidValue {
  if (!BigDecimal.isPositive(step)) return { expected: "a step above 0" };
  const steps = BigDecimal.toNumberUnsafe(BigDecimal.subtract(high, low)) / BigDecimal.toNumberUnsafe(step);
  if (!(steps < MAXIMUM_VALUES)) return tooMany;
  const values: Decimal[] = [];
  for (let value = low; !BigDecimal.isGreaterThan(value, high); value = BigDecimal.sum(value, step)) values.push(value);
  if (values.length > 1 || BigDecimal.equals(low, high)) return values;
  return { expected: "a step that is smaller than the range", hint: "the default step of a range is 1" };
}

function geometricSeries(low: Decimal, high: Decimal, factor: Decimal): readonly Decimal[] | InvalidValue {
  if (!BigDecimal.isPositive(low)) return { expected: "a geometric range that starts above 0" };
  if (!BigDecimal.isGreaterThan(factor, decimal("1"))) return { expected: "a factor above 1, such as x2" };
  if (BigDecimal.equals(low, high)) return [low];
  const number = BigDecimal.toNumberUnsafe;
  if (log10(number(high) / number(low)) / log10(number(factor)) > MAXIMUM_VALUES) return tooMany;
  const isWhole = BigDecimal.isInteger(factor);
  const values: Decimal[] = [];
  let value = low;
  while (!BigDecimal.isGreaterThan(value, high)) {
    values.push(isWhole ? value : roundToDigits(value, GEOMETRIC_DIGITS));
    value = roundToDigits(BigDecimal.multiply(value, factor), DIGITS_CARRIED);
  }
  return values;
}

const tooMany: InvalidValue = { found: "a range with too many values", expected: `at most ${MAXIMUM_VALUES} values` };

interface Scale {
  read(digits: string, unit: string | undefined): Decimal;
  write(value: Decimal): SweptValue;
}

/** Keeps a common unit, or converts exactly between several; `undefined` if they are incompatible. */
function commonScale(units: readonly (string | undefined)[]): Scale | undefined {
  const [unit] = units;
  if (unit === undefined) return { read: decimal, write: BigDecimal.toNumberUnsafe };
  if (units.every((found) => found === unit))
    return { read: decimal, write: (value) => `${BigDecimal.format(value)} ${unit}` };
  const fitting = Object.entries(UNITS).find(([, { factors }]) => units.every((unit) => Object.hasOwn(factors, unit!)));
  if (fitting === undefined) return undefined;
  const [dimension, { factors }] = fitting;
  return {
    read: (digits, word) => BigDecimal.multiply(decimal(digits), decimal(factors[word!])),
    write: (value) => printQuantity(dimension as Dimension, BigDecimal.toNumberUnsafe(value)),
  };
}

function decimal(digits: string): Decimal {
  return BigDecimal.fromStringUnsafe(digits);
}

/** Rounds to significant digits. */
function roundToDigits(value: Decimal, digits: number): Decimal {
  const { value: figures, scale } = BigDecimal.normalize(value);
  const excess = String(figures).length - digits;
  return excess > 0 ? BigDecimal.round(value, { scale: scale - excess }) : value;
}
