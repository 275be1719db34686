/** A protocol's `title`. It is in a scenario's `written` and `readable`, but not in its `settings`, so that no run can depend on it. */

import type { VariantCatalogue } from "../../models/base/parameters.ts";
import { type FreeSettings, scenarioDescription, sharedProtocolSettings } from "./description.ts";
import type { Scenario } from "./resolved.ts";
import type { InvalidSetting } from "./value-error.ts";

/** Titles by the protocols' names in the scenario. */
export type ProtocolTitles = { readonly [protocol: string]: string };

type Entries = { readonly [protocol: string]: FreeSettings };

/** Leaves room for figures in a table of 100 characters. Our choice. */
const MAX_TITLE_LENGTH = 40;

/** Whether an entry of `protocols` has a title. A module's own parameter of that name is none. */
function hasTitle({ kind, title }: FreeSettings): boolean {
  const kinds = scenarioDescription.protocol.catalogue as VariantCatalogue;
  return title !== undefined && kinds[String(kind)]?.parameters.title === sharedProtocolSettings.title;
}

/** The name and title of each titled protocol in a decoded or readable scenario. */
export function listTitles({ protocols }: { readonly protocols?: unknown }): [protocol: string, title: string][] {
  const titled = Object.entries(protocols as Entries).filter(([, entry]) => hasTitle(entry));
  return titled.map(([name, { title }]) => [name, String(title).trim()]);
}

/** The field `protocolTitles` of a result or study; absent if there are none. */
export function titlesField({ readable }: Pick<Scenario, "readable">): { readonly protocolTitles?: ProtocolTitles } {
  const titles = listTitles(readable);
  return titles.length === 0 ? {} : { protocolTitles: Object.fromEntries(titles) };
}

/** Copies a decoded or readable scenario without its protocols' titles. */
export function withoutTitles<Form extends { readonly protocols?: unknown }>(form: Form): Form {
  const entries = Object.entries(form.protocols as Entries).map(([name, entry]) => {
    const { title, ...rest } = entry;
    return [name, hasTitle(entry) ? rest : entry];
  });
  return { ...form, protocols: Object.fromEntries(entries) };
}

/** Whether a name has no line break or other control character, which a table could not show. */
export const isOneLine = (name: string): boolean => !/[\p{Cc}\p{Zl}\p{Zp}]/u.test(name);

/** Returns an error for each title of a decoded scenario that does not fit a table. */
export function checkTitles(decoded: { readonly protocols: unknown }): InvalidSetting[] {
  const expected = `a title of 1 to ${MAX_TITLE_LENGTH} characters on one line`;
  return listTitles(decoded)
    .filter(([, title]) => title === "" || [...title].length > MAX_TITLE_LENGTH || !isOneLine(title))
    .map(([name]) => ({ path: ["protocols", name, "title"], about: "value", expected }));
}
