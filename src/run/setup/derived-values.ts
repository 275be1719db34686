/** The settings that a result's scenario left out and that were derived, so that a reader can see each value and its reason. */

import { joinList } from "../../../models/base/text-format.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { DerivedSetting } from "../../scenario/resolved.ts";
import { withValue } from "../../scenario/shape.ts";
import type { DerivedValues } from "../result/result.ts";
import type { BuiltScenario } from "./build.ts";

/** Merges the derived settings of some cells. One that concerns a protocol outside `protocols` is left out. */
export function mergeDerived(all: readonly DerivedSetting[], protocols: readonly string[]): readonly DerivedValues[] {
  const isSimulated = ({ path }: DerivedSetting): boolean =>
    !path.startsWith("protocols.") || protocols.includes(path.split(".")[1]);
  return Array.from(Map.groupBy(all.filter(isSimulated), ({ path }) => path).values(), (alike) => ({
    path: alike[0].path,
    values: [...new Map(alike.map(({ value }) => [JSON.stringify(value), value])).values()],
    reason: joinList([...new Set(alike.map(({ reason }) => reason))], "or"),
  }));
}

/** The derived settings of a run, with the hop limits that its links give. */
export function derivedInRun({
  scenario,
  protocols,
}: Pick<BuiltScenario, "scenario" | "protocols">): readonly DerivedValues[] {
  const hopLimits = new Map(protocols.map(({ name, traits }) => [`protocols.${name}.ttl`, traits.hopLimit?.hops]));
  const counted = scenario.derived.map((setting) => ({
    ...setting,
    value: hopLimits.get(setting.path) ?? setting.value,
  }));
  return mergeDerived(counted, Object.keys(scenario.settings.protocols));
}

/** A run's resolved scenario with those hop limits written out. The loader has written out all other derived values. */
export function withHopLimits(readable: FreeSettings, derived: readonly DerivedValues[] = []): FreeSettings {
  return derived
    .filter(({ path }) => path.endsWith(".ttl"))
    .reduce((settings, { path, values }) => withValue(settings, path.split("."), values[0]), readable);
}
