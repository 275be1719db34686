/** What a page's comparison simulates of a scenario, and the file and command that repeat it. */

import { formatCommand } from "../../../../platform/node/command.ts";
import type { Scenario } from "../../../../scenario/resolved.ts";
import { overridesWithoutTuning } from "../../../../scenario/tune/tune-defaults.ts";
import { type RepeatRecipe, type RunSpec, savedName } from "../messages.ts";
import { openRunSpec, textWithOverrides } from "./open-spec.ts";

/** The sections of a scenario that vary its settings. A page leaves them out, since its controls and its animation have one value for each. */
export function listVaryingSections(scenario: Scenario): readonly string[] {
  return (["sweep", "find"] as const).filter((section) => scenario[section] !== undefined);
}

/** The overrides that leave those sections out. */
export function oneCellOverrides(scenario: Scenario): readonly string[] {
  return listVaryingSections(scenario).map((section) => `${section}=null`);
}

/**
 * Writes a comparison's changes into its scenario. The command leaves out what the page does not run, so that the file can keep it.
 * @returns the recipe for a table with these metrics under `show`, if they are not the scenario's own
 */
export function prepareRecipe(spec: RunSpec, seeds: number): (show?: readonly string[]) => RepeatRecipe {
  const { set: _set, seed: _seed, ...rest } = spec;
  const scenario = textWithOverrides(spec);
  const { opened, request } = openRunSpec({ ...rest, scenario, name: savedName(spec) });
  const omitted = [...oneCellOverrides(opened.scenario), ...overridesWithoutTuning(opened.scenario)];
  return (show) => {
    const set = [...omitted, ...(show === undefined ? [] : [`show=[${show.join(", ")}]`])];
    return { scenario, command: `npx ${formatCommand({ ...request, set }, "sweep")} --seeds ${seeds}` };
  };
}
