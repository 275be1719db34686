/** The notes on settings that accompany a run's figures. */
import type { RunResult } from "../../run/result.ts";

/** Returns each distinct note once, prefixed by the protocols it applies to. */
export function formatRunNotes({ protocols }: RunResult): readonly string[] {
  const namesByNote = new Map<string, string[]>();
  for (const [name, { notes }] of Object.entries(protocols)) {
    for (const note of notes) namesByNote.set(note, [...(namesByNote.get(note) ?? []), name]);
  }
  return [...namesByNote].map(([note, names]) => `${names.join(", ")}: ${note}`);
}
