/** The plan of `--flip`, which repeats a study's cells for each value of each varied setting. */
import type { FlipRange, FlipStep } from "./study.ts";

/** Stored form: each step by its first cell. The scenario's own settings start at cell 0. */
export interface PlannedFlip {
  /** Cells per step. */
  readonly cells: number;
  readonly ranges: readonly (Omit<FlipRange, "steps"> & {
    readonly steps: readonly (Pick<FlipStep, "value"> & { readonly from: number })[];
  })[];
}
