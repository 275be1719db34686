/** Repeats a run under common faults and measures their effect on each protocol. */

import { cellOverrides } from "../../loader/sweep/cells.ts";
import type { FaultImpactReport } from "../../run/result/fault-impact.ts";
import type { RunResult } from "../../run/result/result.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import type { Parameters, Study } from "../../study/study.ts";
import { protocolsOf } from "../../views/protocols/arm-names.ts";
import { type OpenedRun, scenarioRun } from "../simulation/index.ts";
import { baselineOverridesOf, faultRunChanges, impactOf, overridesOf, planFaults } from "../variations/index.ts";

/**
 * Repeats a run once per common fault.
 * @param result the run as written, which is the baseline of each fault that it lacks
 * @param simulate runs a simulation to completion
 */
export async function runWithFaults(
  { parts: [{ opened, request }] }: OpenedRun,
  result: RunResult,
  simulate: (run: OpenedRun) => RunResult | Promise<RunResult>,
): Promise<FaultImpactReport> {
  const { scenario, text } = opened;
  const changes = faultRunChanges(scenario);
  const given = runAsStudy(result);
  const studies = new Map<string, Study>([["", given]]);
  const runWith = async (overrides: Parameters): Promise<Study> => {
    const set = cellOverrides(overrides);
    const key = set.join("\n");
    if (!studies.has(key))
      studies.set(key, runAsStudy(await simulate(scenarioRun({ ...request, set: [...request.set, ...set] }))));
    return studies.get(key)!;
  };
  const plans = given.arms.map(({ protocol }) => planFaults(scenario, text, protocol));
  // Networks differ only in whether they have a relay to lose, which is the last fault.
  const [{ faults, network }] = plans.toSorted((a, b) => b.faults.length - a.faults.length);
  const pairs: { readonly baseline: Study; readonly faulted: Study }[] = [];
  for (const fault of faults)
    pairs.push({
      baseline: await runWith(baselineOverridesOf({ ...fault, changes }, scenario)),
      faulted: await runWith(overridesOf({ ...fault, changes }, scenario)),
    });
  const names = protocolsOf(given);
  const protocols = given.arms.map(({ id, protocol }, i) => {
    const armIn = ({ arms }: Study) => arms.find((arm) => arm.protocol === protocol);
    const harms = plans[i].faults.flatMap((fault, at) => {
      const [faulted, baseline] = [pairs[at].faulted, pairs[at].baseline].map(armIn);
      const impact = faulted && baseline && impactOf(fault, faulted, baseline, pairs[at].baseline);
      return impact === undefined ? [] : [[fault.name, impact]];
    });
    const { relayLoss } = plans[i].network;
    return { id, label: names.get(protocol)!.name, harms: Object.fromEntries(harms), relayLoss };
  });
  return { protocols, ...network, ...(scenario.settings.lifetime?.kind === "followed" && { isProjected: true }) };
}
