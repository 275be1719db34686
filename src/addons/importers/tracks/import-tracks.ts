/** Recognises the formats of tracks that are tables in some form, and gives them a header. */
import { diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import { rejectTaggedLinks } from "../../../../models/data/site/graph-formats.ts";
import { splitCells } from "../../../../models/data/table/records.ts";
import type { TrackFile } from "../../../../models/mobility/track-file.ts";
import { distanceM } from "../../../../models/placement/placement.ts";
import { readXmlTracks } from "./gpx-tracks.ts";
import { isTrackTable, readTrackTable } from "./track-table.ts";

type Cells = readonly string[];

const isNumber = (cell: string) => Number.isFinite(Number(cell));

/**
 * Reads a table of tracks, Cooja's or The ONE's four columns, or GPX.
 * @returns false if the text is none of these
 * @throws SettingError if it is malformed or ambiguous
 */
export function importTracks(text: string, file: TrackFile): boolean {
  if (/^\s*</u.test(text)) readXmlTracks(text, file);
  else if (isTrackTable(text)) readTrackTable(text, file);
  else return readSpaced(text.split(/\r\n?|\n/u), file);
  return true;
}

/** Splits at spaces, but keeps "time (s)" and a date with its time together. */
function splitRow(line: string): Cells {
  return splitCells(line.replace(/(?<=\S) (?=[([])/gu, "").replace(/(?<=-\d\d) (?=\d\d:)/u, "T"), " ")!;
}

function readSpaced(lines: readonly string[], file: TrackFile): boolean {
  const rows = lines.map((line) => (/^\s*#/u.test(line) ? [] : splitRow(line)));
  const start = rows.findIndex(({ length }) => length > 0);
  const filled = rows.filter(({ length }) => length > 0);
  const [first = [], second = []] = filled;
  const readFrom = (from: number, header: Cells) =>
    readTrackTable([header, ...rows.slice(from)].map((cells) => cells.join("\t")).join("\n"), file, from - 1);
  const isHeader = (cells: Cells) => isTrackTable(cells.join("\t"));
  if (!isNumber(first[0]) && isHeader(first)) readFrom(start + 1, first);
  else if ([6, 8].includes(first.length) && first.every(isNumber) && [4, 5].includes(second.length)) {
    // The ONE, ExternalMovementReader.java (d816e8c): the first line has the bounds, whose minima are subtracted.
    file.format = "The ONE";
    // BonnMotion's TheONEFile.java adds a z in three dimensions.
    readFrom(start + 1, ["time", "node", "x", "y", "z"].slice(0, second.length));
    const [startS, , left, , bottom] = first.map(Number);
    const startUs = startS * US_PER_S;
    file.rows = file.rows.map((row) => ({ ...row, atUs: row.atUs - startUs, x: row.x - left, y: row.y - bottom }));
  } else if (first.length === 4 && first.slice(2).every(isNumber)) {
    file.format = "four columns";
    rejectTaggedLinks(filled, file.path);
    const comments = lines.slice(0, start).map((line) => splitRow(line.replace("#", "")));
    const header = comments.findLast((cells) => cells.length === 4 && isHeader(cells)) ?? inferHeader(filled, file);
    readFrom(start, header);
    // Cooja, plugins/Mobility.java (076ca44).
    const text = `the columns are read as ${header.join(", ")}. Nodes move in straight lines and stop at the end, whereas Cooja lets them jump and repeats the file.`;
    file.warn(diagnose("track-reading", text, { values: { columns: header } }));
  } else return false;
  return true;
}

/** Cooja has the node first, and The ONE the time. Nodes recur, and have no decimals. */
function inferHeader(rows: readonly Cells[], file: TrackFile): Cells {
  const [isNodeFirst, isTimeFirst] = [0, 1].map(
    (at) =>
      rows.every((cells) => isNumber(cells[1 - at]) && (/^\d+$/u.test(cells[at]) || !isNumber(cells[at]))) &&
      new Set(rows.map((cells) => cells[at])).size < rows.length,
  );
  if (isNodeFirst !== isTimeFirst) return isNodeFirst ? ["node", "time", "x", "y"] : ["time", "node", "x", "y"];
  if (isNodeFirst && isCoojaOrder(rows)) return ["node", "time", "x", "y"];
  return file.refuse(
    "four columns in an unknown order",
    "a first line that names them",
    'add "#node time x y" for Cooja\'s order, or "#time node x y" for The ONE\'s',
  );
}

/**
 * Decides between two columns of recurring integers. Cooja and The ONE both need rows in the order of time, so only the second column
 * may ascend. A table of "time node" that is sorted by node looks the same, so the first must also fit nodes better: only it counts
 * without gaps, as Cooja's indices do, or it gives shorter tracks.
 */
function isCoojaOrder(rows: readonly Cells[]): boolean {
  const positionOf = (cells: Cells) => ({ x: Number(cells[2]), y: Number(cells[3]) });
  const [first, second] = [0, 1].map((column) => {
    const values = rows.map((cells) => Number(cells[column]));
    const last = new Map<number, Cells>();
    let lengthM = 0;
    for (const [at, cells] of rows.entries()) {
      const from = last.get(values[at]) ?? cells;
      lengthM += distanceM(positionOf(from), positionOf(cells));
      last.set(values[at], cells);
    }
    const ascends = values.every((value, at) => at === 0 || value >= values[at - 1]);
    return { ascends, isIndex: values.every((value) => value <= last.size), lengthM };
  });
  return second.ascends && !first.ascends && ((first.isIndex && !second.isIndex) || first.lengthM < second.lengthM);
}
