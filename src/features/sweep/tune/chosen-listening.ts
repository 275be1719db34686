/** Finds the listening modes of the chosen settings. */

import { SetupError } from "../../../run/base/setup-error.ts";
import { type BuiltScenario, build } from "../../../run/setup/build.ts";
import { routingTree } from "../../../run/site/relay-loss.ts";
import { scenarioOfProtocols } from "../../../scenario/network-overrides.ts";
import { isSettings, valueAt } from "../../../scenario/shape.ts";
import type { ChosenListening } from "../../../study/search/summary.ts";
import type { Parameters } from "../../../study/study.ts";
import type { StudyPlan } from "../study-plan.ts";
import type { SearchJob } from "./search-jobs.ts";

/** Whether nodes relay can depend on the seed, so this many networks are built. Our choice. */
const SURVEYED_SEEDS = 3;

/**
 * Returns how a protocol's battery nodes listen; `undefined` if none has a MAC mode of IEEE 802.15.4.
 * @param parameters a cell of the sweep, with the chosen values
 */
export function findListening(plan: StudyPlan, job: SearchJob, parameters: Parameters): ChosenListening | undefined {
  const networks = plan.seeds.slice(0, SURVEYED_SEEDS).flatMap((seed) => {
    const { scenario, text } = plan.open(parameters, { outOfRange: "simulate" }, seed);
    try {
      return build(scenarioOfProtocols(scenario, [job.protocol]), text);
    } catch (error) {
      // The confirmation reports that seed's failure.
      if (error instanceof SetupError) return [];
      throw error;
    }
  });
  const nodes = networks.flatMap(batteryNodes).sort((a, b) => Number(b.relays) - Number(a.relays));
  if (nodes.length === 0) return undefined;
  const isWritten = isModeWritten(job);
  const isAssumed = !isWritten && !triesTsch(job) && nodes.some(({ mode, relays }) => relays && mode === "lpl");
  const isRouted = !networks[0].protocols[0].protocol.needs?.broadcast;
  return { modes: [...new Set(nodes.map(({ mode }) => mode))], isAssumed, isRouted, ...(isWritten && { isWritten }) };
}

function batteryNodes({ world, protocols: [{ protocol, traits, medium }] }: BuiltScenario) {
  const { listeningMode } = medium;
  if (listeningMode === undefined || protocol.usesPhy) return [];
  const parents = new Set(routingTree(world).parents);
  const floods = protocol.needs?.broadcast === true && traits.hopLimit?.hops !== 1;
  return world.nodes.flatMap(({ battery, isLeaf }, node) =>
    battery === undefined ? [] : { mode: listeningMode(node), relays: floods ? !isLeaf : parents.has(node) },
  );
}

/** Whether the scenario writes or sweeps the mode. */
function isModeWritten({ scenario, protocol }: SearchJob): boolean {
  const written = valueAt(scenarioOfProtocols(scenario, [protocol]).written, ["radio", "listening"]);
  return Boolean(isSettings(written) ? written.kind : written);
}

function triesTsch({ parameters }: SearchJob): boolean {
  return parameters
    .flatMap(({ patches }) => patches.flatMap(Object.values))
    .some((value) => /\btsch\b/u.test(String(value)));
}
