/** States how a log's alarms were read. Only the log's owner can recognise a wrong column or level. */

import { type Diagnostic, diagnose } from "../../../../../../models/base/diagnostics/diagnostic.ts";
import { formatCoarseDuration } from "../../../../../../models/base/durations.ts";
import { sumBy, sumOf } from "../../../../../../models/base/sums.ts";
import { quoted, shortList } from "../../../../../../models/data/table/name-text.ts";
import { PAUSE_US } from "../../recording/event-column.ts";
import type { Rows } from "../../recording/rows.ts";
import type { SampleSemantics } from "./trace.ts";

/** A sentence lists this many values or columns. Our choice. */
const LISTED_MAX = 8;

/**
 * A note on the columns and rows behind a log's alarms, and a warning if some lines have no level. A log without an event column has neither.
 * @param nodes each node's messages, over the whole file
 */
export function alarmRowDiagnostics(file: string, rows: Rows, nodes: readonly SampleSemantics[]): Diagnostic[] {
  const { text, event, unread = [] } = rows.messageColumns ?? {};
  if (event === undefined) return [];
  const { marking, stateOf, isByWording } = nodes[0].meanings;
  const total = rows.lines.length;
  const alarmRows = sumBy(nodes, ({ subjects }) => subjects!.filter((subject) => subject > 0).length);
  const repeatRows = sumBy(nodes, ({ subjects }) => countRepeats(subjects!));
  const allClearRows = sumBy(nodes, ({ allClears = [] }) => sumOf(allClears));
  const within = isByWording || event === text ? ` within ${formatCoarseDuration(PAUSE_US)}` : "";
  const marks = marking
    ? `is ${marking.eventValues.length > 1 ? "one of " : ""}${shortList(marking.eventValues.map(quoted), LISTED_MAX)}`
    : "names an event";
  // The results do not quote the log's texts here.
  const others =
    marking && event !== text ? listOtherStates(Array.from(rows.values, stateOf!), marking.eventValues) : "";
  const sentences = [
    text === undefined ? "The texts are the log's lines." : `The texts are the column ${quoted(text)}.`,
    `Alarms come from the ${alarmRows} of ${total} rows whose ${quoted(event)} ${marks}${others && `; the others have ${others}`}.`,
    repeatRows > 0 &&
      `Of the alarm rows, ${repeatRows} ${repeatRows === 1 ? "repeats" : "repeat"} the previous row's alarm${within}; a dropped repeat counts as no miss.`,
    allClearRows > 0 &&
      `Of the other rows, ${allClearRows} ${allClearRows === 1 ? "repeats" : "repeat"} an alarm in another state; each counts as an all-clear, even an acknowledgement.`,
    allClearRows === 0 && marking && "No row repeats an alarm in another state, so missed all-clears are not known.",
    unread.length > 0 && `These columns are not read: ${shortList(unread.map(quoted), LISTED_MAX)}.`,
  ];
  const values = { file, column: event, alarmRows, repeatRows, allClearRows, rows: total, unreadColumns: unread };
  return [
    diagnose("log-reading", sentences.filter(Boolean).join(" "), { path: "sensor.text", values }),
    ...levelWarnings(file, rows),
  ];
}

/** Counts the rows that continue an alarm. The log's owner may regard each as an alarm of its own. */
function countRepeats(subjects: Uint32Array): number {
  return subjects.filter((subject, row) => subject > 0 && subject === subjects[row - 1]).length;
}

/** Lists the states that are no alarms, with their numbers of rows. The rarest come first, since an overlooked alarm is usually rare. */
function listOtherStates(states: readonly string[], eventValues: readonly string[]): string {
  const byState = Map.groupBy(states, (state) => state);
  for (const value of eventValues) byState.delete(value.toLowerCase());
  const listed = [...byState]
    .sort((a, b) => a[1].length - b[1].length)
    .map(([state, { length }]) => `${state === "" ? "no value" : quoted(state)} (${length})`);
  return shortList(listed, LISTED_MAX);
}

function levelWarnings(file: string, { withoutLevel, lines }: Rows): Diagnostic[] {
  if (!withoutLevel?.count) return [];
  const text = `${file}: no level is recognised in ${withoutLevel.count} of ${lines.length} messages (${withoutLevel}). Alarms among them are not counted, so whether a filter misses those is not known.`;
  const values = { file, count: withoutLevel.count, total: lines.length, lines: String(withoutLevel) };
  return [diagnose("log-reading", text, { level: "warning", path: "sensor.event", values })];
}
