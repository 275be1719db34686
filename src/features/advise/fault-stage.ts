/** Tests a recommendation's protocols under faults of the gateway, a relay and the channel. */

import { openScenarioText } from "../../platform/node/scenario-file.ts";
import { type CommonFault, commonFaults } from "../../run/common-faults/common-faults.ts";
import type { FaultImpactReport, ProtocolFaultImpact } from "../../run/common-faults/fault-impact.ts";
import { type RelayLoss, relayLoss } from "../../run/common-faults/relay-loss.ts";
import { buildWorld } from "../../run/setup/world.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { Parameters } from "../../scenario/sweep/axis.ts";
import { toSweptValue } from "../../scenario/sweep/format-value.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";
import { computeFaultImpacts } from "../sweep/fault-impact.ts";
import type { Evaluation } from "./evaluation.ts";
import { topologyScenario } from "./power-plan.ts";
import { tableColumns } from "./recommendation.ts";
import { renderScenario } from "./scenario.ts";
import type { StageRunner } from "./stages.ts";

/** Simulation budget, as a share of the runs so far. */
const BUDGET_SHARE = 0.1;
/** Maximum seeds per fault and protocol. Our choice: a fault recurs many times in each run. */
const SEEDS_MAX = 3;

/**
 * Reruns the confirmation seeds with faults. Partial results are discarded, so that the answer does not depend on machine speed.
 * @param simulated work so far, in runs of this length
 * @returns `undefined` if time ran out
 */
export async function runFaultStage(
  judged: Evaluation,
  simulated: number,
  runs: StageRunner,
): Promise<FaultImpactReport | undefined> {
  const { question, study, taken } = judged;
  const gateways = Number((question.world.nodes as FreeSettings).gateways ?? 1);
  const faults = commonFaults(study.durationS, { gateways, hasRelays: question.relays !== 0 }, study.warmupS);
  const protocols = tableColumns(judged).toSorted((a, b) => Number(b === taken) - Number(a === taken));
  const { worlds, pairs } = planFaultRuns(protocols, faults, Math.floor(BUDGET_SHARE * simulated));
  const seeds = study.seeds.slice(0, worlds);
  const tried = protocols.map((one) => ({
    one,
    faults: pairs.filter((pair) => pair.one === one).map(({ fault }) => fault),
  }));
  const harms = new Map<ArmSummary, ProtocolFaultImpact["harms"]>();
  // Group compatible runs, so that threads start once per group.
  const alike = Map.groupBy(tried, ({ one, faults }) =>
    JSON.stringify([sharedSettings(one), faults.map(({ name }) => name)]),
  );
  for (const group of alike.values()) {
    const some = group.map(({ one }) => one);
    const found = await simulateFaults(some, group[0]!.faults, { judged, seeds, runs });
    if (found === undefined) return undefined;
    for (const [one, own] of found) harms.set(one, own);
  }
  const told = protocols.map((one) => ({ id: one.arm.id, label: one.label, harms: harms.get(one) ?? {} }));
  const losses = question.relays === 0 ? [] : seeds.flatMap((seed) => relayLossFor(judged, seed, runs) ?? []);
  const [worst] = losses.toSorted((a, b) => b.behind - a.behind || b.stranded - a.stranded);
  return { protocols: told, nodes: question.nodes, gateways, ...(worst && { relayLoss: worst }) };
}

/** Selects the protocol–fault pairs that fit the budget, most important first. */
export function planFaultRuns<One>(protocols: readonly One[], faults: readonly CommonFault[], simulations: number) {
  const all = faults.length * protocols.length;
  const worlds = Math.min(SEEDS_MAX, Math.max(1, Math.floor(simulations / all)));
  // Relay faults come last, since their effect follows from the topology.
  const [relay, others] = [true, false].map((is) => faults.filter(({ name }) => (name === "relay") === is));
  const wanted = [others!, relay!].flatMap((some) => protocols.flatMap((one) => some.map((fault) => ({ one, fault }))));
  return { worlds, pairs: wanted.slice(0, Math.floor(simulations / worlds)) };
}

interface FaultContext {
  readonly judged: Evaluation;
  readonly seeds: readonly string[];
  readonly runs: StageRunner;
}

/** Fault impact on protocols with the same radio settings; `undefined` if time ran out. */
async function simulateFaults(
  protocols: readonly ArmSummary[],
  faults: readonly CommonFault[],
  { judged: { question, part, study }, seeds, runs }: FaultContext,
): Promise<readonly (readonly [ArmSummary, ProtocolFaultImpact["harms"]])[] | undefined> {
  if (faults.length === 0) return [];
  if (runs.isOver) return undefined;
  const names = protocols.map(({ arm }) => arm.protocol);
  const settings = Object.entries({ ...part.fixed, ...Object.assign({}, ...protocols.map(({ arm }) => arm.choices)) });
  const own = settings.filter(([path]) => !isProtocolPath(path) || names.includes(path.split(".")[1]!));
  const values = faults.map((fault) => toSweptValue(fault.faults));
  const scenario = renderScenario(question, {
    ...part,
    protocols: names,
    fixed: { ...(Object.fromEntries(own) as Parameters), faults: values[0]! },
    varied: [{ path: "faults", values }],
    worlds: seeds,
  });
  const { study: struck, isWhole } = await runs.run("break", scenario);
  if (!isWhole) return undefined;
  return protocols.map((one) => [one, computeFaultImpacts(one, faults, study, struck)]);
}

function isProtocolPath(path: string): boolean {
  return path.startsWith("protocols.");
}

/** An arm's choices that apply to all protocols of a run. */
function sharedSettings({ arm }: ArmSummary): Parameters {
  return Object.fromEntries(Object.entries(arm.choices).filter(([path]) => !isProtocolPath(path)));
}

function relayLossFor(
  { question: { world, nodes } }: Evaluation,
  seed: string,
  runs: StageRunner,
): RelayLoss | undefined {
  const opened = openScenarioText(topologyScenario(world, nodes), { file: runs.fileOf("judge"), seed, set: [] });
  return opened.ok ? relayLoss(buildWorld(opened.scenario, opened.text).world) : undefined;
}
