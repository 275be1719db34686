/** Parses a table of labelled intervals. */
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { US_PER_MS, US_PER_S } from "../../../../../models/base/units.ts";
import { quoted, quotedList } from "../../../../../models/data/table/name-text.ts";
import { forEachRecord, type TextChunks } from "../../../../../models/data/table/records.ts";
import { anyTimeReader, epochUs, type TimeFormat, timeReader } from "../../../../../models/data/table/time-format.ts";

/** The interval [from, to), in rows from 0 or in µs. */
export interface LabelledInterval {
  readonly recording: string | undefined;
  readonly from: number;
  readonly to: number;
  readonly state: string;
  readonly line: number;
}

export interface LabelTable {
  readonly fileName: string;
  readonly isByRows: boolean;
  readonly intervals: readonly LabelledInterval[];
}

/** Our choice: a time beyond 1973 is a date, and an earlier one is elapsed time. */
export const FIRST_DATE_US = 1e14;
const NUMBER = /^-?\d+(?:[.,]\d*)?(?:e[+-]?\d+)?$/i;

/**
 * Reads a table with a header, HAPT's labels.txt (experiment, person, activity, first and last row), or lines of start, end and state.
 * @param recordingColumn the column that names recordings in the signal's table
 * @param format that of the signal's times
 * @throws SettingError for a missing column or an unreadable interval
 */
export function readLabelTable(
  pieces: TextChunks,
  fileName: string,
  recordingColumn: string | undefined,
  format: TimeFormat,
): LabelTable {
  const text = [...pieces].join("");
  const head = text.trimStart().split(/[\r\n]/, 1)[0];
  const separator = (["\t", ";", ","] as const).find((separator) => head.includes(separator)) ?? " ";
  const records: { readonly cells: readonly string[]; readonly line: number }[] = [];
  forEachRecord([text], separator, fileName, (cells, line) => {
    if (cells.join("").trim() !== "") records.push({ cells: cells.map((cell) => cell.trim()), line });
  });
  const firstCells = records[0]?.cells ?? [];
  const isHapt = separator === " " && firstCells.length === 5 && firstCells.every((cell) => NUMBER.test(cell));
  const isBare = firstCells.length === 3 && NUMBER.test(firstCells[0]);
  const header = isHapt ? ["run", "person", "state", "first", "last"] : isBare ? ["start", "end", "state"] : firstCells;
  const columns = findColumns(header, recordingColumn, fileName);
  const { isByRows } = columns;
  const readDate = timeReader(format);
  const readAny = anyTimeReader(false);
  const intervals = records.slice(isHapt || isBare ? 0 : 1).map(({ cells, line }) => {
    const [start, to] = [columns.from, columns.to].map((at) => {
      const cell = cells[at] ?? "";
      if (isByRows) return /^0*[1-9]\d*$/.test(cell) ? Number(cell) : Number.NaN;
      if (!NUMBER.test(cell)) return [readDate(cell), readAny(cell)].find(Number.isFinite) ?? Number.NaN;
      const value = Number(cell.replace(",", "."));
      const us = Math.round(value * (/ms\W?$/i.test(header[at]) ? US_PER_MS : US_PER_S));
      return us < FIRST_DATE_US ? us : epochUs(value) || readDate(cell);
    }) as [number, number];
    if (!(start <= to))
      throw new SettingError({
        path: "labels",
        found: `an interval from ${quoted(cells[columns.from] ?? "")} to ${quoted(cells[columns.to] ?? "")} on line ${line} of ${fileName}`,
        expected: `${isByRows ? "two row numbers, counted from 1" : "two times, in seconds or as dates"}, the earlier first`,
      });
    const named = columns.recording < 0 ? undefined : (cells[columns.recording] ?? "");
    const recording = isHapt ? `${named} ${cells[1]}` : named;
    return {
      recording,
      from: isByRows ? start - 1 : start,
      to,
      state: (cells[columns.state] ?? "").normalize("NFC"),
      line,
    };
  });
  return { fileName, isByRows, intervals };
}

function findColumns(header: readonly string[], recordingColumn: string | undefined, fileName: string) {
  const names = header.map((name) => name.toLowerCase().replace(/[\W_]/g, ""));
  const find = (pattern: RegExp) => names.findIndex((name) => pattern.test(name));
  const first = find(/^(?:first|(?:first|start)(?:row|sample))$/);
  const isByRows = first >= 0;
  const from = isByRows ? first : find(/^(?:start|begin|from|onset)(?:time)?(?:m?s)?$/);
  const to = find(isByRows ? /^(?:last|(?:last|end)(?:row|sample))$/ : /^(?:end|stop|to|offset)(?:time)?(?:m?s)?$/);
  const state = find(/^(?:state|(?:event)?label|class|activity)$/);
  if (Math.min(from, to, state) < 0)
    throw new SettingError({
      path: "labels",
      found: `${header.length === 0 ? "nothing" : `the columns ${quotedList(header)}`} in ${fileName}`,
      expected: "the columns recording, state, and either first and last (rows) or start and end (times)",
      hint: "Name them so in its first line.",
    });
  const own = recordingColumn === undefined ? -1 : header.indexOf(recordingColumn);
  return { isByRows, from, to, state, recording: own < 0 ? find(/^(?:recording|file|filename|trial|run)$/) : own };
}
