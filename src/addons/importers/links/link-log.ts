/** Turns K7 traces and logs with frame counters into samples of links. */

import { diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { sumOf } from "../../../../models/base/sums.ts";
import { parseMeasure } from "../../../../models/data/site/link-quality.ts";
import { namedColumns, readNamedTable } from "../../../../models/data/site/named-columns.ts";
import { dropRepeatedRows } from "../../../../models/data/table/repeated-rows.ts";
import { skippedNotes, skippedWarnings } from "../../../../models/data/table/skipped-rows.ts";
import { columnsOf, type LinkCells, namesGateways } from "../../../input/links/link-columns.ts";
import { finite, readLinkRows } from "../../../input/links/link-rows.ts";
import { byTime, checkSize, type LinkLog } from "../../../input/links/link-samples.ts";
import { DEFAULT_FRAMES } from "../../../input/links/link-tests.ts";
import { readLinkTimes } from "../../../input/links/link-times.ts";
import { k7, readK7 } from "../mesh/kinds/k7.ts";
import { MeshText } from "../mesh/mesh-format.ts";
import { chooseFrameColumns } from "./frame-columns.ts";
import { readServerEvents } from "./server-events.ts";
import { uplinkLog } from "./uplink-losses.ts";

/** Returns `undefined` if the text is of neither kind. */
export function readLinkLog(text: string, file: string): LinkLog | undefined {
  if (k7.matches(new MeshText(text))) return k7Log(text, file);
  const events = readServerEvents(text, file);
  if (events) return frameLog(events, file, true, events.diagnostics);
  const columns = columnsOf(text);
  if (!namedColumns(text, columns).has("counter")) return undefined;
  const chosen = chooseFrameColumns(readNamedTable(text, file, columns)!, file);
  if (chosen === undefined) return undefined;
  const { table, isUplink, diagnostics } = chosen;
  const counter = table.columns.get("counter")!;
  return frameLog(
    table,
    file,
    isUplink || namesGateways(table) || !(table.columns.has("receiver") || /seq/iu.test(counter)),
    [...skippedWarnings(file, table.notes), ...diagnostics],
  );
}

const repeatNote = (text: string) => diagnose("rows-repeated", text);

function frameLog(table: LinkCells, file: string, isLorawan: boolean, earlier: LinkLog["diagnostics"]) {
  // Joins and status reports have no counter.
  const numbered = table.rows.filter(({ cells }) => cells.counter);
  const times = readLinkTimes({ ...table, rows: numbered }, file);
  const timesUs = times.diagnostics.length > 0 ? fillTimes(times.timesUs) : times.timesUs;
  const counted = numbered.map((row, at) => ({ ...row, timeUs: timesUs[at] }));
  // Without times, the counter is a clock that may restart.
  const hasTimes = counted.every(({ cells }) => cells.time) && timesUs.some(Number.isFinite);
  const { rows: frames, notes: repeats } = dropRepeatedRows(
    counted,
    ({ timeUs, cells, record = Object.values(cells) }) => [
      hasTimes ? timeUs : Number(cells.counter),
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
  const { rows, diagnostics } = readLinkRows({ ...table, rows: frames }, file, ["counter"], {
    ...times,
    timesUs: frames.map(({ timeUs }) => timeUs),
  });
  const others = table.rows.filter(({ cells }) => !cells.counter && Object.values(cells).some(Boolean));
  const leftOut = skippedNotes("Rows without a frame counter are left out", others).map((note) =>
    diagnose("left-out", note),
  );
  return rows.length > 0
    ? uplinkLog(rows, isLorawan, [...earlier, ...leftOut, ...repeats.map(repeatNote), ...diagnostics])
    : undefined;
}

/** Losses rest on the order of frames, so one without a time keeps its place between its neighbours in the file. */
function fillTimes(timesUs: readonly number[]): readonly number[] {
  const carry = (values: readonly number[]) => {
    let lastUs = values.find(Number.isFinite) ?? Number.NaN;
    return values.map((us) => {
      if (Number.isFinite(us)) lastUs = us;
      return lastUs;
    });
  };
  const nextUs = carry(timesUs.toReversed()).reverse();
  return carry(timesUs).map((us, at) => Math.round((us + nextUs[at]) / 2));
}

function k7Log(text: string, file: string): LinkLog {
  const { rows, sent: bursts, frameBytes, header, isUnicast, notes, repeats } = readK7(text);
  const txPowerDbm = finite(header.txpower as number);
  const names = [...new Set(rows.flatMap(({ heard, receiver }) => [heard, receiver]))];
  checkSize(isUnicast ? 0 : names.length * sumOf(bursts.values()), names.length ** 2);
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
      const lost = Array.from({ length }, (_, i) => missed[Math.floor((i * missed.length) / length)][1]);
      const all = [...heard.map(({ sample }) => sample), ...lost].sort(byTime);
      return to === from || all.length === 0 ? [] : { from, to, samples: all };
    });
  });
  const diagnostics = [...skippedWarnings(file, notes), ...repeats.map(repeatNote)];
  return { kind: "k7", signal: "rssi", hasLosses: true, frameBytes, links, diagnostics };
}
