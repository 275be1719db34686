/** Sensitivity analysis: checks whether the recommendation holds when a default assumption changes. */

import type { Variation } from "../../../features/variations/index.ts";
import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { compare, POLICIES } from "../../../study/comparison-policies.ts";
import { judgeCondition } from "../../../study/conclusion/index.ts";
import type { ConditionOutcome } from "../../../study/study.ts";
import type { Deployment } from "./deployment.ts";
import type { AdviceEvaluation } from "./evaluation.ts";
import { selectParts } from "./log-parts.ts";
import { minKeepAliveUs } from "./power-plan.ts";
import type { StageRunner } from "./stages.ts";
import { doubleSpacing, runVariationStage, siteExponents } from "./variations.ts";

/** A variation, and whether the recommended protocol still matches the best under it. */
export interface AdviceVariation {
  readonly words: string;
  readonly holds: boolean;
  /** Set if no protocol can work then. */
  readonly isOutOfReach?: true;
}

/** Samples of all nodes in each simulation. */
const SAMPLES = 10_000;

/** Tries each change separately with one seed. Skips boards that cannot be simulated. */
export async function testSensitivity(
  { decision, best, conclusion, question, plan }: AdviceEvaluation,
  { areaM, board }: Deployment,
  runner: StageRunner,
): Promise<readonly AdviceVariation[]> {
  const { world, readings, nodes, power } = question;
  const ofRange = [...(areaM === undefined ? doubleSpacing(world) : []), ...siteExponents(world)];
  const variations = [...ofRange, ...(board === undefined ? [otherBoard(world)] : [])];
  if (best.length === 0 || decision.leaders.length === 0) return [];
  const radios = best.map(({ arm }) => ({ ...plan.fixed, ...arm.choices })[power.radio.path]);
  const parts = selectParts(readings, { samples: SAMPLES, nodes, keepAliveUs: minKeepAliveUs(power, radios) });
  const trials = variations.flatMap((variation) => best.map(({ arm }) => ({ arm, variation })));
  const results = await runVariationStage("vary", { question, plan: { ...plan, parts } }, trials, runner);
  if (results === undefined) return [];
  const betterSign = conclusion.rule.question.objective.isMoreBetter ? 1 : -1;
  return variations.flatMap((variation): AdviceVariation | AdviceVariation[] => {
    const words = variation.name;
    const arms = results.flatMap((arm, at) => (arm && trials[at].variation === variation ? arm : []));
    const outcomes = judgeCondition(conclusion, arms).filter(({ status }) => status !== "failed");
    if (outcomes.length === 0 && ofRange.includes(variation)) return { words, holds: false, isOutOfReach: true };
    const leader = outcomes.find(({ id }) => id === best[0].arm.id);
    if (leader === undefined) return [];
    // One seed allows no paired test, so a wider margin takes its place.
    const isBetter = ({ status, objective }: ConditionOutcome) =>
      status === "met" &&
      compare(objective ?? Infinity, leader.objective ?? Infinity, POLICIES.protocolVariation) === betterSign;
    return { words, holds: leader.status === "met" && !outcomes.some(isBetter) };
  });
}

function otherBoard({ nodes }: FreeSettings): Variation {
  const board = (nodes as FreeSettings).board === "telosb" ? "nrf52840" : "telosb";
  return { name: `with another board (${builtInCatalogues.boards[board].name})`, changes: { "nodes.board": board } };
}
