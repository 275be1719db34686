/** Reads a text file of samples, whose columns need not be known beforehand. */
import { posix } from "node:path";
import type { BoundedCache } from "../../../../models/base/bounded-cache.ts";
import { type LogSample, type LogText, sampleLog, shrinkSample } from "../../../../models/data/table/sample.ts";
import { readSignalRows } from "../../recordings/models/api.ts";
import { describeSignalTable } from "../log/detect-signal.ts";
import { JSON_OBJECT, tooManyCellsError } from "../log/find-table.ts";
import { detectTable, type Table } from "../log/table-layout.ts";
import type { ReadSettings, SampleTable } from "./sample-table.ts";
import { HEAD_BYTES } from "./set-files.ts";

interface Layout {
  readonly table: Table | undefined;
  /** By the JSON of the settings. */
  readonly formats: Map<string, ReturnType<typeof describeSignalTable>>;
}

/** Detection takes longer than reading a short trial, so files that begin alike share it. */
export type Layouts = BoundedCache<Layout>;

/**
 * Finds the table in a text; `undefined` if it has none with numbers.
 * @param reopen returns the text again, so that only one file's is in memory
 */
export function openTextTable(
  name: string,
  text: LogText,
  reopen: () => LogText,
  layouts: Layouts,
): SampleTable | undefined {
  const { table } = findLayout(name, text, layouts);
  if (table === undefined) return undefined;
  const headings = table.columns.map((column) => column.name);
  // Sensor Logger has a file per sensor, and most have the columns x, y and z.
  const sensor =
    headings[1] === "seconds_elapsed" ? /^[A-Z][A-Za-z]+(?=\.csv$)/.exec(posix.basename(name))?.[0] : undefined;
  const isPrefixed = sensor !== undefined && /^(?:Acc|Gyro|Grav|Magn|Total|Orient|Watch)/.test(sensor);
  const columns = headings.map((heading, at) => (isPrefixed && at > 1 ? `${sensor}.${heading}` : heading));
  return {
    columns,
    sample: () => findTable(sampleLog(reopen()))!,
    read(requested) {
      const settings = {
        ...requested,
        channels: requested.channels.map((channel) => headings[columns.indexOf(channel)] ?? channel),
      };
      const content = reopen();
      const { format, timestamp = settings.timestamp } = settings.format
        ? { format: settings.format }
        : findFormat(findLayout(name, content, layouts), name, settings);
      return readSignalRows(
        content.pieces(),
        name,
        { ...settings, timestamp: timestamp === "none" ? undefined : timestamp },
        format,
      );
    },
  };
}

function findFormat({ table, formats }: Layout, name: string, settings: ReadSettings) {
  if (table!.isOverfull) throw tooManyCellsError(table!, name);
  const key = JSON.stringify(settings);
  if (!formats.has(key)) formats.set(key, describeSignalTable(table!, name, settings));
  return formats.get(key)!;
}

function findLayout(name: string, text: LogText, layouts: Layouts): Layout {
  const head = text.slice(0, HEAD_BYTES);
  const [first = "", second = ""] = head.split(/\r\n?|\n/, 2);
  const isNumeric = (line: string) =>
    /^[0,;|\s]+$/.test(shapeOf(line)) && /\d/.test(line) && !/\d[-.]\d+[-.]\d/.test(line);
  // Only plain numbers are shared: preambles and the order of dates differ between files.
  const key = isNumeric(second)
    ? [isNumeric(first) ? shapeOf(first) : first, shapeOf(second), /\d,\d/.test(head), head.includes(".")]
    : [name];
  return layouts.get(JSON.stringify(key), () => {
    const isTable = !head.includes("\0") && !JSON_OBJECT.test(head);
    return { table: isTable ? findTable(shrinkSample(sampleLog(text))) : undefined, formats: new Map() };
  });
}

function shapeOf(line: string): string {
  return line.replace(/[+-]?\d+(?:\.\d*)?(?:e[+-]?\d+)?/gi, "0");
}

/** Commas may be decimal separators and spaces may be padding, so the other separators are tried first. */
const SEPARATORS_BY_RANK = ["semicolon", "tab", "bar", "comma", "spaces"] as const;

function findTable(sample: LogSample): Table | undefined {
  const hasNumbers = (table: Table | undefined) => table?.columns.some(({ kind }) => kind === "number");
  for (const separator of SEPARATORS_BY_RANK) {
    const table = detectTable(sample, separator);
    if (hasNumbers(table)) return table;
  }
  // Detection needs two columns, so a single one gets an empty neighbour.
  const padded = detectTable({ head: sample.head.replace(/(?<=.)$/gm, ","), chunks: [] }, "comma");
  return padded && hasNumbers(padded) ? { ...padded, columns: padded.columns.slice(0, 1) } : undefined;
}
