/** Runs a study as the command line does: optionally until the conclusion is certain, and with a fault study. */

import { codeIdentity } from "../../bundle/code-identity.ts";
import type { Study } from "../../study/study.ts";
import { UNTIL_CERTAIN } from "../../study/until-certain.ts";
import { leaderText } from "../../views/conclusion/result-text.ts";
import { firstLook } from "../compare/sweep-answer.ts";
import { runFaultStudy } from "./fault-study.ts";
import type { SweepOptions, SweepOutcome } from "./run-sweep.ts";
import { sweep } from "./run-sweep.ts";
import type { StudyRequest } from "./study-plan.ts";
import type { StudyReport } from "./study-report.ts";

/** Default seed limit for `--until certain`. */
const SEEDS_UNTIL_CERTAIN = 100;

/** Callbacks and abort signal of a sweep. */
export interface SweepListeners extends Pick<SweepOptions, "workers" | "onProgress" | "onFailure" | "signal"> {
  readonly onNotes: (sentences: readonly string[]) => void;
}

export interface RunStudyOptions extends SweepListeners, Pick<SweepOptions, "shard"> {
  /** Stop as soon as the conclusion is certain. */
  readonly isUntilCertain: boolean;
}

/**
 * Simulates the results that the folder lacks.
 * @throws {ScenarioError | SweepStoreError}
 */
export async function runStudy(
  request: StudyRequest,
  folder: string,
  { isUntilCertain, ...options }: RunStudyOptions,
): Promise<SweepOutcome> {
  const code = await codeIdentity();
  if (!isUntilCertain) return await sweep(request, folder, code, { ...options, leaderOf: leaderText });
  const fullRequest = { ...request, seeds: request.seeds ?? SEEDS_UNTIL_CERTAIN };
  const onFirst = (study: Study): boolean => {
    const preview = firstLook(study);
    if (preview !== undefined) options.onNotes([preview]);
    return preview !== undefined;
  };
  return await sweep(fullRequest, folder, code, {
    ...options,
    leaderOf: leaderText,
    ...UNTIL_CERTAIN,
    onFirst,
  });
}

/**
 * Adds the impact of common faults on the best protocols to a report.
 * @throws as {@link runStudy}
 */
export async function addFaultStudy(
  { verdict, view, answer }: StudyReport,
  request: StudyRequest,
  folder: string,
  { onNotes: _, ...options }: SweepListeners,
): Promise<StudyReport> {
  const broken = await runFaultStudy(view, request, { folder, code: await codeIdentity(), ...options });
  return { verdict, answer, view: { ...view, broken } };
}
