/** Plans the one-at-a-time sensitivity analysis of `--flip`, which repeats a study's cells for each value of each varied setting. */

import { ScenarioError } from "../../platform/node/load-scenario.ts";
import type { OpenedScenario, OpenResult } from "../../platform/node/scenario-file.ts";
import { build } from "../../run/setup/build.ts";
import { SetupError } from "../../run/setup/setup-error.ts";
import { problemAt } from "../../scenario/problem.ts";
import type { Parameters, SweptAxis } from "../../scenario/sweep/axis.ts";
import type { PlannedFlip } from "../../study/variations/read-sensitivity.ts";
import { findSensitivityRanges } from "../../study/variations/sensitivity-ranges.ts";

export interface SensitivityPlan {
  readonly planned: PlannedFlip;
  /** Each step's overrides and displayed settings, the unchanged scenario first. */
  readonly steps: readonly { readonly changes: Parameters; readonly listed: Parameters }[];
  /** Notes on values that cannot be tried. */
  readonly notes: readonly string[];
}

/** The study without `--flip`. */
interface BasePlan {
  readonly file: string;
  readonly axes: readonly SweptAxis[];
  readonly opened: OpenedScenario;
  readonly cells: number;
  /** Opens the first cell with overrides. */
  readonly open: (changes: Parameters) => OpenResult;
}

/**
 * Plans the additional cells.
 * @throws {ScenarioError} if factors are already swept, or nothing can be varied
 */
export function planSensitivity({ file, axes, opened, cells, open }: BasePlan): SensitivityPlan {
  const place = { file, line: undefined, column: undefined };
  const sweptFactor = axes.find(({ isChoice }) => !isChoice);
  if (sweptFactor !== undefined) {
    const path = sweptFactor.paths.join(" with ");
    const hint = `give it one value, as in --set ${sweptFactor.paths[0]}=${sweptFactor.steps[0]![0]}; --flip varies the factors itself`;
    const problem = {
      found: `several values of ${path}`,
      expected: "a single combination of factors, whose conclusion --flip tests",
      hint,
    };
    throw new ScenarioError([problemAt(place, ["sweep"], problem, "")]);
  }
  const ranges = findSensitivityRanges(opened.scenario, new Set(axes.flatMap(({ paths }) => paths)));
  const listed = Object.assign({}, ...ranges.map(({ steps, own }) => steps[own]!.parameters)) as Parameters;
  const steps: SensitivityPlan["steps"][number][] = [{ changes: {}, listed }];
  const notes: string[] = [];
  const planned = ranges.flatMap((range) => {
    const feasibleSteps = range.steps.flatMap((step, position) => {
      if (position === range.own) return [{ value: step.value, from: 0 }];
      const reason = whyInfeasible(open(step.parameters));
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
  if (planned.length === 0) {
    const fault = { found: "none of them", expected: "a setting that --flip varies, such as a listening interval" };
    throw new ScenarioError([problemAt(place, [], fault, "")]);
  }
  return { planned: { cells, ranges: planned }, steps, notes };
}

/** Why the world cannot be built; `undefined` if it can. */
function whyInfeasible(opened: OpenResult): string | undefined {
  if (!opened.ok) return formatReason(opened.problems[0]!);
  try {
    build(opened.scenario, opened.text);
    return undefined;
  } catch (error) {
    if (error instanceof SetupError) return formatReason(error);
    throw error;
  }
}

function formatReason({ found, expected }: { readonly found: string; readonly expected: string }): string {
  return `found ${found}, expected ${expected}.`;
}
