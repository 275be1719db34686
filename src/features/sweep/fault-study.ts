/** Reruns a study's best protocols on a few seeds with common faults injected. */

import { join } from "node:path";
import type { FaultImpactReport } from "../../run/common-faults/fault-impact.ts";
import { singleValueOverrides } from "../../scenario/sweep/set-options.ts";
import type { RunStudyOptions } from "../../study/runner.ts";
import type { Arm } from "../../study/study.ts";
import type { StudyView } from "../../views/study/view.ts";
import { bestSettingOverrides } from "../compare/index.ts";
import { faultVariation, MAX_FAULT_SEEDS, measureFaults, planFaults } from "../variations/index.ts";
import { FAULTS_FOLDER } from "./fault-summary-file.ts";
import { sweep } from "./run-sweep.ts";
import { planStudy, type StudyRequest } from "./study-plan.ts";

interface FaultStudyOptions extends Pick<RunStudyOptions, "onProgress" | "onFailure" | "signal"> {
  readonly workers?: number | undefined;
  /** The study's folder; fault results go into a subfolder. */
  readonly folder: string;
  /** Hash of the simulator's code. */
  readonly code: string;
}

/**
 * Runs the fault study for the first factor combination; `undefined` if it has no results.
 * @throws {ScenarioError | SweepStoreError}
 */
export async function runFaultStudy(
  { study, sites }: Pick<StudyView, "study" | "sites">,
  request: StudyRequest,
  { folder, code, ...options }: FaultStudyOptions,
): Promise<FaultImpactReport | undefined> {
  const best = sites[0]?.best ?? [];
  if (best.length === 0) return undefined;
  const faultFreeRequest = (first: readonly Arm[] = []) => {
    const ordered = best.toSorted((a, b) => Number(first.includes(b.arm)) - Number(first.includes(a.arm)));
    return { ...request, flip: false, set: [...singleValueOverrides(request.set), ...bestSettingOverrides(ordered)] };
  };
  const seeds = Math.min(MAX_FAULT_SEEDS, study.seeds.length);
  // Seeds listed in the scenario are all run, since a count would replace them.
  const isNumbered = planStudy({ ...faultFreeRequest(), seeds }).seeds.every((seed) => study.seeds.includes(seed));
  const { opened } = planStudy(faultFreeRequest());
  const { faults, network } = planFaults(study, opened.scenario, opened.text);
  if (faults.length === 0) return { ...network, protocols: [] };
  const axis = `faults=${faults.map((fault) => faultVariation(fault, opened.scenario).value).join(",")}`;
  const trials = best.map(({ arm, label }) => ({ arm, label, faults }));
  const protocols = await measureFaults(study, trials, async (arms) => {
    const faultFree = faultFreeRequest(arms);
    const faulted = { ...faultFree, seeds: isNumbered ? seeds : undefined, set: [...faultFree.set, axis] };
    return (await sweep(faulted, join(folder, FAULTS_FOLDER), code, options)).study;
  });
  return { ...network, protocols: protocols! };
}
