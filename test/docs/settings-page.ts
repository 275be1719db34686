/** Generates the settings' reference, which describes each setting once and refers to it wherever else it applies. */

import type { Parameters } from "../../models/base/parameters.ts";
import {
  type Catalogue,
  type CatalogueName,
  catalogueNames,
  sectionPath,
} from "../../src/features/list/catalogue-names.ts";
import { CATALOGUES } from "../../src/features/list/catalogues.ts";
import { type ListedKind, listKinds } from "../../src/features/list/listing.ts";
import { type SettingRow, searchableRows } from "../../src/features/list/setting-rows.ts";
import { GUEST_KINDS } from "../../src/platform/node/guests/guest-kinds.ts";
import { code, escaped, table } from "./markdown.ts";

/** Catalogues whose kinds have the same settings with other figures, and so read best side by side. */
const HARDWARE: readonly CatalogueName[] = ["accelerators", "batteries"];

const SETTING_HEAD = ["Key", "Value", "Default", "Meaning"];

/** Where the page describes a setting. */
interface Description {
  readonly section: CatalogueName;
  readonly kind: string;
  readonly row: SettingRow;
}

/** What the page has described so far. */
interface Described {
  readonly settings: Map<string, Description>;
  /** Name and meaning of a counter → the first protocol that has it. */
  readonly counters: Map<string, string>;
}

/** The paragraphs and tables of the page. */
export function settingBlocks(): readonly string[] {
  const described: Described = { settings: new Map(), counters: new Map() };
  // A link's `loss` also takes the settings of the losses, which belong in their own section.
  const order = new Set<CatalogueName>(["losses", ...catalogueNames]);
  const sections = new Map([...order].map((name) => [name, sectionBlocks(name, described)]));
  return [
    "# Settings",
    "This page lists every key of a [scenario file](../guides/scenarios.md). `npx resonance list NAME` adds the source of a setting's default, or the figures of a board.",
    'A setting that several kinds share is described once. The other kinds name it in a line that begins with "As", with any default or ladder of their own. "Under `from`" there means that a key such as `to.near` is described as `from.near`.',
    "A protocol may [override](../guides/scenarios.md#per-protocol-radio-and-routing) the settings marked (choice) or (factor), and those inside them. A [sweep](../guides/sweeps.md) that lists values of a choice, or of a protocol's own setting, picks the best; all others are factors. By itself, [`tune`](../guides/comparison.md#2-give-each-protocol-its-best-settings) tries only the values of a *ladder*.",
    catalogueNames.map(sectionLink).join(" · "),
    ...catalogueNames.flatMap((name) => sections.get(name)!),
  ].filter(Boolean);
}

/** The kinds of a section of the page. */
export function sectionCatalogue(name: CatalogueName): Catalogue {
  // Guests join the catalogue only when a scenario uses them.
  const guests = Object.fromEntries(Object.values(GUEST_KINDS).map((guest) => [guest.name, guest.model]));
  return { ...CATALOGUES[name], ...(name === "protocols" && guests) };
}

const sectionLink = (name: CatalogueName): string => `[${name}](#${name})`;

/** The section that has all the kinds among which a setting chooses, if there is one. */
function sectionOfKinds({ choices = [] }: SettingRow): CatalogueName | undefined {
  const kinds = choices.filter(({ name }) => name !== "none");
  const hasKinds = (section: CatalogueName) =>
    kinds.every(({ name, doc }) => doc !== undefined && CATALOGUES[section][name]?.summary === doc);
  return kinds.length === 0 ? undefined : catalogueNames.find(hasKinds);
}

/** A kind's settings, without plain groups and without those of nested kinds that have a section of their own. */
function ownRows(parameters: Parameters): readonly SettingRow[] {
  const rows = searchableRows(parameters);
  const linked = rows.filter(sectionOfKinds).map(({ path }) => `${path}.`);
  const isPlainGroup = ({ expects, tuning }: SettingRow) => /^settings \([^)]*\)$/.test(expects) && !tuning;
  return rows.filter((row) => !isPlainGroup(row) && !linked.some((prefix) => row.path.startsWith(prefix)));
}

function sectionBlocks(name: CatalogueName, described: Described): readonly string[] {
  const kinds = listKinds(sectionCatalogue(name), ownRows);
  const under = (place: string) => (place === "" ? "" : `Under ${code(place)}.`);
  const common = name === "protocols" ? "protocols.NAME" : sectionPath(name, "");
  const start = [name === "rpl" ? "## RPL" : `## ${name[0]!.toUpperCase()}${name.slice(1)}`, under(common)];
  if (kinds.length === 1) return [...start, ...kindBlocks(name, kinds[0]!, described)];
  if (HARDWARE.includes(name)) return [...start, ...hardwareBlocks(kinds)];
  const isPlain = ({ settings, facts }: ListedKind) => settings.length === 0 && facts === undefined;
  return [
    ...start,
    table(
      ["Kind", "Description"],
      kinds.filter(isPlain).map(({ kind, summary }) => [code(kind), summary]),
    ),
    ...kinds
      .filter((kind) => !isPlain(kind))
      .flatMap((kind) => {
        const place = name === "protocols" ? common : sectionPath(name, kind.kind);
        return [`### ${kind.kind}`, place === common ? "" : under(place), ...kindBlocks(name, kind, described)];
      }),
  ];
}

/** Three tables: the kinds, their settings, and the defaults that differ between kinds. */
function hardwareBlocks(kinds: readonly ListedKind[]): readonly string[] {
  const adjustable = kinds.filter(({ settings }) => settings.length > 0);
  const uses = adjustable.flatMap(({ kind, settings }) => settings.map((row) => ({ kind, row })));
  const byPath = Map.groupBy(uses, ({ row }) => row.path);
  const varying = [...byPath].filter(([, same]) => new Set(same.map(({ row }) => defaultCell(row))).size > 1);
  const kindsCell = (same: readonly { readonly kind: string }[]) => {
    const others = kinds.filter(({ kind }) => !same.some((use) => use.kind === kind));
    const names = (some: typeof same) => some.map(({ kind }) => code(kind)).join(", ");
    return others.length === 0 ? "all" : others.length < same.length ? `all but ${names(others)}` : names(same);
  };
  return [
    table(
      ["Kind", "Description", "Source"],
      kinds.map(({ kind, summary, source = "" }) => [code(kind), summary, source]),
    ),
    table(
      [...SETTING_HEAD, "Kinds"],
      [...byPath].map(([path, same]) => [
        code(path),
        valueCell(same[0]!.row),
        varying.some(([one]) => one === path) ? "by kind" : defaultCell(same[0]!.row),
        mergedMeaning(same),
        kindsCell(same),
      ]),
    ),
    "These defaults depend on the kind:",
    table(
      ["Kind", ...varying.map(([path]) => code(path))],
      adjustable.map(({ kind }) => [
        code(kind),
        ...varying.map(([, same]) => same.flatMap((use) => (use.kind === kind ? defaultCell(use.row) : [])).join("")),
      ]),
    ),
  ];
}

/** Each sentence of a setting's descriptions once, with the kinds for which it holds unless those are all. */
function mergedMeaning(uses: readonly { readonly kind: string; readonly row: SettingRow }[]): string {
  const sentences = uses.flatMap(({ kind, row }) => row.doc.split(/(?<=\.) (?=[A-Z])/).map((text) => ({ kind, text })));
  const byText = [...Map.groupBy(sentences, ({ text }) => text)];
  const byKinds = Map.groupBy(byText, ([, same]) =>
    same.length === uses.length ? "" : `For ${same.map(({ kind }) => code(kind)).join(", ")}: `,
  );
  return [...byKinds]
    .sort(([a], [b]) => Number(a !== "") - Number(b !== ""))
    .map(([kinds, texts]) => kinds + texts.map(([text]) => text).join(" "))
    .join(" ");
}

function kindBlocks(section: CatalogueName, listed: ListedKind, described: Described): readonly string[] {
  const { kind, summary, source, settings, facts = {} } = listed;
  const uses = settings.map((row) => {
    const identity = [row.path.split(".").at(-1), row.expects, row.doc].join("\n");
    if (!described.settings.has(identity)) described.settings.set(identity, { section, kind, row });
    return { row, first: described.settings.get(identity)! };
  });
  const repeated = uses.filter(({ row, first }) => first.row !== row);
  const byPlace = Map.groupBy(repeated, ({ row, first }) => placeText(first, { section, kind, row }));
  return [
    escaped(summary),
    source === undefined ? "" : `Source: ${escaped(source)}`,
    table(
      SETTING_HEAD,
      uses.filter(({ row, first }) => first.row === row).map(({ row }) => settingCells(row)),
    ),
    ...[...byPlace].map(([place, same]) =>
      escaped(`As ${place}: ${same.map(({ row, first }) => referenceText(row, first.row)).join(", ")}.`),
    ),
    ...counterBlocks(kind, facts, described.counters),
  ];
}

/** Where a setting is described, as seen from another use of it: "for `mqtt`", "under `listening`". */
function placeText(first: Description, use: Description): string {
  const [own, other] = [first, use].map(({ row }) => row.path.split(".")[0]!);
  const level = first.row.path.includes(".") ? `under ${code(own!)}` : "";
  if (first.section === use.section && first.kind === use.kind) return level || "above";
  const section = first.section === use.section ? "" : ` in ${sectionLink(first.section)}`;
  return `for ${code(first.kind)}${section}${own === other || level === "" ? "" : `, ${level}`}`;
}

/** A shared setting's key, with whatever differs from the row that describes it. */
function referenceText(row: SettingRow, first: SettingRow): string {
  const [own, described] = [defaultCell(row), defaultCell(first)];
  const isNested = kindCondition(row) !== undefined && row.where !== first.where;
  const differences = [
    isNested && `with ${code(row.where!)}`,
    own !== described && (own === "" ? "no default" : row.required ? own : `default ${own}`),
    row.tuning !== first.tuning && (markOf(row) ?? "unmarked"),
    row.ladder !== first.ladder && (row.ladder === undefined ? "no ladder" : `ladder: ${row.ladder}`),
  ].filter(Boolean);
  return code(row.path) + (differences.length === 0 ? "" : ` (${differences.join("; ")})`);
}

function counterBlocks(kind: string, facts: { readonly [name: string]: string }, owners: Map<string, string>) {
  const rows = Object.entries(facts).map(([name, doc]) => [code(`facts.${name}`), doc]);
  for (const row of rows) if (!owners.has(row.join())) owners.set(row.join(), kind);
  const byOwner = Map.groupBy(rows, (row) => owners.get(row.join())!);
  const shared = [...byOwner].filter(([owner]) => owner !== kind);
  return [
    table(["Counter", "Meaning"], byOwner.get(kind) ?? []),
    ...shared.map(([owner, same]) => `As for ${code(owner)}: ${same.map(([key]) => key).join(", ")}.`),
  ];
}

/** The kind of another setting that a setting needs: "listening.kind = lpl". */
const kindCondition = ({ where }: SettingRow): string | undefined => (where?.endsWith(" is given") ? undefined : where);

function settingCells(row: SettingRow): readonly string[] {
  const { path, doc, ladder } = row;
  const condition = kindCondition(row);
  return [
    code(path),
    valueCell(row),
    defaultCell(row),
    (condition === undefined ? doc : `With ${code(condition)}: ${doc}`) +
      (ladder === undefined ? "" : `${doc.endsWith(".") ? "" : "."} Ladder: ${ladder}.`),
  ];
}

/** "tuned" would suggest that `tune` tries all values of the setting. */
function markOf({ tuning }: SettingRow): string | undefined {
  return tuning === "tuned" ? "choice" : tuning;
}

function valueCell(row: SettingRow): string {
  const section = sectionOfKinds(row);
  const orNone = row.choices?.some(({ name }) => name === "none") ? ", or none" : "";
  const value = section === undefined ? row.expects : `a kind from ${sectionLink(section)}, with its settings${orNone}`;
  return row.tuning === undefined ? value : `${value} (${markOf(row)})`;
}

function defaultCell({ default: value, required, where }: SettingRow): string {
  const [, group] = /^(.+) is given$/.exec(where ?? "") ?? [];
  if (required) return group === undefined ? "required" : `required in ${code(group)}`;
  return value === undefined ? "" : code(typeof value === "string" ? value : JSON.stringify(value));
}
