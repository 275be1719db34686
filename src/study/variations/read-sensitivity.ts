/** Reads the results of one-at-a-time variations (`--flip`) from a store. */

import type { SweepStore } from "../store/sweep-store.ts";
import type { Arm, FlipRange, FlipStep, Study } from "../study.ts";

/** Stored form: each step by its first cell. The scenario's own settings start at cell 0. */
export interface PlannedFlip {
  /** Cells per step. */
  readonly cells: number;
  readonly ranges: readonly (Omit<FlipRange, "steps"> & {
    readonly steps: readonly (Pick<FlipStep, "value"> & { readonly from: number })[];
  })[];
}

/** Splits a plan's arms into the scenario's own and those of the variations. */
export function splitSensitivityArms(
  store: SweepStore,
  { cells, ranges }: PlannedFlip,
  all: readonly Arm[],
): Pick<Study, "arms" | "flip"> {
  const byStep = new Map<number, Set<string>>();
  const rows = store.statement(
    "SELECT m.cell, a.key FROM cell_arms m JOIN arms a ON a.id = m.arm ORDER BY m.cell, m.place",
  );
  for (const { cell, key } of rows.iterate()) {
    const from = Number(cell) - (Number(cell) % cells);
    byStep.set(from, (byStep.get(from) ?? new Set()).add(String(key)));
  }
  const baselineIds = byStep.get(0) ?? new Set();
  return {
    arms: all.filter(({ id }) => baselineIds.has(id)),
    flip: {
      ranges: ranges.map(({ steps, ...range }) => ({
        ...range,
        steps: steps.map(({ value, from }) => ({ value, arms: [...(byStep.get(from) ?? [])] })),
      })),
      arms: all.filter(({ id }) => !baselineIds.has(id)),
    },
  };
}
