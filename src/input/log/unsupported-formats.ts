/** Rejects files that are not tabular text, with advice for converting them. */
import { LogError } from "./log-error.ts";

const AS_CSV = "Open it in the program that created it, and save or export it as CSV";

/** The remedy for a file of an unknown kind. */
export const ACCEPTED_FORMS =
  "Save it as CSV with a header row: time,value for a log (times as 2026-03-14 13:00:00), node,neighbour,snr for links, or name,x,y or name,latitude,longitude for positions";

/** Magic bytes, from the formats' specifications. */
const UNSUPPORTED_FORMATS = [
  { magic: "PK\u0003\u0004", what: "a spreadsheet or other compressed file", remedy: AS_CSV },
  { magic: "\u00d0\u00cf\u0011\u00e0", what: "an old spreadsheet (.xls)", remedy: AS_CSV },
  { magic: "\u001f\u008b", what: "packed (gzip)", remedy: "Unpack it first: gunzip FILE" },
  {
    magic: "SQLite format 3",
    what: "a database",
    remedy: "Export the table as CSV: sqlite3 -header -csv FILE 'SELECT …'",
  },
  { magic: "PAR1", what: "a Parquet file", remedy: AS_CSV },
  {
    magic: /^(?:ÔÃ²¡|¡²ÃÔ|M<²¡|¡²<M|\n\r\r\n.{4}(?:M<\+|.\+<M))/s,
    what: "a packet capture (pcap)",
    remedy: ACCEPTED_FORMS,
  },
  {
    magic: /^\s*(?:strict\s+)?(?:di)?graph\b[^\n,;{]*\s*\{/,
    what: "a Graphviz drawing",
    remedy: `${ACCEPTED_FORMS}; from Zigbee2MQTT, request the network map with the type raw`,
  },
  { magic: /^\s*<(?:[^>]*>\s*<)*?graphml\b/, what: "a GraphML file", remedy: ACCEPTED_FORMS },
  {
    magic: /^\s*(?:<!doctype|<html|<\?xml|<[a-z][\w:]*(?:>|\s+[\w:]+=))/i,
    what: "an HTML or XML file",
    remedy: ACCEPTED_FORMS,
  },
];

/** Names the kind of a text without times. A log's preamble may look the same, so this is no ground for rejecting a file. */
export function describeText(head: string): string | undefined {
  if (/^\[[^\]\n]+\]\r?\n[^=\n]+=/m.test(head)) return "an INI file";
  return /^[\w-]+:\r?\n *(?:- | [\w-]+:)/m.test(head) ? "YAML" : undefined;
}

/**
 * Checks a file's first bytes.
 * @throws LogError for a known non-tabular format
 */
export function rejectUnsupportedFormat(beginning: string, fileName: string): void {
  const format = UNSUPPORTED_FORMATS.find(({ magic }) =>
    typeof magic === "string" ? beginning.startsWith(magic) : magic.test(beginning),
  );
  if (format === undefined) return;
  throw new LogError({
    path: "file",
    cause: `${fileName} is ${format.what}, not a plain-text table or a known mesh file`,
    cure: format.remedy,
  });
}
