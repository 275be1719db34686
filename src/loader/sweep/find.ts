/** The `find` section: one numeric setting, whose range becomes a factor that gains values as it is bisected. */

import { pow } from "../../../models/base/maths.ts";
import { isWithin } from "../../scenario/network-overrides.ts";
import { isSettings } from "../../scenario/shape.ts";
import type { Parameters, SweptAxis, SweptValue } from "../../scenario/sweep/axis.ts";
import { FIND_EXPECTED } from "../../scenario/sweep/describe-sweep.ts";
import { UNITS } from "../../scenario/units.ts";
import { describeValue } from "../../scenario/value-error.ts";
import { firstCells } from "./cells.ts";
import type { Exclusion } from "./exclusion.ts";
import { splitUnit, toCommonUnit } from "./numeric-steps.ts";
import { checkSweptPath, type LocateSetting, type ProblemCollector, type SweptSetting } from "./swept-settings.ts";

/** The most values for each combination of the other factors. Our choice. */
export const FIND_VALUES_MAX = 20;
/** The seeds of a scenario without `repeat`. Our choice. */
export const FIND_SEEDS = 5;
/** The most combinations of the other factors. Each gets its own sentence. Our choice. */
export const FIND_SERIES_MAX = 32;
/** The longest value of an interval must fit this often into the measured time. Our choice. */
export const FIND_INTERVALS_MIN = 5;
/** Whole numbers this far from the middle are tried too, for a setting such as a slotframe's length, which refuses some. */
const OFFSETS = [0, 1, -1, 2, -2, 3, -3];
/** The range is halved this often before any run. */
const FIRST_HALVINGS = 2;
/** Fractions of these units read badly, so they serve only from this amount on: "150 s", but "4 min". */
const [CLOCK_UNITS, CLOCK_AMOUNT_MIN] = [["min", "h", "d"], 3] as const;

/**
 * Reads the section as a setting with its two ends.
 * @param swept the paths that are swept
 */
export function readFind(
  find: unknown,
  swept: readonly string[],
  locate: LocateSetting,
  report: ProblemCollector,
): SweptSetting | undefined {
  if (find === undefined) return undefined;
  const entries = isSettings(find) ? Object.entries(find) : [];
  if (entries.length !== 1) {
    const several = entries.length > 1 && { found: `${entries.length} settings`, hint: "list the others under sweep" };
    report.add(locate(["find"], "value"), "find", { found: describeValue(find), expected: FIND_EXPECTED, ...several });
    return undefined;
  }
  const [[path, ends]] = entries;
  const location = locate(["find", path], "value");
  const [low, high] = (Array.isArray(ends) && ends.length === 2 && toCommonUnit(ends)?.values) || [];
  const isRange = low !== undefined && high !== undefined && low !== high;
  const error =
    checkSweptPath(path) ??
    (swept.some((sweptPath) => isWithin(sweptPath, path))
      ? { found: "a swept setting", expected: "one that is not swept", hint: "remove it from the sweep, or from find" }
      : undefined);
  if (isRange && error === undefined) return { path, values: ascending(ends as SweptValue[]), location };
  const hint = isSettings(ends) ? "join names with dots, as in traffic.every" : "list other values under sweep";
  const expected = "two different numbers or quantities of one kind, such as [1 s, 10 min]";
  report.add(
    location,
    `find.${path}`,
    error ?? {
      found: Array.isArray(ends) && ends.length === 2 ? ends.map(describeValue).join(" and ") : describeValue(ends),
      expected,
      hint,
    },
  );
  return undefined;
}

/** The numeric ones among some values, in ascending order. */
export function ascending(written: readonly SweptValue[]): readonly SweptValue[] {
  const { values = [] } = toCommonUnit(written) ?? {};
  const numeric = values.flatMap((value, i) => (value === undefined ? [] : { value, written: written[i] }));
  return numeric.sort((a, b) => a.value - b.value).map((step) => step.written);
}

/**
 * Returns the roundest value in the middle half between two, on a logarithmic scale if both are positive. An answer can thus quote a value
 * that was simulated.
 * @param isAllowed refuses a fraction of a count, for example
 */
export function roundMiddle(
  low: SweptValue,
  high: SweptValue,
  isAllowed: (value: SweptValue) => boolean,
): SweptValue | undefined {
  const written = [low, high].flatMap((value) => splitUnit(value)!.unit || []);
  const units = written.some((unit) => unit in UNITS.time.factors) ? UNITS.time.printed : written.toReversed();
  const scales = (units.length === 0 ? [""] : units).map((unit) => {
    const [, a, b] = toCommonUnit([`1 ${unit}`, low, high])!.values as readonly number[];
    const isLogarithmic = a > 0 && !unit.startsWith("dB");
    return { unit, at: (share: number) => (isLogarithmic ? a * pow(b / a, share) : a + (b - a) * share) };
  });
  const { unit, at } =
    scales.find(
      (scale) => Math.abs(scale.at(0.5)) >= (CLOCK_UNITS.some((name) => name === scale.unit) ? CLOCK_AMOUNT_MIN : 1),
    ) ?? scales.at(-1)!;
  // Radios set their levels in whole decibels.
  const rounded = unit === "dBm" ? [] : [1, 2, 3, 4, 5, 6].map((digits) => Number(at(0.5).toPrecision(digits)));
  const whole = OFFSETS.map((offset) => Math.round(at(0.5)) + offset).filter(
    (candidate) => candidate > at(0.01) && candidate < at(0.99),
  );
  return [...rounded.filter((candidate) => candidate >= at(0.25) && candidate <= at(0.75)), ...whole]
    .map((value) => (unit === "" ? value : `${value} ${unit}`))
    .find(isAllowed);
}

/** The two ends of a range, and a few values between them. */
export function firstValues(ends: readonly SweptValue[], isAllowed: (value: SweptValue) => boolean): SweptValue[] {
  let values = [...ends];
  for (let round = 0; round < FIRST_HALVINGS; round++)
    values = values.flatMap((value, at, all) =>
      at === 0 ? [value] : [roundMiddle(all[at - 1], value, isAllowed) ?? [], value].flat(),
    );
  return values;
}

interface Grid {
  readonly axes: readonly SweptAxis[];
  readonly except: readonly Exclusion[];
}

/** The combinations of the factors other than the bisected one. */
export function listOtherFactors({ axes, except }: Grid): readonly Parameters[] {
  const others = [...axes.keys()].filter((at) => !axes[at].isChoice && !axes[at].isBisected);
  return Array.from(firstCells(axes, except, [others]), ({ parameters }) =>
    Object.fromEntries(others.flatMap((at) => axes[at].paths.map((path) => [path, parameters[path]]))),
  );
}

/**
 * Adds values to the bisected axis. Each runs only at the other factors that need it.
 * @param added each has a value of that axis, and those of the other factors
 */
export function withAddedValues<G extends Grid>(grid: G, added: readonly Parameters[]): G {
  const axis = grid.axes.find(({ isBisected }) => isBisected);
  if (axis === undefined || added.length === 0) return grid;
  const [path] = axis.paths;
  const valuesOf = (some: readonly Parameters[]) => {
    const all = ascending([...axis.steps.flat(), ...some.map((parameters) => parameters[path])]);
    const { values } = toCommonUnit(all)!;
    return all.filter((_, at) => values[at] !== values[at - 1]);
  };
  const combinations = listOtherFactors(grid).map((factors) => Object.entries(factors));
  const unneeded = combinations.map((factors): Exclusion => {
    const own = added.filter((parameters) =>
      factors.every(([key, value]) => !(key in parameters) || parameters[key] === value),
    );
    return [
      ...factors.map(([key, value]) => ({ left: { path: key }, relation: "=" as const, right: { value } })),
      ...valuesOf(own).map((value) => ({ left: { path }, relation: "!=" as const, right: { value } })),
    ];
  });
  return {
    ...grid,
    axes: grid.axes.map((swept) =>
      swept === axis ? { ...axis, steps: valuesOf(added).map((value) => [value]) } : swept,
    ),
    except: [...grid.except, ...(combinations.length > 1 ? unneeded : [])],
  };
}
