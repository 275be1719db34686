/** Records in which settings a scenario's protocols differ, so that a result credits no cause with the effect of another. */

import type { VariantCatalogue } from "../../models/base/parameters.ts";
import { defaultRoute } from "../../sim/protocol/gossip/settings.ts";
import { type FreeSettings, scenarioDescription } from "./description.ts";
import { describeRouteSite } from "./protocol-profile.ts";
import type { Settings } from "./resolved.ts";

/** By the key of a setting, the sets of protocols that share a value. A protocol to which it does not apply is in none. */
export type UnequalSettings = { readonly [key: string]: readonly (readonly string[])[] };

/** The behaviour of a protocol without these settings. */
const IMPLIED: FreeSettings = { route: "tree", payload: "binary", batch: "off", alignment: "off", phase: "off" };

const PLAIN_FILTER = { scope: "own", smoothing: 0 };

/** The field `unequalSettings` of a result or study; absent if there are none. */
export function unequalSettingsField(settings: Settings): { readonly unequalSettings?: UnequalSettings } {
  const { radio, routing, rpl, encoder } = settings;
  const inherited: FreeSettings = { radio, routing, rpl, encoder, route: defaultRoute(describeRouteSite(settings)) };
  const kinds = scenarioDescription.protocol.catalogue as VariantCatalogue;
  const protocols = Object.entries(settings.protocols as { [name: string]: FreeSettings }).map(
    ([name, own]): [string, FreeSettings] => [name, { ...own, filter: { ...PLAIN_FILTER, ...(own.filter as object) } }],
  );
  const keys = new Set(protocols.flatMap(([, { kind: _, ...own }]) => Object.keys(own)));
  const unequal = [...keys].sort().flatMap((key) => {
    const values = protocols.flatMap(([name, own]) => {
      const applies = key in own || key in (kinds[String(own.kind)]?.parameters ?? {});
      const value = applies ? (own[key] ?? inherited[key] ?? IMPLIED[key] ?? null) : IMPLIED[key];
      return value === undefined ? [] : { name, text: JSON.stringify(value) };
    });
    const sets = Array.from(Map.groupBy(values, ({ text }) => text).values(), (set) => set.map(({ name }) => name));
    return sets.length > 1 ? [[key, sets] as const] : [];
  });
  return unequal.length === 0 ? {} : { unequalSettings: Object.fromEntries(unequal) };
}
