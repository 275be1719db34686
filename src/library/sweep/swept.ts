/** Runs a study as the command line does: optionally until the conclusion is certain, and with a fault study. */

import { leaderOf } from "../../../reports/study/first-look.ts";
import { isFlipSettled } from "../../../reports/study/flip/judge.ts";
import { codeIdentity } from "../../bundle/code-identity.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { firstLook } from "../../features/compare/sweep-answer.ts";
import { beatenIn } from "../../verdict/beaten.ts";
import { areDecided, expectationsOf } from "../../verdict/expectations.ts";
import { verdictOfStudy } from "../../verdict/verdict.ts";
import { brokenStudy } from "./broken-study.ts";
import type { SweepOptions, SweepOutcome } from "./outcome.ts";
import type { StudyRequest } from "./plan.ts";
import { sweep } from "./sweep.ts";
import type { Told } from "./told-study.ts";

/** Default seed limit for `--until certain`. */
const SEEDS_UNTIL_CERTAIN = 100;

/** Callbacks and abort signal of a sweep. */
export interface SweepListeners extends Pick<SweepOptions, "workers" | "onProgress" | "onFailure" | "signal"> {
  readonly onNotes: (sentences: readonly string[]) => void;
}

export interface SweptOptions extends SweepListeners, Pick<SweepOptions, "shard"> {
  /** Stop as soon as the conclusion is certain. */
  readonly isUntilCertain: boolean;
}

/**
 * Simulates the results that the folder lacks.
 * @throws {ScenarioError | SweepStoreError}
 */
export async function swept(
  request: StudyRequest,
  folder: string,
  { isUntilCertain, ...options }: SweptOptions,
): Promise<SweepOutcome> {
  const code = await codeIdentity();
  if (!isUntilCertain) return await sweep(request, folder, code, { ...options, leaderOf });
  const whole = { ...request, seeds: request.seeds ?? SEEDS_UNTIL_CERTAIN };
  const onFirst = (study: Study): boolean => {
    const look = firstLook(study);
    if (look !== undefined) options.onNotes([look]);
    return look !== undefined;
  };
  return await sweep(whole, folder, code, { ...options, leaderOf, isEnough, beatenIn, onFirst });
}

/** Whether the conclusion, sensitivity analysis and expectations are all settled. */
function isEnough(study: Study): boolean {
  const verdict = verdictOfStudy(study, { isSpent: false });
  return verdict.isSettled && isFlipSettled(study, verdict) && areDecided(expectationsOf(study));
}

/**
 * Adds the impact of common faults on the best protocols to a report.
 * @throws as {@link runStudy}
 */
export async function withFaults(
  { verdict, view, answer }: Told,
  request: StudyRequest,
  folder: string,
  { onNotes: _, ...options }: SweepListeners,
): Promise<Told> {
  const broken = await brokenStudy(view, request, { folder, code: await codeIdentity(), ...options });
  return { verdict, answer, view: { ...view, broken } };
}
