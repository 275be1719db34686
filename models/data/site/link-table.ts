/** Splits a file of links into rows and columns, whether or not it has headings. */

import { diagnose } from "../../base/diagnostics/diagnostic.ts";
import { ModelError } from "../../base/setting-error.ts";
import { quotedList } from "../table/name-text.ts";
import { SKIP_REASONS, skippedNotes, startsWithNumber } from "../table/skipped-rows.ts";
import { rejectGraphFormat, rejectGraphLayout } from "./graph-formats.ts";
import { type Measure, parseQuality } from "./link-quality.ts";
import type { SiteNote } from "./mesh.ts";
import { type ColumnAliases, type NamedRow, type NamedTable, namedColumns, readNamedTable } from "./named-columns.ts";
import { hasPositions } from "./position-table.ts";

export type Column =
  "receiver" | "heard" | "time" | "hopsAtStart" | "hopsLeft" | "deviation" | "channel" | "level" | Measure;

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
export const MEASURES: readonly Measure[] = ["snr", "rssi", "loss", "delivered", "etx", "lqi", "pathLoss"];

/** Graph tools also write headings such as `FromNodeId`, `id1` and `node_a`. Our collection. */
const GRAPH_ALIASES: ColumnAliases<Column> = {
  ...ALIASES,
  heard: [...ALIASES.heard, /^(from|source|src|start|origin)(node)?(id|name)?$/u, /^(node|id|vertex)(id)?[1a]$/u, "u"],
  receiver: [...ALIASES.receiver, /^(to|target|dst|dest|end)(node)?(id|name)?$/u, /^(node|id|vertex)(id)?[2b]$/u, "v"],
};

export interface LinkTable extends Pick<NamedTable<Column>, "columns" | "headings" | "rows" | "notes"> {
  /** Set if the columns are known only by their order: receiver, transmitter, and a quality with its unit. */
  readonly isList?: boolean;
}

/**
 * Reads a table by its headings, or else as a list.
 * @param notes receives a warning if the first row could be either
 * @throws SettingError for another format, or a line without two names
 */
export function readLinkTable(text: string, path: string, notes: SiteNote[]): LinkTable {
  // Below the first row, %a is a name.
  const content = text
    .replace(/^(?:\s*[#%].*)+/u, (top) => top.replace(/^\uFEFF?[ \t]*%.*/gmu, ""))
    .replace(/^[ \t]*%(?![\p{L}\p{N}]).*/gmu, "");
  rejectGraphFormat(text, path);
  if (/^\s*(?:<[?!]|[{[]\s*["{[])|\0/u.test(text))
    throw new ModelError(
      `${path} is XML, JSON or binary, and no known mesh file`,
      ["path"],
      'write each link as "a b", one per line',
    );
  // The keys of NetworkX's attributes are no headings.
  const named = namedColumns(content.replace(/\{'.*/gu, ""), GRAPH_ALIASES);
  if (named.size > 2 && MEASURES.some((measure) => named.has(measure)))
    return readNamedTable(content, path, GRAPH_ALIASES)!;
  const lines = splitLines(content);
  const hasEnds = named.has("receiver") && named.has("heard");
  const table = hasEnds
    ? readNamedTable(content.replace(/ +[#%] (?!\d+\s*(?:[,;\t]|$))[^"\r\n]*$/gmu, ""), path, GRAPH_ALIASES)
    : undefined;
  const ends = [table?.columns.get("heard"), table?.columns.get("receiver")].map((heading = "") => heading.trim());
  if (table && !areNodeNames(ends, lines)) {
    const rows = table.rows.filter(({ cells }) => cells.heard !== ends[0]);
    const isWider = rows.some(({ record }) => record[table.width]?.trim());
    return { ...table, rows, headings: [...table.headings, ...(isWider ? [`column ${table.width + 1}`] : [])] };
  }

  if (lines[0]?.words.length > 2 && hasPositions(content))
    throw new ModelError(`${path} has positions, but no links`, ["path"], "use it as nodes.placement instead");
  rejectGraphLayout(
    lines.map(({ words }) => words),
    path,
  );
  // Empty cells, arrows and spaces in names would shift the columns.
  const shifted = /^(?:[^#,\r\n]*,)?,[^,\r\n]|^[^#\s]+ <?-+>? |^(?:[^#\s,;"({]+ ){3,}\{/mu.exec(content);
  if (shifted && lines.some(({ words }) => words.length > 2)) {
    const cause = `${path} has no known headings, and its line "${shifted[0].slice(0, 40)}…" does not begin with just two names`;
    throw new ModelError(
      cause,
      ["path"],
      "separate the columns by commas, and call those of the nodes source and target",
    );
  }
  const [first, ...others] = lines;
  const pair = first?.words.slice(0, 2) ?? [];
  const names = new Set(others.flatMap(({ words }) => words.slice(0, 2)));
  const isApart = names.size > 0 && !pair.some((name) => names.has(name));
  if (isApart && !first.quality && !pair.some(startsWithNumber) && [...names].every(startsWithNumber))
    return listTable(others, first.words, content, path);
  const statesSize = pair.join() === `${names.size},${others.length}`;
  if (isApart || statesSize || table?.hasPreamble === false) {
    const warning = `Line ${first.line} is read as a link between the nodes ${quotedList(pair)}. If it is a heading, remove it; otherwise put another link first.`;
    notes.push(diagnose("heading-or-link", warning, { values: { nodes: pair } }));
  }
  return listTable(lines, [], content, path);
}

/** Whether other lines have either word as a node, or a name that differs from it only in a number. */
function areNodeNames(pair: readonly string[], lines: readonly ListLine[]): boolean {
  const stemOf = (name: string) => name.replace(/\d+/gu, "0");
  const stems = pair.map(stemOf);
  const others = lines.filter(({ words }) => !pair.every((name) => words.includes(name)));
  return (
    others.length === 0 || others.some(({ words }) => words.slice(0, 2).some((word) => stems.includes(stemOf(word))))
  );
}

interface ListLine {
  readonly line: number;
  readonly words: readonly string[];
  /** A final number with its unit, or "". */
  readonly quality: string;
  /** The keys of NetworkX's `{'weight': 2}`. */
  readonly attributes: readonly string[];
}

/** A % that ends a line is a unit. */
const COMMENT = /(?:^|\s)(?:#|%\s+[^\s#,;])/u;
const QUALITY = /[\s,;]([+\u2212-]?[\d.]+(?:e[+-]?\d+)?[\s,]*(?:%|dBm?))[\s,]*$/iu;
/** A cell between tabs, semicolons, bars or commas; lastly, between spaces or commas. NetworkX names a grid's nodes `(0, 1)`. */
const CELLS = ["\\t", ";", "|", ",", "\\s,"].map((gap) => new RegExp(`(?:"[^"]*"|\\([^()]*\\)|[^${gap}])+`, "gu"));

/** Splits all lines at the first separator that gives each of them two names, which may then contain the others. */
function splitLines(text: string): readonly ListLine[] {
  const lines = text.split(/\r\n?|\n/u).flatMap((written, index) => {
    const [, before, dictionary = ""] = /^(.*?)(?:[\s,;]"?(\{['"}].*))?$/su.exec(written.split(COMMENT)[0])!;
    const [start, quality = ""] = before.trim().split(QUALITY);
    const attributes = Array.from(dictionary.matchAll(/['"]([^'"]+)['"]:/gu), ([, key]) => key);
    return /^[\s,;]*$/u.test(start) ? [] : { line: index + 1, start, quality: quality.replace(",", " "), attributes };
  });
  const split = (start: string, cell: RegExp) =>
    (start.match(cell) ?? []).map((field) => field.trim().replace(/^"(.*)"$/u, "$1")).filter(Boolean);
  const isName = (word = ",") => !/^,|,$|^\d+[\s,]+\d/u.test(word);
  const hasNames = ([a, b]: readonly string[]) => isName(a) && isName(b);
  const hasSignsInNames = lines.every(({ start }) => /^\w+[;|]\w+[\s,]+\w+[;|]\w+$/u.test(start));
  const cell =
    CELLS.find((pattern) => !hasSignsInNames && lines.every(({ start }) => hasNames(split(start, pattern)))) ??
    CELLS.at(-1)!;
  return lines.map(({ start, ...rest }) => ({ ...rest, words: split(start, cell) }));
}

const NO_CELLS = Object.fromEntries(Object.keys(ALIASES).map((column) => [column, ""])) as NamedRow<Column>["cells"];

/** @param titles the headings of the columns, if any */
function listTable(lines: readonly ListLine[], titles: readonly string[], text: string, path: string): LinkTable {
  const measure = parseQuality(lines[0]?.quality ?? "")?.kind;
  const unused = new Set<string>();
  const rows = lines.map(({ line, words, quality, attributes }) => {
    const fail = (cause: string) => {
      const hint =
        'put # before a title or a count, and write each link as "a b", or each with a quality in one unit: "a b 12 %", "a b -7.5 dB" or "a b -101 dBm"';
      throw new ModelError(`${path}, line ${line}: ${cause}`, ["path"], hint);
    };
    const kind = quality === "" ? undefined : (parseQuality(quality)?.kind ?? fail(`${quality} is no link quality`));
    // With a decimal comma, a quality's first digits would pass for a further column.
    if (words.length < 2 || (kind && words.length > 2)) fail(`expected two node names, found ${words.length}`);
    if (kind !== measure)
      fail(
        kind && measure
          ? `one quality given as ${kind}, others as ${measure}`
          : "some links have a quality and others do not",
      );
    for (let at = 2; at < words.length; at++) unused.add(titles[at] ?? `column ${at + 1}`);
    for (const key of attributes) unused.add(key);
    const cells = { ...NO_CELLS, receiver: words[0], heard: words[1], ...(kind && { [kind]: quality }) };
    return { line, width: words.length, cells, record: words };
  });
  const columns: Column[] = ["receiver", "heard", ...(measure ? [measure] : [])];
  return {
    isList: true,
    columns: new Map(columns.map((column) => [column, ""])),
    headings: [...unused],
    rows,
    notes: commentedLinkNotes(text, lines),
  };
}

/** Notes the comments that may be links: `#7 pump`, if another line has `pump` too. */
function commentedLinkNotes(text: string, lines: readonly ListLine[]): readonly string[] {
  const names = new Set(lines.flatMap(({ words }) => words.slice(0, 2)));
  const links = text.split(/\r\n?|\n/u).flatMap((row, at) => {
    const [first, second, quality = "0"] = row.trim().split(/[\s,]+/u);
    return /^#[^#]/u.test(first) && names.has(second) && startsWithNumber(quality) ? { line: at + 1 } : [];
  });
  return skippedNotes(SKIP_REASONS.comment, links);
}
