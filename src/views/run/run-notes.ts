/** Text that accompanies a run's figures: summary, notes on settings and warnings. */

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

/** Returns the warnings, diagnoses first, since they decide the result. Those that several protocols share are merged; fair use keeps the first one's figures. */
export function formatRunWarnings({ protocols, warnings }: RunResult): readonly string[] {
  const fairUse = Object.entries(protocols).flatMap(([name, { diagnoses = [] }]) =>
    diagnoses.flatMap(({ kind, text }) => (kind === "fair-use" ? [{ name, text }] : [])),
  );
  const fairUseTexts = new Set(fairUse.map(({ text }) => text));
  const namesByRest = new Map<string, string[]>();
  const diagnosed = new Set(
    Object.entries(protocols).flatMap(([name, { diagnoses = [] }]) => diagnoses.map(({ text }) => `${name}: ${text}`)),
  );
  for (const warning of warnings.toSorted((a, b) => Number(diagnosed.has(b)) - Number(diagnosed.has(a)))) {
    const name = Object.keys(protocols).find((one) => warning.startsWith(`${one}: `));
    const own = name === undefined ? warning : warning.slice(name.length + 2);
    const isMerged = fairUseTexts.size > 1 && fairUseTexts.has(own);
    const rest = isMerged ? `${fairUse[0].text} These figures are for ${fairUse[0].name}.` : own;
    const names = namesByRest.get(rest) ?? [];
    namesByRest.set(rest, name === undefined ? names : [...names, name]);
  }
  return [...namesByRest].map(([rest, names]) => (names.length === 0 ? rest : `${names.join(", ")}: ${rest}`));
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
