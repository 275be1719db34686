/** The note that a tuned study's answer may change on TSCH. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { shellQuote } from "../../../models/base/shell-command.ts";
import type { Decision } from "../../study/conclusion/index.ts";
import { assumesLowPowerListening } from "../../study/search/summary.ts";

/** One note with the flag that adds a rival; none if the study has one, or if the site refuses TSCH. */
export function tschNotes({ study: { search }, groups }: Decision): Diagnostic[] {
  if (search === undefined || !assumesLowPowerListening(search)) return [];
  const ranked = groups.flatMap(({ entries }) => entries.map(({ arm }) => arm.protocol));
  // Orchestra has few cells for broadcasts, so a routed protocol is the stronger rival.
  const routed = ranked.filter((name) =>
    search.searches.some((search) => search.protocol === name && search.listening?.isRouted),
  );
  const override = [...routed, ...ranked].map((name) => search.tschRivals?.[name]).find(Boolean);
  if (override === undefined) return [];
  const text = `TSCH can change the answer. To tune a rival on it, sweep again with:\n--set ${shellQuote(override)}`;
  return [diagnose("tsch-not-tried", text, { values: { override } })];
}
