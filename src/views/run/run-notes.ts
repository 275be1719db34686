/** The notes on settings that accompany a run's figures. */
import type { RunResult } from "../../run/result/result.ts";
import { titleOrKey } from "../protocols/arm-names.ts";

/** Returns each distinct note once, prefixed by the protocols it applies to. */
export function formatRunNotes(result: RunResult): readonly string[] {
  const namesByNote = new Map<string, string[]>();
  for (const [name, { notes }] of Object.entries(result.protocols)) {
    for (const note of notes) namesByNote.set(note, [...(namesByNote.get(note) ?? []), titleOrKey(result, name)]);
  }
  return [...namesByNote].map(([note, names]) => `${names.join(", ")}: ${note}`);
}
