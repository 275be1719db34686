/** Presents catalogues as data and as sections of an answer. */

import type { Parameters } from "../../../models/base/parameters.ts";
import { capital } from "../../../models/base/text-format.ts";
import type { BoardRadios } from "../../../models/board/board.ts";
import { listing, type Section } from "../../../reports/answer/answer.ts";
import { displayWidth, padEnd, truncate, wrap } from "../../../reports/terminal-text.ts";
import {
  type Catalogue,
  type CatalogueEntry,
  type CatalogueName,
  fullSettingPath,
  sectionPath,
} from "./catalogue-names.ts";
import type { ListQuery } from "./query.ts";
import { type SettingRow, searchableRows, settingRows } from "./setting-rows.ts";

/** A kind as data. Boards have figures instead of settings. */
export interface ListedKind {
  readonly kind: string;
  readonly summary: string;
  readonly source?: string;
  readonly settings: readonly SettingRow[];
  readonly figures: { readonly [name: string]: unknown };
  /** For a protocol: its counters, which appear in results as `facts.NAME`. */
  readonly facts?: { readonly [fact: string]: string };
}

/**
 * A catalogue as data.
 * @param settingsOf selects settings; default: all
 */
export function listKinds(
  catalogue: Catalogue,
  settingsOf: (parameters: Parameters, kind: string) => readonly SettingRow[] = (parameters) => settingRows(parameters),
): readonly ListedKind[] {
  return Object.entries(catalogue).map(([kind, entry]) => ({
    kind,
    summary: entry.summary,
    ...(entry.source !== undefined && { source: entry.source }),
    settings: settingsOf(entry.parameters ?? {}, kind),
    figures: entryFigures(entry),
    ...(entry.facts !== undefined && { facts: entry.facts }),
  }));
}

/** A catalogue as data, with only the settings that a query selects, each with its path from the scenario's root. */
export function listMatchingKinds(name: CatalogueName, catalogue: Catalogue, query: ListQuery): readonly ListedKind[] {
  return listKinds(catalogue, (parameters, kind) =>
    searchableRows(parameters)
      .filter((row) => query.matchesSetting(name, kind, row))
      .map((row) => ({ ...row, fullPath: fullSettingPath(name, kind, row.path) })),
  );
}

/** A section for each match; a kind that itself matches is shown with its scenario path and summary. */
export function matchSections(
  name: CatalogueName,
  catalogue: Catalogue,
  query: ListQuery,
  width: number,
): readonly Section[] {
  return listMatchingKinds(name, catalogue, query).map(({ kind, summary, settings }) => {
    const path = sectionPath(name, kind);
    const summaryLines = query.matchesText(kind, summary)
      ? ["", ...wrap(path === "" ? summary : `${path}: ${summary}`, width - 2, "    ")]
      : [];
    const { detailed = [], brief = [] } = Object.groupBy(settings, (row) =>
      query.asksForDetails(name, kind, row) ? "detailed" : "brief",
    );
    const lines = [
      ...summaryLines,
      ...detailedSettings(detailed, width - 2),
      ...briefSettings(
        brief.map((row) => withMatchingChoice(row, query)),
        width - 2,
      ),
    ];
    return listing(kind, kind, lines.slice(1));
  });
}

/** If one of a setting's choices matches the query, shows that choice's description in place of the setting's. */
function withMatchingChoice(row: SettingRow, query: ListQuery): SettingRow {
  const choice = row.choices?.find(({ name, doc = "" }) => query.matchesText(name, doc));
  return choice === undefined ? row : { ...row, doc: `${choice.name}: ${choice.doc ?? row.doc}` };
}

/** A line for each kind of a catalogue. */
export function overviewSection(name: string, catalogue: Catalogue, width: number): Section {
  const items = Object.entries(catalogue).map(([kind, { summary }]) => [kind, summary] as const);
  return listing(name, name, itemLines(items, width - 2));
}

/**
 * A section for each kind, wrapped for a terminal of this width.
 * @param isBrief whether each setting gets only a line
 */
export function kindSections(catalogue: Catalogue, width: number, isBrief = false): readonly Section[] {
  const kinds = listKinds(catalogue, (parameters) => searchableRows(parameters));
  return kinds.map(({ kind, summary, source, settings, figures, facts = {} }) => {
    const counters = Object.entries(facts).flatMap(([name, doc]) => wrap(`${name}: ${doc}`, width - 4, "  "));
    return listing(kind, kind, [
      ...wrap(summary, width - 2),
      ...(source === undefined ? [] : wrap(`Source: ${source}`, width - 2, "  ")),
      ...(isBrief ? briefSettings : detailedSettings)(settings, width - 2),
      ...Object.entries(figures).flatMap(([name, value]) => figureLines(name, value)),
      ...(counters.length === 0
        ? []
        : ["", "Counters in results (facts.NAME):", ...counters.map((line) => `  ${line}`)]),
    ]);
  });
}

const firstSentence = (text: string): string => text.split(/(?<!\bal)\.(?: (?=[A-Z`])|$)/u)[0];

/** Aligns names, each with as many words of its text's first sentence as fit. A name is never cut, and a long one moves only its own text. */
function itemLines(items: readonly (readonly [name: string, text: string])[], width: number): readonly string[] {
  const column = Math.max(0, ...items.map(([name]) => displayWidth(name)).filter((nameWidth) => nameWidth < width / 2));
  return items.map(([name, text]) => {
    const line = `${padEnd(name, column)}  ${firstSentence(text)}`;
    const cut = truncate(line, Math.max(width, displayWidth(name) + 2));
    return cut === line ? line : cut.replace(/ \S*…$/u, " …");
  });
}

/** A line for each setting, with its default and the kinds that have it. Kinds share the line of a setting that they describe alike. */
function briefSettings(rows: readonly SettingRow[], width: number): readonly string[] {
  const items = [...Map.groupBy(rows, ({ path, doc }) => `${path} ${firstSentence(doc)}`).values()].map((same) => {
    const [{ path, fullPath = path, doc }] = same;
    const states = new Set(
      same.map((row) =>
        row.required ? " (required)" : row.default === undefined ? "" : ` = ${formatValue(row.default)}`,
      ),
    );
    const kinds = [...new Set(same.flatMap(({ where }) => where?.split(".kind = ")[1] ?? []))];
    const owners = kinds.length > 2 ? `${kinds.length} kinds` : kinds.join(", ");
    return [fullPath + (states.size === 1 ? [...states][0] : ""), owners === "" ? doc : `(${owners}) ${doc}`] as const;
  });
  return items.length === 0 ? [] : ["", ...itemLines(items, width)];
}

function detailedSettings(rows: readonly SettingRow[], width: number): readonly string[] {
  return rows.flatMap((row) => settingText(row, width));
}

function settingText(row: SettingRow, width: number): readonly string[] {
  const requiredText = row.where === undefined ? " (required)" : ` (required where ${row.where})`;
  const state = row.required
    ? requiredText
    : row.default === undefined
      ? " (optional)"
      : ` = ${formatValue(row.default)}`;
  const where = row.where === undefined || row.required ? "" : `Where ${row.where}. `;
  const source = row.source === undefined ? "" : ` Source of the default: ${row.source}.`;
  const role = row.tuning === "tuned" ? "a tuned parameter" : "a factor";
  const tuning = row.tuning === undefined ? "" : ` Each protocol may have its own; in a sweep it is ${role}.`;
  const terms = row.ladder?.startsWith("if ")
    ? " docs/guides/custom-protocols.md#ladders explains the conditions."
    : "";
  const ladder = row.ladder === undefined ? "" : ` Its ladder: ${row.ladder}.${terms}`;
  return [
    "",
    ...wrap(`${row.fullPath ?? row.path}${state}: ${row.expects}`, width, "    "),
    ...wrap(`${where}${sentence(row.doc)}${source}${tuning}${ladder}`, width - 4).map((line) => `    ${line}`),
    ...(row.choices ?? []).flatMap(({ name, doc }) =>
      doc === undefined ? [] : wrap(`${name}: ${sentence(doc)}`, width - 6, "  ").map((line) => `      ${line}`),
    ),
  ];
}

/** Capitalises and adds a full stop if needed. */
function sentence(doc: string): string {
  const isName = /^\w+:/u.test(doc);
  const begin = isName ? doc : capital(doc);
  return /[.!?:…]$/u.test(begin) ? begin : `${begin}.`;
}

/** One line per figure, flattening one level of nesting. */
function figureLines(name: string, value: unknown): readonly string[] {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return [`${name} = ${formatValue(value)}`];
  return Object.entries(value).map(([key, member]) => `${name}.${key} = ${formatValue(member)}`);
}

/** A value in scenario-file syntax. */
function formatValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(", ")}]`;
  return typeof value === "object" && value !== null ? JSON.stringify(value) : String(value);
}

/** The figures of an entry without settings. */
function entryFigures(entry: CatalogueEntry): { readonly [name: string]: unknown } {
  if (entry.parameters !== undefined) return {};
  const { summary, source, ...figures } = entry;
  return Object.fromEntries(
    Object.entries(figures).flatMap(([name, value]) => (name === "radios" ? radioFigures(value) : [[name, value]])),
  );
}

/** IEEE 802.15.4 figures are listed with the board's own, others under the radio's name. */
function radioFigures(radios: unknown): [string, unknown][] {
  const { ieee802154, ...others } = radios as BoardRadios;
  return [...Object.entries(ieee802154 ?? {}), ...Object.entries(others)];
}
