/**
 * The pipeline from a log to a recommendation. It covers mains- and battery-powered relays, since that is often open for a planned network.
 */
import type { FaultsTold } from "../../experiment/common-faults/told.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { brokenIn } from "./broken.ts";
import type { Deployment } from "./deployment.ts";
import { type Hearers, type Judged, judged, NothingKnownError } from "./judge.ts";
import { BATTERIES } from "./plant.ts";
import { inPlant, questionOf } from "./question.ts";
import type { Rounds } from "./rounds.ts";
import { type Variation, variationsOf } from "./what-if.ts";

/** A recommendation with its supporting analyses. */
export interface Advised extends Judged {
  /**
   * The result with battery-powered relays, if mains power was unspecified. `unknown` if time ran out; `undefined` if not asked for or
   * irrelevant.
   */
  readonly withoutSockets: Judged | "unknown" | undefined;
  /** Results of the sensitivity analysis. */
  readonly variations: readonly Variation[];
  /** Results under faults; absent if time ran out. */
  readonly broken?: FaultsTold | undefined;
  /** Marks an interim result. */
  readonly isOnTheWay?: true;
}

export interface AdviceAsked extends Hearers<Advised> {
  readonly deployment: Deployment;
  /** Share of the alarms that may be missed. */
  readonly mayMiss: number;
}

/** Base name of the scenario and results for battery-powered relays. */
const WITHOUT_SOCKETS = "without-sockets";

/**
 * Finds the best protocol for a log. The simulations depend only on the log and the deployment, so a final answer is the same on every
 * machine.
 * @param drafted scenario for the log; its paths are relative to the scenarios of `runs`
 * @throws {ScenarioError | NothingKnownError}, and errors of `runs`
 */
export async function advised(drafted: FreeSettings, asked: AdviceAsked, runs: Rounds): Promise<Advised> {
  const { deployment, mayMiss, onFirst, onSoFar } = asked;
  const question = questionOf(drafted, deployment, runs.fileOf("judge"), mayMiss);
  const isOpen = deployment.sockets === undefined && question.plant.kind === "sockets";
  const soFar = (judged: Judged): Advised => {
    return { ...judged, withoutSockets: isOpen ? "unknown" : undefined, variations: [], isOnTheWay: true };
  };
  const first = await judged(question, runs, {
    onFirst: (judged) => onFirst?.(soFar(judged)),
    ...(onSoFar && { onSoFar: (judged) => onSoFar(soFar(judged)) }),
  });
  onSoFar?.(soFar(first));
  const withoutSockets = isOpen ? await judgedWithout(first, runs) : undefined;
  const isFinal = first.missing === undefined && !runs.isOver;
  const variations = isFinal ? await variationsOf(first, { question, deployment, part: first.part, runs }) : [];
  const broken = isFinal && !runs.isOver ? await brokenIn(first, simulatedFor(first, variations), runs) : undefined;
  return { ...first, withoutSockets, variations, broken };
}

/** Lower bound on the work so far, in units of one confirmation run. */
function simulatedFor({ tried, triedForS, study, best }: Judged, variations: readonly Variation[]): number {
  const judging = study.arms.reduce((sum, { worlds }) => sum + worlds.filter((world) => world !== undefined).length, 0);
  return (tried * triedForS) / study.durationS + judging + variations.length * best.length;
}

/** Repeats the evaluation with battery-powered relays in the remaining time. */
async function judgedWithout({ question }: Judged, runs: Rounds): Promise<Judged | "unknown"> {
  if (runs.isOver) return "unknown";
  try {
    return await judged(inPlant(question, BATTERIES), runs.asideFor(WITHOUT_SOCKETS));
  } catch (error) {
    if (error instanceof NothingKnownError) return "unknown";
    throw error;
  }
}
