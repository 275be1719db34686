/** The deadband that an arm's threshold stands for, given its encoder's levels, and the one definition of equal filters. */

import { effectiveDeadband, STEPS_FOR_EQUAL } from "../../models/base/encoder.ts";
import { OTHER_FILTER_SETTINGS } from "../run/result/stated-settings.ts";
import { estimateMetric } from "./estimate.ts";
import { DEADBAND_COLUMN, STEP_COLUMN } from "./job.ts";
import type { Arm } from "./study.ts";
import { splitUnit } from "./swept-values.ts";

/** A threshold on vectors, in the sensor's unit. */
export interface Threshold {
  readonly nominal: number;
  /** The encoder's quantisation step, if it is known. */
  readonly step: number | undefined;
  readonly effective: number;
}

/** Reads an arm's threshold; `undefined` if it has none that is known in the sensor's unit. */
export function thresholdOf(arm: Arm): Threshold | undefined {
  const [nominal, step] = [DEADBAND_COLUMN, STEP_COLUMN].map((column) => estimateMetric(arm, column, "none")?.mean);
  return nominal === undefined ? undefined : { nominal, step, effective: effectiveDeadband(nominal, step) };
}

/** The change of a reading at which an arm sends, in the sensor's unit; `undefined` if that is not known. */
export function deadbandOf(arm: Arm): number | undefined {
  // An interpolated arm has no filter of its own.
  const { filter } = arm.match?.simulated ?? arm;
  if (!filter?.path.endsWith("delta") || arm.of !== undefined) return thresholdOf(arm)?.effective;
  const { setting } = arm.match ?? {};
  return setting?.path.endsWith(`.${filter.path}`) ? setting.value : splitUnit(filter.value)?.value;
}

/** The path of an arm's filter in the scenario; "" if it has none. */
export function filterPathOf({ protocol, filter }: Arm): string {
  return filter === undefined ? "" : `protocols.${protocol}.${filter.path}`;
}

/** Deadbands within this factor are equal. One that is 7 % wider can withhold a fifth more. Our choice. */
const SAME_DEADBAND_FACTOR = 1.01;
/** A deadband that was fitted to the encoder's steps is exact to this share. */
const ROUNDING = 1e-6;

type OtherFilterSetting = keyof typeof OTHER_FILTER_SETTINGS;

/** A respect in which two filters differ. `steps`: one encoder's steps are too wide for its filter to act as a deadband. */
export type FilterDifference = "deadband" | "steps" | OtherFilterSetting;

/** Whether an encoder with this step resolves a deadband well enough to equal it. */
export function resolves(step: number | undefined, deadband: number): boolean {
  return step === undefined || deadband >= STEPS_FOR_EQUAL * step * (1 - ROUNDING);
}

/** The whole factor by which an encoder's step must shrink to resolve a deadband. */
export function neededRefinement(step: number, deadband: number): number {
  return Math.ceil((STEPS_FOR_EQUAL * step) / deadband);
}

/** Whether a threshold lies where its filter sends, as one does that was written in the sensor's unit. */
export function isFitted({ nominal, effective, step }: Threshold): boolean {
  return step !== undefined && Math.abs(nominal - effective) <= ROUNDING * effective;
}

/** One of the other settings of an arm's filter. */
export function filterSettingOf(arm: Arm, field: OtherFilterSetting): string | number {
  return (arm.match?.simulated ?? arm).filter?.[field] ?? OTHER_FILTER_SETTINGS[field].plain;
}

/** The respects in which two arms' filters differ; they are *equal* if there are none. `undefined` unless both deadbands are known. */
export function compareFilters(a: Arm, b: Arm): readonly FilterDifference[] | undefined {
  const [own, other] = [a, b].map(deadbandOf);
  if (own === undefined || other === undefined) return undefined;
  const coarseStepOf = (arm: Arm, deadband: number): number | undefined => {
    const step = thresholdOf(arm)?.step;
    return resolves(step, deadband) ? undefined : step;
  };
  const fields = Object.keys(OTHER_FILTER_SETTINGS) as OtherFilterSetting[];
  return [
    ...(Math.max(own, other) <= SAME_DEADBAND_FACTOR * Math.min(own, other) ? [] : (["deadband"] as const)),
    ...(coarseStepOf(a, own) === coarseStepOf(b, other) ? [] : (["steps"] as const)),
    ...fields.filter((field) => filterSettingOf(a, field) !== filterSettingOf(b, field)),
  ];
}
