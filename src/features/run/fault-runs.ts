/** Repeats a run under common faults and measures their effect on each protocol. */

import { namedProtocols } from "../../../reports/protocol-names.ts";
import type { OpenedScenario } from "../../platform/node/scenario-file.ts";
import { commonFaults } from "../../run/common-faults/common-faults.ts";
import type { FaultImpactReport, ProtocolFaultImpact } from "../../run/common-faults/fault-impact.ts";
import { countGateways, relayLoss } from "../../run/common-faults/relay-loss.ts";
import type { RunResult } from "../../run/result.ts";
import { buildWorld } from "../../run/setup/world.ts";
import { formatAssignment, toSweptValue } from "../../scenario/sweep/format-value.ts";
import { measureFaultImpact } from "../../study/conclusion/fault-impact.ts";
import { runAsStudy } from "../../study/conclusion/single-run-study.ts";
import { type OpenedRun, scenarioRun } from "./opened-run.ts";

/** An override that adds these faults to the scenario's. Recovery is measured only for the added ones. */
export function faultsOverride({ scenario }: OpenedScenario, faults: readonly object[]): string {
  const own = ((scenario.readable.faults ?? []) as readonly object[]).map((one) => ({ ...one, recovery: "ignored" }));
  return formatAssignment("faults", toSweptValue([...own, ...faults]));
}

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
  const { world } = buildWorld(opened.scenario, opened.text);
  const loss = relayLoss(world);
  const gateways = countGateways(world);
  const { arms, durationS, warmupS = 0, nodes } = runAsStudy(result);
  const struck = commonFaults(durationS, { gateways, hasRelays: loss.relays > 0 }, warmupS).map(
    ({ name, strikes, faults }) => {
      const run = scenarioRun({ ...request, set: [...request.set, faultsOverride(opened, faults)] });
      return { name, strikes, arms: runAsStudy(simulate(run)).arms };
    },
  );
  const names = namedProtocols(arms);
  const protocols = arms.map((arm): ProtocolFaultImpact => {
    const harms = struck.map(({ name, strikes, arms }) => {
      return [
        name,
        measureFaultImpact(arms.find(({ id }) => id === arm.id)!, arm, { strikes, durationS: durationS - warmupS }),
      ];
    });
    return { id: arm.id, label: names.get(arm.protocol)!.name, harms: Object.fromEntries(harms) };
  });
  return { protocols, relayLoss: loss, nodes, gateways };
}
