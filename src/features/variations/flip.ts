/** Lists the variations of `--flip`. They join the study's own cells, so that shards and `--until certain` cover them. */

import { shellCommand } from "../../../models/base/shell-command.ts";
import { requireOpened, ScenarioError } from "../../platform/node/load-scenario.ts";
import type { OpenResult } from "../../platform/node/scenario-file.ts";
import { SetupError } from "../../run/base/setup-error.ts";
import { type AssumedFigure, findAssumedFigures } from "../../run/setup/assumed-figures.ts";
import { build } from "../../run/setup/build.ts";
import { isWithin } from "../../scenario/network-overrides.ts";
import { problemAt } from "../../scenario/problem.ts";
import { refusingOutOfRange } from "../../scenario/resolved.ts";
import type { SweptAxis } from "../../scenario/sweep/axis.ts";
import type { PlannedFlip } from "../../study/sensitivity-plan.ts";
import type { Parameters, SweptValue } from "../../study/study.ts";
import { findAcceleratorRanges, findSensitivityRanges, type SensitivityRange } from "./flip-ranges.ts";
import { UNCHANGED, type Variation } from "./run-variations.ts";

export interface FlipPlan {
  readonly planned: PlannedFlip;
  /** The variations, the unchanged scenario first. */
  readonly steps: readonly Variation[];
  /** The scenario's own values of the varied settings, which every cell lists. */
  readonly ownValues: Parameters;
  /** Notes on values that cannot be tried. */
  readonly notes: readonly string[];
}

/**
 * Plans `--flip`.
 * @param open opens the first cell with overrides
 * @param tuned the paths of the settings that a search chose, which are not varied
 * @throws {ScenarioError} if factors are already swept, or nothing can be varied
 */
export function planFlip(
  file: string,
  axes: readonly SweptAxis[],
  cells: number,
  open: (changes: Parameters) => OpenResult,
  tuned: readonly string[] = [],
): FlipPlan {
  const place = { file, line: undefined, column: undefined };
  const factor = axes.find(({ isChoice }) => !isChoice);
  if (factor !== undefined) {
    const found = `several values of ${factor.paths.join(" with ")}`;
    const expected = "a single combination of factors, whose conclusion --flip tests";
    const hint = `give it one value, as in ${shellCommand("--set", `${factor.paths[0]}=${factor.steps[0][0]}`)}; --flip varies the factors itself`;
    throw new ScenarioError([problemAt(place, ["sweep"], { found, expected, hint }, "")]);
  }
  const swept = new Set(axes.flatMap(({ paths }) => paths));
  const own = requireOpened(open({}));
  // A variation that puts most nodes out of range says nothing about the protocols, unless the scenario has them too.
  const isOutOfRange = findSetupProblem(open({})) !== undefined;
  const openAnyway = (changes: Parameters) => open(isOutOfRange ? { ...changes, outOfRange: "simulate" } : changes);
  // A protocol inherits the network's value where its search kept that.
  const kept = tuned.flatMap((path) => [path, path.replace(/^protocols\.[^.]+\./u, "")]);
  const isTuned = (path: string) => kept.some((keptPath) => isWithin(path, keptPath) || isWithin(keptPath, path));
  const ranges = [
    ...findSensitivityRanges(own.scenario, swept),
    ...findAcceleratorRanges(assumedFiguresOf(openAnyway({})), swept),
  ].filter(({ steps }) => !Object.keys(steps[0].changes).some(isTuned));
  const plan = planSensitivity(ranges, cells, (changes) => {
    const problem = findSetupProblem(openAnyway(changes));
    return problem && `${problem.cause}.`;
  });
  if (plan.planned.ranges.length > 0) return plan;
  const problem = { found: "none of them", expected: "a setting that --flip varies, such as a listening interval" };
  throw new ScenarioError([problemAt(place, [], problem, "")]);
}

/** None if the world cannot be built, which the sweep then reports. */
function assumedFiguresOf(opened: OpenResult): readonly AssumedFigure[] {
  if (!opened.ok || findSetupProblem(opened) !== undefined) return [];
  const built = build(opened.scenario, opened.text);
  return (built.parts ?? [built]).flatMap(findAssumedFigures);
}

/** Why the world cannot be built; `undefined` if it can. */
function findSetupProblem(opened: OpenResult) {
  if (!opened.ok) return opened.problems[0];
  try {
    build(refusingOutOfRange(opened.scenario), opened.text);
    return undefined;
  } catch (error) {
    if (error instanceof SetupError) return error;
    throw error;
  }
}

/**
 * Plans the additional cells.
 * @param cells number of cells without `--flip`
 * @param whyInfeasible why the scenario cannot be simulated with some overrides; `undefined` if it can
 */
function planSensitivity(
  ranges: readonly SensitivityRange[],
  cells: number,
  whyInfeasible: (changes: Parameters) => string | undefined,
): FlipPlan {
  const ownValues = Object.assign({}, ...ranges.map(({ steps, own }) => steps[own].changes)) as Parameters;
  const steps: Variation[] = [UNCHANGED];
  const notes: string[] = [];
  const planned = ranges.flatMap((range) => {
    const infeasible: { readonly value: SweptValue; readonly reason: string }[] = [];
    const feasibleSteps = range.steps.flatMap((step, position) => {
      if (position === range.own) return [{ value: step.value, from: 0 }];
      const reason = whyInfeasible(step.changes);
      if (reason !== undefined) {
        infeasible.push({ value: step.value, reason });
        return [];
      }
      steps.push({ name: `${range.name} ${step.value}`, changes: step.changes });
      return [{ value: step.value, from: cells * (steps.length - 1) }];
    });
    if (infeasible.length > 0) {
      const others = infeasible.length > 1 ? ` Nor can ${infeasible.length - 1} more of its values.` : "";
      notes.push(`${range.name} ${infeasible[0].value} cannot be tried here: ${infeasible[0].reason}${others}`);
    }
    const own = feasibleSteps.findIndex(({ from }) => from === 0);
    const { name, source, isOrdered } = range;
    return feasibleSteps.length < 2 ? [] : [{ name, source, isOrdered, own, steps: feasibleSteps }];
  });
  return { planned: { cells, ranges: planned }, steps, ownValues, notes };
}
