/** Repeats a run under common faults and measures their effect on each protocol. */

import { namedProtocols } from "../../reports/protocols/names.ts";
import { buildWorld } from "../experiment/build/world.ts";
import { commonFaults } from "../experiment/common-faults/faults.ts";
import { gatewaysIn, relayLoss } from "../experiment/common-faults/relay-loss.ts";
import type { FaultsTold, HarmedProtocol } from "../experiment/common-faults/told.ts";
import type { RunResult } from "../experiment/result.ts";
import { assignmentOf, writtenOf } from "../scenario/sweep/written.ts";
import { harmOf } from "../verdict/harm.ts";
import { studyOfRun } from "../verdict/one-world.ts";
import { type OpenedRun, scenarioRun } from "./opened-run.ts";
import type { OpenedScenario } from "./scenario-file.ts";

/** An override that adds these faults to the scenario's. Recovery is measured only for the added ones. */
export function withFaults({ scenario }: OpenedScenario, faults: readonly object[]): string {
  const own = ((scenario.readable.faults ?? []) as readonly object[]).map((one) => ({ ...one, recovery: "ignored" }));
  return assignmentOf("faults", writtenOf([...own, ...faults]));
}

/**
 * Repeats a run once per common fault.
 * @param result the baseline without these faults
 * @param simulate runs a simulation to completion
 */
export function brokenRun(
  { parts: [{ opened, request }] }: OpenedRun,
  result: RunResult,
  simulate: (run: OpenedRun) => RunResult,
): FaultsTold {
  const { world } = buildWorld(opened.scenario, opened.text);
  const loss = relayLoss(world);
  const gateways = gatewaysIn(world);
  const { arms, durationS, warmupS = 0, nodes } = studyOfRun(result);
  const struck = commonFaults(durationS, { gateways, hasRelays: loss.relays > 0 }, warmupS).map(
    ({ name, strikes, faults }) => {
      const run = scenarioRun({ ...request, set: [...request.set, withFaults(opened, faults)] });
      return { name, strikes, arms: studyOfRun(simulate(run)).arms };
    },
  );
  const names = namedProtocols(arms);
  const protocols = arms.map((arm): HarmedProtocol => {
    const harms = struck.map(({ name, strikes, arms }) => {
      return [name, harmOf(arms.find(({ id }) => id === arm.id)!, arm, { strikes, durationS: durationS - warmupS })];
    });
    return { id: arm.id, label: names.get(arm.protocol)!.name, harms: Object.fromEntries(harms) };
  });
  return { protocols, relayLoss: loss, nodes, gateways };
}
