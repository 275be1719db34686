/**
 * The pipeline from a log to a recommendation. It covers mains- and battery-powered relays, since that is often open for a planned network.
 */
import type { FaultImpactReport } from "../../run/common-faults/fault-impact.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { Deployment } from "./deployment.ts";
import { type Evaluation, evaluateQuestion, type InterimListeners, NothingKnownError } from "./evaluation.ts";
import { runFaultStage } from "./fault-stage.ts";
import { BATTERIES } from "./power-plan.ts";
import { buildQuestion, withPowerPlan } from "./question.ts";
import { testSensitivity, type Variation } from "./sensitivity.ts";
import type { StageRunner } from "./stages.ts";

/** A recommendation with its supporting analyses. */
export interface AdviceResult extends Evaluation {
  /**
   * The result with battery-powered relays, if mains power was unspecified. `unknown` if time ran out; `undefined` if not asked for or
   * irrelevant.
   */
  readonly onBatteries: Evaluation | "unknown" | undefined;
  /** Results of the sensitivity analysis. */
  readonly variations: readonly Variation[];
  /** Results under faults; absent if time ran out. */
  readonly broken?: FaultImpactReport | undefined;
  /** Marks an interim result. */
  readonly isInterim?: true;
}

export interface AdviceRequest extends InterimListeners<AdviceResult> {
  readonly deployment: Deployment;
  /** Share of the alarms that may be missed. */
  readonly mayMiss: number;
}

/** Base name of the scenario and results for battery-powered relays. */
const NO_MAINS_NAME = "without-sockets";

/**
 * Finds the best protocol for a log. The simulations depend only on the log and the deployment, so a final answer is the same on every
 * machine.
 * @param drafted scenario for the log; its paths are relative to the scenarios of `runs`
 * @throws {ScenarioError | NothingKnownError}, and errors of `runs`
 */
export async function computeAdvice(
  drafted: FreeSettings,
  request: AdviceRequest,
  runs: StageRunner,
): Promise<AdviceResult> {
  const { deployment, mayMiss, onFirst, onSoFar } = request;
  const question = buildQuestion(drafted, deployment, runs.scenarioPath("judge"), mayMiss);
  const isOpen = deployment.sockets === undefined && question.power.kind === "mains";
  const toInterim = (evaluation: Evaluation): AdviceResult => {
    return { ...evaluation, onBatteries: isOpen ? "unknown" : undefined, variations: [], isInterim: true };
  };
  const first = await evaluateQuestion(question, runs, {
    onFirst: (evaluation) => onFirst?.(toInterim(evaluation)),
    ...(onSoFar && { onSoFar: (evaluation) => onSoFar(toInterim(evaluation)) }),
  });
  onSoFar?.(toInterim(first));
  const onBatteries = isOpen ? await evaluateOnBatteries(first, runs) : undefined;
  const isFinal = first.missing === undefined && !runs.isExpired;
  const variations = isFinal ? await testSensitivity(first, { question, deployment, plan: first.plan, runs }) : [];
  const broken =
    isFinal && !runs.isExpired ? await runFaultStage(first, estimateEffort(first, variations), runs) : undefined;
  return { ...first, onBatteries, variations, broken };
}

/** Lower bound on the work so far, in units of one confirmation run. */
function estimateEffort(
  { armCount: tried, searchDurationS: triedForS, study, best }: Evaluation,
  variations: readonly Variation[],
): number {
  const confirmationRuns = study.arms.reduce(
    (sum, { worlds }) => sum + worlds.filter((world) => world !== undefined).length,
    0,
  );
  return (tried * triedForS) / study.durationS + confirmationRuns + variations.length * best.length;
}

/** Repeats the evaluation with battery-powered relays in the remaining time. */
async function evaluateOnBatteries({ question }: Evaluation, runs: StageRunner): Promise<Evaluation | "unknown"> {
  if (runs.isExpired) return "unknown";
  try {
    return await evaluateQuestion(withPowerPlan(question, BATTERIES), runs.subRunner(NO_MAINS_NAME));
  } catch (error) {
    if (error instanceof NothingKnownError) return "unknown";
    throw error;
  }
}
