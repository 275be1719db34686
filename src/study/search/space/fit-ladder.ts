/** Turns a declared ladder into values for one site, within the guards against gains that only a simulator offers. */

import { type Ladder, type LadderValue, R20 } from "../../../../models/base/ladder.ts";
import type { Numeric, Parameter, Quantity } from "../../../../models/base/parameters.ts";
import { SettingsDecoder } from "../../../scenario/decode.ts";
import { parseTimeUs, printQuantity } from "../../../scenario/quantity.ts";
import { numericForm, toNumber } from "../../../scenario/tune/tuning.ts";
import type { Site } from "./site.ts";

export interface FittedLadder {
  readonly values: readonly LadderValue[];
  readonly start: number;
  readonly isUnordered?: true;
}

/** A longer timer would fire too rarely for its cost to be measured. */
const TIMER_SHARE_MAX = 1 / 4;
/** Hop limits exceed the longest path by these numbers, to allow detours. A lower limit would cut off the farthest nodes. */
const SPARE_HOPS = [0, 1, 2, 4, 8];
/** These are the sensitivity, Contiki's threshold, and the highest that IEEE 802.15.4 allows. */
const CCA_THRESHOLDS_DB = [0, 5, 10];

function isTime(parameter: Parameter): boolean {
  const form = numericForm(parameter);
  return form?.type === "quantity" && form.dimension === "time";
}

function print(form: Quantity | Numeric, value: number, { sensorUnit }: Site): LadderValue {
  return form.type === "quantity" ? printQuantity(form.dimension, value, sensorUnit) : value;
}

function isValid(parameter: Parameter, value: LadderValue): boolean {
  const decoder = new SettingsDecoder();
  decoder.decode(parameter, value);
  return decoder.errors.length === 0;
}

/** Rounds a computed time down to whole seconds or milliseconds, where that leaves two digits. */
function roundDownUs(timeUs: number): number {
  const stepUs = [1e6, 1e3].find((step) => timeUs >= 10 * step) ?? 1;
  return Math.floor(timeUs / stepUs + 1e-9) * stepUs;
}

function multiple(form: Quantity | Numeric, times: number, scale: number): number {
  return isTime(form) ? roundDownUs(times * scale) : Number((times * scale).toPrecision(3));
}

/** The longest time that a ladder may set. The heartbeat is the user's, and the same for all protocols. */
function longestUs({ scales }: Site, { spends, times }: Ladder = {}): number {
  if (times === "heartbeat") return scales.heartbeat!;
  // A percentile of latency ignores the slowest messages, so they could otherwise wait for any time.
  return roundDownUs(Math.min(scales.measured! * TIMER_SHARE_MAX, spends === "latency" ? scales.latency! : Infinity));
}

/** Rounds a time down to a power of two in ms, and to at least 1 ms. */
function powerOfTwoMsUs(timeUs: number): number {
  let powerUs = 1000;
  while (2 * powerUs <= timeUs) powerUs *= 2;
  return powerUs;
}

/** Shortens a preset's time to the longest allowed. A power of two in ms, such as Trickle's interval, stays one. */
export function limitTimer(parameter: Parameter, value: LadderValue, site: Site): LadderValue {
  const timeUs = isTime(parameter) ? toNumber(parameter, value) : undefined;
  if (timeUs === undefined || timeUs <= longestUs(site)) return value;
  const form = numericForm(parameter)!;
  const limitUs = powerOfTwoMsUs(timeUs) === timeUs ? powerOfTwoMsUs(longestUs(site)) : longestUs(site);
  return print(form, Math.max(limitUs, form.minimum ?? 0), site);
}

/** The index of the number nearest to another. */
export function nearestIndex(numbers: readonly number[], to: number): number {
  const distances = numbers.map((step) => Math.abs(step - to));
  return distances.indexOf(Math.min(...distances));
}

function preferredNumbers(low: number, high: number): number[] {
  if (!(low > 0 && low < high)) return [high];
  const [first, last] = [low, high].map((end) => Number(end.toExponential().split("e")[1]));
  const numbers = Array.from({ length: last - first + 1 }, (_, decade) =>
    R20.map((mantissa) => Number(`${mantissa}e${first + decade}`)),
  ).flat();
  const inside = numbers.filter((step) => step >= low && step <= high);
  return inside.length > 0 ? inside : [high];
}

/**
 * The values of a ladder that `selectLadder` chose and that has no presets; `undefined` if it has none on this site.
 * @param usual the setting's value if it is not tuned
 */
export function fitLadder(parameter: Parameter, ladder: Ladder, site: Site, usual: unknown): FittedLadder | undefined {
  const { values, from, times, per } = ladder;
  const scale = times && site.scales[times];
  const form = numericForm(parameter);
  const isWord = (value: LadderValue) => typeof value !== "number" && toNumber(parameter, value) === undefined;
  if (typeof values === "object" && (form === undefined || values.some(isWord))) {
    const toValue = (value: LadderValue): LadderValue => {
      if (typeof value !== "number" || !scale || form === undefined) return limitTimer(parameter, value, site);
      return print(
        form,
        Math.min(multiple(form, value, scale), isTime(form) ? longestUs(site, ladder) : Infinity),
        site,
      );
    };
    const limited = [...new Set(values.map(toValue))].filter((value) => !scale || isValid(parameter, value));
    const start = toValue(ladder.start ?? (usual as LadderValue | undefined) ?? values[0]);
    if (!limited.includes(start)) return { values: [start, ...limited], start: 0, isUnordered: true };
    return { values: limited, start: limited.indexOf(start), ...(ladder.unordered && { isUnordered: true }) };
  }
  if (form === undefined) return undefined;
  const unitUs = per === undefined ? (isTime(form) ? 1 : undefined) : parseTimeUs(per);
  const amount = (value: LadderValue, factor = per === undefined ? scale : undefined): number =>
    typeof value !== "number" || factor === undefined ? toNumber(form, value)! : multiple(form, value, factor);
  const highest = Math.min(
    ladder.to === undefined ? Infinity : amount(ladder.to),
    unitUs === undefined ? Infinity : longestUs(site, ladder) / unitUs,
    form.maximum ?? Infinity,
  );
  const stated = ladder.start === undefined ? undefined : amount(ladder.start, scale && scale / (unitUs ?? 1));
  const unstated = toNumber(form, usual);
  let numbers = [] as readonly number[];
  let start = stated ?? unstated;
  if (values === "power-levels") [numbers, start] = [site.powerLevelsDbm(), stated ?? site.powerLevelsDbm().at(-1)];
  else if (values === "hop-limits") [numbers, start] = [SPARE_HOPS.map((spare) => site.hops + spare), site.hops + 1];
  else if (values === "cca-thresholds")
    numbers = CCA_THRESHOLDS_DB.map((db) => Math.max(db, site.lowestCcaDb)).filter((db) => db <= highest);
  else if (values === undefined) numbers = preferredNumbers(amount(from!), highest);
  else numbers = [...values.map((value) => amount(value)), ...(stated === undefined ? [unstated ?? []].flat() : [])];
  // Slotframes and beacon intervals can have only the listed values.
  const isExact = per !== undefined || ladder.spends === "latency";
  const limited = isExact ? numbers.filter((step) => step <= highest) : numbers.map((step) => Math.min(step, highest));
  const isWhole = form.type === "integer" || isTime(form);
  const keepValid = (all: readonly number[]): number[] =>
    [...new Set(all.map((step) => (isWhole ? Math.round(step) : step)))]
      .filter((step) => isValid(parameter, print(form, step, site)))
      .sort((a, b) => a - b);
  const within = keepValid(limited);
  // If all values exceed a limit, the lowest comes nearest to meeting it.
  const valid = within.length > 0 ? within : keepValid(from === undefined ? numbers : [amount(from)]).slice(0, 1);
  if (valid.length === 0) return undefined;
  return { values: valid.map((step) => print(form, step, site)), start: nearestIndex(valid, start ?? valid[0]) };
}
