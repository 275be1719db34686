/** Finds where a scenario has, or could have, a setting of some name. */

import type { Parameter, Parameters, VariantCatalogue } from "../../models/base/parameters.ts";
import { joinList } from "../../models/base/text-format.ts";
import { type FreeSettings, scenarioDescription } from "../scenario/description.ts";
import { findProtocol, profileOf } from "../scenario/protocol-profile.ts";
import { isSettings, sectionOf, valueAt } from "../scenario/shape.ts";
import { expandShortForm, kindOf } from "../scenario/short-forms.ts";
import { fold, formsOf } from "../scenario/spelling.ts";
import { repeatSetting } from "../scenario/sweep/describe-sweep.ts";
import { declaresFilter } from "../scenario/tune/tuning.ts";
import type { InvalidSetting, SettingPath } from "../scenario/value-error.ts";

/** More places, or more valid keys beside a hint, would hide the remedy. Our choices. */
const MAX_PLACES = 6;
const MAX_KEYS_BESIDE_HINT = 12;

/** What users call a filter's setting. Each protocol has at most one of these names. */
const isFilterName = (key: string): boolean => ["deadband", "delta", "threshold"].includes(fold(key));

const isFilter = (key: string, parameter: Parameter): boolean =>
  isFilterName(key) && declaresFilter(parameter) === true;

/** The paths of the rows' own settings that pass a test. */
function listRowSettings(root: FreeSettings, isWanted: (key: string, parameter: Parameter) => boolean): string[] {
  const protocols = expandShortForm(["protocols"], root.protocols);
  return Object.entries(isSettings(protocols) ? protocols : {}).flatMap(([name, entry]) => {
    const kind = kindOf(name, entry);
    // A user's module may mean anything by its own names.
    const parameters = profileOf(kind).isUserCode ? {} : findProtocol(kind)!.parameters;
    return Object.entries(parameters).flatMap(([key, parameter]) =>
      isWanted(key, parameter) ? `protocols.${name}.${key}` : [],
    );
  });
}

/** The paths of the rows' filters that have this name. */
export function listFilterPaths(root: FreeSettings, name: string): readonly string[] {
  return listRowSettings(root, (key, parameter) => fold(key) === fold(name) && declaresFilter(parameter) === true);
}

/** The paths of all settings among some members, with the kinds that the scenario has. */
function listPaths(members: Parameters, written: unknown, outer: string): string[] {
  return Object.entries(members).flatMap(([key, parameter]) => {
    const value = valueAt(written, [key]);
    const inner = formsOf(parameter).map((form): Parameters => {
      if (form.type !== "variant") return form.type === "group" ? form.members : {};
      const catalogue: VariantCatalogue = form.catalogue;
      return catalogue[String(sectionOf(value).kind ?? form.default)]?.parameters ?? {};
    });
    return [outer + key, ...inner.flatMap((own) => listPaths(own, value, `${outer}${key}.`))];
  });
}

/** The paths in a scenario that an unknown key may stand for, the shortest first. */
function listPlaces(root: FreeSettings, at: SettingPath): readonly string[] {
  const key = String(at.at(-1));
  // Other settings of these names, such as the encoder's deadband, would load and filter nothing.
  if (isFilterName(key)) {
    const ofRows = listRowSettings(root, isFilter);
    return root.compare !== undefined || ofRows.length === 0 ? ["compare.deadband", ...ofRows] : ofRows;
  }
  // Only conditions write a planned channel.
  const { plannedChannel, ...settings } = scenarioDescription.settings;
  // The time between samples or messages is often typed as an interval, but not in another section.
  const mayBeEvery = (path: string) => fold(key) === "interval" && (at.length === 1 || path.startsWith(`${at[0]}.`));
  const isMeant = (path: string) => {
    const name = fold(path.split(".").at(-1)!);
    return name === fold(key) || (name === "every" && mayBeEvery(path));
  };
  const paths = listPaths({ ...settings, repeat: repeatSetting }, root, "");
  const ofRows = listRowSettings(root, (own) => fold(own) === fold(key));
  return [...paths.filter(isMeant), ...ofRows].toSorted((a, b) => a.split(".").length - b.split(".").length);
}

/** Names the filter of a row, or else the kinds that have one. */
function rowFilterHint(root: FreeSettings, row: string): string {
  const own = listRowSettings(root, isFilter).find((path) => path.startsWith(`protocols.${row}.`));
  if (own !== undefined) return `write it as ${own}`;
  const kinds = Object.keys(scenarioDescription.protocol.catalogue).flatMap((kind) =>
    Object.entries(findProtocol(kind)!.parameters).flatMap(([key, parameter]) =>
      isFilter(key, parameter) ? `${kind} (${key})` : [],
    ),
  );
  return `this kind of protocol has no such setting. The kinds with a filter are ${joinList(kinds, "and")}`;
}

/** Suggests the right place for a key that exists at the top level, in another section or in another protocol. */
export function misplacedKeyHint(path: SettingPath, root: FreeSettings): string | undefined {
  const key = String(path.at(-1));
  const { settings, protocol } = scenarioDescription;
  if (key.includes(".")) {
    const nested = key.split(".").reduceRight((inner, name) => `{ ${name}: ${inner} }`, "…");
    return `outside a sweep, nest the names instead of joining them with dots: ${nested.slice(2, -2)}`;
  }
  if (path[0] === "protocols") {
    if (path.length > 3 && ["radio", "rpl"].includes(String(path[2]))) return undefined;
    if (path.length === 3 && isFilterName(key)) return rowFilterHint(root, String(path[1]));
    const kinds = Object.keys(protocol.catalogue).filter((kind) => Object.hasOwn(findProtocol(kind)!.parameters, key));
    if (kinds.length > 0) return `${key} is a setting of ${joinList(kinds, "or")}`;
  }
  // "nodes" inside nodes is a wrong key, not a misplaced one.
  if (key === path[0] && path.length > 1) return undefined;
  if (path.length > 1 && Object.hasOwn(settings, key))
    return `${key} applies to the whole scenario: put it at the top level, beside protocols`;
  const places = listPlaces(root, path).filter((place) => place.split(".").length > 1 && place !== path.join("."));
  return places.length === 0 ? undefined : `write it as ${joinList(places.slice(0, MAX_PLACES), "or")}`;
}

/** Adds the places of an unknown key to its error. With any hint, a long list of the valid keys is left out of the cause. */
export function withPlaces(error: InvalidSetting, root: FreeSettings): InvalidSetting {
  if (error.about !== "key") return error;
  const { validKeys, found } = error;
  // A similar name here and the same name elsewhere may each be meant.
  const isGuess = validKeys !== undefined && error.hint?.endsWith("?") === true;
  const places = isGuess || error.hint === undefined ? misplacedKeyHint(error.path, root) : undefined;
  const hint = isGuess && places !== undefined ? `${error.hint} Otherwise, ${places}` : (error.hint ?? places);
  if (hint === undefined) return error;
  return { ...error, hint, ...((validKeys?.length ?? 0) > MAX_KEYS_BESIDE_HINT && { cause: `found ${found}` }) };
}
