/** The parts of a stored plan: the grid, and after it the cells that stated limits add, each with one protocol. */

import type { AddedRuns } from "../study.ts";

/** The cells from `from` up to, but without, `to`. */
export type CellRange = readonly [from: number, to: number];

export const ALL_CELLS: CellRange = [0, Number.MAX_SAFE_INTEGER];

/** SQL for the arms of a {@link CellRange}, whose two ends are its parameters. */
export const ARMS_IN_RANGE = "(SELECT arm FROM cell_arms WHERE cell >= ? AND cell < ?)";

/** Where a plan's added cells lie. */
export interface AddedPlan extends Pick<AddedRuns, "choosingSeeds" | "seeds"> {
  /** The first cell of the refinement, and the first of the confirmation. */
  readonly refinedFrom: number;
  readonly confirmedFrom: number;
}

/** Cells that run on the same seeds. */
export interface PlanPart {
  readonly cells: CellRange;
  readonly seeds: readonly string[];
}

/** The grid, followed by the refinement and the confirmation if the plan has added cells. */
export function planParts({
  seeds,
  added,
}: {
  readonly seeds: readonly string[];
  readonly added?: AddedPlan;
}): readonly PlanPart[] {
  if (added === undefined) return [{ cells: ALL_CELLS, seeds }];
  return [
    { cells: [0, added.refinedFrom], seeds },
    { cells: [added.refinedFrom, added.confirmedFrom], seeds: seeds.slice(0, added.choosingSeeds) },
    { cells: [added.confirmedFrom, ALL_CELLS[1]], seeds: added.seeds },
  ];
}
