/** Keys for comparing swept values across units: 10 s equals 10000 ms and is less than 1 min. */
import type { Dimension } from "../../../models/base/parameters.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import type { SweptValue } from "../../scenario/sweep/axis.ts";
import { DIMENSIONS } from "../../scenario/units.ts";

/** A number if values can be ordered, otherwise a string. */
export type ComparisonKey = number | string;

/** Returns mutually comparable keys: numbers if one dimension fits all values. */
export function toComparisonKeys(values: readonly SweptValue[]): readonly ComparisonKey[] {
  const isPlain = values.every((value) => typeof value !== "string");
  const amounts = isPlain ? values : parseInCommonDimension(values);
  return values.map((value, index) => {
    const amount = amounts?.[index];
    return typeof amount === "number" ? amount : String(value);
  });
}

/** Uses the first dimension that fits. Booleans and null are skipped. */
function parseInCommonDimension(values: readonly SweptValue[]): readonly (number | undefined)[] | undefined {
  for (const dimension of DIMENSIONS) {
    const amounts = parseAllAs(dimension, values);
    if (amounts !== undefined) return amounts;
  }
  return undefined;
}

function parseAllAs(dimension: Dimension, values: readonly SweptValue[]): readonly (number | undefined)[] | undefined {
  const amounts: (number | undefined)[] = [];
  let word: string | undefined;
  for (const value of values) {
    const parsed = typeof value === "string" || typeof value === "number" ? parseQuantity(dimension, value) : undefined;
    if (parsed?.ok === false) return undefined;
    if (dimension === "sensor" && parsed !== undefined) {
      word ??= parsed.unit;
      if ((parsed.unit ?? word) !== word) return undefined;
    }
    amounts.push(parsed?.value);
  }
  return amounts;
}
