/** Tests a recommendation's protocols under faults of the gateway, a relay and the channel. */

import { type CommonFault, commonFaults, impactOf, MAX_FAULT_SEEDS } from "../../../features/variations/index.ts";
import { openScenarioText } from "../../../platform/node/scenario-file.ts";
import type { FaultImpactReport } from "../../../run/result/fault-impact.ts";
import { buildWorld } from "../../../run/setup/world.ts";
import { relayLoss } from "../../../run/site/relay-loss.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import type { AdviceEvaluation } from "./evaluation.ts";
import { topologyScenario } from "./power-plan.ts";
import { tableColumns } from "./recommendation.ts";
import type { StageRunner } from "./stages.ts";
import { runVariationStage } from "./variations.ts";

/** Simulation budget, as a share of the runs so far. */
const BUDGET_SHARE = 0.1;

/**
 * Reruns the confirmation seeds with faults. Partial results are discarded, so that the answer does not depend on machine speed.
 * @param runsSoFar work so far, in runs of this length
 * @returns `undefined` if time ran out
 */
export async function runFaultStage(
  evaluation: AdviceEvaluation,
  runsSoFar: number,
  runner: StageRunner,
): Promise<FaultImpactReport | undefined> {
  const { question, study, selected, plan } = evaluation;
  const gateways = Number((question.world.nodes as FreeSettings).gateways ?? 1);
  const faults = commonFaults(study.durationS, { gateways, hasRelays: question.relays !== 0 }, study.warmupS);
  const protocols = tableColumns(evaluation).toSorted((a, b) => Number(b === selected) - Number(a === selected));
  const { seedCount, pairs } = planFaultRuns(protocols, faults, Math.floor(BUDGET_SHARE * runsSoFar));
  const seeds = study.seeds.slice(0, seedCount);
  const trials = pairs.map(({ protocol: { arm }, fault }) => ({ arm, variation: { ...fault, changes: {} } }));
  const results = await runVariationStage("break", { question, plan: { ...plan, seeds } }, trials, runner);
  if (results === undefined) return undefined;
  const impacts = protocols.map(({ arm, label }) => {
    const harms = pairs.flatMap(({ protocol, fault }, at) => {
      const impact = protocol.arm === arm && results[at] && impactOf(fault, results[at], arm, study);
      return impact ? [[fault.name, impact]] : [];
    });
    return { id: arm.id, label, harms: Object.fromEntries(harms) };
  });
  const losses = (question.relays === 0 ? [] : seeds).flatMap((seed) => {
    const topology = topologyScenario(question.world, question.nodes);
    const opened = openScenarioText(topology, { file: runner.scenarioPath("judge"), seed, set: [] });
    return opened.ok ? relayLoss(buildWorld(opened.scenario, opened.text).world) : [];
  });
  const [worst] = losses.toSorted((a, b) => b.behind - a.behind || b.stranded - a.stranded);
  return { protocols: impacts, nodes: question.nodes, gateways, ...(worst && { relayLoss: worst }) };
}

/** Selects the protocol–fault pairs that fit the budget, most important first. */
export function planFaultRuns<Protocol>(
  protocols: readonly Protocol[],
  faults: readonly CommonFault[],
  simulations: number,
) {
  const pairCount = faults.length * protocols.length;
  const seedCount = Math.min(MAX_FAULT_SEEDS, Math.max(1, Math.floor(simulations / pairCount)));
  // Relay faults come last, since their effect follows from the topology.
  const relay = faults.filter(({ name }) => name === "relay");
  const others = faults.filter(({ name }) => name !== "relay");
  const candidates = [others, relay].flatMap((faultSubset) =>
    protocols.flatMap((protocol) => faultSubset.map((fault) => ({ protocol, fault }))),
  );
  return { seedCount, pairs: candidates.slice(0, Math.floor(simulations / seedCount)) };
}
