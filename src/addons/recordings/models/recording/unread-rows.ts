/** Counts the intact rows that a reader of logs or signals leaves out. */
import { type Diagnostic, diagnose } from "../../../../../models/base/diagnostics/diagnostic.ts";
import type { LineTally } from "../table/line-tally.ts";

const REASONS = {
  repeated: ["rows-repeated", "that repeat earlier ones exactly, as in overlapping exports, are read once"],
  above: ["rows-skipped", "above the table are left out"],
  otherMetrics: ["rows-skipped", "of other metrics are left out"],
} as const;

export type UnreadRows = { readonly [reason in keyof typeof REASONS]?: LineTally };

/** A note for each reason that has rows. */
export function unreadRowNotes(file: string, unread: UnreadRows): Diagnostic[] {
  return Object.entries(REASONS).flatMap(([reason, [code, text]]) => {
    const tally = unread[reason as keyof UnreadRows];
    if (!tally?.count) return [];
    const values = { file, count: tally.count, lines: String(tally) };
    return diagnose(code, `${file}: rows ${text} (${tally.count} in all, ${tally}).`, { level: "note", values });
  });
}
