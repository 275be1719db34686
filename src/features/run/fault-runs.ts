/** Repeats a run under common faults and measures their effect on each protocol. */

import { namedProtocols } from "../../../reports/protocol-names.ts";
import type { FaultImpactReport } from "../../run/common-faults/fault-impact.ts";
import type { RunResult } from "../../run/result.ts";
import { cellOverrides } from "../../scenario/sweep/cells.ts";
import { formatAssignment } from "../../scenario/sweep/format-value.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import type { Study } from "../../study/study.ts";
import { type OpenedRun, scenarioRun } from "../simulation/index.ts";
import { faultRunChanges, faultVariation, impactsOn, planFaults } from "../variations/index.ts";

/**
 * Repeats a run once per common fault.
 * @param result the baseline without these faults
 * @param simulate runs a simulation to completion
 */
export async function runWithFaults(
  { parts: [{ opened, request }] }: OpenedRun,
  result: RunResult,
  simulate: (run: OpenedRun) => RunResult | Promise<RunResult>,
): Promise<FaultImpactReport> {
  const { scenario, text } = opened;
  const changes = cellOverrides(faultRunChanges(scenario));
  const runWith = async (...more: readonly string[]) =>
    runAsStudy(await simulate(scenarioRun({ ...request, set: [...request.set, ...changes, ...more] })));
  const given = runAsStudy(result);
  const plans = given.arms.map(({ protocol }) => planFaults(scenario, text, protocol));
  // Networks differ only in whether they have a relay to lose, which is the last fault.
  const [{ faults, network }] = plans.toSorted((a, b) => b.faults.length - a.faults.length);
  const study = changes.length > 0 && faults.length > 0 ? await runWith() : given;
  const results: Study[] = [];
  for (const fault of faults) {
    const { path, value } = faultVariation(fault, scenario);
    results.push(await runWith(formatAssignment(path, value)));
  }
  const names = namedProtocols(study.arms);
  const protocols = study.arms.map((arm, i) => ({
    id: arm.id,
    label: names.get(arm.protocol)!.name,
    harms: impactsOn(arm, study, plans[i].faults, results),
    relayLoss: plans[i].network.relayLoss,
  }));
  return { protocols, ...network, ...(scenario.settings.lifetime?.kind === "followed" && { isProjected: true }) };
}
