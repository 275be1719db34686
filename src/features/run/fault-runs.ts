/** Repeats a run under common faults and measures their effect on each protocol. */

import { namedProtocols } from "../../../reports/protocol-names.ts";
import type { FaultImpactReport } from "../../run/common-faults/fault-impact.ts";
import type { RunResult } from "../../run/result.ts";
import { formatAssignment } from "../../scenario/sweep/format-value.ts";
import { runAsStudy } from "../../study/conclusion/single-run-study.ts";
import { faultVariation, impactsOn, planFaults } from "../../study/variations/faults.ts";
import { type OpenedRun, scenarioRun } from "./opened-run.ts";

/**
 * Repeats a run once per common fault.
 * @param result the baseline without these faults
 * @param simulate runs a simulation to completion
 */
export function runWithFaults(
  { parts: [{ opened, request }] }: OpenedRun,
  result: RunResult,
  simulate: (run: OpenedRun) => RunResult,
): FaultImpactReport {
  const study = runAsStudy(result);
  const { faults, network } = planFaults(study, opened.scenario, opened.text);
  const results = faults.map((fault) => {
    const { path, value } = faultVariation(fault, opened.scenario);
    return runAsStudy(simulate(scenarioRun({ ...request, set: [...request.set, formatAssignment(path, value)] })));
  });
  const names = namedProtocols(study.arms);
  const protocols = study.arms.map((arm) => ({
    id: arm.id,
    label: names.get(arm.protocol)!.name,
    harms: impactsOn(arm, study, faults, results),
  }));
  return { protocols, ...network };
}
