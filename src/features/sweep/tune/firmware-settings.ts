/** Fits a search's choice to what a firmware needs: it adds the settings that were given, and omits those that no node uses. */

import { scenarioOfProtocols } from "../../../scenario/network-overrides.ts";
import type { Scenario } from "../../../scenario/resolved.ts";
import { valueAt } from "../../../scenario/shape.ts";
import { toSweptValue } from "../../../scenario/sweep/format-value.ts";
import { findOpenLadders } from "../../../study/search/space/open-ladders.ts";
import type { Parameters } from "../../../study/study.ts";
import type { FinishedSearch } from "./protocol-search.ts";

/** The sampling interval, the battery and the listening mode. */
const SITE_PATHS = ["sensor.every", "battery.kind", "battery.capacity", "radio.listening.kind"];
const HEARTBEAT_PATH = "reporting.silence";

/** Returns a protocol's filter with its heartbeat, and the values at `SITE_PATHS`, as far as it has them. */
export function findGivenSettings(scenario: Scenario, protocol: string): Parameters {
  const { filter } = findOpenLadders(scenario, protocol);
  const { readable } = scenarioOfProtocols(scenario, [protocol]);
  const given = [...SITE_PATHS, ...(filter ? [HEARTBEAT_PATH] : [])].flatMap((path) => {
    const value = valueAt(readable, path.split("."));
    return value === undefined ? [] : [[path, toSweptValue(value)]];
  });
  // A threshold that was written in the sensor's unit resolves to a distance, which depends on the encoder.
  const written = filter && valueAt(scenario.written, ["protocols", protocol, ...filter.path.split(".")]);
  return {
    ...(filter && { [filter.path]: typeof written === "string" ? written : filter.value }),
    ...Object.fromEntries(given),
  };
}

/**
 * Returns a choice without the settings of the MAC modes that no node has. A mode's kind and interval stay, since a scenario is asked for
 * them, and another seed may need a relay.
 */
export function withoutUnusedModes(protocol: string, { chosen, summary }: FinishedSearch): Parameters {
  const prefixes = (summary.unusedModes ?? []).map((mode) => `protocols.${protocol}.${mode}.`);
  const isUnused = (path: string): boolean =>
    prefixes.some((prefix) => path.startsWith(prefix) && !["kind", "interval"].includes(path.slice(prefix.length)));
  return Object.fromEntries(Object.entries(chosen).filter(([path]) => !isUnused(path)));
}
