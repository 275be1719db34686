/** Finds what a scenario without `tune` leaves untried. It builds no network, so it omits ladders that depend on one. */

import { findRadio } from "../../../../sim/radio/medium-factory.ts";
import { holds, ladderConditions, protocolSettings } from "../../../loader/tune/protocol-settings.ts";
import { findInactiveSettings } from "../../../run/checks/inactive-settings.ts";
import { surveySources } from "../../../scenario/describe-traffic.ts";
import { isWithin } from "../../../scenario/network-overrides.ts";
import type { Scenario } from "../../../scenario/resolved.ts";
import { hasWindows } from "../../../scenario/short-forms.ts";
import { isFilterSetting } from "../../../scenario/sweep/axis.ts";
import { declaresFilter, mayTuneRange } from "../../../scenario/tune/tuning.ts";
import { type LadderFacts, selectLadder } from "./select-ladder.ts";

/** Paths are within the protocol. */
export interface OpenLadders {
  /** The settings with a ladder that are neither written nor swept, the protocol's own first. */
  readonly untried: readonly string[];
  readonly filter?: { readonly path: string; readonly value: string | number };
}

/**
 * Lists a protocol's untried ladders, and finds its filter.
 * @param scenario any cell of the sweep, since a swept setting is written in each
 */
export function findOpenLadders(scenario: Scenario, protocol: string): OpenLadders {
  const view = protocolSettings(scenario, protocol);
  const { settings, readable } = view.scenario;
  const { hasOnlyTraffic, hasDownlinks } = surveySources(settings);
  const traits: LadderFacts["traits"] = {
    ...(!hasWindows(readable) && { unitThreshold: false }),
    sinkOnly: settings.audience.who === "sink" && !hasDownlinks,
    sinkSubscribes: settings.audience.who === "sink",
    readings: !hasOnlyTraffic && !hasWindows(readable) && String(settings.sensor.kind) !== "text",
    ...(findRadio(settings.radio.kind)?.server === undefined && { lorawan: false }),
  };
  const prefix = `protocols.${protocol}.`;
  const inactive = findInactiveSettings(settings).map(({ path }) => path.replace(prefix, ""));
  const facts: LadderFacts = {
    traits,
    // Only the file shows what measured links depend on, and it is not read here.
    mayTuneRange: mayTuneRange(settings) && settings.channel?.links === undefined,
    ignoresPower: false,
    hasScale: (scale) => scale !== "tolerance" || !hasOnlyTraffic,
  };
  const active = view.all.filter(
    ({ path, conditions }) =>
      conditions.every((condition) => holds(condition, {}, view)) && !inactive.some((outer) => isWithin(path, outer)),
  );
  const untried = active.flatMap((setting) => {
    const { path, parameter } = setting;
    const ladder = selectLadder(setting, view, facts);
    if (ladder === undefined || ladder.presets !== undefined) return [];
    const isOpen = !view.isWritten(parameter.type === "variant" ? `${path}.kind` : path);
    return isOpen && ladderConditions(ladder, path).every((condition) => holds(condition, {}, view)) ? path : [];
  });
  const filters = active.filter(
    ({ path, parameter }) =>
      view.resolved(path) !== undefined && (declaresFilter(parameter) ?? isFilterSetting(prefix + path)),
  );
  // A module's filter takes the place of Resonance's threshold.
  const filter = filters.find(({ path }) => isWithin(path, "rules")) ?? filters.at(0);
  return {
    untried: untried.toSorted((a, b) => Number(isWithin(a, "radio")) - Number(isWithin(b, "radio"))),
    ...(filter && { filter: { path: filter.path, value: view.resolved(filter.path) as string | number } }),
  };
}
