/** Helpers that build the steps of what-if settings from round values. */

import type { Parameter } from "../../../../../../models/base/parameters.ts";
import { US_PER_MIN, US_PER_MS, US_PER_S } from "../../../../../../models/base/units.ts";
import { scenarioDescription } from "../../../../../scenario/description.ts";
import { type FoundSetting, findSetting } from "../../../../../scenario/find-setting.ts";
import { printQuantity } from "../../../../../scenario/quantity.ts";
import type { Scenario } from "../../../../../scenario/resolved.ts";
import type { AdjustableSetting, SettingStep } from "../../messages.ts";

/** Our choice: halves and doubles are easy to reason about. */
export const STEP_FACTORS = [0.25, 0.5, 1, 2, 4];

export type ReadableSettings = Scenario["readable"];
export interface LocatedSetting extends FoundSetting {
  readonly path: string;
}
/** Values by path; `null` removes a setting. */
export type SettingOverrides = readonly (readonly [path: string, value: string | number | null])[];

export function locateSetting(path: string, readable: ReadableSettings): LocatedSetting | undefined {
  const found = findSetting(path.split("."), scenarioDescription.settings, readable);
  return found && { path, ...found };
}

/** Creates a step. Units follow their numbers without a space, to avoid shell quoting. */
export function createStep(label: string, changes: SettingOverrides): SettingStep {
  const set = changes.map(([path, value]) => `${path}=${String(value).replace(/^([\d.]+) (?=\S+$)/u, "$1")}`);
  return { label, set };
}

/** Creates a setting with ascending steps around the scenario's own; `undefined` if there is no other step. */
export function createOrderedSetting(
  texts: Pick<AdjustableSetting, "name" | "doing" | "about">,
  current: SettingStep,
  others: readonly { readonly isMore: boolean; readonly step: SettingStep }[],
): AdjustableSetting | undefined {
  const labels = new Set([current.label]);
  const different = others.filter(({ step: { label } }) => !labels.has(label) && labels.add(label));
  if (different.length === 0) return undefined;
  const lower = different.flatMap(({ isMore, step }) => (isMore ? [] : step));
  const higher = different.flatMap(({ isMore, step }) => (isMore ? step : []));
  return { ...texts, isOrdered: true, steps: [...lower, current, ...higher], own: lower.length };
}

interface Bounds {
  readonly minimum?: number;
  readonly exclusiveMinimum?: number;
  readonly maximum?: number;
}

/** Whether a value, in the model's unit, is within a parameter's bounds. */
export function isWithinBounds(value: number, parameter: Parameter): boolean {
  const { minimum = -Infinity, exclusiveMinimum = -Infinity, maximum = Infinity } = parameter as Bounds;
  return value >= minimum && value > exclusiveMinimum && value <= maximum;
}

const US_PER_H = 60 * US_PER_MIN;
/** Our choice: rounded halves and doubles of the values in boards and standards. */
const ROUND_TIMES_US = [
  ...[1, 2, 4, 5, 8, 10, 15, 20, 30, 40, 60, 80, 100, 125, 150, 200, 250, 300, 400, 500, 600, 800].map(
    (n) => n * US_PER_MS,
  ),
  ...[1, 1.5, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 30, 40].map((n) => n * US_PER_S),
  ...[1, 2, 3, 4, 5, 8, 10, 15, 20, 30, 40].map((n) => n * US_PER_MIN),
  ...[1, 2, 3, 4, 6, 8, 12, 24].map((n) => n * US_PER_H),
];
const ROUND_MANTISSAS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10];
/** 236 s is shown as 4 min. */
const ROUNDING_TOLERANCE = 0.02;

export function roundTime(us: number): number {
  return nearest(us, ROUND_TIMES_US);
}

export function roundNumber(value: number): number {
  const power = Math.floor(Math.log10(value));
  return Number(`${nearest(value / 10 ** power, ROUND_MANTISSAS)}e${power}`);
}

/** Nearest by ratio. */
function nearest(value: number, numbers: readonly number[]): number {
  const deviation = (candidate: number) => Math.max(candidate / value, value / candidate);
  return numbers.reduce((best, candidate) => (deviation(candidate) < deviation(best) ? candidate : best));
}

const ONCE_LABELS = new Map([
  [US_PER_S, "once a second"],
  [US_PER_MIN, "once a minute"],
  [US_PER_H, "once an hour"],
]);

/** Formats an interval: "every 125 ms", "once a second", "every 4 min" for 236 s. */
export function formatInterval(us: number): string {
  const round = roundTime(us);
  const displayUs = Math.abs(us - round) <= ROUNDING_TOLERANCE * round ? round : us;
  return ONCE_LABELS.get(displayUs) ?? `every ${printQuantity("time", displayUs)}`;
}
