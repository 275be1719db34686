/** Turns K7 traces and logs with frame counters into samples of links. */

import { diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { parseMeasure } from "../../../../models/data/site/link-quality.ts";
import { namedColumns, readNamedTable } from "../../../../models/data/site/named-columns.ts";
import { dropRepeatedRows } from "../../../../models/data/table/repeated-rows.ts";
import { skippedNotes, skippedWarnings } from "../../../../models/data/table/skipped-rows.ts";
import { parseTimestampUs } from "../../../../models/data/table/timestamp.ts";
import { columnsOf, namesGateways } from "../../../input/links/link-columns.ts";
import { finite, type LinkCells, RATIOS, readLinkRows } from "../../../input/links/link-rows.ts";
import { byTime, checkSize, type LinkLog } from "../../../input/links/link-samples.ts";
import { DEFAULT_FRAMES } from "../../../input/links/link-tests.ts";
import { k7, readK7 } from "../mesh/kinds/k7.ts";
import { MeshText } from "../mesh/mesh-format.ts";
import { readServerEvents } from "./server-events.ts";
import { uplinkLog } from "./uplink-losses.ts";

/** Returns `undefined` if the text is of neither kind. */
export function readLinkLog(text: string, file: string): LinkLog | undefined {
  if (k7.matches(new MeshText(text))) return k7Log(text, file);
  const events = readServerEvents(text, file);
  if (events) return frameLog(events, file, true, events.diagnostics);
  const columns = columnsOf(text);
  if (!namedColumns(text, columns).has("counter")) return undefined;
  const table = readNamedTable(text, file, columns)!;
  const counter = table.columns.get("counter")!;
  const isUplink = /f_?cnt/iu.test(counter);
  // Beside a delivery ratio, a counter numbers the rows.
  if (!isUplink && [...RATIOS, "received" as const].some((one) => table.columns.has(one))) return undefined;
  return frameLog(
    table,
    file,
    isUplink || namesGateways(table) || !(table.columns.has("receiver") || /seq/iu.test(counter)),
    skippedWarnings(file, table.notes),
  );
}

const repeatNote = (text: string) => diagnose("rows-repeated", text);

function frameLog(table: LinkCells, file: string, isLorawan: boolean, earlier: LinkLog["diagnostics"]) {
  // Joins and status reports have no counter.
  const counted = table.rows.filter(({ cells }) => cells.counter);
  // Without times, the counter is a clock that may restart.
  const hasTimes = counted.every(({ cells }) => cells.time);
  const { rows: frames, notes: repeats } = dropRepeatedRows(
    counted,
    ({ cells, record = Object.values(cells) }) => [
      hasTimes ? parseTimestampUs(cells.time, true) : Number(cells.counter),
      `${cells.heard} ${cells.receiver}`,
      hasTimes
        ? record
        : record.toSpliced(
            record.findIndex((cell) => cell.trim() === cells.counter),
            1,
          ),
    ],
    !hasTimes,
  );
  const { rows, diagnostics } = readLinkRows({ ...table, rows: frames }, file, ["counter"]);
  const others = table.rows.filter(({ cells }) => !cells.counter && Object.values(cells).some(Boolean));
  const leftOut = skippedNotes("Rows without a frame counter are left out", others).map((note) =>
    diagnose("left-out", note),
  );
  return rows.length > 0
    ? uplinkLog(rows, isLorawan, [...earlier, ...leftOut, ...repeats.map(repeatNote), ...diagnostics])
    : undefined;
}

function k7Log(text: string, file: string): LinkLog {
  const { rows, sent: bursts, frameBytes, header, isUnicast, notes, repeats } = readK7(text);
  const txPowerDbm = finite(header.txpower as number);
  const names = [...new Set(rows.flatMap(({ heard, receiver }) => [heard, receiver]))];
  checkSize(isUnicast ? 0 : names.length * [...bursts.values()].reduce((a, b) => a + b, 0), names.length ** 2);
  const samples = rows.map(({ heard: from, receiver: to, channel, ratio, timeUs, cells: [time, rssi, frames] }) => {
    const sent = Number(frames) > 0 ? Number(frames) : DEFAULT_FRAMES;
    const signalDb = ratio > 0 ? parseMeasure(rssi, "rssi", "")?.value : undefined;
    const sample = { sent, heard: ratio * sent, signalDb, timeUs: finite(timeUs), txPowerDbm };
    return { from, to, burst: `${time},${channel}`, sample };
  });
  const links = [...Map.groupBy(samples, ({ from }) => from)].flatMap(([from, own]) => {
    const silent = new Map(own.map(({ burst, sample }) => [burst, { ...sample, heard: 0, signalDb: undefined }]));
    const byReceiver = Map.groupBy(own, ({ to }) => to);
    return names.flatMap((to) => {
      const heard = byReceiver.get(to) ?? [];
      const known = new Set(heard.map(({ burst }) => burst));
      // A burst without a row was lost. It takes the time of one that only others heard.
      const missed = [...silent].filter(([burst]) => known.size === silent.size || !known.has(burst));
      const length = isUnicast ? 0 : bursts.get(from)! - heard.length;
      const lost = Array.from({ length }, (_, i) => missed[Math.floor((i * missed.length) / length)]![1]);
      const all = [...heard.map(({ sample }) => sample), ...lost].sort(byTime);
      return to === from || all.length === 0 ? [] : { from, to, samples: all };
    });
  });
  const diagnostics = [...skippedWarnings(file, notes), ...repeats.map(repeatNote)];
  return { kind: "k7", signal: "rssi", hasLosses: true, frameBytes, links, diagnostics };
}
