/** Warnings about irregularities in a replayed log file. */

import { type Diagnostic, diagnose } from "../../../../../../models/base/diagnostics/diagnostic.ts";
import { formatCountOf, formatShare } from "../../../../../../models/base/number-format.ts";
import type { TimeWindow } from "../../../../../../models/base/time-window.ts";
import { quoted, quotedList } from "../../../../../../models/data/table/name-text.ts";
import { unitInName } from "../../../../../../models/data/table/number.ts";
import { skippedWarnings } from "../../../../../../models/data/table/skipped-rows.ts";
import { timestampText } from "../../../../../../models/data/table/timestamp.ts";
import { ABSENT_PERIODS } from "../../../../../../models/sensor/sensor.ts";
import type { Recordings } from "../../recording/recording.ts";
import type { Rows } from "../../recording/rows.ts";
import { overfullRowWarnings, unreadRowNotes, untimedLineWarnings } from "../../recording/unread-rows.ts";
import type { LineTally } from "../../table/line-tally.ts";
import { type Gaps, MAX_GAP_SHARE } from "./gaps.ts";
import { firstNotBefore, type Trace } from "./trace.ts";

/** Ground-truth windows read from a file. */
export interface ListedWindows {
  readonly fileName: string;
  /** In the recordings' time, [startUs, endUs), sorted and disjoint. */
  readonly windows: readonly TimeWindow[];
  /** About the rows that were left out. */
  readonly notes: readonly string[];
}

export interface TraceWarningInput {
  readonly fileName: string;
  readonly rows: Rows;
  readonly recordings: Recordings;
  readonly gaps: Gaps;
  /** Set if each value holds until the next row, so that a gap lacks nothing. */
  readonly holdsValues?: boolean | undefined;
  /** Set if the ground truth comes from a windows file. */
  readonly listed?: ListedWindows | undefined;
  /** Each node's replayed trace; empty if nothing is replayed. */
  readonly traces: readonly Trace[];
  /** The word for a row in messages. */
  readonly noun: "reading" | "message";
}

/** Returns one warning per kind of irregularity, with its count and first line numbers. */
export function traceWarnings(input: TraceWarningInput): Diagnostic[] {
  return [...rowWarnings(input), ...(input.noun === "reading" ? readingWarnings(input) : [])];
}

/**
 * Warns of a column whose heading names another unit than the scenario's, since readings are not converted.
 * @param value column names, joined by " + "
 */
export function headingUnitWarnings(value: string, sensorUnit: string | undefined): Diagnostic[] {
  const plain = (unit: string) =>
    unit
      .normalize("NFKC")
      .toLowerCase()
      .replace(/°|\s|deg(?:rees?)?|elsius|ahrenheit|(?<=%\s?)rh/g, "")
      .replace("μ", "u")
      .replace("lux", "lx");
  for (const name of value.split(" + ")) {
    const unit = unitInName(name);
    if (unit !== undefined && sensorUnit !== undefined && plain(unit) !== plain(sensorUnit))
      return [
        diagnose(
          "unit-mismatch",
          `The column ${quoted(name)} is in ${unit}, but the scenario's values are in ${sensorUnit}; readings are not converted. Write them in ${unit}.`,
          { path: "sensor.value", values: { column: name, unit, sensorUnit } },
        ),
      ];
  }
  return [];
}

function rowWarnings({ fileName, rows, recordings, traces, noun, listed }: TraceWarningInput): Diagnostic[] {
  const { outOfOrder, duplicates, restarts, sortedCount, backwardSteps } = recordings;
  const diagnostics = listed === undefined ? [] : skippedWarnings(listed.fileName, listed.notes);
  diagnostics.push(
    ...unreadRowNotes(fileName, rows),
    ...overfullRowWarnings(fileName, rows),
    ...untimedLineWarnings(fileName, rows, rows.lines.length + rows.skipped.count),
    ...skippedRowDiagnostics(fileName, rows, noun),
  );
  // One node may well write several messages at once.
  const isFrequent =
    (outOfOrder.count + (noun === "message" ? 0 : duplicates.count) + sortedCount) * 10 > rows.timesUs.length;
  const isUnexplained = isFrequent && rows.nodes === undefined && rows.likelyNodeColumn === undefined;
  const hint = isUnexplained ? " If the file holds several nodes, set node: to the column that identifies them." : "";
  const level = isUnexplained ? "warning" : "note";
  if (restarts.count > 0)
    diagnostics.push(
      diagnose(
        "time-resets",
        `${fileName}: time resets at ${restarts}, as after a logger restart; it is continued from the previous ${noun}.`,
        { values: { file: fileName, count: restarts.count, lines: String(restarts) } },
      ),
    );
  if (sortedCount > 0)
    diagnostics.push(
      diagnose(
        "rows-sorted",
        `${fileName}: ${formatCountOf(backwardSteps.count, "backward step")} in time (${backwardSteps}), so ${formatCountOf(sortedCount, noun)} are sorted by time.${hint}`,
        {
          level,
          values: {
            file: fileName,
            count: sortedCount,
            backwardSteps: backwardSteps.count,
            lines: String(backwardSteps),
          },
        },
      ),
    );
  if (outOfOrder.count > 0) {
    diagnostics.push(
      diagnose(
        "rows-out-of-order",
        `${fileName}: ${formatCountOf(outOfOrder.count, noun)} with out-of-order timestamps (${outOfOrder}), as after a clock was set back; kept in file order, 1 µs apart.${hint}`,
        { level, values: { file: fileName, count: outOfOrder.count, lines: String(outOfOrder) } },
      ),
    );
  }
  if (duplicates.count > 0) {
    diagnostics.push(
      diagnose(
        "repeated-timestamps",
        `${fileName}: ${formatCountOf(duplicates.count, noun)} repeating the previous timestamp (${duplicates}); spread evenly up to the next possible timestamp.${hint}`,
        { level, values: { file: fileName, count: duplicates.count, lines: String(duplicates) } },
      ),
    );
  }
  if (rows.likelyNodeColumn !== undefined) {
    const { name, distinctCount } = rows.likelyNodeColumn;
    diagnostics.push(
      diagnose(
        "likely-node-column",
        `${fileName}: the column ${quoted(name)} seems to identify ${distinctCount} nodes, but all rows are treated as one node; if so, set sensor.node: ${name}.`,
        { path: "sensor.node", values: { file: fileName, column: name, distinctCount } },
      ),
    );
  }
  const nodesWithoutRows = rows.nodeNames?.filter((_, n) => traces[n]?.timesUs.length === 0) ?? [];
  if (nodesWithoutRows.length > 0)
    diagnostics.push(
      diagnose(
        "nodes-without-rows",
        `${fileName}: no ${noun} from ${quotedList(nodesWithoutRows)} in the simulated parts of the log.`,
        { values: { file: fileName, nodes: nodesWithoutRows } },
      ),
    );
  return diagnostics;
}

/** A warning about the damaged rows, and a note on those that only lack a reading. */
function skippedRowDiagnostics(file: string, { damaged, empty, withoutNode }: Rows, noun: string): Diagnostic[] {
  const leftOut = (rows: LineTally, what: string, advice: string, level: "warning" | "note") => {
    const values = { file, count: rows.count, lines: String(rows), emptyCount: rows === empty ? rows.count : 0 };
    const text = `${file}: ${formatCountOf(rows.count, what)} left out (${rows}).${advice}`;
    return rows.count === 0 ? [] : [diagnose("rows-skipped", text, { level, values })];
  };
  const withoutNodeCount = withoutNode?.count ?? 0;
  const isUnreadable = withoutNodeCount < damaged.count;
  const nodeAdvice =
    withoutNodeCount > 0
      ? ` The node's cell is empty in ${isUnreadable ? `${withoutNodeCount} of them (${withoutNode})` : "each"}: fill it in, or read all rows as one node with --node none (in a scenario, remove sensor.node).`
      : "";
  const advice = `${isUnreadable ? " Correct them, or check sensor.format." : ""}${nodeAdvice}`;
  return [
    ...leftOut(damaged, isUnreadable ? "unreadable row" : "incomplete row", advice, "warning"),
    ...leftOut(empty, `missing ${noun}`, "", "note"),
  ];
}

/** Rows come in bursts if this share of them repeats a time, or follows a gap, of which the longest takes this many periods. Our choices. */
const BURSTY_SHARE = 0.1;
const BURSTY_RATIO = 10_000;

function readingWarnings(input: TraceWarningInput): Diagnostic[] {
  const { fileName, rows, recordings, gaps, holdsValues, listed, traces } = input;
  const diagnostics: Diagnostic[] = [];
  const first = rows.values[0];
  if (rows.values.every((value) => value === first))
    diagnostics.push(
      diagnose(
        "constant-readings",
        `${fileName}: every reading is ${first}, so nothing ever changes; is the sensor stuck, or is this the wrong column?`,
        { path: "sensor.value", values: { file: fileName, value: first } },
      ),
    );
  if (gaps.lines.count > 0 && !holdsValues)
    diagnostics.push(
      diagnose(
        "log-gaps",
        `${fileName}: ${formatCountOf(gaps.lines.count, "gap")} of more than three periods of ${seconds(recordings.periodUs)}, the longest ${seconds(gaps.longestUs)} (before ${gaps.lines}); the sensor is treated as absent there; no samples are filled in.`,
        { values: { file: fileName, count: gaps.lines.count, lines: String(gaps.lines), longestUs: gaps.longestUs } },
      ),
    );
  const { periodUs, duplicates, isClockCoarse } = recordings;
  const leastCount = BURSTY_SHARE * rows.values.length;
  const areAtOnce =
    !isClockCoarse && duplicates.count >= Math.max(2, leastCount) && rows.likelyNodeColumn === undefined;
  const hasBursts = areAtOnce || (gaps.lines.count >= leastCount && gaps.longestUs > BURSTY_RATIO * periodUs);
  // A door that opens and closes has bursts too, but of changes.
  if (hasBursts && countQuickRepeats(recordings) >= leastCount) {
    const text = `${fileName}: the rows come in bursts, ${areAtOnce ? "with equal times" : `${seconds(periodUs)} apart`}. Each counts as a reading, which a protocol without a filter sends. If a burst repeats one reading, as radio sensors do, keep only one of its rows.`;
    diagnostics.push(diagnose("log-reading", text, { level: "warning", values: { file: fileName } }));
  } else if (gaps.share > MAX_GAP_SHARE && !holdsValues && rows.likelyNodeColumn === undefined) {
    const text = `${fileName}: gaps take ${formatShare(gaps.share)} of the time. Nodes take no readings there, which lengthens the lifetimes and hides differences. If the sensor would have gone on, use a part of the log without gaps (sensor.parts).`;
    diagnostics.push(
      diagnose("log-reading", text, { level: "warning", values: { file: fileName, share: gaps.share } }),
    );
  }
  if (listed !== undefined) diagnostics.push(...windowWarnings(fileName, listed, recordings, traces));
  return diagnostics;
}

/** Counts the rows that repeat the previous reading of their node, without a gap between them. */
function countQuickRepeats({ nodes, periodUs }: Recordings): number {
  let count = 0;
  for (const { timesUs, values } of nodes)
    for (let k = 1; k < values.length; k++)
      if (values[k] === values[k - 1] && timesUs[k] - timesUs[k - 1] <= ABSENT_PERIODS * periodUs) count++;
  return count;
}

function windowWarnings(
  fileName: string,
  listed: ListedWindows,
  { nodes, originUs }: Recordings,
  traces: readonly Trace[],
): Diagnostic[] {
  const { windows } = listed;
  const endUs = nodes.reduce((latest, { timesUs }) => Math.max(latest, timesUs.at(-1)!), 0);
  if (windows.length > 0 && windows.every(([start, end]) => end <= 0 || start > endUs)) {
    const span = (from: number, to: number) => `${timestampText(originUs + from)} … ${timestampText(originUs + to)}`;
    const text = `${listed.fileName}: no window (${span(windows[0][0], windows.at(-1)![1] - 1)}) overlaps ${fileName} (${span(0, endUs)}); nothing in it counts as anomalous. Check that both files cover the same dates.`;
    return [diagnose("windows-outside-log", text, { values: { file: listed.fileName } })];
  }
  const scaled = traces[0].windows ?? [];
  const empty = scaled.filter(([start, end]) =>
    traces.every(({ timesUs }) => firstNotBefore(timesUs, start) === firstNotBefore(timesUs, end)),
  );
  if (empty.length === 0) return [];
  const text = `${fileName}: ${empty.length} of ${formatCountOf(scaled.length, "labelled window")} with no samples.`;
  return [diagnose("empty-windows", text, { values: { file: fileName, count: empty.length, total: scaled.length } })];
}

function seconds(us: number): string {
  return `${us / 1e6} s`;
}
