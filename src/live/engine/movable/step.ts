/** Helpers that build the steps of what-if settings from round values. */
import type { Parameter } from "../../../../sim/base/parameters.ts";
import { type FoundSetting, settingAt } from "../../../experiment/build/setting-at.ts";
import { quoted } from "../../../library/command.ts";
import { scenarioDescription } from "../../../scenario/description.ts";
import type { Scenario } from "../../../scenario/resolved.ts";
import type { MovableSetting, SettingStep } from "../../messages.ts";

/** Our choice: halves and doubles are easy to reason about. */
export const FACTORS = [0.25, 0.5, 1, 2, 4];

export type Readable = Scenario["readable"];
export interface Located extends FoundSetting {
  readonly path: string;
}
/** Values by path; `null` removes a setting. */
export type Changes = readonly (readonly [path: string, value: string | number | null])[];

export function locate(path: string, readable: Readable): Located | undefined {
  const found = settingAt(path.split("."), scenarioDescription.settings, readable);
  return found && { path, ...found };
}

/** Creates a step. Units follow their numbers without a space, to avoid shell quoting. */
export function stepOf(label: string, changes: Changes): SettingStep {
  const set = changes.map(([path, value]) => `${path}=${String(value).replace(/^([\d.]+) (?=\S+$)/u, "$1")}`);
  return { label, set, typed: set.map((one) => ` --set ${quoted(one)}`).join("") };
}

/** Creates a setting with ascending steps around the scenario's own; `undefined` if there is no other step. */
export function ordered(
  words: Pick<MovableSetting, "name" | "doing" | "about">,
  own: SettingStep,
  others: readonly { readonly isMore: boolean; readonly step: SettingStep }[],
): MovableSetting | undefined {
  const labels = new Set([own.label]);
  const different = others.filter(({ step: { label } }) => !labels.has(label) && labels.add(label));
  if (different.length === 0) return undefined;
  const [less, more] = [false, true].map((side) => different.flatMap((one) => (one.isMore === side ? one.step : [])));
  return { ...words, isOrdered: true, steps: [...less!, own, ...more!], own: less!.length };
}

interface Bounds {
  readonly minimum?: number;
  readonly exclusiveMinimum?: number;
  readonly maximum?: number;
}

/** Whether a value, in the model's unit, is within a parameter's bounds. */
export function isAllowed(value: number, parameter: Parameter): boolean {
  const { minimum = -Infinity, exclusiveMinimum = -Infinity, maximum = Infinity } = parameter as Bounds;
  return value >= minimum && value > exclusiveMinimum && value <= maximum;
}
