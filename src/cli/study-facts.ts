/** Computes the size of a scenario's sweep for `resonance validate`. */
import { counted } from "../../reports/number.ts";
import { formatProblem } from "../scenario/problem.ts";
import type { Scenario } from "../scenario/resolved.ts";
import { countCells } from "../scenario/sweep/cells.ts";
import { loadSweep, type SweepOptions } from "../scenario/sweep/load.ts";

/** The size of a study, or why it cannot start. */
export type StudyFacts =
  | { readonly combinations: number; readonly seeds: number; readonly runs: number; readonly notes: readonly string[] }
  | { readonly problems: readonly string[] };

/** The size of a scenario's study; `undefined` without `sweep` or `repeat`. */
export function studyFacts({ text, sweep, repeat }: Scenario, options: SweepOptions): StudyFacts | undefined {
  if (sweep === undefined && repeat === undefined) return undefined;
  const study = loadSweep(text, options);
  if (!study.ok) return { problems: study.problems.map(formatProblem) };
  const combinations = countCells(study.axes, study.except);
  const seeds = study.seeds.length;
  return { combinations, seeds, runs: combinations * seeds, notes: study.notes };
}

/** The size as a sentence. */
export function studySentence({ combinations, seeds, runs }: Extract<StudyFacts, { readonly runs: number }>): string {
  return `A sweep has ${counted(combinations, "combination")} of settings and ${counted(seeds, "seed")}: ${counted(runs, "run")}.`;
}
