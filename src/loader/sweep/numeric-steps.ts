/** Converts the values of a swept parameter to plain numbers in one unit. */

import type { SweptAxis, SweptValue } from "../../scenario/sweep/axis.ts";
import { UNITS } from "../../scenario/units.ts";

type Factors = { readonly [unit: string]: string };

/** A parameter's values as numbers in the unit of the first; `undefined` where they are categories. */
export function numericSteps(
  { paths, steps }: SweptAxis,
  path: string,
): { readonly unit: string; readonly values: readonly number[] } | undefined {
  const converted = toCommonUnit(steps.map((values) => values[paths.indexOf(path)]));
  const values = converted?.values.filter((value) => value !== undefined) ?? [];
  return converted && new Set(values).size === steps.length ? { unit: converted.unit, values } : undefined;
}

/** Converts quantities to the first unit among them; other values become `undefined`. Returns `undefined` if no unit fits all. */
export function toCommonUnit(
  written: readonly SweptValue[],
): { readonly unit: string; readonly values: readonly (number | undefined)[] } | undefined {
  const quantities = written.map(splitUnit);
  const units = [...new Set(quantities.flatMap((quantity) => quantity?.unit || []))];
  const [unit = ""] = units;
  const known = Object.values(UNITS).map(({ factors }): Factors => factors);
  const factors = [...known, { [unit]: "1" }].find((factors) => units.every((name) => Object.hasOwn(factors, name)));
  if (factors === undefined) return undefined;
  // A bare number is a fraction or, as a sensor value, has the unit of the others.
  const isFraction =
    factors === UNITS.fraction.factors && quantities.every((quantity) => quantity?.unit !== "" || quantity.value <= 1);
  const values = quantities.map((quantity) => {
    if (quantity === undefined || quantity.unit === unit || (quantity.unit === "" && !isFraction))
      return quantity?.value;
    // Rounding removes the error of binary arithmetic: 1.1 s is 1100 ms, not 1100.0000000000002.
    return Number(((quantity.value * Number(factors[quantity.unit] ?? 1)) / Number(factors[unit])).toPrecision(15));
  });
  return { unit, values };
}

/** The number and unit of a quantity, with "" for a bare number; `undefined` for any other value. */
export function splitUnit(written: unknown): { readonly value: number; readonly unit: string } | undefined {
  const match =
    typeof written === "object" ? null : /^([+-]?[\d.]+(?:e[+-]?\d+)?) *([\p{L}%‰°/]*)$/iu.exec(String(written));
  return match !== null && Number.isFinite(Number(match[1])) ? { value: Number(match[1]), unit: match[2] } : undefined;
}

/** A number as a swept value, rounded to four digits. */
export function toSweptValue(value: number, unit: string): SweptValue {
  const rounded = Number(value.toPrecision(4));
  return unit === "" ? rounded : `${rounded} ${unit}`;
}
