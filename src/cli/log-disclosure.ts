/** Tells users what a result folder reveals of their logs, since they may share it. */

import { shortList } from "../../models/data/table/name-text.ts";
import { printable } from "../../reports/terminal-text.ts";

const LISTED_COPIES_MAX = 3;

/** One line, or none without copies. @param copies the paths of the logs' copies in the folder */
export function disclosureLines(copies: readonly string[] = []): readonly string[] {
  if (copies.length === 0) return [];
  const what = copies.length === 1 ? "a copy of your log" : "copies of your logs";
  return [`The folder has ${what} (${printable(shortList(copies, LISTED_COPIES_MAX))}).`];
}
