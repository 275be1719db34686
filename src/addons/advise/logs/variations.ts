/** The variations of a site that advice tries, and the stage that runs any list of variations. */

import { findEnvironment, SITE_EXPONENTS } from "../../../../models/channel/environments.ts";
import { planStudyFromText } from "../../../features/sweep/study-plan.ts";
import { overridesOf, runVariations, type Variation } from "../../../features/variations/index.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";
import type { Arm } from "../../../study/study.ts";
import type { AdviceQuestion } from "./question.ts";
import { completeRows, renderScenario, type StagePlan } from "./scenario.ts";
import type { Stage, StageRunner } from "./stages.ts";

/** Twice the distance between nodes; empty if their placement has no spacing. */
export function doubleSpacing(scenario: FreeSettings): readonly Variation[] {
  const { placement } = scenario.nodes as { readonly placement?: FreeSettings };
  const spacing = parseQuantity("length", String(placement?.spacing));
  if (!spacing.ok) return [];
  const value = `${2 * spacing.value} m`;
  return [{ name: `with nodes ${value} apart`, changes: { "nodes.placement.spacing": value } }];
}

/** The path-loss exponents of real sites; empty if the scenario names neither an exponent nor an environment. */
export function siteExponents({ channel }: FreeSettings): readonly Variation[] {
  const { environment, pathLoss } = (channel ?? {}) as { environment?: string; pathLoss?: { exponent?: number } };
  const own = pathLoss?.exponent ?? findEnvironment(environment)?.pathLoss.exponent;
  return SITE_EXPONENTS.filter((value) => own !== undefined && value !== own).map((value) => ({
    name: `at path-loss exponent ${value}`,
    changes: { "channel.pathLoss.exponent": value },
  }));
}

/**
 * Runs each arm at its own settings under a variation. The stage's scenario sweeps the same settings, so that users can repeat it.
 * @returns the arms with their new results, in the same order; `undefined` if time ran out
 */
export async function runVariationStage(
  stage: Stage,
  { question, plan: base }: { readonly question: AdviceQuestion; readonly plan: StagePlan },
  trials: readonly { readonly arm: Arm; readonly variation: Variation }[],
  runner: StageRunner,
): Promise<readonly (Arm | undefined)[] | undefined> {
  if (trials.length === 0) return [];
  const fixed = Object.assign({}, base.fixed, ...trials.map(({ arm }) => arm.choices));
  const rows = completeRows(
    question,
    { ...base, fixed },
    trials.map(({ arm, variation }) => ({
      ...arm.choices,
      ...overridesOf(variation, { readable: question.world, derived: [] }),
    })),
  );
  const scenario = renderScenario(question, { ...base, fixed, varied: [], rows });
  const request = { file: runner.scenarioPath(stage), seed: undefined, set: [], seeds: undefined };
  // The rows already hold the choices, which the sweep may spell differently.
  const runs = trials.map(({ arm }, at) => ({ arm: { ...arm, choices: {} }, overrides: rows[at] }));
  let isWhole = true;
  const results = await runVariations(planStudyFromText(scenario, request), runs, async (plan) => {
    const result = await runner.run(stage, scenario, { plan });
    isWhole = result.isWhole;
    return result.study;
  });
  return isWhole ? runs.map((run) => results.get(run)) : undefined;
}
