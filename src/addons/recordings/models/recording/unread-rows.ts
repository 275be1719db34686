/** Counts the intact rows that a reader of logs or signals leaves out, in whole or in part. */
import { type Diagnostic, diagnose } from "../../../../../models/base/diagnostics/diagnostic.ts";
import type { LineTally } from "../table/line-tally.ts";

const REASONS = {
  repeated: ["rows-repeated", "that repeat earlier ones exactly, as in overlapping exports, are read once"],
  above: ["rows-skipped", "above the table are left out"],
  otherMetrics: ["rows-skipped", "of other metrics are left out"],
  untimed: ["rows-skipped", "without a time, such as those of a stack trace, are left out"],
  cut: ["texts-cut", "with a text too long for one packet are cut to 1,000 bytes"],
} as const;

export type UnreadRows = { readonly [reason in keyof typeof REASONS]?: LineTally };

/** A note for each reason that has rows; lines without a time may hold the messages, and get a warning. */
export function unreadRowNotes(file: string, unread: UnreadRows): Diagnostic[] {
  return Object.entries(REASONS).flatMap(([reason, [code, text]]) => {
    const tally = unread[reason as keyof UnreadRows];
    if (!tally?.count) return [];
    const values = { file, count: tally.count, lines: String(tally) };
    return diagnose(code, `${file}: rows ${text} (${tally.count} in all, ${tally}).`, {
      level: reason === "untimed" ? "warning" : "note",
      values,
    });
  });
}
