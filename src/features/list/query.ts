/** Resolves the argument of `resonance list` to catalogues, kinds or settings. */
import { didYouMean } from "../../scenario/value-error.ts";
import { type Catalogue, type CatalogueName, catalogueNames, fullSettingPath, SINGULARS } from "./catalogue-names.ts";
import { CATALOGUES } from "./catalogues.ts";
import { isNamedBy, type SettingRow, searchableRows } from "./setting-rows.ts";

/** Selects kinds and settings. */
export interface ListQuery {
  matchesSetting(name: CatalogueName, kind: string, row: SettingRow): boolean;
  /** Whether the word is this setting's own name, or `CATALOGUE.KIND`, which asks for all details of a kind. */
  asksForDetails(name: CatalogueName, kind: string, row: SettingRow): boolean;
  /** Whether the name or description of a kind or a choice matches. */
  matchesText(...texts: readonly string[]): boolean;
}

/** The matching catalogues, kinds or settings; or a spelling hint. */
export type ListLookup =
  | {
      readonly ok: true;
      readonly catalogues: { readonly [name in CatalogueName]?: Catalogue };
      /** `undefined`: the word names a catalogue or a kind. */
      readonly query?: ListQuery;
      readonly isCatalogue?: true;
    }
  | { readonly ok: false; readonly hint: string | undefined };

/** Tries the word as a catalogue (plural or singular), then as a kind or setting, then as a search term. */
export function lookUp(word: string): ListLookup {
  const name = catalogueNames.find((name) => name === word || SINGULARS[name] === word);
  if (name !== undefined) return { ok: true, catalogues: { [name]: CATALOGUES[name] }, isCatalogue: true };
  const all = catalogueNames.map((name) => [name, CATALOGUES[name]] as const);
  const withKind = all.filter(([, catalogue]) => Object.hasOwn(catalogue, word));
  const entries = withKind.map(([catalogueName, catalogue]) => [
    catalogueName,
    withSharedSettings(catalogueName, catalogue, word),
  ]);
  if (entries.length > 0) return { ok: true, catalogues: Object.fromEntries(entries) };
  const isNamed: ListQuery["matchesSetting"] = (catalogueName, kind, row) =>
    isNamedBy(word, row, pathPrefixes(catalogueName, kind)) ||
    row.choices?.some((choice) => choice.name === word) === true;
  const isSetting = all.some(([catalogueName, catalogue]) =>
    Object.entries(catalogue).some(([kind, { parameters = {} }]) =>
      searchableRows(parameters).some((row) => isNamedBy(word, row, pathPrefixes(catalogueName, kind))),
    ),
  );
  const asksForDetails: ListQuery["asksForDetails"] = (catalogueName, kind, { path }) =>
    word === `${catalogueName}.${kind}` ||
    pathPrefixes(catalogueName, kind).some((owner) => `.${owner}.${path}`.endsWith(`.${word}`));
  const query: ListQuery = isSetting
    ? { matchesSetting: isNamed, asksForDetails, matchesText: () => false }
    : searchFor(word);
  const matches = all.flatMap(([catalogueName, catalogue]) => {
    const kinds = Object.entries(catalogue).filter(
      ([kind, entry]) =>
        query.matchesText(kind, entry.summary) ||
        searchableRows(entry.parameters ?? {}).some((row) => query.matchesSetting(catalogueName, kind, row)),
    );
    return kinds.length === 0 ? [] : [[catalogueName, Object.fromEntries(kinds)] as const];
  });
  if (matches.length > 0) return { ok: true, catalogues: Object.fromEntries(matches), query };
  const names = [
    ...catalogueNames,
    ...Object.values(SINGULARS),
    ...all.flatMap(([, catalogue]) => Object.keys(catalogue)),
  ];
  const settings = all
    .flatMap(([, catalogue]) => Object.values(catalogue))
    .flatMap(({ parameters = {} }) => searchableRows(parameters).flatMap(({ path }) => path.split(".")));
  return { ok: false, hint: didYouMean(word, [...new Set([...names, ...settings])]) };
}

/** Searches the names and descriptions of kinds, settings and choices, ignoring case and hyphens. */
function searchFor(word: string): ListQuery {
  const fold = (text: string) => text.toLowerCase().replace(/\p{Dash_Punctuation}/gu, "");
  const needle = fold(word).trim();
  const matches = (...texts: readonly string[]) => needle !== "" && texts.some((text) => fold(text).includes(needle));
  return {
    matchesSetting: (name, kind, { path, doc, choices = [] }) =>
      // A single word in a section's name would otherwise match all of its settings.
      matches(word.includes(".") ? fullSettingPath(name, kind, path) : path, doc) ||
      choices.some((choice) => matches(choice.name, choice.doc ?? "")),
    asksForDetails: (name, kind, { path }) => fullSettingPath(name, kind, path) === word,
    matchesText: matches,
  };
}

/** A kind together with its catalogue's shared settings, if listed separately. */
function withSharedSettings(name: CatalogueName, all: Catalogue, kind: string): Catalogue {
  const commonKey = `every ${SINGULARS[name]}`;
  return { [kind]: all[kind], ...(Object.hasOwn(all, commonKey) && { [commonKey]: all[commonKey] }) };
}

/** Possible prefixes of a setting's path: its section, singular or plural, and its protocol. */
function pathPrefixes(catalogue: CatalogueName, kind: string): readonly string[] {
  return [SINGULARS[catalogue], catalogue, `${catalogue}.${kind}`];
}
