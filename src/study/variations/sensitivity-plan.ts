/** Plans the cells of `--flip`, which repeats a study's cells for each value of each varied setting. */
import type { FlipRange, FlipStep, Parameters } from "../study.ts";
import type { SensitivityRange } from "./sensitivity-ranges.ts";

/** Stored form: each step by its first cell. The scenario's own settings start at cell 0. */
export interface PlannedFlip {
  /** Cells per step. */
  readonly cells: number;
  readonly ranges: readonly (Omit<FlipRange, "steps"> & {
    readonly steps: readonly (Pick<FlipStep, "value"> & { readonly from: number })[];
  })[];
}

export interface SensitivityPlan {
  readonly planned: PlannedFlip;
  /** Each step's overrides and displayed settings, the unchanged scenario first. */
  readonly steps: readonly { readonly changes: Parameters; readonly listed: Parameters }[];
  /** Notes on values that cannot be tried. */
  readonly notes: readonly string[];
}

/**
 * Plans the additional cells.
 * @param cells number of cells without `--flip`
 * @param whyInfeasible why the scenario cannot be simulated with some overrides; `undefined` if it can
 */
export function planSensitivity(
  ranges: readonly SensitivityRange[],
  cells: number,
  whyInfeasible: (changes: Parameters) => string | undefined,
): SensitivityPlan {
  const listed = Object.assign({}, ...ranges.map(({ steps, own }) => steps[own]!.parameters)) as Parameters;
  const steps: SensitivityPlan["steps"][number][] = [{ changes: {}, listed }];
  const notes: string[] = [];
  const planned = ranges.flatMap((range) => {
    const feasibleSteps = range.steps.flatMap((step, position) => {
      if (position === range.own) return [{ value: step.value, from: 0 }];
      const reason = whyInfeasible(step.parameters);
      if (reason !== undefined) {
        notes.push(`${range.name} ${step.value} cannot be tried here: ${reason}`);
        return [];
      }
      steps.push({ changes: step.parameters, listed: { ...listed, ...step.parameters } });
      return [{ value: step.value, from: cells * (steps.length - 1) }];
    });
    const own = feasibleSteps.findIndex(({ from }) => from === 0);
    const { name, source, isOrdered } = range;
    return feasibleSteps.length < 2 ? [] : [{ name, source, isOrdered, own, steps: feasibleSteps }];
  });
  return { planned: { cells, ranges: planned }, steps, notes };
}
