/** Values of expectations with their units. */
import { US_PER_DAY, US_PER_S } from "../../../sim/base/units.ts";
import { didYouMean, type InvalidValue } from "../../scenario/fault.ts";
import { unitsOf } from "../../scenario/units.ts";
import type { UnitWord } from "./expectation.ts";
import type { MetricUnit } from "./named-metrics.ts";

const NUMBER_AND_UNIT = /^([+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d{1,2})?)\s*(\S*)$/iu;
const J_PER_WH = 3600;

/** Unit symbols with their factors to the metric's unit. */
type UnitFactors = { readonly [word: string]: readonly [times: number, per: number] };

const PERCENT: UnitFactors = { "%": [1, 100], "‰": [1, 1000], percent: [1, 100] };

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

function unitFactors(dimension: "time" | "size", per: number): UnitFactors {
  return Object.fromEntries(
    Object.entries(unitsOf(dimension).factors).map(([word, one]) => [word, [Number(one), per]]),
  );
}

const UNITS_BY_METRIC: { readonly [unit in MetricUnit]: { readonly words: UnitFactors; readonly example: string } } = {
  s: { words: unitFactors("time", US_PER_S), example: "a time such as 10 s" },
  µs: { words: unitFactors("time", 1), example: "a time such as 10 ms" },
  d: { words: unitFactors("time", US_PER_DAY), example: "a time such as 2 years" },
  J: { words: ENERGIES, example: "an energy such as 40 J" },
  B: { words: unitFactors("size", 1), example: "a size such as 20 kB" },
  share: { words: PERCENT, example: "a share such as 95 % or 0.95" },
  "": { words: {}, example: "a number" },
};

/** A value with its unit as written. */
export interface Amount {
  readonly amount: number;
  readonly unit: UnitWord;
}

/**
 * Parses a value for a metric.
 * @param isCounted whether the metric is part of a total, so that a percentage is allowed
 * @param saysUnit whether the metric's name includes its unit, so that the value need not: `energyJ < 40`
 */
export function readAmount(
  text: string,
  unit: MetricUnit,
  { isCounted, saysUnit }: { readonly isCounted: boolean; readonly saysUnit: boolean },
): Amount | InvalidValue {
  const { words: own, example } = UNITS_BY_METRIC[unit];
  const words = isCounted ? PERCENT : own;
  const expected = isCounted ? "a number, or a share such as 1 %" : example;
  const [, digits, word = ""] = NUMBER_AND_UNIT.exec(text.replace(/^−/u, "-")) ?? [];
  if (digits === undefined)
    return { expected, ...(/^[+-]?\d+,\d/u.test(text) && { hint: "write decimals with a point" }) };
  const amount = Number(digits);
  if (word === "") {
    if (unit === "share" && amount > 1) return { expected, hint: `did you mean ${digits} %?` };
    if (isCounted && amount > 0 && amount < 1) return { expected, hint: `did you mean ${toPercent(amount)} %?` };
    if (unit !== "" && unit !== "share" && !saysUnit) return { expected, hint: "add the unit" };
    return { amount, unit: { word: unit === "share" ? "" : unit, times: 1, per: 1 } };
  }
  const factor = Object.hasOwn(words, word) ? words[word] : undefined;
  if (factor !== undefined) return { amount, unit: { word, times: factor[0], per: factor[1] } };
  const minutes = word === "m" && Object.hasOwn(words, "min") ? "minutes are written min" : undefined;
  const hint = minutes ?? didYouMean(word, Object.keys(words));
  return { expected, ...(hint !== undefined && { hint }) };
}

function toPercent(share: number): number {
  return Number((share * 100).toPrecision(12));
}
