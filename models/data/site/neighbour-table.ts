/** Reads a neighbour table: the links and link qualities reported by mesh nodes. */

import { isChannel } from "../../base/channel-numbers.ts";
import { diagnose } from "../../base/diagnostics/diagnostic.ts";
import { SettingError } from "../../base/setting-error.ts";
import { detectDateOrders } from "../table/date-order.ts";
import { shortList } from "../table/name-text.ts";
import { nameKey } from "../table/node-names.ts";
import { isGap, parseDecimal } from "../table/number.ts";
import { dropRepeatedRows } from "../table/repeated-rows.ts";
import { SKIP_REASONS, skippedNotes, startsWithNumber } from "../table/skipped-rows.ts";
import { anyTimeReader } from "../table/time-format.ts";
import { isJson } from "./json-nodes.ts";
import { isUnknownSnr, LQI_NOTE, MEASURE_HINTS, type Measure, parseMeasure } from "./link-quality.ts";
import type { Mesh, MeshLink, SiteNote } from "./mesh.ts";
import { type ColumnAliases, type NamedRow, type NamedTable, namedColumns, readNamedTable } from "./named-columns.ts";
import { hasPositions } from "./position-table.ts";
import { unusedColumnWarnings } from "./site-notes.ts";

type Column = "receiver" | "heard" | "time" | "hopsAtStart" | "hopsLeft" | "deviation" | "channel" | "level" | Measure;

/** Meshtastic's NeighborInfo uses node/neighbour; other tools use from/to. Our collection. */
export const ALIASES: ColumnAliases<Column> = {
  receiver: [
    ...["node", "nodeid", "nodename", "hearer", "heardby", "receivedby", "gateway", "gatewayid"],
    ...["to", "receiver", "rx", "target", "destination", "dst"],
  ],
  heard: [
    ...["neighbor", "neighborid", "neighborname", "neighbornodeid", "neighbour", "neighbourid", "neighbourname"],
    ...["from", "sender", "transmitter", "tx", "source", "src", "heard"],
  ],
  hopsAtStart: ["hopstart"],
  hopsLeft: ["hoplimit"],
  time: ["time", "timestamp", "datetime", "date", "rxtime", "receivedat"],
  snr: ["snr", "snrdb", "meansnr", "mediansnr", "avgsnr"],
  rssi: ["rssi", "rssidbm", "meanrssi", "medianrssi", "avgrssi"],
  loss: ["loss", "losspercent", "packetloss", "packetlosspercent", "frameloss", "per", "plr"],
  delivered: ["pdr", "prr", "pdrpercent", "prrpercent", "deliveryratio", "packetdeliveryratio", "packetreceptionratio"],
  etx: ["etx"],
  lqi: ["lqi", "linkquality"],
  pathLoss: ["pathloss", "pathlossdb"],
  deviation: ["deviation", "deviationdb"],
  channel: ["channel"],
  // A converted K7 trace has this column beside its losses.
  level: ["k7rssi"],
};
/** In order of preference. SNR is first because a radio cannot report power below the noise floor. */
const MEASURES: readonly Measure[] = ["snr", "rssi", "loss", "delivered", "etx", "lqi", "pathLoss"];
/** The most that the fading models accept. */
const MAX_DEVIATION_DB = 20;
/** Spellings of the broadcast address. */
const BROADCAST = /^(?:\^all|!ffffffff|4294967295|0xffff(?:ffff)?|broadcast|all)$/iu;

/**
 * Parses a neighbour table, or an edge list with a header.
 * @returns `undefined` if the text is neither
 * @throws SettingError for missing columns or invalid cells
 */
export function neighbourTable(text: string, path: string): readonly MeshLink[] | undefined {
  const table = readNamedTable(text, path, ALIASES);
  return table && linksOfTable(table, path, []);
}

/** Like {@link neighbourTable}, with the notes, and with the nodes of the rows that give no link too. */
export function neighbourMesh(text: string, path: string): Mesh {
  const table = readNamedTable(text, path, ALIASES);
  const notes: string[] = [];
  const links = table && linksOfTable(table, path, notes);
  if (!table || !links) return { nodes: [], links: [], linkNotes: commentedLinkNotes(text) };
  const spelling = nameNormalizer(table.rows);
  const lines = new Map<string, string>();
  const add = (name: string, where: string) => name === "" || lines.has(name) || lines.set(name, where);
  for (const { where, receiver, heard } of links) for (const name of [receiver, heard]) add(name, where);
  for (const { line, cells } of table.rows)
    for (const name of [cells.receiver, cells.heard]) if (!lines.has(name)) add(spelling(name), `line ${line}`);
  const skipped = table.notes.map((note) => diagnose("rows-skipped", note));
  const unused = hasPositions(text) ? [] : unusedColumnWarnings(table, "role");
  return {
    nodes: Array.from(lines, ([name, where]) => ({ name, where })),
    links,
    linkNotes: [...notes, ...skipped, ...unused],
  };
}

/** Notes the comments in a list without a header that may be links: `#7 pump`, if another line has `pump` too. */
export function commentedLinkNotes(text: string): readonly SiteNote[] {
  const rows = text.split(/\r\n?|\n/u).map((one, at) => ({ words: one.trim().split(/[\s,]+/u), line: at + 1 }));
  const names = new Set(rows.flatMap(({ words }) => (words[0].startsWith("#") ? [] : words.slice(0, 2))));
  const links = rows.filter(
    ({ words: [first, second, quality = "0"] }) =>
      /^#[^#]/u.test(first) && names.has(second) && startsWithNumber(quality),
  );
  return skippedNotes(SKIP_REASONS.comment, links).map((note) => diagnose("rows-skipped", note));
}

/** Like {@link neighbourTable}, for a table that is already read. */
export function linksOfTable(
  table: NamedTable<Column>,
  path: string,
  notes: string[],
): readonly MeshLink[] | undefined {
  const { columns, width } = table;
  const measure = MEASURES.find((one) => columns.has(one));
  if (!columns.has("receiver") || !columns.has("heard") || measure === undefined) {
    if (width <= 2) return edgeList(table);
    throw new SettingError({
      path: "path",
      found: `a table whose only known columns are ${shortList([...columns.values()], 5)} (${path})`,
      expected:
        "columns named node, neighbour (the transmitter), and snr, rssi, loss, pdr, etx, lqi or pathLoss in the first line",
    });
  }
  rejectMessageLog(table, path);
  // Any possible order of day and month finds the copies.
  const times = table.rows.map(({ cells }) => cells.time);
  const readTime = anyTimeReader(true, detectDateOrders(times, "").orders[0]);
  const { rows, notes: repeats } = dropRepeatedRows(table.rows, ({ cells, record }) => [
    readTime(cells.time),
    `${cells.heard} ${cells.receiver}`,
    record.filter((cell) => cell.trim() !== cells.time),
  ]);
  notes.push(...repeats);
  const heading = columns.get(measure)!;
  const spelling = nameNormalizer(rows);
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
    const [receiver, sender] = [spelling(cells.receiver), spelling(cells.heard)];
    const link = { where: `line ${line}`, receiver, heard: sender };
    const isPair = receiver !== sender && receiver !== "" && sender !== "";
    const quality = parseMeasure(cells[measure], measure, heading);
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
  if (links.some(({ quality }) => quality !== undefined)) return links;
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

/** Two headings such as `source,target` may also be node names, but then they occur again. */
function edgeList({ columns, rows, hasPreamble }: NamedTable<Column>): readonly MeshLink[] | undefined {
  if (hasPreamble || rows.some(({ width }) => width !== 2)) return undefined;
  const headings = [...columns.values()].map((heading) => heading.trim());
  const links = rows.map(({ line, cells: { receiver, heard } }) => ({ where: `line ${line}`, receiver, heard }));
  const isNode = (name: string) => name !== "" && !headings.includes(name);
  const isEdge = ({ receiver, heard }: MeshLink) => receiver !== heard && isNode(receiver) && isNode(heard);
  return links.length > 0 && links.every(isEdge) ? links : undefined;
}

/** Headings of a destination column. */
const ADDRESSEE = /^(?:to|dest|dst)/iu;

/** @throws SettingError for a message log, which lists destinations instead of receivers */
function rejectMessageLog({ columns, rows }: NamedTable<Column>, path: string): void {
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
function nameNormalizer(rows: readonly Row[]): (name: string) => string {
  const normalize = (name: string) => nameKey(name).toLowerCase();
  const first = new Map<string, string>();
  for (const { cells } of rows) {
    const [receiver, sender] = [normalize(cells.receiver), normalize(cells.heard)];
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
  const isMeasured = MEASURES.some((one) => columns.has(one));
  if (!columns.has("receiver") || !columns.has("heard") || columns.has("time")) return false;
  return isMeasured || (columns.size === 2 && neighbourTable(text, "") !== undefined);
}
