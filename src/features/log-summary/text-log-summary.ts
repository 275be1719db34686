/** Summary of a parsed text log, as a JSON object and as text. */

import { shellCommand } from "../../../models/base/shell-command.ts";
import { quotedText } from "../../../models/base/text-table.ts";
import { isSeverity } from "../../../models/data/recording/event-column.ts";
import { count } from "../../../reports/number-format.ts";
import type { DetectedTextLog } from "../../input/log/detect-text-log.ts";
import type { PriorityColumn } from "../../input/log/text-columns.ts";

export interface MessageLogSummary {
  readonly file: string;
  readonly rows: number;
  readonly nodes: number;
  /** Number of distinct texts; `null` for numeric logs. */
  readonly texts: number | null;
  /** Rows marked as events; `null` without an event column. */
  readonly aboutEvents: number | null;
  /** The first row as text. */
  readonly first: string;
}

/** The summary plus the columns used, for `resonance inspect`. */
export interface TextLogInspection extends MessageLogSummary {
  readonly columns: DetectedTextLog["columns"];
  /** Values of the event column that count as events; `null` if not given. */
  readonly eventValues: readonly string[] | null;
  /** A column that may mark events, if no event values were given. */
  readonly priority: PriorityColumn | null;
}

export function inspectTextLog(detected: DetectedTextLog): TextLogInspection {
  const { fileName, columns, rows, recordings, different, first, eventRowCount, eventValues, priority } = detected;
  return {
    ...{ file: fileName, rows: rows.values.length, nodes: recordings.nodes.length, texts: different },
    ...{ aboutEvents: columns.event === undefined ? null : eventRowCount, first, columns },
    ...{ eventValues: eventValues ?? null, priority: priority ?? null },
  };
}

/** Asks which values of a priority column are events, with an example. */
export function formatPriorityPrompt({ column, values }: PriorityColumn): string {
  const named = values.map((value) => quotedText(value));
  const listed = `${named.slice(0, -1).join(", ")} or ${named.at(-1)}`;
  const example = shellCommand("--event", `${column}=${values.find(isSeverity) ?? values[0]}`);
  return `${quotedText(column)} has the values ${listed}: which of these must not be missed? Specify it with ${example}; until then missed events are not known`;
}

/** Formats the summary as one sentence. */
export function formatMessageSummary({ file, rows, nodes, texts, aboutEvents, first }: MessageLogSummary): string {
  const nodesText = nodes === 1 ? "" : ` of ${count(nodes)} nodes`;
  const what = texts === null ? `rows${nodesText}` : `messages${nodesText} in ${count(texts)} different texts`;
  const about = aboutEvents === null ? "" : `, ${count(aboutEvents)} of them about events`;
  return `${file}: ${count(rows)} ${what}${about}; the first is ${quotedText(first)}.`;
}
