/** Turns link tables into samples. */

import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { parseMeasure } from "../../../models/data/site/link-quality.ts";
import { type NamedTable, namedColumns, readNamedTable } from "../../../models/data/site/named-columns.ts";
import { linksOfTable } from "../../../models/data/site/neighbour-table.ts";
import { quotedList } from "../../../models/data/table/name-text.ts";
import { isGap, parseDecimal } from "../../../models/data/table/number.ts";
import { skippedWarnings } from "../../../models/data/table/skipped-rows.ts";
import { LogError } from "../log/log-error.ts";
import { type Column, columnsOf, namesGateways } from "./link-columns.ts";
import { DEFAULT_NAMES, RATIOS, readLinkRows } from "./link-rows.ts";
import { byTime, checkSize, type LinkLog, type SampledLink, warningAbout } from "./link-samples.ts";
import { readLinkTimes } from "./link-times.ts";
import { chooseLevels } from "./signal-levels.ts";

/** Frames of a burst or row whose file does not state them: the bursts of the K7 data sets, and a ratio in whole per cent. */
export const DEFAULT_FRAMES = 100;

/**
 * Reads a link table, or another kind of log through `readOther`.
 * @throws SettingError if the text is of no known kind, or invalid
 */
export function parseLinkLog(
  text: string,
  file: string,
  readOther?: (text: string, file: string) => LinkLog | undefined,
): LinkLog {
  const log = readOther?.(text, file) ?? tableLog(text, file);
  if (log?.links.some(({ samples }) => samples.some(({ heard }) => heard > 0))) return log;
  throw new LogError({
    path: "file",
    cause: findMissingColumn(text, file) ?? `${file} has no measurement of a link on which frames were heard`,
    cure: "Give a link table (node and neighbour, or distance; and pdr, rssi or snr), a K7 trace, or a LoRaWAN uplink log with frame counters (fcnt)",
  });
}

const PLACES: readonly Column[] = ["receiver", "heard", "distance"];
const MEASURES: readonly Column[] = [...RATIOS, "received", "rssi", "snr", "lqi"];

/** Names what a table lacks if it has only half of a measurement: where it was made, or what it gave. */
function findMissingColumn(text: string, file: string): string | undefined {
  const named = namedColumns(text, columnsOf(text));
  const [hasPlace, hasMeasure] = [PLACES, MEASURES].map((columns) => columns.some((column) => named.has(column)));
  if (hasPlace === hasMeasure) return undefined;
  const lacking = hasPlace ? '"pdr", "rssi" or "snr"' : '"distance", or "node" and "neighbour"';
  return `${file} lacks a column ${lacking}; its columns are ${quotedList(readNamedTable(text, file, columnsOf(text))!.headings)}`;
}

/** A range test needs no names: its rows are one sender's, at several distances. */
function withNames(table: NamedTable<Column>): NamedTable<Column> {
  if (!table.columns.has("distance")) return table;
  const names = Object.entries(DEFAULT_NAMES) as [Column, string][];
  const missing = names.filter(([column]) => !table.columns.has(column));
  const rows = table.rows.map((row) => ({ ...row, cells: { ...row.cells, ...Object.fromEntries(missing) } }));
  return { ...table, rows, columns: new Map([...table.columns, ...missing]) };
}

/** Reads a link table. Without a ratio, the counts of frames give the delivery. */
function readLinkTable(text: string, file: string) {
  const table = withNames(readNamedTable(text, file, columnsOf(text))!);
  const { columns } = table;
  if (!columns.has("received") || RATIOS.some((ratio) => columns.has(ratio))) return table;
  const rows = table.rows.map(({ cells, ...row }) => {
    const share = parseDecimal(cells.received, true) / parseDecimal(cells.sent, true);
    if (!isGap(cells.received) && !(share >= 0 && share <= 1)) throw ratioError(file, `line ${row.line}`);
    return { ...row, cells: { ...cells, delivered: isGap(cells.received) ? "" : `${share}` } };
  });
  return { ...table, rows, columns: new Map(columns).set("delivered", "received") };
}

function ratioError(file: string, where: string): LogError {
  return new LogError({
    path: "file",
    cause: `The delivery ratio or the number of frames is not valid (${file}, ${where})`,
    cure: "Write a ratio as 0.88 or 88 % (or 88 in a column named pdr_percent), or the frames sent (1 or more) and received",
  });
}

/** The neighbour table selects the rows and spells their names, so that a file has the same links here as in a topology. */
function tableLog(text: string, file: string): LinkLog | undefined {
  const named = namedColumns(text, columnsOf(text));
  if (!PLACES.some((column) => named.has(column))) return undefined;
  const notes: string[] = [];
  const table = readLinkTable(text, file);
  const { columns, rows } = table;
  const listed = linksOfTable(table as Parameters<typeof linksOfTable>[0], file, notes);
  const rowAt = new Map(rows.map((row) => [`line ${row.line}`, row]));
  const measure = RATIOS.find((ratio) => columns.has(ratio));
  const selected = listed.map(({ where, heard, receiver, quality }) => {
    const { line, cells } = rowAt.get(where)!;
    // This may be a converted LQI.
    const rssi = quality?.kind === "rssi" ? `${quality.value}` : cells.rssi;
    return { line, cells: { ...cells, heard, receiver, rssi } };
  });
  const used: Column[] = ["deviation", "hopsAtStart", "hopsLeft"];
  if (measure) used.push(measure, "sent");
  else if (!columns.has("snr") && !columns.has("rssi")) used.push("lqi");
  if (columns.get("delivered") === "received") used.push("received");
  const kept = { ...table, rows: selected };
  const read = readLinkRows(kept, file, used, readLinkTimes(kept, file));
  const { signal, levelOf, hasSnr } = chooseLevels(read.rows);
  const measured = read.rows.flatMap((row, i) => {
    const { cells } = selected[i];
    const { where, deviationDb } = listed[i];
    const levelDb = levelOf(row);
    if (measure === undefined ? levelDb === undefined : isGap(cells[measure])) return [];
    const { counter, rate, frequencyHz, snrDb, rssiDbm, ...sample } = row;
    const loss = measure === undefined ? 0 : parseMeasure(cells[measure], measure, columns.get(measure)!)?.value;
    const sent = measure === undefined ? 1 : isGap(cells.sent) ? undefined : parseDecimal(cells.sent, true);
    const signalDb = loss === 1 ? undefined : levelDb;
    if (loss !== undefined && (sent ?? 1) >= 1) return { ...sample, ratio: 1 - loss, sent, signalDb, deviationDb };
    throw ratioError(file, where);
  });
  const frames = framesOf(measured.flatMap(({ sent, ratio }) => (sent === undefined ? ratio : [])));
  const byPair = Map.groupBy(measured, ({ from, to }) => `${from}\n${to}`);
  const links = Array.from(byPair.values(), (own): SampledLink => {
    const samples = own.map(({ from, to, ratio, sent = frames, ...rest }) => ({ sent, heard: ratio * sent, ...rest }));
    return { from: own[0].from, to: own[0].to, samples: samples.sort(byTime) };
  });
  // A table that lists silent pairs omits only what was not measured; any other omits what was not heard.
  const isHeard = (from: string, to: string) => byPair.get(`${from}\n${to}`)?.some(({ ratio }) => ratio > 0);
  const listsDead = links.some(({ from, to }) => !isHeard(from, to) && !isHeard(to, from));
  const senders = new Set(links.map(({ from }) => from));
  const receivers = new Set(links.map(({ to }) => to));
  if (!listsDead) checkSize(0, senders.size * receivers.size);
  // An unlisted pair missed the frames of each of its sender's settings.
  const silent = new Map(
    Array.from(
      Map.groupBy(measured, ({ from }) => from),
      ([from, own]) => {
        const settings = Map.groupBy(
          own,
          (reception) => `${reception.spreadingFactor} ${reception.bandwidthHz} ${reception.txPowerDbm}`,
        );
        const samples = Array.from(settings.values(), ([{ spreadingFactor, bandwidthHz, txPowerDbm }]) => ({
          sent: measure === undefined ? 1 : frames,
          heard: 0,
          spreadingFactor,
          bandwidthHz,
          txPowerDbm,
        }));
        return [from, samples];
      },
    ),
  );
  const pairs = listsDead
    ? []
    : [...silent].flatMap(([from, samples]) => [...receivers].map((to) => ({ from, to, samples })));
  const unheard = pairs.filter(({ from, to }) => from !== to && !isHeard(from, to) && !isHeard(to, from));
  if (measured.length < listed.length)
    notes.push(`Rows without a value are left out (${listed.length - measured.length}).`);
  const numbered = [measure, signal].flatMap((column) => (column && columns.get(column)?.match(/^[^([]*\d.*/u)) ?? []);
  if (numbered.length > 0) notes.push(`Of numbered columns, only the first is read: ${numbered.join(", ")}.`);
  const arrows = unheard.map(({ from, to }) => `${from} → ${to}`);
  const diagnostics = warningAbout("assumed", "Pairs without a row count as not heard", arrows);
  diagnostics.push(...notes.map((text) => diagnose("left-out", text)));
  diagnostics.push(...skippedWarnings(file, table.notes), ...read.diagnostics);
  const gateways = namesGateways(table) && ![...receivers].some((to) => senders.has(to)) ? [...receivers] : [];
  return {
    kind: "link-table",
    isLora: hasSnr || read.rows.some(({ bandwidthHz }) => bandwidthHz !== undefined),
    gateways,
    signal,
    hasLosses: measure !== undefined,
    links: [...links, ...unheard],
    diagnostics,
  };
}

/** The fewest frames, from 10 on, that give all these ratios exactly. */
function framesOf(ratios: readonly number[]): number {
  for (let frames = 10; frames < DEFAULT_FRAMES; frames++)
    if (ratios.every((ratio) => Math.abs(ratio * frames - Math.round(ratio * frames)) < 1e-6)) return frames;
  return DEFAULT_FRAMES;
}
