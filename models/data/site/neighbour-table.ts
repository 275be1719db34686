/** Reads a neighbour table: the links and link qualities reported by mesh nodes. */

import { SettingError } from "../../base/setting-error.ts";
import { isGap } from "../table/number.ts";
import { MEASURE_HINTS, type Measure, parseMeasure } from "./link-quality.ts";
import type { MeasuredLink } from "./mesh.ts";
import { type ColumnAliases, type NamedRow, type NamedTable, namedColumns, readNamedTable } from "./named-columns.ts";

type Column = "hearer" | "heard" | "time" | "hopsAtStart" | "hopsLeft" | Measure;

/** Meshtastic's NeighborInfo uses node/neighbour; other tools use from/to. Our collection. */
const ALIASES: ColumnAliases<Column> = {
  hearer: [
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
};
/** In order of preference. SNR is first because a radio cannot report power below the noise floor. */
const MEASURES: readonly Measure[] = ["snr", "rssi", "loss", "delivered", "etx", "lqi"];
/** Spellings of the broadcast address. */
const BROADCAST = /^(?:\^all|!ffffffff|4294967295|0xffff(?:ffff)?|broadcast|all)$/iu;

/**
 * Parses a neighbour table.
 * @returns `undefined` if the text is not one
 * @throws SettingError for missing columns or invalid cells
 */
export function neighbourTable(text: string, path: string): readonly MeasuredLink[] | undefined {
  const table = readNamedTable(text, path, ALIASES);
  if (table === undefined) return undefined;
  const { columns, rows, width } = table;
  const measure = MEASURES.find((one) => columns.has(one));
  if (!columns.has("hearer") || !columns.has("heard") || measure === undefined) {
    // One or two matching words may just be node names.
    if (width <= 2) return undefined;
    throw new SettingError({
      path: "path",
      found: `a table with ${[...columns.keys()].map((column) => ALIASES[column][0]).join(" and ")} alone (${path})`,
      expected: "columns named node, neighbour (the transmitter), and snr, rssi, loss, pdr, etx or lqi",
      hint: "name them in the file's first line",
    });
  }
  rejectMessageLog(table, path);
  const heading = columns.get(measure)!;
  const spelling = nameNormalizer(rows);
  // For a relayed message, the quality describes only the last hop.
  const hasHops = columns.has("hopsAtStart") && columns.has("hopsLeft");
  const links = rows.flatMap(({ line, cells }) => {
    if (isGap(cells[measure]) || (hasHops && cells.hopsAtStart !== cells.hopsLeft)) return [];
    const quality = parseMeasure(cells[measure], measure, heading);
    const [receiver, sender] = [spelling(cells.hearer), spelling(cells.heard)];
    const expected = quality === undefined ? MEASURE_HINTS[measure] : "two different nodes";
    if (quality === undefined || receiver === sender || receiver === "" || sender === "") {
      const found = quality === undefined ? cells[measure] : `${receiver || "nobody"} and ${sender || "nobody"}`;
      throw new SettingError({ path: "path", found: `${found} (${path}, line ${line})`, expected });
    }
    return [{ where: `line ${line}`, hearer: receiver, heard: sender, quality }];
  });
  if (links.length > 0) return links;
  throw new SettingError({
    path: "path",
    found: `a table with no link quality in any row (${path})`,
    expected: MEASURE_HINTS[measure],
  });
}

type Row = NamedRow<Column>;

/** Headings of a destination column. */
const ADDRESSEE = /^(?:to|dest|dst)/iu;

/** @throws SettingError for a message log, which lists destinations instead of receivers */
function rejectMessageLog({ columns, rows }: NamedTable<Column>, path: string): void {
  const isDated = columns.has("time") && ADDRESSEE.test(columns.get("hearer")!.trim());
  const row = rows.find(({ cells }) => isDated || BROADCAST.test(cells.hearer));
  if (row === undefined) return;
  throw new SettingError({
    path: "path",
    found: `messages and their destinations (${row.cells.hearer} in ${path}, line ${row.line})`,
    expected: "who heard whom",
    hint: "use a log with the receiving node in a column named gateway_id, or the nodes' neighbour tables",
  });
}

/** Maps names that differ in case or accent encoding to their first spelling, unless the file has a link between two such names. */
function nameNormalizer(rows: readonly Row[]): (name: string) => string {
  const normalize = (name: string) => name.normalize("NFC").toLowerCase();
  const first = new Map<string, string>();
  for (const { cells } of rows) {
    const [receiver, sender] = [normalize(cells.hearer), normalize(cells.heard)];
    if (receiver === sender && cells.hearer !== cells.heard) return (name) => name;
    if (!first.has(receiver)) first.set(receiver, cells.hearer);
    if (!first.has(sender)) first.set(sender, cells.heard);
  }
  return (name) => first.get(normalize(name)) ?? name;
}

/** Whether a text is a neighbour table, as opposed to a message log. */
export function isNeighbourTable(text: string): boolean {
  const columns = namedColumns(text, ALIASES);
  const isMeasured = MEASURES.some((one) => columns.has(one));
  return columns.has("hearer") && columns.has("heard") && isMeasured && !columns.has("time");
}
