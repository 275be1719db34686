/** Computes the size of a scenario's sweep for `resonance validate`. */
import { formatCountWithNoun } from "../../reports/number-format.ts";
import { formatProblem } from "../scenario/problem.ts";
import type { Scenario } from "../scenario/resolved.ts";
import { countCells } from "../scenario/sweep/cells.ts";
import { type LoadSweepOptions, loadSweep } from "../scenario/sweep/load-sweep.ts";

/** The size of a study, or why it cannot start. */
export type StudySize =
  | { readonly combinations: number; readonly seeds: number; readonly runs: number; readonly notes: readonly string[] }
  | { readonly problems: readonly string[] };

/** The size of a scenario's study; `undefined` without `sweep` or `repeat`. */
export function studySize({ text, sweep, repeat }: Scenario, options: LoadSweepOptions): StudySize | undefined {
  if (sweep === undefined && repeat === undefined) return undefined;
  const study = loadSweep(text, options);
  if (!study.ok) return { problems: study.problems.map(formatProblem) };
  const combinations = countCells(study.axes, study.except);
  const seeds = study.seeds.length;
  return { combinations, seeds, runs: combinations * seeds, notes: study.notes };
}

/** The size as a sentence. */
export function formatStudySize({ combinations, seeds, runs }: Extract<StudySize, { readonly runs: number }>): string {
  return `A sweep has ${formatCountWithNoun(combinations, "combination")} of settings and ${formatCountWithNoun(seeds, "seed")}: ${formatCountWithNoun(runs, "run")}.`;
}
