/** Summary of a parsed text log, as a JSON object and as text. */

import { shellCommand } from "../../../../models/base/shell-command.ts";
import { quotedText } from "../../../../models/base/text-table.ts";
import type { MessageLogSummary } from "../../../features/log-summary/index.ts";
import { isSeverity } from "../../recordings/models/api.ts";
import type { DetectedTextLog } from "./detect-text-log.ts";
import type { PriorityColumn } from "./text-columns.ts";

/** The summary plus the columns used, for `resonance inspect`. */
export interface TextLogInspection extends MessageLogSummary {
  readonly columns: DetectedTextLog["columns"];
  /** Values of the event column that count as events; `null` if not given. */
  readonly eventValues: readonly string[] | null;
  /** A column that may mark events, if no event values were given. */
  readonly priority: PriorityColumn | null;
  /** How the log was interpreted. */
  readonly notes: readonly string[];
}

export function inspectTextLog(detected: DetectedTextLog): TextLogInspection {
  const { fileName, columns, rows, recordings, different, first, eventRowCount, eventValues, priority } = detected;
  return {
    ...{ file: fileName, rows: rows.values.length, nodes: recordings.nodes.length, texts: different },
    ...{ aboutEvents: columns.event === undefined ? null : eventRowCount, first, columns },
    ...{ eventValues: eventValues ?? null, priority: priority ?? null, notes: detected.notes },
  };
}

/** Asks which values of a priority column are events, with an example. */
export function formatPriorityPrompt({ column, values }: PriorityColumn): string {
  const named = values.map((value) => quotedText(value));
  const listed = `${named.slice(0, -1).join(", ")} or ${named.at(-1)}`;
  const example = shellCommand("--event", `${column}=${values.find(isSeverity) ?? values[0]}`);
  return `${quotedText(column)} has the values ${listed}: which of these must not be missed? Specify it with ${example}; until then missed events are not known`;
}
