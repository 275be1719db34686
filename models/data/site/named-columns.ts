/** Reads small tables with a header line, as written by spreadsheets and mesh tools. */

import { SettingError } from "../../base/setting-error.ts";
import { quoted } from "../table/name-text.ts";
import { forEachRecord, type Separator, splitCells } from "../table/records.ts";
import { lineEndOf } from "../table/sample.ts";
import { looksLikeRow, SKIP_REASONS, skippedNotes, startsWithNumber } from "../table/skipped-rows.ts";

/** Accepted headings per column, most likely first: lower-case letters and digits, without a bracketed unit, or a pattern for those. */
export type ColumnAliases<Column extends string> = { readonly [column in Column]: Aliases };
type Aliases = readonly (string | RegExp)[];

/** A row's cells by column; "" if missing. */
export interface NamedRow<Column extends string> {
  /** 1-based line number. */
  readonly line: number;
  /** Number of cells, recognised or not. */
  readonly width: number;
  readonly cells: { readonly [column in Column]: string };
  /** All cells, in the order of the headings. */
  readonly record: readonly string[];
}

export interface NamedTable<Column extends string> {
  /** Recognised columns and their headings. */
  readonly columns: ReadonlyMap<Column, string>;
  /** All headings, recognised or not. */
  readonly headings: readonly string[];
  /** Number of header columns, recognised or not. */
  readonly width: number;
  readonly separator: Separator;
  /** Whether other records precede the header. */
  readonly hasPreamble: boolean;
  readonly rows: readonly NamedRow<Column>[];
  /** Sentences about the lines that look like rows but are not among them. */
  readonly notes: readonly string[];
}

const HASH_LINES = /^[^\S\r\n]*#.*$/gmu;

const SEPARATORS: readonly Separator[] = [",", ";", "\t", "|", " "];

/** Lines allowed above the header, such as a title or "sep=;". Our choice. */
const MAX_PREAMBLE = 30;

interface Header<Column extends string> {
  readonly separator: Separator;
  readonly line: number;
  readonly columns: readonly (Column | undefined)[];
  readonly headings: readonly string[];
  readonly hasPreamble: boolean;
}

/**
 * Reads a table. Lines starting with # are comments, except the rows of names such as #7.
 * @returns `undefined` if no header is found
 * @throws SettingError for unclosed quotes or a duplicate column
 */
export function readNamedTable<Column extends string>(
  text: string,
  file: string,
  aliases: ColumnAliases<Column>,
): NamedTable<Column> | undefined {
  const content = text.replace(/^\uFEFF/u, "").replace(HASH_LINES, "");
  const header = findHeader(content, file, aliases);
  if (header === undefined) return undefined;
  const duplicate = header.columns.find((column, i) => column !== undefined && header.columns.indexOf(column) !== i);
  if (duplicate !== undefined) {
    const names = header.headings.filter((_, i) => header.columns[i] === duplicate).map(quoted);
    throw new SettingError({
      path: "path",
      found: `two columns for the same field (${names.join(" and ")}) in ${file}`,
      expected: "one column per field",
      hint: "remove or rename the unwanted one",
    });
  }
  const records: TableRecord[] = [];
  forEachRecord([content], header.separator, file, (cells, line) => {
    records.push({ cells, line });
  });
  const { data, notes } = selectRows(records, hashRecords(text, header.separator), header);
  const rows = data.map(({ cells, line }) => {
    const row = Object.fromEntries(Object.keys(aliases).map((column) => [column, ""])) as {
      [column in Column]: string;
    };
    header.columns.forEach((column, i) => {
      if (column !== undefined) row[column] = (cells[i] ?? "").trim();
    });
    return { line, width: cells.length, cells: row, record: cells };
  });
  return {
    headings: header.headings,
    width: header.headings.length,
    separator: header.separator,
    hasPreamble: header.hasPreamble,
    columns: new Map(
      header.columns.flatMap((column, i) => (column === undefined ? [] : [[column, header.headings[i]]])),
    ),
    rows,
    notes,
  };
}

interface TableRecord {
  readonly cells: readonly string[];
  readonly line: number;
}

/** Each line that starts with # is split on its own, since a comment need not close its quotes. */
function hashRecords(text: string, separator: Separator): readonly TableRecord[] {
  return text
    .split(/\r\n?|\n/u)
    .flatMap((row, at) => (/^\s*#/u.test(row) ? { cells: splitCells(row, separator) ?? [], line: at + 1 } : []));
}

function selectRows(records: readonly TableRecord[], hashed: readonly TableRecord[], header: Header<string>) {
  const body = records.filter(({ line }) => line > header.line);
  const widths = new Set(body.map(({ cells }) => cells.length).filter((width) => width > 1)).add(header.columns.length);
  const doubtful = hashed.filter(({ cells, line }) => line > header.line && looksLikeRow(cells, widths));
  // Among numbers or times, #7 is a 7 that was commented out.
  const hasNames = !body.some(({ cells }) => startsWithNumber(cells[0]));
  const isData = ({ cells }: TableRecord) => hasNames && /^#\d+$/u.test(cells[0].trim());
  const comments = doubtful.filter((record) => !isData(record));
  const above = records.filter(({ cells, line }) => line < header.line && looksLikeRow(cells, widths));
  return {
    data: [...body, ...doubtful.filter(isData)].sort((a, b) => a.line - b.line),
    notes: [...skippedNotes(SKIP_REASONS.preamble, above), ...skippedNotes(SKIP_REASONS.comment, comments)],
  };
}

/** Characters searched for the header; a log may be long. */
const PREFIX_LENGTH = 65_536;

/** Returns a table's columns without reading its rows; empty if it is not a table. */
export function namedColumns<Column extends string>(
  text: string,
  aliases: ColumnAliases<Column>,
): ReadonlySet<Column | undefined> {
  // The first comment of a converted mesh lists its nodes, and may be longer than the prefix.
  const end = PREFIX_LENGTH + (/^#.*/u.exec(text)?.[0].length ?? 0);
  const beginning = text.length <= end ? text : text.slice(0, text.lastIndexOf(lineEndOf(text), end) + 1);
  const content = beginning.replace(/^\uFEFF/u, "").replace(HASH_LINES, "");
  return new Set(findHeader(content, "", aliases)?.columns);
}

/** Finds the first line that matches the most columns, trying every separator. */
function findHeader<Column extends string>(
  text: string,
  file: string,
  aliases: ColumnAliases<Column>,
): Header<Column> | undefined {
  let best: Header<Column> | undefined;
  for (const separator of SEPARATORS) {
    // Headings and titles contain spaces, so these separate only a table that has no other separator.
    if (separator === " " && count(best?.columns ?? []) > 1) break;
    let linesSeen = 0;
    forEachRecord([text], separator, file, (headings, line) => {
      const matched = matchColumns(headings, aliases);
      if (count(matched) > Math.max(count(best?.columns ?? []), separator === " " ? 1 : 0))
        best = { separator, line, columns: matched, headings, hasPreamble: linesSeen > 0 };
      return ++linesSeen <= MAX_PREAMBLE;
    });
  }
  return best;
}

function matchColumns<Column extends string>(
  headings: readonly string[],
  aliases: ColumnAliases<Column>,
): readonly (Column | undefined)[] {
  const normalized = headings.map(normalizeName);
  // If several aliases occur (a node's number and its name), the earliest alias wins.
  const columns = (Object.entries(aliases) as [Column, Aliases][]).map(
    ([column, candidates]) => [column, matchNames(normalized, candidates)[0]] as const,
  );
  return normalized.map((name) => columns.find(([, word]) => word === name)?.[0]);
}

function matchNames(normalized: readonly string[], aliases: Aliases): readonly string[] {
  return aliases.flatMap((alias) =>
    normalized.filter((name) => (typeof alias === "string" ? alias === name : alias.test(name))),
  );
}

/** The headings that match the aliases and have no role, most likely first. */
export function spareHeadings({ headings, columns }: Omit<NamedTable<string>, "rows">, aliases: Aliases): string[] {
  const taken = [...columns.values()];
  return matchHeadings(headings, aliases).filter((heading) => !taken.includes(heading));
}

/** The headings that match the aliases, most likely first. */
export function matchHeadings(headings: readonly string[], aliases: Aliases): string[] {
  const byName = Map.groupBy(headings, normalizeName);
  return [...new Set(matchNames([...byName.keys()], aliases).flatMap((name) => byName.get(name)!))];
}

/** The cells under a heading. */
export function cellsUnder<Column extends string>({ headings, rows }: NamedTable<Column>, heading: string): string[] {
  const at = headings.indexOf(heading);
  return rows.map(({ record }) => (record[at] ?? "").trim());
}

/** Reads a column from another heading. */
export function withColumn<Column extends string>(
  table: NamedTable<Column>,
  column: Column,
  heading: string,
): NamedTable<Column> {
  const cells = cellsUnder(table, heading);
  const rows = table.rows.map((row, at) => ({ ...row, cells: { ...row.cells, [column]: cells[at] } }));
  return { ...table, rows, columns: new Map(table.columns).set(column, heading) };
}

function count(matched: readonly unknown[]): number {
  return matched.filter((column) => column !== undefined).length;
}

/** "Neighbor ID" → "neighborid", "SNR (dB)" → "snr". */
function normalizeName(name: string): string {
  return name
    .toLowerCase()
    .replace(/[([].*$/su, "")
    .replace(/[^\p{L}\p{N}]/gu, "");
}
