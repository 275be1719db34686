/** Reads the links of an edge list, or of a neighbour table with the qualities that mesh nodes report. */

import { isChannel } from "../../base/channel-numbers.ts";
import { type Diagnostic, diagnose } from "../../base/diagnostics/diagnostic.ts";
import { SettingError } from "../../base/setting-error.ts";
import { detectDateOrders } from "../table/date-order.ts";
import { quotedList, shortList } from "../table/name-text.ts";
import { nameKey } from "../table/node-names.ts";
import { isGap, parseDecimal } from "../table/number.ts";
import { dropRepeatedRows } from "../table/repeated-rows.ts";
import { SKIP_REASONS, skippedNotes } from "../table/skipped-rows.ts";
import { anyTimeReader } from "../table/time-format.ts";
import { isJson } from "./json-nodes.ts";
import { isUnknownSnr, LQI_NOTE, MEASURE_HINTS, type Measure, parseMeasure } from "./link-quality.ts";
import { ALIASES, type Column, type LinkTable, MEASURES, readLinkTable } from "./link-table.ts";
import type { Mesh, MeshLink, SiteNote } from "./mesh.ts";
import { matchHeadings, type NamedRow, namedColumns } from "./named-columns.ts";
import { hasPositions } from "./position-table.ts";

/** The most that the fading models accept. */
const MAX_DEVIATION_DB = 20;
/** Spellings of the broadcast address. */
const BROADCAST = /^(?:\^all|!ffffffff|4294967295|0xffff(?:ffff)?|broadcast|all)$/iu;

/** Setting up one run asks for the same file several times. */
let latest: { readonly text: string; readonly mesh: Mesh } | undefined;

/**
 * Parses a file of links. Its nodes include those of the rows that give no link.
 * @throws SettingError for another format, missing columns or invalid cells
 */
export function neighbourMesh(text: string, path: string): Mesh {
  if (latest?.text !== text) latest = { text, mesh: parseLinks(text, path) };
  return latest.mesh;
}

function parseLinks(text: string, path: string): Mesh {
  const notes: SiteNote[] = [];
  const table = readLinkTable(text, path, notes);
  const links = linksOfTable(table, path, notes);
  const spelling = nameNormalizer(table);
  const lines = new Map<string, string>();
  const add = (name: string, where: string) => name === "" || lines.has(name) || lines.set(name, where);
  for (const { where, receiver, heard } of links) for (const name of [receiver, heard]) add(name, where);
  for (const { line, cells } of table.rows)
    for (const name of [cells.receiver, cells.heard]) if (!lines.has(name)) add(spelling(name), `line ${line}`);
  return {
    nodes: Array.from(lines, ([name, where]) => ({ name, where })),
    links,
    linkNotes: [
      ...notes,
      ...table.notes.map((note) => diagnose("rows-skipped", note)),
      ...(!table.isList && hasPositions(text) ? [] : unusedColumnWarnings(table)),
      ...(table.isList ? directionWarnings(links) : []),
    ],
  };
}

const measureOf = ({ columns }: LinkTable): Measure | undefined => MEASURES.find((measure) => columns.has(measure));

function unusedColumnWarnings(table: LinkTable): Diagnostic[] {
  // Beside a quality, a second name or metric describes the same link.
  const known = measureOf(table) && !table.isList ? matchHeadings(table.headings, Object.values(ALIASES).flat()) : [];
  const used = [...known, table.columns.get("receiver"), table.columns.get("heard")];
  const columns = table.headings.filter((heading) => heading.trim() !== "" && !used.includes(heading));
  if (columns.length === 0) return [];
  const remedy = measureOf(table)
    ? "Links get only their quality from this file, and roles belong in the file of positions"
    : `${table.isList ? "The first two columns are the nodes, and all" : "All"} links are alike. For qualities, write a table with the headings source, target, and loss, pdr, etx, rssi or snr`;
  return [
    diagnose("unused-columns", `Not used: ${quotedList(columns)}. ${remedy}.`, {
      level: "warning",
      values: { columns },
    }),
  ];
}

/** States the order of a list's names where it matters, since other tools put the transmitter first. */
function directionWarnings(links: readonly MeshLink[]): Diagnostic[] {
  const values = new Map(links.map(({ receiver, heard, quality }) => [`${heard}\n${receiver}`, quality?.value]));
  const unequal = links.find(
    ({ receiver, heard, quality }) => (values.get(`${receiver}\n${heard}`) ?? quality?.value) !== quality?.value,
  );
  if (unequal === undefined) return [];
  const { where, receiver, heard, quality } = unequal;
  const text = `The receiver comes first, so ${where} describes frames from ${heard} to ${receiver}. To choose the order, separate the columns by commas, under from,to,${quality!.kind} or to,from,${quality!.kind}.`;
  return [diagnose("receiver-first", text, { values: { from: heard, to: receiver } })];
}

/**
 * The links of a table that is already read.
 * @param notes receives what is left out or converted
 */
export function linksOfTable(table: LinkTable, path: string, notes: SiteNote[]): readonly MeshLink[] {
  const { columns } = table;
  const measure = measureOf(table);
  if (!columns.has("receiver") || !columns.has("heard"))
    throw new SettingError({
      path: "path",
      found: `a table whose only known columns are ${shortList([...columns.values()], 5)} (${path})`,
      expected:
        "columns named node, neighbour (the transmitter), and snr, rssi, loss, pdr, etx, lqi or pathLoss in the first line",
    });
  if (measure && !table.isList) rejectMessageLog(table, path);
  // Any possible order of day and month finds the copies.
  const times = table.rows.map(({ cells }) => cells.time);
  const readTime = anyTimeReader(true, detectDateOrders(times, "").orders[0]);
  const { rows, notes: repeats } = dropRepeatedRows(table.rows, ({ cells, record }) => [
    readTime(cells.time),
    `${cells.heard} ${cells.receiver}`,
    record.filter((cell) => cell.trim() !== cells.time),
  ]);
  notes.push(...repeats);
  const spelling = nameNormalizer(table);
  // For a relayed message, the quality describes only the last hop.
  const hasHops = columns.has("hopsAtStart") && columns.has("hopsLeft");
  const direct = rows.filter(({ cells }) => !hasHops || cells.hopsAtStart === cells.hopsLeft);
  if (direct.length < rows.length)
    notes.push(`Rows of relayed messages are left out (${rows.length - direct.length}).`);
  if (measure === "lqi") notes.push(LQI_NOTE);
  if (measure === "etx") notes.push("ETX is converted to the same loss in both directions.");
  const isLoop = ({ cells }: Row) => cells.receiver !== "" && cells.receiver === cells.heard;
  // A table of nothing but loops is refused below.
  const loops = new Set(direct.every(isLoop) ? [] : direct.filter(isLoop));
  const looped = [...new Set([...loops].map(({ cells }) => cells.receiver))];
  if (looped.length > 0) notes.push(`Links from a node to itself are left out: ${shortList(looped, 5)}.`);
  // A row without either end holds a position.
  const halves = direct.filter(({ cells }) => (cells.receiver === "") !== (cells.heard === ""));
  notes.push(...skippedNotes(SKIP_REASONS.incomplete, halves));
  const links = direct.flatMap((row): MeshLink[] => {
    if (loops.has(row)) return [];
    const { line, cells } = row;
    const receiver = spelling(cells.receiver);
    const sender = spelling(cells.heard);
    const link = { where: `line ${line}`, receiver, heard: sender };
    const isPair = receiver !== sender && receiver !== "" && sender !== "";
    if (measure === undefined) return isPair ? [link] : [];
    const quality = parseMeasure(cells[measure], measure, columns.get(measure)!);
    const isUnknown = measure === "snr" && isUnknownSnr(quality?.value ?? parseDecimal(cells.snr, true));
    if (isUnknown || isGap(cells[measure])) return isPair ? [link] : [];
    const expected = quality === undefined ? MEASURE_HINTS[measure] : "two different nodes";
    if (quality === undefined || !isPair) {
      const found = quality === undefined ? cells[measure] : `${receiver || "nobody"} and ${sender || "nobody"}`;
      throw new SettingError({ path: "path", found: `${found} (${path}, line ${line})`, expected });
    }
    const deviation = !isGap(cells.deviation) && { deviationDb: parseDeviationDb(row, path) };
    // Other radios' tables have channels too, such as Meshtastic's 0 to 7.
    const channel = Number(cells.channel);
    const level = parseMeasure(cells.level, "rssi", "");
    return [
      {
        ...link,
        quality,
        ...deviation,
        ...(level && { levelDbm: level.value }),
        ...(isChannel(channel) && { channel }),
      },
    ];
  });
  if (measure === undefined || links.some(({ quality }) => quality !== undefined)) return links;
  throw new SettingError({
    path: "path",
    found: `a table with no link quality in any row (${path})`,
    expected: MEASURE_HINTS[measure],
  });
}

type Row = NamedRow<Column>;

function parseDeviationDb({ line, cells: { deviation } }: Row, path: string): number {
  const deviationDb = parseDecimal(deviation.replace(/\s*dB$/iu, ""), true);
  if (deviationDb >= 0 && deviationDb <= MAX_DEVIATION_DB) return deviationDb;
  const expected = `a standard deviation in dB from 0 to ${MAX_DEVIATION_DB}, or an empty cell`;
  throw new SettingError({ path: "path", found: `${deviation} (${path}, line ${line})`, expected });
}

/** Headings of a destination column. */
const ADDRESSEE = /^(?:to|dest|dst)/iu;

/** @throws SettingError for a message log, which lists destinations instead of receivers */
function rejectMessageLog({ columns, rows }: LinkTable, path: string): void {
  // A single message has no delivery ratio.
  const hasRatios = columns.has("delivered") || columns.has("loss");
  const isDated = columns.has("time") && !hasRatios && ADDRESSEE.test(columns.get("receiver")!.trim());
  const row = rows.find(({ cells }) => isDated || BROADCAST.test(cells.receiver));
  if (row === undefined) return;
  throw new SettingError({
    path: "path",
    found: `messages and their destinations (${row.cells.receiver} in ${path}, line ${row.line})`,
    expected: "the transmitter and receiver of each link",
    hint: "use a log with the receiving node in a column named gateway_id, or the nodes' neighbour tables",
  });
}

/** Maps names that differ in case, accent encoding or kind of space to their first spelling, unless the file has a link between two such names. */
function nameNormalizer(table: LinkTable): (name: string) => string {
  // Only measurements are typed in by several people. A graph may well have the nodes a and A.
  if (table.isList || measureOf(table) === undefined) return (name) => name;
  const normalize = (name: string) => nameKey(name).toLowerCase();
  const first = new Map<string, string>();
  for (const { cells } of table.rows) {
    const receiver = normalize(cells.receiver);
    const sender = normalize(cells.heard);
    if (receiver === sender && cells.receiver !== cells.heard) return (name) => name;
    if (!first.has(receiver)) first.set(receiver, cells.receiver);
    if (!first.has(sender)) first.set(sender, cells.heard);
  }
  return (name) => first.get(normalize(name)) ?? name;
}

/** Whether a text is a neighbour table or an edge list, as opposed to a message log. */
export function isNeighbourTable(text: string): boolean {
  if (isJson(text)) return false;
  const columns = namedColumns(text, ALIASES);
  const isMeasured = MEASURES.some((measure) => columns.has(measure));
  if (!columns.has("receiver") || !columns.has("heard") || columns.has("time")) return false;
  return isMeasured || columns.size === 2 || hasPositions(text);
}
