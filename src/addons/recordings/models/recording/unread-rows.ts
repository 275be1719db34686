/** Counts the intact rows that a reader of logs or signals leaves out, cuts or moves. */
import { type Diagnostic, diagnose } from "../../../../../models/base/diagnostics/diagnostic.ts";
import { quoted } from "../../../../../models/data/table/name-text.ts";
import type { LineTally } from "../table/line-tally.ts";

const REASONS = {
  repeated: ["rows-repeated", "that repeat earlier ones exactly, as in overlapping exports, are read once"],
  above: ["rows-skipped", "above the table are left out"],
  otherMetrics: ["rows-skipped", "of other metrics are left out"],
  moved: ["log-reading", "with a later end time are sent at that time"],
  cut: ["texts-cut", "with a text too long for one packet are cut to 1,000 bytes"],
} as const;

/** What becomes of the rows with more fields than headings. */
const OVERFULL = {
  overfullMessages: "left out, since the text may be cut and the later fields shifted",
  overfullReadings: "read without the surplus fields",
} as const;

export const OVERFULL_REMEDY =
  "Put double quotes around each text that contains the separator, or add the missing headings.";

export type UnreadRows = {
  readonly [reason in keyof typeof REASONS | keyof typeof OVERFULL | "untimed"]?: LineTally;
} & {
  readonly firstUntimed?: { readonly line: number; readonly text: string } | undefined;
};

/** A warning if rows have more fields than headings. */
export function overfullRowWarnings(file: string, unread: UnreadRows): Diagnostic[] {
  return Object.entries(OVERFULL).flatMap(([reason, outcome]) => {
    const tally = unread[reason as keyof typeof OVERFULL];
    if (!tally?.count) return [];
    const text = `${file}: rows with more fields than headings are ${outcome} (${tally.count} in all, ${tally}). ${OVERFULL_REMEDY}`;
    return diagnose("rows-skipped", text, {
      level: "warning",
      values: { file, count: tally.count, lines: String(tally) },
    });
  });
}

/** A note for each reason that has rows, other than `untimed` and surplus fields. */
export function unreadRowNotes(file: string, unread: UnreadRows): Diagnostic[] {
  return Object.entries(REASONS).flatMap(([reason, [code, text]]) => {
    const tally = unread[reason as keyof typeof REASONS];
    if (!tally?.count) return [];
    const values = { file, count: tally.count, lines: String(tally) };
    return diagnose(code, `${file}: rows ${text} (${tally.count} in all, ${tally}).`, { level: "note", values });
  });
}

/**
 * Lines without a time may hold the messages, so they get a warning.
 * @param timedCount the log's other lines
 */
export function untimedLineWarnings(
  file: string,
  { untimed, firstUntimed }: UnreadRows,
  timedCount: number,
): Diagnostic[] {
  if (!untimed || !firstUntimed) return [];
  const { count } = untimed;
  const total = count + timedCount;
  const percent = Math.round((100 * count) / total);
  const share = percent < 1 ? "under 1" : percent > 99 ? "over 99" : percent;
  const text = `${file}: no time was recognised in ${count} of ${total} lines (${share} %), so the results cover only the rest (left out: ${untimed}). Line ${firstUntimed.line} is ${quoted(firstUntimed.text)}.`;
  return [diagnose("rows-skipped", text, { level: "warning", values: { file, count, total, lines: String(untimed) } })];
}
