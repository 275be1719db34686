/** Finds the listening modes of the chosen settings, and the rivals on TSCH, which no search tries by itself. */

import { routingTree } from "../../../run/common-faults/relay-loss.ts";
import { type BuiltScenario, build } from "../../../run/setup/build.ts";
import { SetupError } from "../../../run/setup/setup-error.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { valueAt } from "../../../scenario/load.ts";
import { scenarioOfProtocols } from "../../../scenario/network-overrides.ts";
import { isSettings } from "../../../scenario/shape.ts";
import { toSweptValue } from "../../../scenario/sweep/format-value.ts";
import type { ChosenListening } from "../../../study/search/summary.ts";
import type { Parameters } from "../../../study/study.ts";
import type { StudyPlan } from "../study-plan.ts";
import { findSearchProblems, type SearchJob } from "./search-jobs.ts";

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
  const isAssumed = !isModeStated(job) && nodes.some(({ mode, relays }) => relays && mode === "lpl");
  const isRouted = !networks[0].protocols[0].protocol.needs?.broadcast;
  return { modes: [...new Set(nodes.map(({ mode }) => mode))], isAssumed, isRouted };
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

/** Whether the scenario writes or sweeps the mode, or lists TSCH among the values to search. */
function isModeStated({ scenario, protocol, parameters }: SearchJob): boolean {
  const written = valueAt(scenarioOfProtocols(scenario, [protocol]).written, ["radio", "listening"]);
  const values = parameters.flatMap(({ patches }) => patches.flatMap(Object.values));
  return (
    Boolean(isSettings(written) ? written.kind : written) || values.some((value) => /\btsch\b/u.test(String(value)))
  );
}

/** Returns the override that adds a copy of a protocol on TSCH; `undefined` if a sweep would refuse it. */
export function findTschRival({ request, opened, varied }: StudyPlan, protocol: string): string | undefined {
  const { written, settings } = opened.scenario;
  const name = `${protocol}-tsch`;
  if (name in settings.protocols) return undefined;
  // The first value of a swept setting would handicap the rival, so its search chooses one.
  const swept = varied.axes.flatMap(({ paths }) => paths);
  const unswept = (...path: string[]): FreeSettings => {
    const entries = Object.entries(valueAt(written, path) ?? {});
    return Object.fromEntries(entries.filter(([key]) => !swept.includes([...path, key].join("."))));
  };
  const own = unswept("protocols", protocol);
  const { leaves: _, ...radio } = isSettings(own.radio) ? unswept("protocols", protocol, "radio") : {};
  // TSCH applies to all nodes.
  const leaves = valueAt(written, ["radio", "leaves"]) ? { leaves: null } : {};
  const kind = own.from === undefined && { kind: settings.protocols[protocol].kind };
  // The rival cannot share a title, but keeps a module's own parameter of that name.
  const { title, ...untitled } = own;
  const copied = "title" in settings.protocols[protocol] ? own : untitled;
  const entry = { ...kind, ...copied, radio: { ...radio, listening: "tsch", ...leaves } };
  const override = `protocols.${name}=${toSweptValue(entry)}`;
  const problems = findSearchProblems({ ...request, set: [...request.set, override], only: [name], flip: false });
  return problems.length === 0 ? override : undefined;
}
