/** Finds the settings that a user wrote and that have no effect. It builds nothing, so a sweep can check many cells. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { isWithin, overriddenPaths, scenarioOfProtocols, splitByNetwork } from "../../scenario/network-overrides.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { isWritten, valueInMappings } from "../../scenario/written-settings.ts";
import { findInactiveSettings, type InactiveSetting } from "./inactive-settings.ts";

/** Lists the written settings that have no effect in any of the scenarios: those of a run, or the cells of a sweep. */
export function findUnusedSettings(scenarios: readonly Scenario[]): InactiveSetting[] {
  const inactive = scenarios.map(findInactiveWithOverrides);
  const written = inactive.flatMap((found, i) => found.filter(({ path }) => isWritten(scenarios[i], path.split("."))));
  return [...Map.groupBy(written, ({ path }) => path)].flatMap(([path, [first]]) => {
    const isActive = ({ readable }: Scenario, i: number) =>
      valueInMappings(readable, path.split(".")) !== undefined && !inactive[i].some((setting) => setting.path === path);
    return scenarios.some(isActive) ? [] : [first];
  });
}

/** An override is judged in its protocol's network. A common setting is inactive if each protocol ignores or overrides it. */
function findInactiveWithOverrides(scenario: Scenario): InactiveSetting[] {
  if (splitByNetwork(scenario)[0] === scenario) return findInactiveSettings(withOmittedProtocols(scenario));
  const own: InactiveSetting[] = [];
  const lists = Object.keys(scenario.settings.protocols).map((name) => {
    const found = findInactiveSettings(scenarioOfProtocols(scenario, [name]).settings);
    const overridden = overriddenPaths(scenario, name);
    for (const { path, reason } of found) {
      if (isWithin(path, "protocols")) own.push({ path, reason });
      else if (overridden.some((override) => isWithin(path, override) || isWithin(override, path)))
        own.push({ path: `protocols.${name}.${path}`, reason });
    }
    // A repeated kind still inherits the common kind's settings.
    const replaced = overridden.filter((path) => !path.endsWith(".kind"));
    return [...replaced.map((path) => ({ path, reason: "each protocol that would use it has its own" })), ...found];
  });
  if (scenario.replacesProtocols) lists.push(findInactiveSettings(withOmittedProtocols(scenario)));
  const common = lists
    .flat()
    .filter(({ path }) => lists.every((list) => list.some((setting) => isWithin(path, setting.path))));
  return [...common, ...own];
}

/** Formats {@link findUnusedSettings} as one warning per cause. */
export function unusedSettingWarnings(scenarios: readonly Scenario[]): Diagnostic[] {
  return Array.from(
    Map.groupBy(findUnusedSettings(scenarios), ({ reason }) => reason),
    ([reason, group]) => {
      const paths = group.map(({ path }) => path);
      const text = `${paths.join(", ")} ${paths.length === 1 ? "has" : "have"} no effect: ${reason}.`;
      return diagnose("no-effect", text, { path: paths[0], values: { paths } });
    },
  );
}

/** Shared settings may be meant for protocols that `--only` left out. One of an unknown kind, which may use any setting, stands for them. */
function withOmittedProtocols({ settings, replacesProtocols }: Scenario): Settings {
  return replacesProtocols
    ? ({ ...settings, protocols: { ...settings.protocols, "": { kind: "" } } } as unknown as Settings)
    : settings;
}
