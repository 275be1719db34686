/** Helpers that build the steps of what-if settings from round values. */
import type { Parameter } from "../../../../sim/base/parameters.ts";
import { type FoundSetting, findSetting } from "../../../experiment/build/setting-at.ts";
import { shellQuote } from "../../../library/command.ts";
import { scenarioDescription } from "../../../scenario/description.ts";
import type { Scenario } from "../../../scenario/resolved.ts";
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
  return { label, set, typed: set.map((one) => ` --set ${shellQuote(one)}`).join("") };
}

/** Creates a setting with ascending steps around the scenario's own; `undefined` if there is no other step. */
export function createOrderedSetting(
  texts: Pick<AdjustableSetting, "name" | "doing" | "about">,
  own: SettingStep,
  others: readonly { readonly isMore: boolean; readonly step: SettingStep }[],
): AdjustableSetting | undefined {
  const labels = new Set([own.label]);
  const different = others.filter(({ step: { label } }) => !labels.has(label) && labels.add(label));
  if (different.length === 0) return undefined;
  const [less, more] = [false, true].map((side) => different.flatMap((one) => (one.isMore === side ? one.step : [])));
  return { ...texts, isOrdered: true, steps: [...less!, own, ...more!], own: less!.length };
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
