/** Parses a value of a metric with its unit, such as "95 %", "2 years" or "3 µJ/B". */

import { US_PER_DAY, US_PER_S } from "../../../models/base/units.ts";
import { unitsOf } from "../../scenario/units.ts";
import { didYouMean, type InvalidValue } from "../../scenario/value-error.ts";
import type { MetricUnit, SimpleUnit } from "../base/metric-types.ts";
import { splitQuotient } from "../metrics/metric-columns.ts";
import { splitPerUnit } from "../metrics/quotient-unit.ts";
import { ABSOLUTE_ERRORS, type MetricEntry, readingUnitOf } from "../metrics/registry.ts";

/** A unit converts as `amount × times / per`; two integers make 1 % exactly 0.01. */
export interface UnitWord {
  readonly word: string;
  readonly times: number;
  readonly per: number;
}

const NUMBER_AND_UNIT = /^([+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d{1,2})?)\s*(\S*)$/iu;
const J_PER_WH = 3600;

/** Unit symbols with their factors to the metric's unit. */
type UnitFactors = { readonly [word: string]: readonly [times: number, per: number] };

export const PERCENT: UnitFactors = { "%": [1, 100], "‰": [1, 1000], percent: [1, 100] };

const ENERGIES: UnitFactors = {
  J: [1, 1],
  µJ: [1, 1e6],
  uJ: [1, 1e6],
  mJ: [1, 1000],
  kJ: [1000, 1],
  MJ: [1e6, 1],
  mWh: [J_PER_WH, 1000],
  Wh: [J_PER_WH, 1],
  kWh: [1000 * J_PER_WH, 1],
};

/** Divides by whole numbers, so that 20 uA is exactly 2e-5. */
const CURRENTS: UnitFactors = Object.fromEntries(
  Object.entries(unitsOf("current").factors).map(([word, factor]) => [word, [1, Math.round(1 / Number(factor))]]),
);

function unitFactors(dimension: "time" | "size" | "data-rate", per: number): UnitFactors {
  return Object.fromEntries(
    Object.entries(unitsOf(dimension).factors).map(([word, factor]) => [word, [Number(factor), per]]),
  );
}

interface WrittenUnits {
  readonly words: UnitFactors;
  readonly example: string;
}

const UNITS_BY_METRIC: { readonly [unit in SimpleUnit]: WrittenUnits } = {
  s: { words: unitFactors("time", US_PER_S), example: "a time such as 10 s" },
  µs: { words: unitFactors("time", 1), example: "a time such as 10 ms" },
  d: { words: unitFactors("time", US_PER_DAY), example: "a time such as 2 years" },
  J: { words: ENERGIES, example: "an energy such as 40 J" },
  W: { words: { W: [1, 1], mW: [1, 1000], µW: [1, 1e6], uW: [1, 1e6] }, example: "a power such as 50 uW" },
  A: { words: CURRENTS, example: "a current such as 20 uA" },
  B: { words: unitFactors("size", 1), example: "a size such as 20 kB" },
  "bit/s": { words: unitFactors("data-rate", 1), example: "a rate such as 20 kbit/s" },
  share: { words: PERCENT, example: "a share such as 95 % or 0.95" },
  "": { words: {}, example: "a number without a unit, such as 0.03" },
};

/** In a compound unit, the numerator may be any of its dimension: "µJ/B". A count may be omitted there: "5/s". */
function writtenUnits(unit: MetricUnit): WrittenUnits {
  const [scaled, rest] = splitPerUnit(unit);
  if (rest === "") return UNITS_BY_METRIC[scaled];
  const prefixed = Object.entries(UNITS_BY_METRIC[scaled].words).map(([word, factor]) => [word + rest, factor]);
  const plain = unit.replace(/^1/u, "");
  const words = { [plain]: [1, 1], [unit]: [1, 1], ...Object.fromEntries(prefixed) };
  return { words, example: `a value such as 2 ${plain}` };
}

/**
 * Parses a value for a metric.
 * @param isCounted whether the metric is part of a total, so that a percentage is allowed
 * @param nameHasUnit whether the metric's name includes its unit, so that the value need not: `energyJ < 40`
 */
export function readAmount(
  text: string,
  unit: MetricUnit,
  isCounted: boolean,
  nameHasUnit: boolean,
): { readonly amount: number; readonly unit: UnitWord } | InvalidValue {
  const { words: unitWords, example } = writtenUnits(unit);
  const words = isCounted ? { ...unitWords, ...PERCENT } : unitWords;
  const expected = isCounted ? "a number, or a share such as 1 %" : example;
  const [, digits, word = ""] = NUMBER_AND_UNIT.exec(text.replace(/^−/u, "-")) ?? [];
  if (digits === undefined)
    return { expected, ...(/^[+-]?\d+,\d/u.test(text) && { hint: "write decimals with a point" }) };
  const amount = Number(digits);
  if (word === "") {
    if (unit === "share" && amount > 1) return { expected, hint: `did you mean ${digits} %?` };
    if (isCounted && amount > 0 && amount < 1)
      return { expected, hint: `did you mean ${Number((amount * 100).toPrecision(12))} %?` };
    if (unit !== "" && unit !== "share" && !nameHasUnit) return { expected, hint: "add the unit" };
    return { amount, unit: { word: unit === "share" ? "" : unit, times: 1, per: 1 } };
  }
  const factor = Object.hasOwn(words, word) ? words[word] : undefined;
  if (factor !== undefined) return { amount, unit: { word, times: factor[0], per: factor[1] } };
  const minutes = word === "m" && Object.hasOwn(words, "min") ? "minutes are written min" : undefined;
  const hint = minutes ?? didYouMean(word, Object.keys(words));
  return { expected, ...(hint !== undefined && { hint }) };
}

/** The summary calls the NRMSE "error" and shows it in percent, so it is read as a share where it is written in either way. So is a plain quotient in percent. */
export function writtenUnit(name: string, text: string, path: string, unit: MetricUnit): MetricUnit {
  if (splitQuotient(path) !== undefined) return unit === "" && text.includes("%") ? "share" : unit;
  return /nrmse$/iu.test(path) && (/error/iu.test(name) || text.includes("%")) ? "share" : unit;
}

/** A number without a unit after "error" is a share, but looks like a reading. Stored scenarios may have one. */
export function bareErrorProblem(name: string, text: string, path: string): InvalidValue | undefined {
  const [, digits, word] = NUMBER_AND_UNIT.exec(text) ?? [];
  if (word !== "" || !ABSOLUTE_ERRORS.has(path) || !/error/iu.test(name)) return undefined;
  const percent = Number(digits) > 1 ? digits : Number((100 * Number(digits)).toPrecision(12));
  return {
    expected: "an error with its unit",
    hint: `for the readings' unit, add it or write ${ABSOLUTE_ERRORS.get(path)} instead of ${name}; for a share of their range, write ${percent} %`,
  };
}

/** Parses an error in the sensor's unit. Any word may be that unit, so the caller checks it. */
export function readAbsoluteError(
  text: string,
  path: string,
): { readonly path: string; readonly amount: number; readonly word: string } | undefined {
  const [, digits, word = ""] = NUMBER_AND_UNIT.exec(text) ?? [];
  const absolute = ABSOLUTE_ERRORS.get(path) ?? path;
  const hasUnit = /^[^\d.,]/u.test(word) && (absolute === path || !Object.hasOwn(PERCENT, word));
  return readingUnitOf(absolute, {}) !== undefined && hasUnit
    ? { path: absolute, amount: Number(digits), word }
    : undefined;
}

/** Parses a value of a metric, such as "95 %" or "2 years", into the metric's own unit. */
export function readMetricValue(
  name: string,
  written: string,
  { path, unit }: MetricEntry,
): MetricValue | InvalidValue {
  const text = written.trim();
  const absolute = readAbsoluteError(text, path);
  if (absolute !== undefined) return { metric: absolute.path, value: absolute.amount, sensorUnit: absolute.word };
  const parsed =
    bareErrorProblem(name, text, path) ??
    readAmount(text, writtenUnit(name, text, path, unit), false, unit === "B" || name === path);
  return "expected" in parsed ? parsed : { metric: path, value: (parsed.amount * parsed.unit.times) / parsed.unit.per };
}

/** The unit decides which form of the error a value is. */
interface MetricValue {
  readonly metric: string;
  readonly value: number;
  /** Present if the value names it. */
  readonly sensorUnit?: string;
}
