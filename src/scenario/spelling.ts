/** Matches a typed name with the one that the descriptions use. Only case and separators may differ, so nothing is guessed. */

import type { Parameter, VariantCatalogue } from "../../models/base/parameters.ts";
import { COMPARED_TITLES } from "./describe-compare.ts";

/** The point of a decimal number. The points of `802.15.4` are separators. */
const DECIMAL_POINT = /(?<=(?<![\d.])\d+|^)\.(?=\d+(?!\.?\d))/gu;

/** A name without its case and separators. A decimal point becomes a comma, so that 5.5 is not 55, and a sign stays. */
export const fold = (name: string): string =>
  name
    .toLowerCase()
    .replace(DECIMAL_POINT, ",")
    .replace(/(?!^-\d)[ ._()-]/gu, "");

/**
 * Returns the one name that a word stands for.
 * @param aliasesOf further names of each
 */
export function matchName(
  word: string,
  names: readonly string[],
  aliasesOf: (name: string) => readonly (string | undefined)[] = () => [],
): string | undefined {
  if (names.includes(word)) return word;
  const folded = fold(word);
  const found = [...new Set(names)].filter((name) =>
    [name, ...aliasesOf(name)].some((known) => known !== undefined && fold(known) === folded),
  );
  return found.length === 1 ? found[0] : undefined;
}

/** The protocols whose names in outputs are other words than their kinds. A test compares them with those outputs. */
const PROTOCOL_NAMES: ReadonlyMap<string, string> = new Map([
  ["send-all", "Raw UDP"],
  ["deadband", "Raw UDP (deadband)"],
  ["resonance-por", "Resonance with PoR"],
  ["por", "Beacons only"],
  ["latent-stream", "Hidden-state stream"],
  ["inference", "Language model"],
]);

/** How boards and radios state the name that outputs show. */
type DisplayedEntry = { readonly name?: string; displayName?(): string } | undefined;

/** Returns the kind or option of any of these forms that a word stands for. It also answers to the name that outputs show. */
export function matchKind(word: string, forms: readonly Parameter[]): string | undefined {
  const entries = new Map(
    forms.flatMap((form): [string, unknown][] => {
      if (form.type === "variant") return Object.entries(form.catalogue as VariantCatalogue);
      return form.type === "choice" ? form.options.map((name) => [name, Reflect.get(form.among ?? {}, name)]) : [];
    }),
  );
  return matchName(word, [...entries.keys()], (name) => {
    const entry = entries.get(name) as DisplayedEntry;
    // A name that depends on the settings is not the kind's.
    const displayed = entry?.displayName?.length === 0 ? entry.displayName() : entry?.name;
    return [displayed, PROTOCOL_NAMES.get(name), COMPARED_TITLES.get(name)];
  });
}

/** The alternatives of a setting, none of which is a union. */
export function formsOf(parameter: Parameter): readonly Parameter[] {
  return parameter.type === "one-of" ? parameter.options.flatMap(formsOf) : [parameter];
}

/** The setting that a bare value stands for, in a group or in the default kind. */
export function mainSetting(form: Parameter): readonly [name: string, parameter: Parameter] | undefined {
  const members =
    form.type === "group" ? form.members : form.type === "variant" && form.catalogue[form.default ?? ""]?.parameters;
  return Object.entries<Parameter>(members || {}).find(([, member]) => member.isMain);
}
