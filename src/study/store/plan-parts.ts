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
  /** The cells between those two that repeat a setting on further seeds, in order: choosing ones to retry it, or fresh ones to retest it. */
  readonly retried?: readonly PlanPart[];
}

/** Cells that run on the same seeds. */
export interface PlanPart {
  readonly stage: "grid" | "refining" | "retrying" | "retesting" | "confirming";
  readonly cells: CellRange;
  readonly seeds: readonly string[];
}

/** The grid, followed by the refinements and retries and then the confirmation, if the plan has added cells. */
export function planParts({
  seeds,
  added,
}: {
  readonly seeds: readonly string[];
  readonly added?: AddedPlan;
}): readonly PlanPart[] {
  if (added === undefined) return [{ stage: "grid", cells: ALL_CELLS, seeds }];
  const { refinedFrom, confirmedFrom, choosingSeeds, retried = [] } = added;
  const later: readonly PlanPart[] = [
    ...retried,
    { stage: "confirming", cells: [confirmedFrom, ALL_CELLS[1]], seeds: added.seeds },
  ];
  return [
    { stage: "grid", cells: [0, refinedFrom], seeds },
    ...later.flatMap((part, at): PlanPart[] => [
      {
        stage: "refining",
        cells: [later[at - 1]?.cells[1] ?? refinedFrom, part.cells[0]],
        seeds: seeds.slice(0, choosingSeeds),
      },
      part,
    ]),
  ];
}
