/** `resonance list`: lists the kinds and settings that a scenario can contain. */

import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";

import * as Option from "effect/Option";
import { isModulePath } from "../../sim/protocol/custom/custom-kind.ts";
import { formatAlternatives } from "../scenario/value-error.ts";
import { wrongInput } from "./failure.ts";
import { json } from "./flags.ts";
import { type Catalogue, type CatalogueName, catalogueNames, SINGULARS } from "./list-catalogues.ts";
import { type ListLookup, loadCatalogue, lookUp } from "./list-query.ts";
import { print, terminalStyle } from "./terminal.ts";
import { loadUserModule } from "./user-module.ts";

const what = Argument.String("what").pipe(
  Argument.withDescription(
    `What to list: ${catalogueNames.join(", ")}, one of their kinds, a setting, a word to search for, or a module of your own (default: all names)`,
  ),
  Argument.optional,
);

export const list = Command.make("list", { what, json }, ({ what, json }) =>
  Option.match(what, {
    onNone: () => listNames(json),
    onSome: (word) => listMatches(word, json),
  }),
).pipe(Command.withDescription("List what a scenario can contain: settings, units, defaults and sources"));

const listNames = Effect.fnUntraced(function* (json: boolean) {
  const names = yield* Effect.promise(async () =>
    Promise.all(catalogueNames.map(async (name) => [name, Object.keys(await loadCatalogue(name))] as const)),
  );
  if (json) return yield* print(`${JSON.stringify(Object.fromEntries(names), undefined, 2)}\n`);
  const width = Math.max(...catalogueNames.map((name) => name.length));
  const lines = names.map(([name, kinds]) => `${name.padEnd(width)}  ${kinds.join(", ")}`);
  return yield* print(
    `${lines.join("\n")}\n\nMore: resonance list sensors, resonance list csv; any other word is searched for\n`,
  );
});

const listMatches = Effect.fnUntraced(function* (word: string, json: boolean) {
  const {
    listKinds: listed,
    formatCatalogue: listingText,
    listMatchingKinds: selected,
    formatMatchingKinds: selectedText,
  } = yield* Effect.promise(() => import("./listing.ts"));
  const asked = isModulePath(word) ? yield* listedModule(word) : yield* Effect.promise(() => lookUp(word));
  if (!asked.ok) {
    const hint = asked.hint === undefined ? "" : ` ${asked.hint.replace(/^d/u, "D")}`;
    const sentence = `There is no ${JSON.stringify(word)} to list, and no name or description contains it; there are ${formatAlternatives(catalogueNames)}, their kinds and their settings.`;
    return yield* wrongInput(sentence + hint);
  }
  const { query } = asked;
  const catalogues = Object.entries(asked.catalogues) as [CatalogueName, Catalogue][];
  if (json) {
    const document = Object.fromEntries(
      catalogues.map(([name, catalogue]) => [name, query ? selected(name, catalogue, query) : listed(catalogue)]),
    );
    return yield* print(`${JSON.stringify(document, undefined, 2)}\n`);
  }
  const { width } = yield* terminalStyle;
  const texts = catalogues.map(([name, catalogue]) => {
    const text = query ? selectedText(name, catalogue, query, width) : listingText(catalogue, width);
    return `${catalogues.length > 1 || query ? `Of ${name}:\n` : ""}${text}`;
  });
  return yield* print(texts.join("\n"));
});

const listedModule = (file: string) =>
  Effect.map(loadUserModule(file), ({ name, model: { ownKind, ...entry } }): ListLookup => {
    const catalogue = catalogueNames.find((one) => SINGULARS[one] === ownKind)!;
    return { ok: true, catalogues: { [catalogue]: { [name]: entry } } };
  });
