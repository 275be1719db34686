/** Text that accompanies a run's figures: summary and notes on settings. */

import { count, duration } from "../../../reports/number-format.ts";
import { printable } from "../../../reports/terminal-text.ts";
import type { RunResult } from "../../run/result.ts";

/** Returns each distinct note once, prefixed by the protocols it applies to. */
export function formatRunNotes({ protocols }: RunResult): readonly string[] {
  const namesByNote = new Map<string, string[]>();
  for (const [name, { notes }] of Object.entries(protocols)) {
    for (const note of notes) namesByNote.set(note, [...(namesByNote.get(note) ?? []), name]);
  }
  return [...namesByNote].map(([note, names]) => `${names.join(", ")}: ${note}`);
}

/** Returns the seed, node count, duration and version of a run. */
export function formatRunSummary(result: RunResult): readonly string[] {
  return [
    `seed ${printable(result.seed)}`,
    `${count(result.nodes)} ${result.nodes === 1 ? "node" : "nodes"}`,
    duration(result.durationS),
    ...(result.warmupS === undefined ? [] : [`warm-up ${duration(result.warmupS)}`]),
    `resonance-sim ${printable(result.version)}`,
  ];
}
