/** The deadband that an arm's threshold stands for, given its encoder's levels. */

import { effectiveDeadband } from "../../models/base/encoder.ts";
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

/** The effective deadband nearest to a wanted one that any threshold has with the same encoder. */
export function nearestDeadband({ step }: Threshold, wanted: number): number {
  return effectiveDeadband(wanted, step);
}

/** The path of an arm's filter in the scenario; "" if it has none. */
export function filterPathOf({ protocol, filter }: Arm): string {
  return filter === undefined ? "" : `protocols.${protocol}.${filter.path}`;
}

/** Deadbands within this factor count as equal. Our choice. */
const EQUAL_FACTOR = 1.25;

/** Whether two filters withhold about the same changes. */
export function areEqualDeadbands(a: number, b: number): boolean {
  return Math.max(a / b, b / a) <= EQUAL_FACTOR + 1e-9;
}
