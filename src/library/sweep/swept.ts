/** A study as people ask for it: with as many worlds as its verdict takes, and with what happens if something breaks. */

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

/** Seeds that a verdict may take until it is certain, where nobody says how many. */
const SEEDS_UNTIL_CERTAIN = 100;

/** Who hears of a sweep, and ends it. */
export interface SweepListeners extends Pick<SweepOptions, "workers" | "onProgress" | "onFailure" | "signal"> {
  readonly onNotes: (sentences: readonly string[]) => void;
}

export interface SweptOptions extends SweepListeners, Pick<SweepOptions, "shard"> {
  /** Whether it ends as soon as the verdict is certain. */
  readonly isUntilCertain: boolean;
}

/** Simulates what the folder lacks of a study. @throws {ScenarioError | SweepStoreError} */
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

/** Whether nothing that was asked for is open. */
function isEnough(study: Study): boolean {
  const verdict = verdictOfStudy(study, { isSpent: false });
  return verdict.isSettled && isFlipSettled(study, verdict) && areDecided(expectationsOf(study));
}

/** The same study with what common faults do to its best protocols: a few of its worlds again. @throws as {@link swept} */
export async function withFaults(
  { verdict, view, answer }: Told,
  request: StudyRequest,
  folder: string,
  { onNotes: _, ...options }: SweepListeners,
): Promise<Told> {
  const broken = await brokenStudy(view, request, { folder, code: await codeIdentity(), ...options });
  return { verdict, answer, view: { ...view, broken } };
}
