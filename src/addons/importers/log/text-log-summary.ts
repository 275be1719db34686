/** Summary of a parsed text log, as a JSON object and as text. */

import { count } from "../../../../models/base/number-format.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { quotedText } from "../../../../models/base/text-table.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import { shortList } from "../../../../models/data/table/name-text.ts";
import type { MessageLogSummary } from "../../../features/log-summary/index.ts";
import { findGaps, traceWarnings } from "../../recordings/models/api.ts";
import type { DetectedTextLog } from "./read-messages.ts";

/** The summary plus the columns used, for `resonance inspect`. */
export interface TextLogInspection extends MessageLogSummary {
  readonly columns: DetectedTextLog["columns"];
  /** Values of the event column that count as events; `null` if not given. */
  readonly eventValues: readonly string[] | null;
  /** The levels of log lines, rarest first, if no alarms were named. */
  readonly priority: { readonly column: string; readonly values: readonly string[] } | null;
  /** How the log was interpreted. */
  readonly notes: readonly string[];
}

export function inspectTextLog(detected: DetectedTextLog): TextLogInspection {
  const { fileName, columns, rows, recordings, texts, eventRowCount, eventValues, levelQuestion } = detected;
  const [levels] = levelQuestion?.choices ?? [];
  return {
    ...{ file: fileName, rows: rows.values.length, nodes: recordings.nodes.length, texts: texts.length },
    ...{ aboutEvents: columns.event === undefined ? null : eventRowCount, first: texts[0], columns },
    spanS: recordings.nodes.reduce((us, { timesUs }) => Math.max(us, timesUs.at(-1)!), 0) / US_PER_S,
    eventValues: eventValues ?? null,
    priority: levels ? { column: levels.name, values: levels.values! } : null,
    notes: readingNotes(detected),
  };
}

/** What the whole file shows about its alarms. */
function alarmRuleNotes({ alarmRule, allClearCount }: DetectedTextLog): string[] {
  return [
    alarmRule === "devices" && "numbers name devices where the log clears them separately, so each has its own alarms",
    allClearCount > 0 &&
      `${allClearCount === 1 ? "1 row repeats an alarm" : `${count(allClearCount)} rows repeat an alarm`} in another state; such an all-clear must not be missed either`,
  ].filter((note) => note !== false);
}

function readingNotes(detected: DetectedTextLog): string[] {
  const unread = shortList(detected.unreadColumns.map((name) => quotedText(name)));
  return [
    ...detected.notes,
    ...alarmRuleNotes(detected),
    ...(unread === "" ? [] : [`these columns are not read: ${unread}`]),
  ];
}

/** How to name the alarms of a log that has none. */
export function formatAlarmPrompt({ levelQuestion, columns }: DetectedTextLog): string {
  const [levels] = levelQuestion?.choices ?? [];
  const remedy = levels
    ? `name their levels with ${shellCommand("--event", `${levels.name}=LEVEL,LEVEL`)}, out of ${levels.about}`
    : `name their texts with ${shellCommand("--event", `${columns.text}=TEXT`)}, or use ${shellCommand("--event", columns.text)} if every row is one`;
  return `no alarms are named, so missed ones are not counted; ${remedy}`;
}

/** Sentences on how a log was read, and on rows that were left out, cut or out of order. */
export function textLogNotes(detected: DetectedTextLog): string[] {
  const gaps = findGaps(detected.recordings, Number.POSITIVE_INFINITY);
  const diagnostics = traceWarnings({ ...detected, gaps, traces: [], noun: "message" });
  // Nearly every log of messages has bursts.
  const unusual = diagnostics.filter(({ code }) => code !== "repeated-timestamps");
  return [...readingNotes(detected).map((note) => `${note}.`), ...unusual.map(({ text }) => text)];
}
